// Implements the follower's AppendEntries consistency check and conflict resolution. It is a separate file so that a
// lab can link a student's version instead.
//   from: raft paper 5.3; etcd raft log.go (maybeAppend, findConflict)
#include <algorithm>

#include "base/safety_rules.h"
#include "raft/log.h"

namespace orrery::raft {

std::optional<Index> Log::maybe_append(const Io& io, EntryId previous,
                                       std::span<const raftpb::Entry> entries,
                                       Index leader_commit) {
  const auto here = term(previous.index);
  // By induction, a matching previous entry proves that the logs match up to it. Without the check, new entries would
  // follow those of a deposed leader, and both would be committed (section 5.3).
  /// True if the log holds the entry before the new ones, with the same term. Shows `previous.index`,
  /// `here.value_or(Term(0))`, `last_index()`.
  const bool matches = by_rule(SafetyRule::LogConsistencyCheck, here == previous.term);
  if (!here || !matches) return std::nullopt;
  const Index last_new = previous.index + entries.size();
  const Index conflict = find_conflict(io, entries);
  if (conflict != Index(0)) {
    // Every leader has all committed entries (section 5.4), so a conflict with one means that safety is already lost.
    // Stopping is better than overwriting an acknowledged write.
    if (conflict <= committed_) {
      panic(text("entry {} conflict with committed entry [committed({})]", conflict.value(),
                 committed_.value()));
    }
    append(io, entries.subspan(conflict - previous.index - 1));
  }
  // Entries after the new ones are unchecked and may be a deposed leader's, so they must not commit (Figure 2).
  const Index checked = follows(SafetyRule::CommitOnlyMatching) ? last_new : last_index();
  commit_to(std::min(leader_commit, checked));
  return last_new;
}

// Returns the index of the first entry that this log lacks or has with another term, or 0 if it has them all.
Index Log::find_conflict(const Io& io, std::span<const raftpb::Entry> entries) const {
  for (const raftpb::Entry& entry : entries) {
    // The message may be a delayed duplicate. Rewriting a matching entry would drop all later ones, which this member
    // may have acknowledged and the leader may have committed (Figure 2).
    const bool matches = has({entry.term, entry.index});
    if (matches && follows(SafetyRule::KeepMatchingEntries)) continue;
    if (entry.index <= last_index()) {
      // A conflicting entry that stayed would be committed in place of the leader's (section 5.3).
      if (!follows(SafetyRule::TruncateConflicts)) continue;
      say(io, LogLevel::Info,
          "found conflict at index {} [existing term: {}, conflicting term: {}]", entry.index,
          term_or_zero(entry.index), entry.term);
    }
    return entry.index;
  }
  return Index(0);
}

}  // namespace orrery::raft
