// Context bundles the references that a lane needs while it runs one phase. This header is internal to the server and
// declares the helpers that lanes share; lane-specific ones are in lanes/.
//   in: the sources that are named below
#pragma once

#include <string_view>
#include <utility>

#include "base/text.h"
#include "compat/release.h"
#include "compat/release_behavior.h"
#include "datadir/paths.h"
#include "server/effects.h"
#include "server/lanes/watch/transport_lane.h"
#include "server/member.h"

namespace orrery::server {

using datadir::kDbPath;
using datadir::kSnapDir;
using datadir::kWalDir;

struct Context {
  Effects& step;  // the clock, the guards, the way out
  Member& member;
  VolatileState& run;  // the member's memory

  Context(Effects& s, Member& m) : step(s), member(m), run(m.edit_running()) {
    step.omit_rules(member.behavior().omitted_rules);
  }

  const Settings& settings() const { return step.settings(); }

  const Behavior& behavior() const { return member.behavior(); }
  bool has(Bug one) const { return behavior().has(one); }
  bool follows(PatchChange rule) const { return behavior().follows(rule); }
  bool keeps(SafetyRule rule,
             const std::source_location& where = std::source_location::current()) const {
    return step.guards().keeps(rule, where);
  }

  void trace_call(const std::source_location& where = std::source_location::current()) const {
    step.guards().trace_call(where);
  }

  void send(const Address& to, Channel channel, Payload payload) {
    step.send({member_address(member.no()), to, channel, std::move(payload)});
  }

  // The handler may have become ready, or ceased to be: see Member::touch.
  void touch_handler(std::uint64_t no) { member.touch({.kind = LaneKind::Handler, .no = no}); }

  // Returns the time at which an fsync that starts now completes.
  Nanos when_synced() const {
    const Nanos slow = member.faults().fsync_latency;
    return step.now() + (slow == Nanos(0) ? settings().disk.fsync_latency : slow).value();
  }

  // Unlike step.now(), which is Go's monotonic clock, the wall clock can jump.
  Nanos wall_clock() const { return step.now() + member.faults().wall_offset.value(); }
  // A JWT carries a wall-clock expiry, while a simple token expires by the monotonic clock.
  Nanos token_clock() const { return run.auth.rules().jwt ? wall_clock() : step.now(); }

  // Records a note about this member, prefixed with its name, if notes are being collected.
  template <class... Args>
  void note(fmt::format_string<Args...> words, Args&&... args) const {
    if (!step.noting()) return;
    step.note(text("n{} {}", member.no(), text(words, std::forward<Args>(args)...)));
  }
};

// What a readiness function gets in place of a Context: it may look, and change nothing.
struct ConstContext {
  const Member& member;
  const VolatileState& run;
  const Guards& guards;

  ConstContext(const Member& m, const Guards& g) : member(m), run(m.running()), guards(g) {}

  // Use this in place of guards.rule(). Readiness is computed for every lane after every step, so `guards` is not
  // given the member's omitted rules beforehand.
  bool rule(SafetyRule which, bool condition, std::string_view description,
            std::initializer_list<Fact> facts,
            const std::source_location& where = std::source_location::current()) const {
    Guards own = guards;
    own.omit(member.behavior().omitted_rules);
    return own.rule(which, condition, description, facts, where);
  }
};

// Returns the result's value, or panics the member with its error.
template <class T>
T must(const Effects& step, Result<T> result, std::string_view what) {
  if (!result) step.panic(text("{}: {}", what, result.error().detail));
  if constexpr (!std::is_void_v<T>) return std::move(*result);
}

template <class T>
void must(const Context& context, const Result<T>& done, std::string_view what) {
  if (!done) context.step.panic(text("{}: {}", what, done.error().detail));
}

// Null = the request is another one.
template <class Kind>
const Kind* lease_request(const rpc::Request& request) {
  return get_if<Kind>(get_if<rpc::LeaseRequest>(&request));
}

// Reports the role that the server last saw, which may lag behind Raft's.
inline bool is_leader(const VolatileState& run) {
  return run.seen_role == raft::RoleName::Leader;
}

// -- locks.cc
bool batch_tx_is_free(const ConstContext& look);
bool watch_mutex_is_free(const ConstContext& look);
void acquire(Lock& lock, LaneKind owner);
// The watch store's mutex also holds up the receive loops of streams with requests waiting: they are looked at again.
void acquire_watch_mutex(Context& context, LaneKind owner);
void release_watch_mutex(Context& context);

// A defragmentation that waits for the lock is looked at again.
void release_batch_tx(Context& context);
// Takes the batch tx lock and makes the applying index the consistent index.
void take_batch_tx_inside_apply(Context& context);
// Readers see what was written under the lock. True = the batch must be committed before the lock is released: the
// caller keeps it and runs a CommitFrame. Otherwise the lock is free now.
bool end_batch_tx(Context& context);

// -- recover.cc: what memory holds beside the disk, from a backend's rows. Each panics when the rows are broken.
backend::Backend open_backend(const Effects& step, const disk::Disk& disk, std::string_view path);
// 0 = there is none yet.
Index consistent_index_of(const backend::Backend& backend);
void recover_index(VolatileState& run, const backend::Backend& backend);
// Marks all entries that the snapshot covers as applied.
void recover_position(VolatileState& run, const raftpb::Snapshot& snapshot);
void recover_lessor(const Context& context, const backend::Backend& backend);
// requires: the lessor was recovered
void recover_store(const Context& context);
void recover_alarms(const Context& context);
void recover_auth(const Context& context);
void recover_membership(const Context& context);
// Returns the members with which the cluster was bootstrapped.
std::vector<rpc::Member> initial_members(const ClusterPlan& plan);

// -- membership.cc
// Writes a member's current record, or records that it was removed.
void write_member_row(Context& context, NodeId id);
// Validates peer URLs as etcd does (a port, no path), and normalizes a new member's URLs (trimmed and sorted).
bool are_urls(const std::vector<std::string>& urls);
std::vector<std::string> tidy_urls(std::vector<std::string> urls);
// Returns the number at which a member listens, or 0 if unknown. The initial cluster takes precedence over the
// configuration and the member's own messages, so connections survive a change of URLs, as etcd's streams do.
std::uint32_t number_of(const Member& member, NodeId id);
// Assigns a number to each cluster member that runs in another process.
void meet_members(Context& context);

// -- member.cc: what each response begins with
rpc::ResponseHeader header(const Context& context, std::int64_t revision);
// Sets the top header of a response, whatever its kind; its revision is what the response carries.
void fill_header(const Context& context, rpc::Response& response);

// -- client_disconnect.cc: a client goes away
void receive_reset(Context& context, const Address& client, const CallReset& reset);
// requires: the stream is closing, and the watch store's mutex is free
void close_stream(Context& context, std::uint64_t no);

// -- lanes/watch/v2_watch.cc: the long polls of etcd 2
void receive_old(Context& context, const Address& client, const v2watch::V2WatchRequest& request);
void tell_old_watches(Context& context, const std::vector<mvccpb::Event>& events);

}  // namespace orrery::server
