#include "mvcc/key_index.h"

#include "base/assert.h"
#include "base/containers/galloping_search.h"
#include "base/safety_rules.h"
#include "base/switches/bug_scope.h"
#include "base/switches/bugs.h"

namespace orrery::mvcc {

using switches::Bug;

namespace {

// Returns the position of the newest revision at or before `at`, if there is one. This is a binary search that begins
// at the end, because most reads are of recent revisions.
std::optional<std::size_t> newest_at(const Sequence<Revision>& revisions, std::int64_t at) {
  const auto is_visible = [&](std::size_t i) { return revisions[i].main <= at; };
  const std::size_t visible_count =
      partition_point_near(revisions.size(), /*guess=*/revisions.size() - 1, is_visible);
  if (visible_count == 0) return std::nullopt;
  return visible_count - 1;
}

}  // namespace

// ---- Writing

void KeyIndex::put(Revision revision) {
  check(revision > modified_, "a key's revisions ascend");
  if (generations_.empty()) generations_.push_back({});
  Generation& last = generations_.edit(generations_.size() - 1);
  if (last.empty()) last.created = revision;
  last.revisions.push_back(revision);
  ++last.version;
  modified_ = revision;
}

bool KeyIndex::tombstone(Revision revision) {
  if (!is_alive()) return false;
  put(revision);
  generations_.push_back({});  // this is what makes the revision a tombstone
  return true;
}

// ---- Reading

std::optional<KeyIndex::Found> KeyIndex::latest() const {
  if (!is_alive()) return std::nullopt;
  const Generation& last = generations_.back();
  return Found{.modified = last.revisions.back(), .created = last.created, .version = last.version};
}

// Goes back through the key's lives until it meets the one that includes `at`, or finds that `at` lies between two.
std::optional<KeyIndex::Found> KeyIndex::find(std::int64_t at) const {
  for (std::size_t i = generations_.size(); i-- > 0;) {
    const Generation& generation = generations_[i];
    if (generation.empty()) continue;
    if (!is_last(i)) {
      const std::int64_t tombstone = generation.revisions.back().main;
      /// True if the key was deleted at or before the requested revision.
      if (tombstone <= at) return std::nullopt;
    }
    const std::int64_t first = generation.revisions.front().main;
    /// Go on only if this generation of the key began at or before the requested revision.
    if (first > at) continue;

    const std::size_t position = newest_at(generation.revisions, at).value();
    // We count the version back from the end, because a compaction may have dropped revisions from the front.
    const auto later = static_cast<std::int64_t>(generation.revisions.size() - position - 1);
    return Found{.modified = generation.revisions[position],
                 .created = generation.created,
                 .version = generation.version - later};
  }
  return std::nullopt;
}

// ---- Compacting

bool KeyIndex::ended_before(std::size_t generation, std::int64_t at) const {
  if (is_last(generation)) return false;
  const std::int64_t tombstone = generations_[generation].revisions.back().main;
  /// Bug #18089: if `tombstone` equals `at`, it is dropped with its generation.
  if (has_bug(Bug::CompactDropsTombstoneAtRev) && tombstone == at) return true;
  // A watch may start at the compaction revision, and would miss a deletion at exactly that revision.
  if (tombstone == at && !follows(SafetyRule::KeepTombstone)) return true;
  return tombstone < at;
}

// This is the whole rule of compaction. Of its revisions up to `at`, a generation keeps the newest, unless the
// generation had ended before `at`.
//
// Usually that leaves at most one revision. But a transaction can delete a key and create it again, as in
// [[2, 4.0t][4.1]]. A compaction at 4 must then keep both 4.0 and 4.1, so the loop goes on after the first survivor.
void KeyIndex::survivors(std::int64_t at, std::vector<Revision>& kept) const {
  for (std::size_t i = 0; i < generations_.size(); ++i) {
    if (ended_before(i, at)) continue;
    const Sequence<Revision>& revisions = generations_[i].revisions;
    const std::optional<std::size_t> newest = newest_at(revisions, at);
    if (!newest) break;  // this generation began after `at`, and so did the rest
    // This is the value that a read at `at` returns, or else a tombstone that a watch from `at` must report.
    kept.push_back(revisions[*newest]);
    /// Bug #22376: the generations after `i` are overlooked, though the next may have begun at `at` too.
    if (has_bug(Bug::CompactStopsAtGenerationEndingAtRev)) return;
  }
}

// Drops the generations that ended before `at`, and in the others everything before the survivor.
void KeyIndex::compact(std::int64_t at) {
  while (!generations_.empty() && ended_before(0, at)) generations_.drop_front(1);
  for (std::size_t i = 0; i < generations_.size(); ++i) {
    const std::optional<std::size_t> newest = newest_at(generations_[i].revisions, at);
    if (!newest) break;
    if (*newest > 0) generations_.edit(i).revisions.drop_front(*newest);
    /// Bug #22376: the generations after `i` stay as they are, whatever `at` is.
    if (has_bug(Bug::CompactStopsAtGenerationEndingAtRev)) return;
  }
}

// ---- Restarting

void KeyIndex::restore(Revision created, Revision modified, std::int64_t version) {
  check(generations_.empty(), "a key is restored once");
  Generation generation{.version = version, .created = created, .revisions = {}};
  generation.revisions.push_back(modified);
  generations_.push_back(std::move(generation));
  modified_ = modified;
}

// A tombstone's record does not say when the key was created. Nobody can ask, since no read finds a deleted key.
void KeyIndex::restore_tombstone(Revision revision) {
  restore(/*created=*/{}, revision, /*version=*/1);
  generations_.push_back({});
}

}  // namespace orrery::mvcc
