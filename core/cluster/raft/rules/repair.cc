// Implements the follower's AppendEntries consistency check and conflict resolution. It is a separate file so that a
// lab can link a student's version instead.
#include <algorithm>

#include "raft/log.h"

namespace orrery::raft {

std::optional<Index> Log::maybe_append(const Io& io, EntryId previous,
                                       std::span<const raftpb::Entry> entries,
                                       Index leader_commit) {
  const auto here = term(previous.index);
  if (!io.guards(here == previous.term,
                 "the log holds the entry before the new ones, with the same term",
                 {{"index", previous.index},
                  {"term sent", previous.term},
                  {"term here", here.value_or(Term(0))},
                  {"last index", last_index()}})) {
    return std::nullopt;
  }
  const Index last_new = previous.index + entries.size();
  const Index conflict = find_conflict(io, entries);
  if (conflict != Index(0)) {
    if (conflict <= committed_) {
      panic(text("entry {} conflict with committed entry [committed({})]", conflict.value(),
                 committed_.value()));
    }
    append(io, entries.subspan(conflict - previous.index - 1));
  }
  commit_to(std::min(leader_commit, last_new));
  return last_new;
}

// The first entry that this log lacks or has with another term; 0 = it has them all.
Index Log::find_conflict(const Io& io, std::span<const raftpb::Entry> entries) const {
  for (const raftpb::Entry& entry : entries) {
    if (has({entry.term, entry.index})) continue;
    if (entry.index <= last_index()) {
      say(io, LogLevel::Info,
          "found conflict at index {} [existing term: {}, conflicting term: {}]", entry.index,
          term_or_zero(entry.index), entry.term);
    }
    return entry.index;
  }
  return Index(0);
}

}  // namespace orrery::raft
