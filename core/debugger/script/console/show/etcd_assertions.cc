#include "script/console/show/etcd_assertions.h"

#include <array>

#include "backend/backend.h"
#include "base/big_endian.h"
#include "base/text.h"
#include "datadir/paths.h"
#include "proto/codec.h"
#include "wal/log_reader.h"
#include "wal/wal.h"

namespace orrery::script {
namespace {

constexpr std::string_view kIndexBeyondCommit =
    "backend.ConsistentIndex ({}) must be <= WAL.HardState.commit ({})";
constexpr std::string_view kTermBeyondHardState =
    "backend.Term ({}) must be <= WAL.HardState.term, ({})";
constexpr std::string_view kIndexBeforeSnapshot =
    "backend.ConsistentIndex ({}) must be >= last snapshot index ({})";
constexpr std::string_view kSnapshotOfOtherIndex =
    "consistent_index({}) isn't equal to snapshot index ({})";
constexpr std::string_view kSnapshotBeyondIndex =
    "consistent_index({}) is older than snapshot index ({})";
constexpr std::string_view kIndexDecreases =
    "update of consistent index not advancing: previous: {} new: {}";

constexpr std::array kAssertionFormats{kIndexBeyondCommit,   kTermBeyondHardState,
                                       kIndexBeforeSnapshot, kSnapshotOfOtherIndex,
                                       kSnapshotBeyondIndex, kIndexDecreases};

// The last entry that a backend file contains.
struct StoredPosition {
  Index index;
  Term term;
};

Result<StoredPosition> stored_position(const disk::Disk& disk) {
  const auto size = disk.size(datadir::kDbPath);
  if (!size) return fail(size.error());
  Sequence<Blob> blocks;
  for (std::uint64_t number = 0; number * disk::kBlockBytes < *size; ++number)
    blocks.push_back(disk.block(datadir::kDbPath, number).value_or(Blob()));
  const auto file = backend::Backend::open(blocks);
  if (!file) return fail(file.error());
  const auto number = [&](BytesView key) -> std::uint64_t {
    const auto value = file->get(backend::View::Batch, backend::Bucket::Meta, key);
    return value ? from_big_endian(value->view()).value_or(0) : 0;
  };
  return StoredPosition{Index(number("consistent_index")), Term(number("term"))};
}

// The last one in the WAL. Like a restart, this ignores a torn end.
Result<raftpb::HardState> stored_hard_state(const disk::Disk& disk) {
  if (!wal::exists(disk, datadir::kWalDir)) return fail(Errc::NotFound, "there is no WAL");
  Result<raftpb::HardState> out;
  wal::LogReader log(disk, datadir::kWalDir);
  while (log.next_segment()) {
    while (const wal::Located* const located = log.next()) {
      if (located->record.type == walpb::RecordType::State)
        out = raftpb::decode<raftpb::HardState>(located->record.data.view());
    }
    if (log.segment().ending == wal::Ending::Torn) break;
    if (!log.segment().ends_well())
      return fail(Errc::Corrupt, text("{}: {}", log.path(), log.segment().reason));
  }
  return out;
}

}  // namespace

std::span<const std::string_view> assertion_formats() {
  return kAssertionFormats;
}

Result<Index> stored_consistent_index(const disk::Disk& disk) {
  return stored_position(disk).transform([](const StoredPosition& stored) { return stored.index; });
}

Result<Index> stored_commit_index(const disk::Disk& disk) {
  return stored_hard_state(disk).transform(
      [](const raftpb::HardState& state) { return state.commit; });
}

std::string verify_data_directory(const disk::Disk& disk) {
  if (disk.size(datadir::kDbPath).value_or(0) == 0) return {};
  const auto stored = stored_position(disk);
  if (!stored) return stored.error().detail;
  const auto state = stored_hard_state(disk);
  if (!state) return state.error().detail;
  const auto snapshots = wal::valid_snapshots(disk, datadir::kWalDir);
  if (!snapshots) return snapshots.error().detail;

  if (stored->index > state->commit)
    return text(kIndexBeyondCommit, stored->index.value(), state->commit.value());
  if (stored->term > state->term)
    return text(kTermBeyondHardState, stored->term.value(), state->term.value());
  if (!snapshots->empty() && stored->index < snapshots->back().index)
    return text(kIndexBeforeSnapshot, stored->index.value(), snapshots->back().index.value());
  return {};
}

AssertedState asserted_state(const server::Member& member) {
  if (!member.up() || member.program() != nullptr) return {.disks = member.installs()};
  const server::VolatileState& memory = member.running();
  const auto& install = memory.apply.install;
  return {.process = member.restarts() + 1,
          .disks = member.installs(),
          .next_transfer = memory.snap_send.next,
          .saved_index = memory.consistent_in_tx,
          .snapshot = memory.memory_snapshot,
          .opens_snapshot = install && install->phase == server::InstallFrame::Phase::Index};
}

std::vector<std::string> failed_assertions(const AssertedState& was, const server::Member& member) {
  const AssertedState is = asserted_state(member);
  std::vector<std::string> out;
  if (is.process == 0 && (was.process != 0 || was.disks != is.disks)) {
    std::string error = verify_data_directory(member.disk());
    if (!error.empty()) out.push_back(std::move(error));
  }
  if (is.process == 0 || is.process != was.process) return out;

  const server::VolatileState& memory = member.running();
  const std::uint64_t consistent = memory.consistent.value();
  const bool has_sent_snapshot = is.next_transfer > was.next_transfer;
  if (has_sent_snapshot && memory.consistent != memory.applied)
    out.push_back(text(kSnapshotOfOtherIndex, consistent, memory.applied.value()));
  if (was.opens_snapshot && !is.opens_snapshot) {
    const Index received = memory.apply.jobs.front()->snapshot.index;
    if (memory.consistent != received)
      out.push_back(text(kSnapshotOfOtherIndex, consistent, received.value()));
  }
  if (is.snapshot > was.snapshot && memory.consistent < is.snapshot)
    out.push_back(text(kSnapshotBeyondIndex, consistent, is.snapshot.value()));
  // After it has installed a snapshot, etcd commits the old backend once more, with the new index.
  if (is.saved_index < was.saved_index)
    out.push_back(text(kIndexDecreases, was.saved_index.value(), is.saved_index.value()));
  return out;
}

}  // namespace orrery::script
