#include "gui/scene/actions/raft_log_durability.h"

#include <algorithm>

#include "base/text.h"
#include "datadir/paths.h"
#include "explain/narration/entry_durability.h"
#include "gui/scene/base/memo.h"
#include "server/member.h"
#include "wal/wal.h"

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

LogEnd read_log(disk::Disk disk, std::size_t max_entries) {
  const LogEnd unknown{.is_known = false};
  if (!is_short(disk)) return unknown;
  const auto snapshots = wal::valid_snapshots(disk, datadir::kWalDir);
  if (!snapshots || snapshots->empty()) return unknown;
  const auto opened = wal::open_repairing(disk, datadir::kWalDir, snapshots->back());
  if (!opened) return unknown;
  const std::uint64_t before = snapshots->back().index.value();
  LogEnd out{.last = before, .committed = std::max(before, opened->hard_state.commit.value())};
  for (const raftpb::Entry& entry : opened->entries) {
    out.cells.push_back({.index = entry.index.value(), .term = entry.term.value()});
    out.last = entry.index.value();
  }
  if (out.cells.size() > max_entries) {
    out.cells.erase(out.cells.begin(), out.cells.end() - static_cast<std::ptrdiff_t>(max_entries));
  }
  return out;
}

}  // namespace

bool is_on_disk(const server::VolatileState& memory, Index index) {
  return narration::is_on_disk(memory,
                               {.term = memory.raft.log().term_or_zero(index), .index = index});
}

LogEnd end_of_log(const server::Member& member, std::size_t max_entries) {
  if (!member.up()) {
    static Memo<LogEnd, 12> memo;
    return *memo.get(combine(digest_of(member.disk()), max_entries),
                     [&] { return read_log(member.disk(), max_entries); });
  }
  const server::VolatileState& memory = member.running();
  const raft::Log& log = memory.raft.log();
  LogEnd out{.last = log.last_index().value(), .committed = log.committed().value()};
  const std::uint64_t first =
      std::max(log.first_index().value(), out.last < max_entries ? 1 : out.last - max_entries + 1);
  for (std::uint64_t index = first; index <= out.last; ++index) {
    out.cells.push_back({.index = index,
                         .term = log.term_or_zero(Index(index)).value(),
                         .on_disk = is_on_disk(memory, Index(index))});
  }
  return out;
}

}  // namespace orrery::scene
