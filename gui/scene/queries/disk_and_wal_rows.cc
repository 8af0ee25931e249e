#include "gui/scene/queries/disk_and_wal_rows.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "datadir/paths.h"
#include "server/member.h"
#include "wal/wal.h"

namespace orrery::scene {
namespace {

// Keeps the records that lie in the bytes that did not change, and decodes what follows them.
void decode_changes(WalFile& file, Bytes stored, std::uint32_t chain, bool is_last) {
  constexpr std::size_t kStride = 4'096;
  std::size_t same = 0;
  while (chain == file.first_chain &&
         same + kStride <= std::min(stored.size(), file.stored.size()) &&
         stored.compare(same, kStride, file.stored, same, kStride) == 0) {
    same += kStride;
  }
  file.stored = std::move(stored);
  file.first_chain = chain;
  std::vector<wal::Located> kept = std::move(file.segment.records);
  while (!kept.empty() && kept.back().offset + kept.back().size > same) kept.pop_back();
  if (!kept.empty()) {
    const std::uint64_t from = kept.back().offset + kept.back().size;
    file.segment = wal::decode_segment(
        {BytesView(file.stored).substr(from), file.size - from, kept.back().record.crc, is_last});
    for (wal::Located& one : file.segment.records) {
      one.offset += from;
      kept.push_back(std::move(one));
    }
    file.segment.end += from;
    file.segment.records = std::move(kept);
    // Whether a bad record is torn or damaged depends on its offset in the whole file.
    if (file.segment.ends_well()) return;
  }
  file.segment = wal::decode_segment({file.stored, file.size, chain, is_last});
}

}  // namespace

const std::vector<WalFile>& WalReader::read(const disk::Disk& disk) {
  std::vector<std::string> names = disk.list(datadir::kWalDir);
  std::erase_if(names, [](const std::string& name) { return !wal::parse_segment_name(name); });
  files_.resize(names.size());
  std::uint32_t chain = 0;
  for (std::size_t i = 0; i < names.size(); ++i) {
    WalFile& file = files_[i];
    file.path = text("{}/{}", datadir::kWalDir, names[i]);
    const disk::File& held = *disk.find_file(file.path);
    file.size = held.size();
    decode_changes(file, held.read(0, held.stored_size()), chain, i + 1 == names.size());
    chain = file.segment.chain;
  }
  return files_;
}

std::vector<WalFile> read_segments(const disk::Disk& disk) {
  return WalReader().read(disk);
}

bool is_durable(const disk::File& file, std::uint64_t offset, BytesView bytes) {
  return file.fresh() || file.durable().read(offset, bytes.size()) == bytes;
}

bool name_is_durable(const disk::Disk& disk, const std::string& path) {
  const disk::Inode* cached = disk.names().cached().find(path);
  // A crash can undo an unordered rename even if later changes are synced.
  disk::DirectoryTree after_crash = disk.names();
  after_crash.settle_unordered(true);
  const disk::Inode* durable = after_crash.durable().find(path);
  return cached != nullptr && durable != nullptr && *cached == *durable;
}

ItemChange change_of_bytes(const disk::File* before, const disk::File& now, std::uint64_t offset,
                           BytesView bytes) {
  if (before == nullptr) return ItemChange::Added;
  if (before == &now) return ItemChange::Same;
  const Bytes old = before->read(offset, bytes.size());
  if (old == bytes) {
    const bool same = is_durable(*before, offset, bytes) == is_durable(now, offset, bytes);
    return same ? ItemChange::Same : ItemChange::Changed;
  }
  const bool nothing = old.find_first_not_of('\0') == old.npos;
  return nothing ? ItemChange::Added : ItemChange::Changed;
}

Sequence<Blob> cached_blocks(const disk::File& file) {
  Sequence<Blob> out;
  const std::uint64_t count = (file.size() + disk::kBlockBytes - 1) / disk::kBlockBytes;
  for (std::uint64_t number = 0; number < count; ++number) out.push_back(file.block(number));
  return out;
}

}  // namespace orrery::scene
