#include "gui/scene/actions/raft_log_durability.h"

#include <algorithm>

#include "base/text.h"
#include "datadir/paths.h"
#include "gui/scene/queries/member_status.h"
#include "narration/entry_durability.h"
#include "server/member.h"

namespace orrery::scene {
namespace {

// A longer log is not read again for each picture.
constexpr std::uint64_t kMaxBytesRead = std::uint64_t{256} * 1024;

bool is_short(const disk::Disk& disk) {
  std::uint64_t bytes = 0;
  for (const std::string& name : disk.list(datadir::kWalDir)) {
    bytes += disk.stored_size(text("{}/{}", datadir::kWalDir, name)).value_or(0);
  }
  return bytes <= kMaxBytesRead;
}

}  // namespace

bool is_on_disk(const server::VolatileState& memory, Index index) {
  return narration::is_on_disk(memory,
                               {.term = memory.raft.log().term_or_zero(index), .index = index});
}

LogEnd end_of_log(const server::Member& member, std::size_t max_entries) {
  if (!member.up() && !is_short(member.disk())) return {.is_known = false};
  const MemberLog log(member);
  if (!log.is_readable()) return {.is_known = false};
  LogEnd out{.last = log.last(), .committed = log.committed()};
  const std::uint64_t first =
      std::max(log.first(), out.last < max_entries ? 1 : out.last - max_entries + 1);
  for (std::uint64_t index = first; index <= out.last; ++index) {
    const server::VolatileState* memory = log.running();
    const Term term =
        memory == nullptr ? log.at(index)->term : memory->raft.log().term_or_zero(Index(index));
    out.cells.push_back({.index = index,
                         .term = term.value(),
                         .on_disk = memory == nullptr || is_on_disk(*memory, Index(index))});
  }
  return out;
}

}  // namespace orrery::scene
