// Bug: returns its own last index, which may be beyond the entries that the leader sent.
#include <algorithm>

#include "raft/log.h"

namespace orrery::raft {

std::optional<Index> Log::maybe_append(const Io& io, EntryId previous,
                                       std::span<const raftpb::Entry> entries,
                                       Index leader_commit) {
  if (term(previous.index) != previous.term) return std::nullopt;
  const Index last_new = previous.index + entries.size();
  for (std::size_t i = 0; i < entries.size(); ++i) {
    if (term(entries[i].index) == entries[i].term) continue;
    append(io, entries.subspan(i));
    break;
  }
  commit_to(std::min(leader_commit, last_new));
  return last_index();
}

}  // namespace orrery::raft
