#include "raft/log.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/safety_rules.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "raft/log_lines.h"

namespace orrery::raft {

// ---- Comparing and repairing logs

// The last term decides before the length does. A long log may consist of a deposed leader's uncommitted entries, while
// a shorter one with a later last term may have the committed entries that replaced them (section 5.4.1).
bool Log::is_up_to_date(EntryId theirs) const {
  const EntryId ours = last_entry();
  if (theirs.term != ours.term) return theirs.term > ours.term;
  return theirs.index >= ours.index;
}

std::optional<Index> Log::maybe_append(const Io& io, EntryId previous,
                                       std::span<const raftpb::Entry> entries,
                                       Index leader_commit) {
  // The consistency check. Without it, the new entries could follow those of a deposed leader, and both would be
  // committed (section 5.3).
  const auto here = term(previous.index);
  /// True if the log holds the entry before the new ones, with the same term. The term that the log has at
  /// `previous.index` is in `here`, which is empty if the log is too short.
  const bool matches = by_rule(SafetyRule::LogConsistencyCheck, here == previous.term);
  if (!here || !matches) return std::nullopt;

  // The leader's entries replace this log from the first difference on. Every leader has all committed entries, so a
  // difference among those means that safety is already lost, and stopping is better than overwriting a client's write.
  const Index conflict = find_conflict(io, entries);
  if (conflict != Index(0)) {
    if (conflict <= committed_) {
      panic(text("entry {} conflict with committed entry [committed({})]", conflict.value(),
                 committed_.value()));
    }
    append(io, entries.subspan(conflict - previous.index - 1));
  }

  // Any entries after the new ones are unchecked and may be a deposed leader's, so they must not commit (Figure 2).
  const Index last_new = previous.index + entries.size();
  const Index checked = follows(SafetyRule::CommitOnlyMatching) ? last_new : last_index();
  commit_to(std::min(leader_commit, checked));
  return last_new;
}

// Returns the index of the first of these entries that this log lacks or has with another term, or else 0.
Index Log::find_conflict(const Io& io, std::span<const raftpb::Entry> entries) const {
  for (const raftpb::Entry& entry : entries) {
    if (entry.index > last_index()) return entry.index;
    // The message may be a delayed duplicate. Rewriting a matching entry would drop all later ones, which this member
    // may have acknowledged and the leader may have committed (Figure 2).
    if (has({entry.term, entry.index}) && follows(SafetyRule::KeepMatchingEntries)) continue;
    // A conflicting entry that stayed would be committed in place of the leader's (section 5.3).
    if (follows(SafetyRule::TruncateConflicts)) {
      note_conflict(*this, io, entry);
      return entry.index;
    }
  }
  return Index(0);
}

// Terms never fall along a log. So if the other log has `max_term` at `from`, it has no later term before that, and
// none of the entries that this loop passes over can match.
EntryId Log::find_conflict_by_term(Index from, Term max_term) const {
  for (Index index = from; index > Index(0); --index) {
    const auto here = term(index);
    if (!here) return {Term(0), index};  // it is compacted, and might match
    if (*here <= max_term) return {*here, index};
  }
  return {};
}

// ---- Changing the log

void Log::append(const Io& io, std::span<const raftpb::Entry> entries) {
  check(entries.front().index > committed_, "a committed entry is never replaced");
  unstable_.truncate_and_append(io, entries);
}

void Log::commit_to(Index index) {
  if (index <= committed_) return;
  // The leader names only entries that this member has acknowledged, so its disk must have lost them.
  if (index > last_index()) {
    panic(
        text("tocommit({}) is out of range [lastIndex({})]. Was the raft log corrupted, "
             "truncated, or lost?",
             index.value(), last_index().value()));
  }
  committed_ = index;
}

void Log::restore(const Io& io, raftpb::Snapshot snapshot) {
  say(io, LogLevel::Info, "log [{}] starts to restore snapshot [index: {}, term: {}]", *this,
      snapshot.index, snapshot.term);
  committed_ = snapshot.index;
  unstable_.restore(std::move(snapshot));
}

// ---- Reading across the two parts

// Only committed and applied entries are ever compacted, so the three cursors can start just before the first entry.
Log::Log(Storage storage, std::uint64_t max_applying_bytes)
    : storage_(std::move(storage)),
      unstable_(storage_.last_index() + 1),
      committed_(storage_.first_index() - 1),
      applying_(committed_),
      applied_(committed_),
      max_applying_bytes_(max_applying_bytes) {}

// Where the two parts overlap, the unstable one is newer.
std::optional<Term> Log::term(Index index) const {
  if (index >= unstable_.offset() || unstable_.has_snapshot()) return unstable_.term(index);
  return storage_.known_term(index);
}

const raftpb::Entry& Log::at(Index index) const {
  return index >= unstable_.offset() ? unstable_.at(index) : storage_.at(index);
}

std::optional<std::vector<raftpb::Entry>> Log::slice(Index low, Index high,
                                                     std::uint64_t max_bytes) const {
  if (low < first_index()) return std::nullopt;
  check(high <= last_index() + 1, "a slice ends within the log");
  std::uint64_t bytes = 0;
  Index end = low;
  for (; end < high; ++end) {
    bytes += raftpb::encoded_size(at(end));
    if (bytes > max_bytes && end > low) break;
  }
  std::vector<raftpb::Entry> out;
  out.reserve(end - low);
  for (Index index = low; index < end; ++index) out.push_back(at(index));
  return out;
}

const raftpb::Snapshot* Log::snapshot() const {
  if (unstable_.has_snapshot()) return &*unstable_.snapshot();
  return storage_.snapshot_available() ? &storage_.snapshot() : nullptr;
}

// ---- Handing committed entries to the state machine
//
// After a restart, a million entries may be committed and not yet applied. They are handed out a limited number of
// bytes at a time, so that they need not all be copied at once.

Index Log::max_appliable(bool allow_unstable) const {
  return allow_unstable ? committed_ : std::min(committed_, unstable_.offset() - 1);
}

bool Log::has_next_committed_entries(bool allow_unstable) const {
  // Entries after a snapshot cannot be applied until it is installed.
  if (applying_paused_ || unstable_.has_snapshot()) return false;
  return applying_ < max_appliable(allow_unstable);
}

std::vector<raftpb::Entry> Log::next_committed_entries(bool allow_unstable) const {
  if (!has_next_committed_entries(allow_unstable)) return {};
  const std::uint64_t remaining_bytes = max_applying_bytes_ - applying_bytes_;
  check(remaining_bytes > 0, "a full page pauses");
  auto entries = slice(applying_ + 1, max_appliable(allow_unstable) + 1, remaining_bytes);
  check(entries.has_value(), "what is not applied is not compacted");
  return *std::move(entries);
}

void Log::accept_applying(Index index, std::uint64_t bytes, bool allow_unstable) {
  check(index <= committed_, "only committed entries are applied");
  applying_ = index;
  applying_bytes_ += bytes;
  // Pause if the byte limit is reached, or if the next entry would have exceeded it.
  applying_paused_ =
      applying_bytes_ >= max_applying_bytes_ || index < max_appliable(allow_unstable);
}

void Log::applied_to(Index index, std::uint64_t bytes) {
  if (index > committed_ || index < applied_) {
    panic(text("applied({}) is out of range [prevApplied({}), committed({})]", index.value(),
               applied_.value(), committed_.value()));
  }
  applied_ = index;
  applying_ = std::max(applying_, index);
  applying_bytes_ -= std::min(applying_bytes_, bytes);
  applying_paused_ = applying_bytes_ >= max_applying_bytes_;
}

// ---- Text and sizes

std::string to_text(const Log& log) {
  return text(
      "committed={}, applied={}, applying={}, unstable.offset={}, unstable.offsetInProgress={}, "
      "len(unstable.Entries)={}",
      log.committed().value(), log.applied().value(), log.applying().value(),
      log.unstable().offset().value(), log.unstable().in_progress().value(), log.unstable().size());
}

std::uint64_t encoded_bytes(std::span<const raftpb::Entry> entries) {
  std::uint64_t out = 0;
  for (const raftpb::Entry& entry : entries) out += raftpb::encoded_size(entry);
  return out;
}

std::uint64_t payload_bytes(std::span<const raftpb::Entry> entries) {
  std::uint64_t out = 0;
  for (const raftpb::Entry& entry : entries) out += entry.data.size();
  return out;
}

}  // namespace orrery::raft
