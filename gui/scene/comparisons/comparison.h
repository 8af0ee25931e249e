// A Comparison is a test that a member's code has just made, with the numbers that it compared. The headline states it
// in one sentence (comparison_text.h), and one of the four views draws it.
//   invariant: the numbers and the outcome come from the recorded condition (base/condition_trace.h) or from the worlds
//              around the step. No rule is evaluated again, so a comparison stays true with a bug on, a safety rule off
//              or a student's function.
//   in: comparison.cc, log_comparisons.cc, store_comparisons.cc, watch_comparisons.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <variant>

#include "gui/scene/changes/shown_changes.h"

namespace orrery::scene {

// -- Raft logs. `held` says that the leader commits, the vote or the entries are accepted, or the read goes on.

struct CommitCount {
  raft::EntryId entry = {};
  Term leader_term = {};
  std::size_t copies = 0;  // as the leader's matchIndex values have it
  std::size_t voters = 0;
  std::uint32_t learner = 0;  // that has acknowledged the entry too; 0 = none
};

struct LastEntries {
  std::uint32_t candidate = 0;
  raft::EntryId theirs = {};
  raft::EntryId own = {};
};

// The voter was not free to vote.
struct SpentVote {
  std::uint32_t candidate = 0;
  std::uint32_t preferred = 0;  // the member that has its vote, or else its leader
  bool has_voted = false;
  Term term = {};
};

struct ConsistencyCheck {
  std::uint32_t leader = 0;
  raft::EntryId previous = {};
  Term own_term = {};  // at that index; 0 if the log is too short
  Index own_last = {};
};

struct ReadConfirmations {
  std::size_t count = 0;
  std::size_t voters = 0;
  Index read_index = {};  // the leader's commitIndex when the read arrived
};

struct ReadIndexWait {
  Index read_index = {};
  Index applied = {};
};

// The leader's log no longer has the entry that a follower needs.
struct SnapshotNeed {
  std::uint32_t leader = 0;
  std::uint32_t follower = 0;
  Index needed = {};
  Index first = {};     // of the leader's log
  Index snapshot = {};  // the last entry that it covers; 0 if none is on its way yet
};

// -- Revisions

// A read was refused, or a missing safety rule let it through.
struct ReadBound {
  std::int64_t revision = 0;
  std::int64_t bound = 0;  // the compaction's revision if that is higher, and otherwise the store's
};

// `held` says that the read found the key.
struct RecordChoice {
  std::int64_t revision = 0;
  Blob key = {};
  std::int64_t record =
      0;  // the revision of the record or tombstone that decided; 0 = there is none
};

struct SurvivorCount {
  std::int64_t revision = 0;
  std::uint64_t records = 0;  // up to that revision
  std::uint64_t kept = 0;
};

// A compare of a transaction, and what it found.
struct TxnCompare {
  narration::CompareFailed finding = {};
};

// -- Watcher groups

// `held` says that the new watcher is synced.
struct WatcherStart {
  std::int64_t revision = 0;
  std::int64_t store = 0;
};

// `held` says that the batch went into the channel.
struct ChannelRoom {
  std::uint64_t used = 0;
  std::uint64_t slots = 0;
  std::int64_t kept = 0;  // the first revision that the member now keeps for a retry; 0 = none
};

// `held` says that the watcher may catch up.
struct HistoryNeed {
  std::int64_t needed = 0;
  std::int64_t compacted = 0;
  bool is_canceled = false;  // by this step
};

// `held` says that the watcher is synced now.
struct CatchUpState {
  std::int64_t needed = 0;
  std::int64_t store = 0;
};

// A round of catching up has read the history. Revisions draws the records, and Interval tree the round's own tree.
struct CatchUpScan {
  std::int64_t first = 0;
  std::int64_t last = 0;
  std::size_t watchers = 0;
  std::size_t events = 0;  // for all of them
  Blob key = {};           // of the first of those events
};

// -- Interval tree

struct RangeLookupCount {
  Blob key = {};
  std::size_t ranges = 0;
  std::size_t visited = 0;
  std::size_t matches = 0;
  std::optional<Interval> pruned = {};  // the first node whose max ruled out its subtree
};

struct Comparison {
  using Detail = std::variant<CommitCount, LastEntries, SpentVote, ConsistencyCheck,
                              ReadConfirmations, ReadIndexWait, SnapshotNeed, ReadBound,
                              RecordChoice, SurvivorCount, TxnCompare, WatcherStart, ChannelRoom,
                              HistoryNeed, CatchUpState, CatchUpScan, RangeLookupCount>;

  Detail detail = {};
  ChangeView view = ChangeView::Logs;
  std::uint32_t member = 0;  // whose code compared
  bool held = false;
  bool is_rule_off = false;  // the condition was false, and the member went on all the same
  std::optional<watch::WatcherKey> watcher = {};
  std::string watcher_name = {};
  std::string file = {};  // from core/ on; empty if no condition is marked there
  unsigned line = 0;

  template <class Kind>
  const Kind* as() const {
    return std::get_if<Kind>(&detail);
  }
  bool is_drawn_by(ChangeView one) const {
    return one == view || (one != ChangeView::Logs && as<CatchUpScan>() != nullptr);
  }
};

// Nothing if the step compared nothing that a view draws. requires: `action` led from `before` to `after`
std::optional<Comparison> comparison_of_step(const sim::World& before, const sim::Action& action,
                                             const sim::World& after);

// That of the step that led to the cursor; may be null. A caller that has the world before that step saves a seek.
std::shared_ptr<const Comparison> last_comparison(const sim::Timeline& timeline,
                                                  const sim::World* before = nullptr);

// What holds up a read or a follower, however long ago the step was that found it. Nothing if there is no such thing.
std::optional<Comparison> standing_log_comparison(const sim::World& world);

// What the tree's own search finds for the key, with the student's function if the world has one.
Comparison lookup_comparison(const sim::World& world, const narration::WatchTree& tree,
                             const Blob& key);

// The scene's comparison if it is of this kind; otherwise null.
template <class Kind>
const Kind* compared(const Scene& scene) {
  return scene.comparison == nullptr ? nullptr : scene.comparison->as<Kind>();
}

}  // namespace orrery::scene
