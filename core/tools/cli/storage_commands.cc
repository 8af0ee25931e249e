#include "cli/storage_commands.h"

#include "base/json.h"
#include "base/text.h"
#include "cli/print.h"
#include "cli/trust.h"
#include "datadir/dump.h"
#include "datadir/restore.h"
#include "datadir/snapshot_file.h"
#include "platform/archive/unpack.h"
#include "platform/data_dir.h"
#include "platform/destination.h"
#include "platform/files.h"

namespace orrery::cli {
namespace {

datadir::Sink printer(bool json) {
  return [json](const datadir::Tree& tree) {
    out((json ? datadir::to_json(tree) : datadir::to_text(tree)) + "\n");
  };
}

// Prints the error after the file name. A damaged file is a failed check, and a missing one is wrong usage.
int status_of(const std::string& file, const Error& error) {
  const bool has_file = error.detail.starts_with(file);
  const int status =
      stopped({error.code, has_file ? error.detail : text("{}: {}", file, error.detail)});
  const bool damaged = error.code == Errc::Corrupt || error.code == Errc::Torn;
  return damaged ? kDoesNotHold : status;
}

// A database file, by itself or in its data directory.
std::string db_path(const std::string& what) {
  for (const char* const inner : {"/member/snap/db", "/snap/db", "/db"}) {
    if (platform::folder_exists(what) && platform::file_exists(what + inner)) return what + inner;
  }
  return what;
}

// The pages of a database file or of a snapshot (whose SHA-256 is left out).
Result<Sequence<Blob>> read_db(const std::string& what) {
  const auto bytes = platform::read_unpacked(db_path(what));
  if (!bytes) return fail(bytes.error());
  const auto db = datadir::checked_db(*bytes, false);
  if (!db) return fail(db.error());
  return datadir::blocks_of(*db);
}

Result<datadir::StorageVersion> release_of(std::string_view version) {
  if (version.starts_with('v')) version.remove_prefix(1);
  if (version.starts_with("3.4")) return datadir::StorageVersion::V3_4;
  if (version.starts_with("3.5")) return datadir::StorageVersion::V3_5;
  if (version.starts_with("3.6") || version.starts_with("3.7"))
    return datadir::StorageVersion::V3_6;
  return fail(
      Errc::InvalidArgument,
      text("expected an etcd release from 3.4 to 3.7, such as v3.6.0, found {}", quoted(version)));
}

}  // namespace

int dump_logs(const DumpOptions& options) {
  const auto disk = platform::read_data_dir(options.what);
  if (!disk) return stopped(disk.error());
  const auto sound = datadir::dump_logs(*disk, printer(options.json));
  if (!sound) return status_of(options.what, sound.error());
  return *sound ? kHolds : kDoesNotHold;
}

int dump_db(const DumpOptions& options) {
  const auto blocks = read_db(options.what);
  if (!blocks) return status_of(options.what, blocks.error());
  const auto dumped = datadir::dump_db(*blocks, printer(options.json));
  return dumped ? kHolds : status_of(options.what, dumped.error());
}

int diff_db(const DiffDbOptions& options) {
  const auto a = read_db(options.a);
  if (!a) return status_of(options.a, a.error());
  const auto b = read_db(options.b);
  if (!b) return status_of(options.b, b.error());
  const auto equal = datadir::diff_db(*a, *b, printer(options.json));
  if (!equal) return status_of(options.a + ", " + options.b, equal.error());
  return *equal ? kHolds : kDoesNotHold;
}

int check_db(const CheckDbOptions& options) {
  const auto blocks = read_db(options.file);
  if (!blocks) return status_of(options.file, blocks.error());
  datadir::CheckOptions check;
  if (options.hash_kv) check.hash_kv = options.revision;
  const auto sound = datadir::check_db(*blocks, check, printer(options.json));
  if (!sound) return status_of(options.file, sound.error());
  return *sound ? kHolds : kDoesNotHold;
}

int snapshot_save(const SnapshotOptions& options) {
  const auto output = named_output(options.to, platform::kSnapshotEndings, {db_path(options.file)});
  if (!output) return stopped(output.error());
  const auto blocks = read_db(options.file);
  if (!blocks) return status_of(options.file, blocks.error());
  const auto snapshot = datadir::save_snapshot(*blocks);
  if (!snapshot) return status_of(options.file, snapshot.error());
  const auto written = output->write(*snapshot, {.is_private = true});
  return written ? kHolds : stopped(written.error());
}

int snapshot_status(const SnapshotOptions& options) {
  const auto bytes = platform::read_unpacked(options.file);
  if (!bytes) return stopped(bytes.error());
  const auto status = datadir::snapshot_status(*bytes);
  if (!status) return status_of(options.file, status.error());
  if (!status->has_checksum) {
    err(
        text("{}: the file has no SHA-256 checksum, so its page structure was checked, but "
             "corrupted values cannot be detected\n",
             options.file));
  }
  const std::uint64_t keys = status->live_keys.value_or(status->total_keys);
  if (options.json) {
    const Json object = {{"hash", status->hash},
                         {"revision", status->revision},
                         {"totalKey", keys},
                         {"totalSize", status->total_bytes}};
    out(json_text(object) + "\n");
  } else {
    out(text("hash {:x}, revision {}, {} keys, {} bytes\n", status->hash, status->revision, keys,
             status->total_bytes));
  }
  return kHolds;
}

int snapshot_restore(const SnapshotOptions& options) {
  const auto release = release_of(options.version);
  if (!release) return stopped(release.error());
  const std::string initial_cluster =
      options.cluster.empty() ? options.name + "=" + options.url : options.cluster;
  const auto cluster = datadir::parse_cluster(initial_cluster);
  if (!cluster) return stopped(cluster.error());
  if (const auto writable = platform::check_output_folder(options.to); !writable)
    return stopped(writable.error());
  const auto bytes = platform::read_unpacked(options.file);
  if (!bytes) return stopped(bytes.error());
  const auto disk = datadir::restore_snapshot(*bytes, {.name = options.name,
                                                       .cluster = *cluster,
                                                       .token = options.token,
                                                       .skip_hash_check = options.skip_hash_check,
                                                       .release = *release});
  if (!disk) return status_of(options.file, disk.error());
  const auto written = platform::write_data_dir(*disk, options.to);
  return written ? kHolds : stopped(written.error());
}

}  // namespace orrery::cli
