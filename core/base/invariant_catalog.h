// Lists every invariant that Orrery checks, with its name, description and source. A check names its invariant with a
// string literal and need not include this header, so adding one causes little recompilation; a test verifies that
// the names match.
//   note: the names must not change, because scripts and saved runs refer to them.
#pragma once

#include <array>
#include <cstddef>
#include <span>
#include <string_view>

namespace orrery {

struct Invariant {
  std::string_view name;
  std::string_view says;
  std::string_view from;  // the source that guarantees it
  // The script or test in which it breaks.
  std::string_view broken_in = "tests/sim/invariants/invariants_test.cc";
  std::string_view light = {};  // what the window calls it; empty = the name
};

struct InvariantGroup {
  std::string_view title;
  std::string_view when;  // are they looked at?
  std::span<const Invariant> invariants;
};

namespace invariants {

inline constexpr std::array kRaftGroup{
    Invariant{"Election Safety", "At most one leader is elected in a term.",
              "Raft paper 5.2, Figure 3", "tests/cluster/raft/parts_test.cc"},
    Invariant{"a leader never overwrites or deletes entries of its log",
              "Leader Append-Only: while it leads, its log only grows.",
              "Raft paper 5.3, Figure 3"},
    Invariant{"Log Matching",
              "Logs that have an entry of the same index and term are equal up to it.",
              "Raft paper 5.3, Figure 3"},
    Invariant{"Leader Completeness", "A leader of a later term has every entry that is committed.",
              "Raft paper 5.4, Figure 3", "tests/cluster/raft/parts_test.cc"},
    Invariant{"State Machine Safety", "No two members commit different entries at one index.",
              "Raft paper 5.4.3, Figure 3"},
};

inline constexpr std::array kRaftSteps{
    Invariant{"the term never falls", "A member's term is the latest that it has seen.",
              "Raft paper 5.1", "tests/cluster/raft/parts_test.cc"},
    Invariant{"one vote in a term",
              "Who has voted for somebody votes for nobody else in that term.", "Raft paper 5.2",
              "tests/cluster/raft/parts_test.cc"},
    Invariant{"the commit index never falls", "What is committed stays committed.",
              "Raft paper Figure 2"},
    Invariant{"the applied index never falls", "What is applied is not taken back.",
              "Raft paper Figure 2"},
};

inline constexpr std::string_view kRaftLog = "etcd raft log.go (raftLog)";
inline constexpr std::string_view kRaftProgress = "etcd raft tracker/progress.go (Progress)";
inline constexpr std::string_view kRaftConfig =
    "etcd raft confchange/confchange.go (checkInvariants)";

inline constexpr std::array kRaftMember{
    Invariant{"applied <= applying <= committed <= last index",
              "An entry is appended, committed, handed out and applied, in this order.", kRaftLog},
    Invariant{"offset <= in progress <= end of the unstable log",
              "What is being written is a part of what is not written yet.",
              "etcd raft log_unstable.go (unstable)"},
    Invariant{"the stable log reaches to the unstable one", "No entry is missing between the two.",
              kRaftLog},
    Invariant{"an entry stands at its index", "The log has no gap and no entry twice.",
              "Raft paper 5.3"},
    Invariant{"terms in the log never fall", "Each leader appends entries of its own, later term.",
              "Raft paper 5.3"},
    Invariant{"no entry is of a later term than the member's",
              "Whoever hears of a later term takes it over first.", "Raft paper 5.1"},
    Invariant{"a leader has voted for itself", "Its own vote is one of the majority.",
              "Raft paper 5.2"},
    Invariant{"a candidate has voted for itself", "That is how an election begins.",
              "Raft paper 5.2"},
    Invariant{"match < next", "What is sent next lies behind what the follower is known to have.",
              kRaftProgress},
    Invariant{"match is within the leader's log",
              "Nobody can have confirmed an entry that the leader lacks.", "Raft paper Figure 2"},
    Invariant{"a snapshot is pending only in StateSnapshot",
              "A follower that gets entries waits for no snapshot.", kRaftProgress},
    Invariant{"appends are in flight only in StateReplicate",
              "Only a follower whose log is known is sent several appends at once.", kRaftProgress},
    Invariant{"progress knows the learners", "Who counts for no majority is marked as such.",
              kRaftConfig},
    Invariant{"progress is of members", "The leader keeps no account of who is gone.", kRaftConfig},
    Invariant{"every member has progress", "The leader keeps an account of everybody.",
              kRaftConfig},
    Invariant{"learners are no voters", "A member is one or the other.", kRaftConfig},
    Invariant{
        "next learners are outgoing voters",
        "Who becomes a learner when a joint configuration is left still votes in its old half.",
        kRaftConfig},
    Invariant{"only a joint configuration is left automatically",
              "Without an old half there is nothing to leave.", kRaftConfig},
};

inline constexpr std::string_view kGaugesTest = "tests/sim/invariants/kv_history_test.cc";
inline constexpr std::string_view kDiverged = "tests/gui/qt/lab_hands_test.cc";

inline constexpr std::array kMembers{
    Invariant{"StateEq", "Members that have applied the same entries are at the same revision.",
              "Raft paper 2 (replicated state machines)", kDiverged, "Same entries, same revision"},
    Invariant{"RevMonotone", "A member's revision never falls, also not across a restart.",
              "etcd issue #17780", "tests/golden/museum/B2-revision-falls.crank",
              "Revisions never fall"},
    Invariant{
        "CiCoupled",
        "A file never holds what an entry did without counting the entry as done: its consistent "
        "index covers all that is in it.",
        "etcd issue #11651", "tests/golden/hunted-three-years.crank", "File and its index"},
    Invariant{"AppliedIsCommitted", "Nothing is applied before it is committed.",
              "Raft paper Figure 2"},
    Invariant{"TermNeverFalls", "A member's term never falls, also not across a restart.",
              "Raft paper 5.1", kGaugesTest},
    Invariant{"CommitNeverFalls", "While a member runs, its commit index never falls.",
              "Raft paper Figure 2", kGaugesTest},
    Invariant{"AppliedNeverFalls", "While a member runs, its applied index never falls.",
              "Raft paper Figure 2", kGaugesTest},
    Invariant{"ConsistentIndexNeverFalls", "While a member runs, its consistent index never falls.",
              "etcd server/etcdserver/cindex/cindex.go", kGaugesTest},
    Invariant{"CompactRevisionNeverFalls", "What was compacted does not come back.",
              "etcd server/storage/mvcc/kvstore.go", kGaugesTest},
};

inline constexpr std::string_view kEtcdReads = "etcd tests/robustness/validate/operations.go";

inline constexpr std::array kAtRest{
    Invariant{"MembersAgree", "Members at one revision came there by the same changes.",
              "Raft paper 2 (replicated state machines)", kDiverged, "Equal histories"},
    Invariant{"HashesAgree",
              "Members at the same revision, compacted alike, have the same keys and values.",
              "etcd server/etcdserver/corrupt.go", "tests/sim/checks_test.cc",
              "Equal hash at equal revision"},
    Invariant{
        "AcknowledgedWriteSurvives",
        "A write that a client was told of is on every member, at the revision that the client "
        "was told.",
        kEtcdReads, kDiverged, "Acknowledged writes are kept"},
    Invariant{"LinearizableReads",
              "A linearizable read is no older than what anybody knew when it began.", kEtcdReads,
              kDiverged, "Reads are up to date"},
    Invariant{"ReadsTellTheTruth", "A read answers what was so at the revision that it names.",
              kEtcdReads, kDiverged, "Reads tell the truth"},
    Invariant{"LeaseKeysGone",
              "No key has a lease that has ended; lessor and store name the same keys.",
              "etcd server/lease/lessor.go (Lessor)"},
    Invariant{"MemberEq",
              "A member's own list names the same voters and learners as Raft's configuration.",
              "etcd server/etcdserver/api/membership/cluster.go",
              "tests/golden/museum/B26-learner-again.crank"},
};

inline constexpr std::string_view kEtcdWatch = "etcd tests/robustness/validate/watch.go";
inline constexpr std::string_view kWatchTest = "tests/sim/invariants/watch_guarantees_test.cc";

inline constexpr std::array kWatches{
    Invariant{
        "WatchOrdered",
        "Events come by ascending revision, those of one revision in the transaction's order.",
        kEtcdWatch, kWatchTest},
    Invariant{"WatchUnique", "No event comes twice.", kEtcdWatch, kWatchTest},
    Invariant{"WatchAtomic", "The events of one revision come in one response.", kEtcdWatch,
              kWatchTest},
    Invariant{"WatchReliable", "Between two events that came none is missing.", kEtcdWatch,
              kWatchTest},
    Invariant{"WatchResumable",
              "Whoever watches on from a revision that is not compacted away hears of every change "
              "since; a compaction leaves what such a watch needs.",
              kEtcdWatch, "tests/golden/museum/A1-lost-delete.crank", "A watch misses nothing"},
    Invariant{
        "WatchBookmarkable",
        "Progress at a revision means that everything up to it has come, and nothing up to it "
        "comes later.",
        kEtcdWatch, kWatchTest},
    Invariant{"WatchFilter", "Only events come that were asked for.", kEtcdWatch, kWatchTest},
    Invariant{
        "WatchPrevKv",
        "The value before comes where it was asked for, is the right one, and lacks only where "
        "it is compacted.",
        kEtcdWatch, kWatchTest},
    Invariant{"WatchTrue", "Each event that comes has happened, with this value and this version.",
              kEtcdWatch, kWatchTest},
    Invariant{"WatchFramed",
              "The answer to the creation comes first, and nothing after the cancellation.",
              "etcd server/etcdserver/api/v3rpc/watch.go", kWatchTest},
    Invariant{"WatchComplete", "Once all is quiet, everything has come. Looked at by tests alone.",
              kEtcdWatch, kWatchTest},
};

inline constexpr std::array kServices{
    Invariant{"LeaseNeverEarly", "A lease lives as long as its client was promised.",
              "etcd server/lease/lessor.go (Lessor)",
              "tests/sim/invariants/service_invariants_test.cc", "No lease ends early"},
    Invariant{
        "LeaseEnds",
        "A lease that nobody renews ends, also when leaders change: what was written down of its "
        "time is not given back.",
        "etcd server/lease/lessor.go (Lessor)", "tests/golden/museum/B20-leases-for-ever.crank"},
    Invariant{
        "AuthRevEq",
        "Members that have applied the same entries have counted the same changes of users and "
        "roles.",
        "etcd issue #11651", "tests/golden/museum/A2-three-years.crank", "Equal auth revision"},
    Invariant{"NothingWithoutPermission", "No member carries out what no role of the user allows.",
              "etcd server/auth/store.go (AuthStore)", "tests/script/console/interpreter_test.cc",
              "Nothing without permission"},
    Invariant{"AlarmIsTrue", "Nobody is said to be corrupt while all members have the same data.",
              "etcd issue #15919", "tests/golden/museum/B27-false-alarm.crank"},
    Invariant{"OneHolder", "Of those who believe that they hold a lock at most one has its key.",
              "etcd client/v3/concurrency/mutex.go (Mutex)"},
};

inline constexpr std::string_view kKeyIndex = "core/cluster/mvcc/key_index.h";
inline constexpr std::string_view kStore = "core/cluster/mvcc/store.h";
inline constexpr std::string_view kWatchStore = "core/cluster/watch/store.h";
inline constexpr std::string_view kLessor = "core/cluster/lease/lessor.h";
inline constexpr std::string_view kAuthStore = "core/cluster/auth/auth_store.h";

inline constexpr std::array kStructures{
    Invariant{"GenerationsEndWithTombstone", "Only a key's last life may be empty.", kKeyIndex},
    Invariant{"RevisionsAscend", "A key's changes stand in their order.", kKeyIndex},
    Invariant{"VersionCountsChanges", "A key's version is at least the number of changes left.",
              kKeyIndex},
    Invariant{"ModifiedIsNewest", "No change is newer than the last one noted.", kKeyIndex},
    Invariant{"NoEmptyHistory", "A key without a revision is not in the index.",
              "core/cluster/mvcc/tree_index.h"},
    Invariant{"CompactedWasReached", "Nobody compacts the future.", kStore},
    Invariant{"IndexedRowExists", "Each revision in the index has its row in the file.", kStore},
    Invariant{"a watcher is in exactly one place", "Synced, unsynced or a victim.", kWatchStore},
    Invariant{"an unsynced watcher has a past to read", "Otherwise it would be synced.",
              kWatchStore},
    Invariant{"minRev is never below the start revision", "Nobody is told of what came before.",
              kWatchStore},
    Invariant{"only an unsynced watcher is marked as restored",
              "The mark goes when it has compared itself with the new history.", kWatchStore},
    Invariant{"a watcher's stream is open", "Who has no stream cannot be told.", kWatchStore},
    Invariant{"an unsynced watcher, and nobody else, has a turn", "Turns are for catching up.",
              kWatchStore},
    Invariant{"a group holds the watchers of its place", "Nobody is counted who is not found.",
              kWatchStore},
    Invariant{"the interval tree is a valid one", "Order, colours and largest ends are right.",
              "core/base/containers/interval_tree.h"},
    Invariant{"a victim batch holds known watchers", "Who was cancelled waits for nothing.",
              kWatchStore},
    Invariant{"an event channel holds at most its slots", "What has no room makes a victim.",
              kWatchStore},
};

inline constexpr std::array kByTests{
    Invariant{"KeyNamesItsLease", "A key that a lease lists names this lease.", kLessor},
    Invariant{"ItemsAreAttached", "A key that names a lease stands in it.", kLessor},
    Invariant{"OnlyThePrimaryCounts", "Leases have an end at the leader, and nowhere else.",
              kLessor},
    Invariant{"AuthRowsCanBeRead", "Users and roles come back from the file.", kAuthStore},
    Invariant{"AuthIsWhatItsRowsSay", "They come back as they are in memory.", kAuthStore},
};

inline constexpr std::array kRuns{
    Invariant{
        "OrderOfProgress",
        "On each member: applied <= committed <= last, and the file's consistent index is not "
        "ahead of memory's.",
        "Raft paper Figure 2", "tests/sim/invariants/invariants_test.cc", "Order of progress"},
    Invariant{"AgendaMatchesState",
              "What is listed as possible is what the state says is possible.", "core/sim/world.h",
              "tests/sim/invariants/invariants_test.cc", "Agenda"},
    Invariant{"NobodyPanics", "No member has ended itself because it found itself impossible.",
              "core/cluster/server/member.h", "tests/tools/fuzz/fuzzer_test.cc", "No panic"},
    Invariant{"Progress",
              "Left alone, a cluster elects a leader and answers. Looked at by the hunter.",
              "Raft paper 5.6", "tests/tools/fuzz/fuzzer_test.cc"},
};

}  // namespace invariants

inline constexpr std::array kInvariantGroups{
    InvariantGroup{"What Raft promises", "after every step, and in whole logs when all is at rest",
                   invariants::kRaftGroup},
    InvariantGroup{"One member's Raft, from step to step", "after every step",
                   invariants::kRaftSteps},
    InvariantGroup{"One member's Raft at one moment", "when all is at rest",
                   invariants::kRaftMember},
    InvariantGroup{"Members and their files", "after every step", invariants::kMembers},
    InvariantGroup{"Stores, and what clients were told", "when all is at rest",
                   invariants::kAtRest},
    InvariantGroup{"Watches", "when all is at rest; `WatchResumable` also while a compaction runs",
                   invariants::kWatches},
    InvariantGroup{"Leases, users, locks", "after every step", invariants::kServices},
    InvariantGroup{"Keys and watchers in a member's memory", "when all is at rest",
                   invariants::kStructures},
    InvariantGroup{"Leases and users in a member's memory",
                   "by the tests of `core/cluster/lease` and `core/cluster/auth`",
                   invariants::kByTests},
    InvariantGroup{
        "The run",
        "when all is at rest; the last two by `orrery hunt` after every step, and where the "
        "cursor stands",
        invariants::kRuns},
};

// Null: there is none of this name.
constexpr const Invariant* find_invariant(std::string_view name) {
  for (const InvariantGroup& group : kInvariantGroups) {
    for (const Invariant& invariant : group.invariants) {
      if (invariant.name == name) return &invariant;
    }
  }
  return nullptr;
}

// "StateEq"_invariant yields the name, and fails to compile if no invariant has that name.
consteval const char* operator""_invariant(const char* name, std::size_t size) {
  if (find_invariant({name, size}) == nullptr) throw "base/claims.h has no claim of this name";
  return name;
}

}  // namespace orrery
