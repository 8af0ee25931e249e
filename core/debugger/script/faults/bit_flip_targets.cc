#include "script/faults/bit_flip_targets.h"

#include <utility>
#include <vector>

#include "base/text.h"
#include "datadir/paths.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"

namespace orrery::script {
namespace {

// Returns the key's newest record in the backend file, which may be a tombstone, or nothing.
Bytes newest_record_on(const disk::Disk& disk, BytesView key) {
  Sequence<Blob> blocks;
  const std::uint64_t size = disk.size(datadir::kDbPath).value_or(0);
  for (std::uint64_t number = 0; number * disk::kBlockBytes < size; ++number) {
    blocks.push_back(disk.block(datadir::kDbPath, number).value_or(Blob()));
  }
  const auto opened = backend::Backend::open(blocks);
  Bytes newest;
  if (!opened) return newest;
  opened->range(backend::View::Batch, backend::Bucket::Key, "", "", 0,
                [&](BytesView /*revision*/, BytesView record) {
                  const auto pair = mvccpb::decode<mvccpb::KeyValue>(record);
                  if (pair && pair->key.view() == key) newest = Bytes(record);
                });
  return newest;
}

std::string path_meant_by(const disk::Disk& disk, std::string_view file) {
  if (file == "db") return std::string(datadir::kDbPath);
  if (file != "wal" && file != "snap") return std::string(file);
  const std::string_view folder = file == "wal" ? datadir::kWalDir : datadir::kSnapDir;
  const std::vector<std::string> names = disk.list(folder, text(".{}", file));
  return names.empty() ? "" : text("{}/{}", folder, names.back());
}

Result<std::string> existing_path(const server::Member& member, std::string_view file) {
  std::string path = path_meant_by(member.disk(), file);
  if (member.disk().find_file(path) != nullptr) return path;
  const std::vector<std::string> paths = member.disk().paths();
  return fail(Errc::NotFound, text("n{} has no file {}; its files are: {}", member.no(),
                                   quoted(file), paths.empty() ? "none" : joined(paths, ", ")));
}

// Returns the file's size without the zeros at its end, such as the preallocated part of a WAL segment.
std::uint64_t written_size(const disk::Disk& disk, const std::string& path) {
  const Bytes data = disk.read(path, 0, disk.stored_size(path).value_or(0)).value_or(Bytes());
  return data.find_last_not_of('\0') + 1;
}

}  // namespace

Result<StoredValue> stored_value_of(const server::Member& member, BytesView key) {
  Bytes record = newest_record_on(member.disk(), key);
  const auto pair = mvccpb::decode<mvccpb::KeyValue>(record);
  if (!pair || pair->value.empty()) {
    return fail(Errc::NotFound,
                text("n{}'s backend file has no value for the key {}; a put reaches that file with "
                     "the next backend commit, within 100ms",
                     member.no(), quoted(key)));
  }
  // Only the lease follows the value.
  mvccpb::KeyValue without_lease = *pair;
  without_lease.lease = LeaseId(0);
  return StoredValue{std::move(record), mvccpb::encode(without_lease).size() - 1};
}

Result<sim::FlipBit> flip_in_value(const server::Member& member, BytesView key) {
  const auto stored = stored_value_of(member, key);
  if (!stored) return fail(stored.error());
  const Bytes file = member.disk().read_all(datadir::kDbPath).value_or(Bytes());
  // Free pages hold old copies of the record, so each copy is tried.
  for (auto at = file.find(stored->record); at != Bytes::npos;
       at = file.find(stored->record, at + 1)) {
    const sim::FlipBit flip{.path = std::string(datadir::kDbPath),
                            .offset = at + stored->last_byte};
    disk::Disk trial = member.disk();
    if (!trial.flip_bit(flip.path, flip.offset, flip.bit)) continue;
    if (newest_record_on(trial, key) != stored->record) return flip;
  }
  return fail(Errc::InvalidState,
              text("cannot flip a bit in the value of {}, because n{} has not yet "
                   "fsynced it to its backend file; try again after `run 100ms`",
                   quoted(key), member.no()));
}

Result<sim::FlipBit> flip_in_file(const server::Member& member, std::string_view file,
                                  std::optional<std::uint64_t> offset, std::uint32_t bit) {
  auto path = existing_path(member, file);
  if (!path) return fail(path.error());
  if (!offset) offset = written_size(member.disk(), *path) / 2;
  return sim::FlipBit{.path = std::move(*path), .offset = *offset, .bit = bit};
}

Result<sim::TruncateFile> truncation_of(const server::Member& member, std::string_view file,
                                        std::uint64_t bytes, bool from_end) {
  auto path = existing_path(member, file);
  if (!path) return fail(path.error());
  if (!from_end) return sim::TruncateFile{.path = std::move(*path), .size = bytes};
  const std::uint64_t end = path->ends_with(".wal") ? written_size(member.disk(), *path)
                                                    : member.disk().size(*path).value_or(0);
  if (bytes == 0 || bytes > end) {
    return fail(Errc::InvalidArgument,
                text("{} holds {} bytes, so `by` needs a number from 1 to that, not {}", *path, end,
                     bytes));
  }
  return sim::TruncateFile{.path = std::move(*path), .size = end - bytes};
}

}  // namespace orrery::script
