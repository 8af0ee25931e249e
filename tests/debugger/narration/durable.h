// Reads what a member's disk holds durably, from the synced bytes and independently of the narration.
//   used by: proofs_raft.cc, proofs_store.cc    uses: disk, wal, backend
#pragma once

#include <algorithm>
#include <vector>

#include "backend/backend.h"
#include "datadir/paths.h"
#include "server/member.h"
#include "wal/wal.h"

namespace orrery::narration::testing {

inline disk::Disk after_crash(const server::Member& member) {
  disk::Disk out = member.disk();
  out.crash(disk::CrashOutcome{});
  return out;
}

struct DurableLog {
  raftpb::HardState state;
  Index before;  // the first entry: what a snapshot stands for
  std::vector<raftpb::Entry> entries;

  bool has(Index index, Term term) const {
    if (index <= before) return true;
    return std::ranges::any_of(entries, [&](const raftpb::Entry& entry) {
      return entry.index == index && entry.term == term;
    });
  }

  Index last() const { return entries.empty() ? before : entries.back().index; }
};

// As a restart would find it; empty when it would find nothing.
inline DurableLog log_on_disk(const server::Member& member) {
  disk::Disk disk = after_crash(member);
  const auto known = wal::valid_snapshots(disk, datadir::kWalDir);
  const walpb::Snapshot at = known && !known->empty()
                                 ? std::ranges::max(*known, {}, &walpb::Snapshot::index)
                                 : walpb::Snapshot{};
  const auto opened = wal::open_repairing(disk, datadir::kWalDir, at);
  if (!opened) return {};
  return {.state = opened->hard_state, .before = at.index, .entries = opened->entries};
}

// How far the store's file counts itself.
inline Index store_in(const disk::Disk& disk) {
  Sequence<Blob> blocks;
  const std::uint64_t size = disk.size(datadir::kDbPath).value_or(0);
  for (std::uint64_t i = 0; i * disk::kBlockBytes < size; ++i) {
    blocks.push_back(disk.block(datadir::kDbPath, i).value_or(Blob()));
  }
  const auto backend = backend::Backend::open(blocks);
  if (!backend) return {};
  const auto row = backend->find(backend::View::Read, backend::Bucket::Meta, "consistent_index");
  std::uint64_t out = 0;
  for (const char byte : row.value_or(BytesView())) {
    out = out << 8U | static_cast<std::uint8_t>(byte);
  }
  return Index(out);
}

inline Index store_on_disk(const server::Member& member) {
  return store_in(after_crash(member));
}

}  // namespace orrery::narration::testing
