#include "serve/server/start_without_wal.h"

#include "base/text.h"
#include "datadir/paths.h"
#include "datadir/restore.h"
#include "platform/files.h"
#include "platform/own_files.h"
#include "real_etcd/diagnose/directory_scan.h"

namespace orrery::net {

namespace {

// The WAL is written last, so an interrupted attempt changes nothing and is repeated at the next start.
Result<void> write_files(const disk::Disk& disk, const std::string& folder) {
  const platform::OwnedFolder data_dir(folder);
  for (const std::string& path : disk.paths()) {
    const auto bytes = disk.read_all(path);
    if (!bytes) return fail(bytes.error());
    const std::string full = text("{}/{}", folder, path);
    if (const auto done = platform::write_own_file(full, *bytes); !done) return done;
  }
  return {};
}

datadir::StorageVersion layout_of(server::Version version) {
  switch (version) {
    case server::Version::V3_4: return datadir::StorageVersion::V3_4;
    case server::Version::V3_5: return datadir::StorageVersion::V3_5;
    case server::Version::V3_6:
    case server::Version::V3_7: return datadir::StorageVersion::V3_6;
  }
  return datadir::StorageVersion::V3_6;
}

std::unexpected<Error> refused(const std::string& store, std::string_view why) {
  return fail(
      Errc::InvalidState,
      text("the member's WAL is missing, and the member cannot start from its database {} alone: "
           "{}. Nothing was changed. To keep the keys, create a new member from the database with "
           "`orrery snapshot restore`. To start without them, move the data directory away",
           store, why));
}

}  // namespace

Result<StartWithoutWal> replace_lost_log(const platform::DiskMirror& mirror,
                                         const server::Member& member, bool is_alone) {
  if (!mirror.lacks_log()) return StartWithoutWal{};
  const std::string store = text("{}/{}", mirror.folder(), datadir::kDbPath);
  const auto bytes = platform::read_file(store);
  if (!bytes) return fail(bytes.error());
  // bbolt creates the file before it writes the first pages.
  if (bytes->empty()) return StartWithoutWal{.is_new = true, .recovery_message = {}};
  disk::Disk left;
  left.install(datadir::kDbPath, *bytes);
  const diagnose::StoreScan found = diagnose::directory_scan("", left).store;
  if (!found.is_readable) return refused(store, "the file cannot be read: " + found.fault);
  // The member has applied nothing, not even the bootstrap entries.
  if (found.applied == Index(0)) return StartWithoutWal{.is_new = true, .recovery_message = {}};
  if (!is_alone)
    return refused(store, "restarting without the WAL is unsafe in a cluster with other members");
  const server::ClusterPlan::Peer& self = member.plan().peers.front();
  datadir::RestoreOptions options{.name = self.name,
                                  .cluster = {{.name = self.name, .url = self.peer_url}},
                                  .skip_hash_check = true,
                                  .release = layout_of(member.plan().version)};
  if (!member.plan().token.empty()) options.token = member.plan().token;
  const auto disk = datadir::restore_snapshot(*bytes, options);
  if (!disk) return refused(store, disk.error().detail);
  if (const auto done = write_files(*disk, mirror.folder()); !done) return fail(done.error());
  return StartWithoutWal{
      .is_new = false,
      .recovery_message =
          text("the WAL is missing; the member continues with the data in {}, revision {}", store,
               found.revision)};
}

}  // namespace orrery::net
