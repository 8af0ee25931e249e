// A bridge carries the calls of one exercise's function from the debugger into the sandbox, and their effects back.
//
// Each is a struct with an Input (what the function may read), an Output (what it did), and these functions:
//   run(Input)              builds the arguments, calls the function and returns the Output. In the sandbox that is the
//                           student's function. In the debugger it is Orrery's, which gives the expected result.
//   arguments(Input)        the values to show.
//   result(Input, Output)   the same. A call is wrong if these differ from the expected ones, so they leave out
//                           whatever a right solution may do in another way.
// Its stand-in below has the function's signature. It makes the Input, and applies the Output to the real arguments.
//   in: raft_bridges.cc, store_bridges.cc, service_bridges.cc, runner.cc
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "auth/permissions.h"
#include "base/containers/range_search.h"
#include "base/probes/recording.h"
#include "course/function_grader/bridge/wire.h"
#include "lease/countdown.h"
#include "mvcc/restore_index.h"
#include "raft/state.h"
#include "server/consistent_index.h"
#include "sim/student_function.h"
#include "watch/store.h"

namespace orrery::course::function_grader::bridge {

using Values = std::vector<sim::NamedValue>;

// A bridge's functions, on the lines of wire.h.
struct BridgeRow {
  std::string_view task;
  std::string_view panel;  // the view that shows the function's effects
  std::string (*run)(std::string_view input);
  Values (*arguments)(std::string_view input);
  Values (*result)(std::string_view input, std::string_view output);
};

template <class Bridge>
constexpr BridgeRow row_for(std::string_view task, std::string_view panel) {
  using Input = typename Bridge::Input;
  using Output = typename Bridge::Output;
  return {task, panel,
          [](std::string_view input) { return to_line(Bridge::run(from_line<Input>(input))); },
          [](std::string_view input) { return Bridge::arguments(from_line<Input>(input)); },
          [](std::string_view input, std::string_view output) {
            return Bridge::result(from_line<Input>(input), from_line<Output>(output));
          }};
}

std::span<const BridgeRow> raft_bridges();
std::span<const BridgeRow> store_bridges();
std::span<const BridgeRow> service_bridges();
// Null if the task has none.
const BridgeRow* find_bridge(std::string_view task);

extern thread_local constinit sim::FunctionInUse function_in_use;

// While a stand-in runs, the thread records none of its calls. It gets the sandbox's lines in their place.
class StandInScope {
 public:
  StandInScope();
  StandInScope(const StandInScope&) = delete;
  StandInScope& operator=(const StandInScope&) = delete;
  ~StandInScope();

 private:
  probes::RecorderPause pause_;
  probes::Recorder* outer_;
};

// Returns the Output of the function in use. Throws sim::FunctionFailure if a call in a step does not return.
std::string ask_sandbox(const std::string& input);

template <class Bridge>
typename Bridge::Output call_student(const typename Bridge::Input& input) {
  return from_line<typename Bridge::Output>(ask_sandbox(to_line(input)));
}

// "2, 4, 6", or "none".
inline std::string list_text(const std::vector<std::string>& items) {
  return items.empty() ? "none" : joined(items, ", ");
}

// -- the stand-ins
void student_vote(raft::State& raft, const raft::Io& io, const raft::Message& m);
std::optional<Index> student_repair(raft::Log& log, const raft::Io& io, raft::EntryId previous,
                                    std::span<const raftpb::Entry> entries, Index leader_commit);
bool student_commit(raft::State& raft, const raft::Io& io);
void student_survivors(const mvcc::KeyIndex& index, std::int64_t at,
                       std::vector<mvcc::Revision>& kept);
void student_restore_index(mvcc::KeyIndex& index, const mvcc::BucketKey& row,
                           const mvccpb::KeyValueView& kv);
watch::Sent student_catch_up(watch::WatchStore& store, watch::SyncRound& round);
Turn student_search(RangeNode node);
bool student_allows(const auth::Permissions& permissions, rpc::PermissionType type, BytesView key,
                    BytesView range_end);
lease::Countdown student_countdown(const lease::LeaseTimes& lease, Nanos now, Nanos extend,
                                   Nanos retry);
bool student_save_index(const server::EndingEntry& entry);

}  // namespace orrery::course::function_grader::bridge
