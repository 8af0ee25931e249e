#include "wal/snap.h"

#include <algorithm>

#include "base/hashes/crc32c.h"
#include "base/text.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "proto/walpb.h"

namespace orrery::wal {
namespace {

constexpr std::string_view kSuffix = ".snap";

template <class Fits>
LoadedSnap load_newest(disk::Disk& disk, std::string_view dir, Fits fits) {
  LoadedSnap out;
  for (const std::string& name : snaps_newest_first(disk, dir)) {
    auto snapshot = read_snap(disk, dir, name);
    if (!snapshot) {
      out.broken.push_back(text("{}: {}", name, snapshot.error().detail));
      // A failed rename is retried at the next start.
      (void)disk.rename(text("{}/{}", dir, name), text("{}/{}.broken", dir, name));
      continue;
    }
    if (!fits(*snapshot)) continue;
    out.snapshot = std::move(*snapshot);
    out.name = name;
    return out;
  }
  return out;
}

}  // namespace

std::string snap_name(Term term, Index index) {
  return text("{:016x}-{:016x}{}", term.value(), index.value(), kSuffix);
}

Bytes encode_snap(const raftpb::Snapshot& snapshot) {
  const Bytes data = raftpb::encode(snapshot);
  return snappb::encode(snappb::Snapshot{.crc = crc32c(0, data), .data = Blob(data)});
}

Result<raftpb::Snapshot> decode_snap(BytesView file) {
  if (file.empty()) return fail(Errc::Corrupt, "snap: empty snapshot: the file is empty");
  const auto envelope = snappb::decode<snappb::Snapshot>(file);
  if (!envelope) return fail(envelope.error());
  if (envelope->data.empty() || envelope->crc == 0) {
    return fail(Errc::Corrupt, "snap: empty snapshot: the file lacks its data or its checksum");
  }
  const std::uint32_t crc = crc32c(0, envelope->data.view());
  if (crc != envelope->crc) {
    return fail(
        Errc::Corrupt,
        text("snap: crc mismatch: the stored checksum is {:08x}, but the computed one is {:08x}",
             envelope->crc, crc));
  }
  return raftpb::decode<raftpb::Snapshot>(envelope->data.view());
}

Result<raftpb::Snapshot> read_snap(const disk::Disk& disk, std::string_view dir,
                                   std::string_view name) {
  const auto file = disk.read_all(text("{}/{}", dir, name));
  return file ? decode_snap(*file) : fail(file.error());
}

std::vector<std::string> snaps_newest_first(const disk::Disk& disk, std::string_view dir) {
  std::vector<std::string> out = disk.list(dir, kSuffix);
  std::ranges::reverse(out);
  return out;
}

Result<std::string> write_snap(disk::Disk& disk, std::string_view dir,
                               const raftpb::Snapshot& snapshot) {
  if (snapshot.empty()) return std::string();
  std::string path = text("{}/{}", dir, snap_name(snapshot.term, snapshot.index));
  auto done = disk.create(path);
  if (done) done = disk.write(path, 0, encode_snap(snapshot));
  if (done) return path;
  (void)disk.remove(path);  // do not leave a partial file
  return fail(done.error());
}

Result<void> sync_snap(disk::Disk& disk, std::string_view path) {
  auto synced = disk.fsync(path);
  if (!synced) (void)disk.remove(path);
  return synced;
}

LoadedSnap load_newest_snap(disk::Disk& disk, std::string_view dir,
                            const std::vector<walpb::Snapshot>& known) {
  return load_newest(disk, dir, [&](const raftpb::Snapshot& snapshot) {
    return std::ranges::any_of(known, [&](const walpb::Snapshot& mark) {
      return mark.index == snapshot.index && mark.term == snapshot.term;
    });
  });
}

LoadedSnap load_newest_snap(disk::Disk& disk, std::string_view dir) {
  return load_newest(disk, dir, [](const raftpb::Snapshot&) { return true; });
}

std::vector<std::string> purge_snaps(disk::Disk& disk, std::string_view dir,
                                     std::string_view suffix, std::size_t keep) {
  std::vector<std::string> removed;
  const std::vector<std::string> names = disk.list(dir, suffix);
  for (std::size_t i = 0; i + keep < names.size(); ++i) {
    if (!disk.remove(text("{}/{}", dir, names[i]))) break;
    removed.push_back(names[i]);
  }
  return removed;
}

}  // namespace orrery::wal
