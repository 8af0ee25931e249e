// Bug: counts only the entries before the message, and not the new ones.
#include <algorithm>

#include "raft/log.h"

namespace orrery::raft {

std::optional<Index> Log::maybe_append(const Io& io, EntryId previous,
                                       std::span<const raftpb::Entry> entries,
                                       Index leader_commit) {
  if (term(previous.index) != previous.term) return std::nullopt;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    if (term(entries[i].index) == entries[i].term) continue;
    append(io, entries.subspan(i));
    break;
  }
  commit_to(std::min(leader_commit, previous.index));
  return previous.index;
}

}  // namespace orrery::raft
