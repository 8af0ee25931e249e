// Lists every invariant that Orrery checks, with its name, description and source. A check names its invariant with a
// string literal and need not include this header, so adding one causes little recompilation; a test verifies that
// the names match.
//   note: the names must not change, because scripts and saved runs refer to them.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

namespace orrery {

struct Invariant {
  std::string_view name;
  std::string_view says;  // one or more sentences, ending with a period
  std::string_view from;  // the source that guarantees it
  // A script or test that violates it, which shows that the check can fail.
  std::string_view broken_in = "tests/sim/invariants/invariants_test.cc";
  std::string_view label = {};  // its label in the debugger; if empty, the name is shown
};

enum class CheckTime : std::uint8_t { Any, WhenIdle };

struct InvariantGroup {
  std::string_view title;
  std::string_view when;  // completes the sentence "Orrery checks these ..."
  std::span<const Invariant> invariants;
  CheckTime time = CheckTime::Any;
};

namespace invariants {

inline constexpr std::array kRaftGroup{
    Invariant{"Election Safety", "At most one leader is elected in a term.",
              "Raft paper 5.2, Figure 3", "tests/cluster/raft/parts_test.cc"},
    Invariant{"a leader never overwrites or deletes entries of its log",
              "Leader Append-Only: a leader only appends to its log.", "Raft paper 5.3, Figure 3"},
    Invariant{"Log Matching",
              "If two logs contain an entry with the same index and term, they are identical up to "
              "that index.",
              "Raft paper 5.3, Figure 3"},
    Invariant{"Leader Completeness",
              "A leader has every entry that was committed in an earlier term.",
              "Raft paper 5.4, Figure 3", "tests/cluster/raft/parts_test.cc"},
    Invariant{"State Machine Safety", "No two members commit different entries at the same index.",
              "Raft paper 5.4.3, Figure 3"},
};

inline constexpr std::array kRaftSteps{
    Invariant{"the term never falls", "A member's currentTerm never decreases.", "Raft paper 5.1",
              "tests/cluster/raft/parts_test.cc"},
    Invariant{"one vote in a term", "A member votes for at most one candidate in a term.",
              "Raft paper 5.2", "tests/cluster/raft/parts_test.cc"},
    Invariant{"the commit index never falls", "A member's commitIndex never decreases.",
              "Raft paper Figure 2"},
    Invariant{"the applied index never falls",
              "A member's applied index (lastApplied) never decreases.", "Raft paper Figure 2"},
};

inline constexpr std::string_view kRaftLog = "etcd raft log.go (raftLog)";
inline constexpr std::string_view kRaftProgress = "etcd raft tracker/progress.go (Progress)";
inline constexpr std::string_view kRaftConfig =
    "etcd raft confchange/confchange.go (checkInvariants)";

inline constexpr std::array kRaftMember{
    Invariant{"applied <= applying <= committed <= last index",
              "Every entry is appended, committed, passed to the state machine and applied, in "
              "that order.",
              kRaftLog},
    Invariant{"offset <= in progress <= end of the unstable log",
              "The entries that are being written to disk are a prefix of the unstable (not yet "
              "persisted) log.",
              "etcd raft log_unstable.go (unstable)"},
    Invariant{"the stable log reaches to the unstable one",
              "No index is missing between the persisted and the unpersisted log entries.",
              kRaftLog},
    Invariant{"an entry stands at its index",
              "Log indexes are consecutive, without gaps or duplicates.", "Raft paper 5.3"},
    Invariant{"terms in the log never fall", "Terms never decrease along the log.",
              "Raft paper 5.3"},
    Invariant{"no entry is of a later term than the member's",
              "A member adopts a higher term before it appends entries of that term.",
              "Raft paper 5.1"},
    Invariant{"a leader has voted for itself", "A leader's votedFor is its own ID.",
              "Raft paper 5.2"},
    Invariant{"a candidate has voted for itself", "A candidate's votedFor is its own ID.",
              "Raft paper 5.2"},
    Invariant{"match < next", "A follower's nextIndex is greater than its matchIndex.",
              kRaftProgress},
    Invariant{"match is within the leader's log",
              "No follower's matchIndex exceeds the leader's last index.", "Raft paper Figure 2"},
    Invariant{"a snapshot is pending only in StateSnapshot",
              "A follower in StateProbe or StateReplicate has no pending snapshot.", kRaftProgress},
    Invariant{"appends are in flight only in StateReplicate",
              "The leader pipelines AppendEntries only to a follower whose log is known to match "
              "its own.",
              kRaftProgress},
    Invariant{"progress knows the learners",
              "The leader's Progress map marks a member as a learner exactly when the "
              "configuration does.",
              kRaftConfig},
    Invariant{"progress is of members", "The leader tracks no progress for a removed member.",
              kRaftConfig},
    Invariant{"every member has progress",
              "The leader tracks progress for every voter and learner.", kRaftConfig},
    Invariant{"learners are no voters", "No member is both a voter and a learner.", kRaftConfig},
    Invariant{"next learners are outgoing voters",
              "A voter being demoted to learner remains a voter in the old configuration until "
              "joint consensus ends.",
              kRaftConfig},
    Invariant{"only a joint configuration is left automatically",
              "AutoLeave is set only in a joint configuration.", kRaftConfig},
};

inline constexpr std::string_view kGaugesTest = "tests/sim/invariants/kv_history_test.cc";
inline constexpr std::string_view kDiverged = "tests/gui/qt/lab_hands_test.cc";

inline constexpr std::array kMembers{
    Invariant{"StateEq", "Members that have applied the same entries are at the same revision.",
              "Raft paper 2 (replicated state machines)", kDiverged, "Same entries, same revision"},
    Invariant{"RevMonotone", "A member's revision never decreases, even across a restart.",
              "etcd issue #17780", "labs/museum/B2-revision-falls.crank",
              "Revision never decreases"},
    Invariant{"CiCoupled",
              "The backend's consistent index is at least the index of the last entry that changed "
              "the backend, so a restart applies no entry twice.",
              "etcd issue #11651", "tests/golden/hunted-three-years.crank",
              "Consistent index covers backend"},
    Invariant{"AppliedIsCommitted", "No entry is applied before it is committed.",
              "Raft paper Figure 2"},
    Invariant{"TermNeverFalls", "A member's term never decreases, even across a restart.",
              "Raft paper 5.1", kGaugesTest},
    Invariant{"CommitNeverFalls", "A running member's commit index never decreases.",
              "Raft paper Figure 2", kGaugesTest},
    Invariant{"AppliedNeverFalls", "A running member's applied index never decreases.",
              "Raft paper Figure 2", kGaugesTest},
    Invariant{"ConsistentIndexNeverFalls", "A running member's consistent index never decreases.",
              "etcd server/etcdserver/cindex/cindex.go", kGaugesTest},
    Invariant{"CompactRevisionNeverFalls", "A member's compaction revision never decreases.",
              "etcd server/storage/mvcc/kvstore.go", kGaugesTest},
};

inline constexpr std::string_view kEtcdReads = "etcd tests/robustness/validate/operations.go";

inline constexpr std::array kAtRest{
    Invariant{"MembersAgree", "Members at the same revision have the same history of changes.",
              "Raft paper 2 (replicated state machines)", kDiverged, "Equal histories"},
    Invariant{
        "HashesAgree",
        "Members with the same revision and compaction revision have the same keys and values.",
        "etcd server/etcdserver/corrupt.go", "tests/sim/checks_test.cc",
        "Equal hash at equal revision"},
    Invariant{
        "AcknowledgedWriteSurvives",
        "Every acknowledged write is present on every member, at the revision in its response.",
        kEtcdReads, kDiverged, "Acknowledged writes are kept"},
    Invariant{"LinearizableReads",
              "A linearizable read reflects every revision that any client had observed before the "
              "read began.",
              kEtcdReads, kDiverged, "No stale reads"},
    Invariant{"ReadsTellTheTruth",
              "A read returns the contents of the store at the revision that it reports.",
              kEtcdReads, kDiverged, "Reads match their revision"},
    Invariant{"LeaseKeysGone",
              "No key is attached to a revoked lease, and the lessor and the store agree on each "
              "key's lease.",
              "etcd server/lease/lessor.go (Lessor)"},
    Invariant{"MemberEq",
              "On each member, the member list and the Raft configuration have the same voters and "
              "learners.",
              "etcd server/etcdserver/api/membership/cluster.go",
              "labs/museum/B26-learner-again.crank", "Member list matches Raft"},
    Invariant{"ForcedClusterIsAlone",
              "A member started with --force-new-cluster is the cluster's only member until "
              "another is added.",
              "etcd server/storage/util.go (CreateConfigChangeEnts)",
              "labs/museum/B37-learner-left-behind.crank", "A forced cluster has one member"},
};

inline constexpr std::string_view kEtcdWatch = "etcd tests/robustness/validate/watch.go";
inline constexpr std::string_view kWatchTest = "tests/sim/invariants/watch_guarantees_test.cc";

inline constexpr std::array kWatches{
    Invariant{
        "WatchOrdered",
        "Events are delivered in revision order, and within a revision in the transaction's order.",
        kEtcdWatch, kWatchTest, "Events arrive in order"},
    Invariant{"WatchUnique", "A watch never delivers an event twice.", kEtcdWatch, kWatchTest,
              "No event arrives twice"},
    Invariant{"WatchAtomic", "All events of one revision are delivered in one response.",
              kEtcdWatch, kWatchTest, "A revision arrives whole"},
    Invariant{"WatchReliable", "A watch skips no event between two events that it delivers.",
              kEtcdWatch, kWatchTest, "A watch skips no event"},
    Invariant{"WatchResumable",
              "A watch that starts at an uncompacted revision receives every event from that "
              "revision on. Compaction must keep those events.",
              kEtcdWatch, "labs/museum/A1-lost-delete.crank", "A watch misses nothing"},
    Invariant{
        "WatchBookmarkable",
        "A progress notification for a revision arrives after all events up to that revision.",
        kEtcdWatch, kWatchTest, "Progress follows its events"},
    Invariant{"WatchFilter",
              "A watch delivers only events that match its key range, start revision and filters.",
              kEtcdWatch, kWatchTest, "Events match their watch"},
    Invariant{"WatchPrevKv",
              "When prev_kv is requested, each event carries the correct previous value, unless "
              "that value is compacted.",
              kEtcdWatch, kWatchTest, "Previous values are right"},
    Invariant{"WatchTrue",
              "Every delivered event matches a real change, including its value and version.",
              kEtcdWatch, kWatchTest, "Events match real changes"},
    Invariant{
        "WatchFramed",
        "A watch's first response confirms its creation, and no response follows its cancellation.",
        "etcd server/etcdserver/api/v3rpc/watch.go", kWatchTest, "No event outside its watch"},
    Invariant{"WatchComplete",
              "Once the cluster is idle, every watch has delivered all its events. Only Orrery's "
              "tests check this.",
              kEtcdWatch, kWatchTest},
};

inline constexpr std::array kServices{
    Invariant{"LeaseNeverEarly",
              "A lease does not expire before the TTL of its last acknowledged grant or renewal "
              "has elapsed.",
              "etcd server/lease/lessor.go (Lessor)",
              "tests/sim/invariants/service_invariants_test.cc", "No lease expires early"},
    Invariant{"LeaseEnds",
              "An unrenewed lease eventually expires. If its remaining TTL was checkpointed, a new "
              "leader does not restore the full TTL.",
              "etcd server/lease/lessor.go (Lessor)", "labs/museum/B20-leases-for-ever.crank",
              "Unrenewed leases expire"},
    Invariant{"AuthRevEq",
              "Members that have applied the same entries have the same auth revision.",
              "etcd issue #11651", "labs/museum/A2-three-years.crank", "Equal auth revision"},
    Invariant{"NothingWithoutPermission",
              "No member applies a request that the user's roles do not permit.",
              "etcd server/auth/store.go (AuthStore)",
              "tests/debugger/script/console/interpreter_test.cc", "Permissions are enforced"},
    Invariant{"NoStaleCredentials",
              "No member applies a request whose user was deleted or given a new password after "
              "the request was authenticated.",
              "etcd server/auth/store.go (isOpPermitted)",
              "core/debugger/script/rule_catalog/counterexamples/auth_revision_check.crank"},
    Invariant{"AlarmIsTrue", "No CORRUPT alarm is raised while all members have the same data.",
              "etcd issue #15919", "labs/museum/B27-false-alarm.crank",
              "No false corruption alarm"},
    Invariant{"OneHolder",
              "If several clients believe they hold the same lock, at most one of their lock keys "
              "still exists.",
              "etcd client/v3/concurrency/mutex.go (Mutex)"},
};

inline constexpr std::string_view kKeyIndex = "core/cluster/mvcc/key_index.h";
inline constexpr std::string_view kStore = "core/cluster/mvcc/store.h";
inline constexpr std::string_view kWatchStore = "core/cluster/watch/store.h";
inline constexpr std::string_view kLessor = "core/cluster/lease/lessor.h";
inline constexpr std::string_view kAuthStore = "core/cluster/auth/auth_store.h";

inline constexpr std::array kStructures{
    Invariant{"GenerationsEndWithTombstone",
              "In the key index, each deletion of a key starts a new generation of revisions. Only "
              "the last generation may be empty.",
              kKeyIndex},
    Invariant{"RevisionsAscend", "The revisions of a key are in ascending order.", kKeyIndex},
    Invariant{"VersionCountsChanges",
              "In the key index, each generation (a key's life from creation to deletion) has a "
              "version count of at least its number of uncompacted revisions.",
              kKeyIndex},
    Invariant{
        "ModifiedIsNewest",
        "In the key index, a key's last-modified revision is at least its newest listed revision.",
        kKeyIndex},
    Invariant{"NoEmptyHistory", "Every key in the key index has at least one revision.",
              "core/cluster/mvcc/tree_index.h"},
    Invariant{"CompactedWasReached",
              "The compaction revision does not exceed the current revision.", kStore},
    Invariant{"IndexedRowExists",
              "Every revision in the key index has a key-value record in the backend.", kStore},
    Invariant{
        "a watcher is in exactly one place",
        "A watcher has exactly one state: synced, unsynced or victim (blocked by a full channel).",
        kWatchStore},
    Invariant{
        "an unsynced watcher has a past to read",
        "An unsynced watcher is behind the store's revision, unless a snapshot was just restored.",
        kWatchStore},
    Invariant{"minRev is never below the start revision",
              "The next revision that a watcher expects (minRev) is at least its start revision.",
              kWatchStore},
    Invariant{"only an unsynced watcher is marked as restored",
              "Restoring a snapshot sets a watcher's restore flag, and catching up clears it.",
              kWatchStore},
    Invariant{"a watcher's stream is open", "Every watcher belongs to an open watch stream.",
              kWatchStore},
    Invariant{"an unsynced watcher, and nobody else, has a turn",
              "The queue of watchers waiting to catch up contains exactly the unsynced ones.",
              kWatchStore},
    Invariant{
        "a group holds the watchers of its place",
        "The synced and unsynced watcher groups contain exactly the watchers in those states.",
        kWatchStore},
    Invariant{"the interval tree is a valid one",
              "The interval tree of watched key ranges has correct ordering, red-black colors and "
              "subtree maximums.",
              "core/base/containers/interval_tree.h"},
    Invariant{"a victim batch holds known watchers",
              "The victim list (watchers blocked by full channels) contains no canceled watcher.",
              kWatchStore},
    Invariant{"an event channel holds at most its slots",
              "A watch channel never exceeds its capacity; a watcher whose events do not fit is "
              "blocked (a victim).",
              kWatchStore},
};

inline constexpr std::array kByTests{
    Invariant{
        "KeyNamesItsLease",
        "If a lease lists a key, the lessor's key-to-lease map points from that key to that lease.",
        kLessor},
    Invariant{
        "ItemsAreAttached",
        "If the lessor's key-to-lease map points from a key to a lease, that lease lists the key.",
        kLessor},
    Invariant{"OnlyThePrimaryCounts",
              "Only the primary lessor (the leader's) gives leases an expiry time.", kLessor},
    Invariant{"AuthRowsCanBeRead", "The users and roles in the backend can be decoded.",
              kAuthStore},
    Invariant{"AuthIsWhatItsRowsSay", "The users and roles in the backend equal those in memory.",
              kAuthStore},
};

inline constexpr std::array kRuns{
    Invariant{"OrderOfProgress",
              "On each member, applied index <= commit index <= last log index, and the consistent "
              "index on disk never exceeds that in memory.",
              "Raft paper Figure 2", "tests/sim/invariants/invariants_test.cc", "Index order"},
    Invariant{"AgendaMatchesState",
              "The simulator's event queue holds exactly the actions that are possible in the "
              "current state.",
              "core/sim/world.h", "tests/sim/invariants/invariants_test.cc", "Event queue"},
    Invariant{"NobodyPanics", "No member has panicked on a failed internal check.",
              "core/cluster/server/member.h", "tests/tools/search/fuzz/fuzzer_test.cc", "No panic"},
    Invariant{"Progress",
              "Liveness: once faults stop, the cluster elects a leader and serves requests.",
              "Raft paper 5.6", "labs/museum/B24-silent-pre-vote.crank"},
};

}  // namespace invariants

inline constexpr std::array kInvariantGroups{
    InvariantGroup{"Raft safety properties",
                   "after every step, and compares whole logs when the cluster is idle",
                   invariants::kRaftGroup},
    InvariantGroup{"Raft state transitions", "after every step", invariants::kRaftSteps},
    InvariantGroup{"Raft log, progress and configuration", "when the cluster is idle",
                   invariants::kRaftMember, CheckTime::WhenIdle},
    InvariantGroup{"Members and their backends", "after every step", invariants::kMembers},
    InvariantGroup{"Stores and client histories", "when the cluster is idle", invariants::kAtRest,
                   CheckTime::WhenIdle},
    InvariantGroup{"Watches",
                   "when the cluster is idle. It also checks `WatchResumable` during a compaction",
                   invariants::kWatches, CheckTime::WhenIdle},
    InvariantGroup{"Leases, auth and locks", "after every step", invariants::kServices},
    InvariantGroup{"Key index and watcher groups", "when the cluster is idle",
                   invariants::kStructures, CheckTime::WhenIdle},
    InvariantGroup{"Lessor and auth store",
                   "only in the tests of `core/cluster/lease` and `core/cluster/auth`",
                   invariants::kByTests},
    InvariantGroup{"Simulator and liveness",
                   "while fuzzing and when you run `show violations`. It checks `OrderOfProgress` "
                   "and `AgendaMatchesState` only if the cluster is idle",
                   invariants::kRuns},
};

// Returns null if no invariant has this name.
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
  // With UndefinedBehaviorSanitizer, g++ cannot compare find_invariant's pointer with null at compile time.
  for (const InvariantGroup& group : kInvariantGroups) {
    for (const Invariant& invariant : group.invariants) {
      if (invariant.name == std::string_view(name, size)) return name;
    }
  }
  throw "no invariant has this name";
}

}  // namespace orrery
