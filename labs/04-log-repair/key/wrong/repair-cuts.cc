// Bug: always truncates, so a delayed message deletes acknowledged entries.
#include <algorithm>

#include "raft/log.h"

namespace orrery::raft {

std::optional<Index> Log::maybe_append(const Io& io, EntryId previous,
                                       std::span<const raftpb::Entry> entries,
                                       Index leader_commit) {
  if (term(previous.index) != previous.term) return std::nullopt;
  const Index last_new = previous.index + entries.size();
  if (!entries.empty() && last_new > committed()) {
    const std::size_t known = committed() > previous.index ? committed() - previous.index : 0;
    append(io, entries.subspan(known));
  }
  commit_to(std::min(leader_commit, last_new));
  return last_new;
}

}  // namespace orrery::raft
