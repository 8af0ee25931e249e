// Receives the core's calls of the functions that students write, and passes each to Orrery's own function or, during a
// step of a world that has a student's, to its stand-in (bridge.h). The core thus needs no hook of its own.
//
// For each symbol below, CMakeLists.txt gives the linker --wrap=SYMBOL. Calls of SYMBOL then go to __wrap_SYMBOL, and
// __real_SYMBOL names the original. A member function takes its object as the first parameter. After a signature has
// changed, `nm` on the function's object file prints the new symbol.
#include "course/function_grader/bridge/bridge.h"

namespace orrery::course::function_grader::bridge {

// The checker program is linked without --wrap, so nothing else may refer to this file.
#define ORRERY_HOOK(task, symbol, parameters, arguments)                    \
  decltype(student_##task) core_##task __asm__("__real_" symbol);           \
  decltype(student_##task) hook_##task __asm__("__wrap_" symbol);           \
  auto hook_##task parameters->decltype(student_##task arguments) {         \
    const sim::StudentFunction* function = function_in_use.function;        \
    if (function == nullptr || !is_file(*function, #task ".cc")) [[likely]] \
      return core_##task arguments;                                         \
    const StandInScope scope;                                               \
    return student_##task arguments;                                        \
  }

namespace {

bool is_file(const sim::StudentFunction& function, const char* file) {
  return function.file == file;
}

}  // namespace

// clang-format off
ORRERY_HOOK(vote, "_ZN6orrery4raft15on_vote_requestERNS0_5StateERKNS0_2IoERKNS_6raftpb7MessageE",
            (raft::State& raft, const raft::Io& io, const raft::Message& m), (raft, io, m))
ORRERY_HOOK(repair,
            "_ZN6orrery4raft3Log12maybe_appendERKNS0_2IoENS0_7EntryIdESt4spanIKNS_6raftpb5EntryELm18446"
            "744073709551615EENS_6StrongINS_8IndexTagEmEE",
            (raft::Log& log, const raft::Io& io, raft::EntryId previous, std::span<const raftpb::Entry> entries,
             Index commit), (log, io, previous, entries, commit))
ORRERY_HOOK(commit, "_ZN6orrery4raft12maybe_commitERNS0_5StateERKNS0_2IoE",
            (raft::State& raft, const raft::Io& io), (raft, io))
ORRERY_HOOK(survivors, "_ZNK6orrery4mvcc8KeyIndex9survivorsElRSt6vectorINS0_8RevisionESaIS3_EE",
            (const mvcc::KeyIndex& index, std::int64_t at, std::vector<mvcc::Revision>& kept), (index, at, kept))
ORRERY_HOOK(restore_index,
            "_ZN6orrery4mvcc7add_rowERNS0_8KeyIndexERKNS0_9BucketKeyERKNS_6mvccpb13BasicKeyValueISt17ba"
            "sic_string_viewIcSt11char_traitsIcEEEE",
            (mvcc::KeyIndex& index, const mvcc::BucketKey& row, const mvccpb::KeyValueView& kv), (index, row, kv))
ORRERY_HOOK(catch_up, "_ZN6orrery5watch10WatchStore8send_oneERNS0_9SyncRoundE",
            (watch::WatchStore& store, watch::SyncRound& round), (store, round))
ORRERY_HOOK(search, "_ZN6orrery7turn_atENS_9RangeNodeE", (RangeNode node), (node))
ORRERY_HOOK(allows,
            "_ZNK6orrery4auth11Permissions6allowsENS_3rpc14PermissionTypeESt17basic"
            "_string_viewIcSt11char_traitsIcEES7_",
            (const auth::Permissions& permissions, rpc::PermissionType type, BytesView key, BytesView range_end),
            (permissions, type, key, range_end))
ORRERY_HOOK(countdown,
            "_ZN6orrery5lease10count_downERKNS0_10LeaseTimesENS_6StrongINS_8NanosTagElEES6_S6_",
            (const lease::LeaseTimes& lease, Nanos now, Nanos extend, Nanos retry), (lease, now, extend, retry))
ORRERY_HOOK(save_index, "_ZN6orrery6server15must_save_indexERKNS0_11EndingEntryE",
            (const server::EndingEntry& entry), (entry))
// clang-format on

}  // namespace orrery::course::function_grader::bridge
