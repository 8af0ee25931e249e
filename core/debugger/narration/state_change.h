// StateChange is something that a step did and that the state after it no longer shows, such as the entries that it
// overwrote or the revision that it read. The debugger draws and names these changes, and `step change` stops at them.
// They are found by comparing the worlds around a step, so the simulated members know nothing of them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "base/containers/interval_tree.h"
#include "narration/entry_durability.h"
#include "watch/support/watcher_key_set.h"

namespace orrery::narration {

struct EntriesRemoved {
  enum class Cause : std::uint8_t { Overwritten, Crash };
  Cause cause = Cause::Overwritten;
  EntrySpan span = {};
  std::vector<raftpb::Entry> entries = {};  // of a long span, only the last ones
  bool were_committed = false;              // which only a broken Raft allows
  Index dead_from =
      {};  // from this index on, no member can commit them any more; 0 = all still could
};

// The member reached a committed entry, and applying it failed.
struct EntryRefused {
  raft::EntryId entry = {};
  std::string error = {};
  Errc code = Errc::Unmapped;
};

struct VoteRefused {
  enum class Reason : std::uint8_t { HasVoted, HigherTerm, NewerLog, HasLeader };
  Reason reason = Reason::HasLeader;
  std::uint32_t candidate = 0;
  bool is_pre_vote = false;
  Term term = {};               // the voter's
  std::uint32_t preferred = 0;  // the member that has its vote, or its leader
  raft::EntryId own_last = {};
  raft::EntryId candidate_last = {};
};

struct RevisionsCompacted {
  std::int64_t revision = 0;
  backend::Backend backend;  // before any record was deleted; it shares its pages with the member's
};

struct RevisionRead {
  std::uint32_t client = 0;
  Blob key = {};
  Blob range_end = {};
  std::int64_t revision = 0;
  std::int64_t count = 0;          // of the keys found
  std::optional<Blob> value = {};  // if the response has exactly one
  std::optional<Errc> error = {};  // Compacted or FutureRev
};

// The first compare of a transaction that was false.
struct CompareFailed {
  rpc::Compare compare = {};
  Blob key = {};                                // that decided it
  std::optional<mvccpb::KeyValue> record = {};  // of that key, if it exists
  bool has_else = false;
};

struct WatcherMoved {
  watch::WatcherKey watcher = {};
  std::string name = {};
  watch::Place from = watch::Place::Synced;
  watch::Place to = watch::Place::Synced;
  std::int64_t min_revision = 0;
  std::int64_t store_revision = 0;
};

// Events, or else a progress notification, reached the application that watches.
struct WatchDelivered {
  std::uint32_t client = 0;
  std::optional<watch::WatcherKey> watcher = {};  // unset if the member no longer has the stream
  std::string name = {};                          // empty if the watch has none
  std::uint64_t events = 0;
  mvccpb::Event last = {};
  std::int64_t revision = 0;  // of the last event, or of the notification
};

using WatchTree = IntervalTree<watch::WatcherKeySet>;

// A range joined or left a watcher group's interval tree. The trees share their nodes with the member's.
struct TreeChanged {
  bool is_unsynced = false;
  WatchTree before = {};
  WatchTree after = {};
};

enum class ChangeTopic : std::uint8_t { Log, Store, Group, Delivery, Tree };
inline constexpr std::size_t kChangeTopics = 5;

// How far a run has come. Once it has come further, an earlier change is no longer news.
struct RunProgress {
  raft::EntryId newest_entry = {};  // of any running member
  std::uint64_t restarts = 0;       // of one member
};
RunProgress progress_of(const sim::World& world, std::uint32_t member);

struct StateChange {
  using Detail =
      std::variant<EntriesRemoved, EntryRefused, VoteRefused, RevisionsCompacted, RevisionRead,
                   CompareFailed, WatcherMoved, WatchDelivered, TreeChanged>;

  std::size_t position = 0;  // that the step leads to
  Nanos when = {};
  std::uint32_t member = 0;
  RunProgress progress = {};  // after the step
  Detail detail = {};

  template <class Kind>
  const Kind* as() const {
    return std::get_if<Kind>(&detail);
  }
  ChangeTopic topic() const;
};

// requires: `action` led from `before` to `after`
std::vector<StateChange> find_changes(const sim::World& before, const sim::Action& action,
                                      const sim::World& after);

// "synced", "unsynced", "victims" or "canceled"
std::string_view group_name(watch::Place place);

}  // namespace orrery::narration
