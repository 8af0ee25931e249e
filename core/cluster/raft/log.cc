#include "raft/log.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "proto/codec.h"
#include "proto/raftpb.h"

namespace orrery::raft {

Log::Log(Storage storage, std::uint64_t max_applying_bytes)
    : storage_(std::move(storage)),
      unstable_(storage_.last_index() + 1),
      committed_(storage_.first_index() - 1),
      applying_(committed_),
      applied_(committed_),
      max_applying_bytes_(max_applying_bytes) {}

std::optional<Term> Log::term(Index index) const {
  // The unstable entries or snapshot supersede what the stable storage has at this index.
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

EntryId Log::find_conflict_by_term(Index from, Term max_term) const {
  for (Index index = from; index > Index(0); --index) {
    const auto here = term(index);
    if (!here) return {Term(0), index};
    if (*here <= max_term) return {*here, index};
  }
  return {};
}

void Log::append(const Io& io, std::span<const raftpb::Entry> entries) {
  check(entries.front().index > committed_, "a committed entry is never replaced");
  unstable_.truncate_and_append(io, entries);
}

void Log::commit_to(Index index) {
  if (index <= committed_) return;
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

const raftpb::Snapshot* Log::snapshot() const {
  if (unstable_.has_snapshot()) return &*unstable_.snapshot();
  return storage_.snapshot_available() ? &storage_.snapshot() : nullptr;
}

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
