// Another design: appends the entries one at a time.
#include <algorithm>

#include "raft/log.h"

namespace orrery::raft {

std::optional<Index> Log::maybe_append(const Io& io, EntryId previous,
                                       std::span<const raftpb::Entry> entries,
                                       Index leader_commit) {
  const std::optional<Term> before = term(previous.index);
  if (!before || *before != previous.term) return std::nullopt;
  Index last = previous.index;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    last = entries[i].index;
    if (last > last_index() || *term(last) != entries[i].term) append(io, entries.subspan(i, 1));
  }
  commit_to(leader_commit < last ? leader_commit : last);
  return last;
}

}  // namespace orrery::raft
