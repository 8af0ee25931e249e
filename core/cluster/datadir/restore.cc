#include "datadir/restore.h"

#include <algorithm>
#include <utility>

#include "backend/backend.h"
#include "base/big_endian.h"
#include "base/text.h"
#include "datadir/dump.h"
#include "datadir/member_identity.h"
#include "datadir/paths.h"
#include "datadir/snapshot_file.h"
#include "datadir/v2_store.h"
#include "mvcc/compaction_meta.h"
#include "mvcc/revision.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "proto/walpb.h"
#include "wal/snap.h"
#include "wal/wal.h"

namespace orrery::datadir {
namespace {

// The new cluster: members by name, as etcd orders its conf changes.
struct Plan {
  std::vector<MemberInfo> members;
  NodeId self;
  raftpb::ConfState conf_state;

  Index last() const { return Index(members.size()); }
};

Result<Plan> plan_cluster(const RestoreOptions& options) {
  Plan plan;
  std::vector<RestoreOptions::Peer> peers = options.cluster;
  std::ranges::sort(peers, {}, &RestoreOptions::Peer::name);
  for (const auto& peer : peers) {
    const std::vector<std::string> urls = split_list(peer.url);
    const NodeId id = member_id(urls, options.token);
    plan.members.push_back({.id = id, .name = peer.name, .peer_urls = urls, .client_urls = {}});
    plan.conf_state.voters.push_back(id);
    if (peer.name == options.name) plan.self = id;
  }
  if (plan.self == NodeId(0)) {
    return fail(Errc::InvalidArgument,
                text("--initial-cluster does not list the member {}", options.name));
  }
  return plan;
}

void forget_rows(backend::Backend& backend, backend::Bucket bucket) {
  std::vector<Bytes> keys;
  backend.range(backend::View::Batch, bucket, "", "", 0,
                [&](BytesView key, BytesView) { keys.emplace_back(key); });
  for (const Bytes& key : keys) backend.erase(bucket, key);
}

// The revision is that of the last record, so an empty record raises it.
// from: etcd etcdutl/snapshot/v3_snapshot.go (modifyLatestRevision)
Result<void> bump_revision(backend::Backend& backend, std::int64_t amount) {
  std::int64_t latest = 0;
  backend.range(backend::View::Batch, backend::Bucket::Key, "", "", 0,
                [&](BytesView key, BytesView) {
                  latest = mvcc::decode_bucket_key(key).value_or(mvcc::BucketKey{}).revision.main;
                });
  if (latest < 0 || amount > INT64_MAX / 2 - latest) {
    return fail(Errc::InvalidArgument,
                text("--bump-revision {} would overflow the revision; the "
                     "snapshot's revision plus this amount must be below 2^62",
                     amount));
  }
  backend.put(backend::Bucket::Key, mvcc::BucketKeyBytes({latest + amount, 0}).view(), Blob());
  mvcc::write_meta_revision(backend, mvcc::kScheduledCompactRev, latest + amount);
  return {};
}

Result<Bytes> rewritten_db(BytesView db, const Plan& plan, const RestoreOptions& options) {
  auto backend = backend::Backend::open(blocks_of(db));
  if (!backend) return fail(backend.error());
  if (!options.keeps_old_members) {
    forget_rows(*backend, backend::Bucket::Members);
    forget_rows(*backend, backend::Bucket::MembersRemoved);
  }
  if (options.bump_revision > 0) {
    const auto bumped = bump_revision(*backend, options.bump_revision);
    if (!bumped) return fail(bumped.error());
  }
  backend->put(backend::Bucket::Meta, "consistent_index", Blob(big_endian(plan.last().value())));
  if (options.release != StorageVersion::V3_4) {
    backend->put(backend::Bucket::Meta, "term", Blob(big_endian(1)));
    backend->put(backend::Bucket::Meta, "confState", Blob(to_json(plan.conf_state)));
    for (const MemberInfo& member : plan.members) {
      backend->put(backend::Bucket::Members, text("{:x}", member.id.value()),
                   Blob(to_json(member)));
    }
  }
  backend->end_tx();
  (void)backend->begin_commit();
  backend->finish_commit();
  return joined_blocks(backend->blocks());
}

Result<void> write_log(disk::Disk& disk, const Plan& plan, StorageVersion release) {
  const walpb::Metadata metadata{.node_id = plan.self,
                                 .cluster_id = cluster_id(plan.conf_state.voters)};
  auto wal = wal::Wal::create(disk, kWalDir, walpb::encode(metadata));
  if (!wal) return fail(wal.error());
  const raftpb::HardState state{
      .term = Term(1), .vote = plan.members.front().id, .commit = plan.last()};
  const auto written = wal->write(disk, founding_entries(plan.members), state);
  if (!written) return fail(written.error());
  raftpb::Snapshot snapshot;
  snapshot.data = Blob(encode_v2_store(plan.members, ""));
  snapshot.conf_state = plan.conf_state;
  snapshot.index = plan.last();
  snapshot.term = Term(1);
  const auto path = wal::write_snap(disk, kSnapDir, snapshot);
  if (!path) return fail(path.error());
  if (const auto synced = wal::sync_snap(disk, *path); !synced) return synced;
  walpb::Snapshot position{.index = plan.last(), .term = Term(1), .conf_state = {}};
  if (release != StorageVersion::V3_4) position.conf_state = plan.conf_state;
  if (const auto noted = wal->write_snapshot(disk, position); !noted) return noted;
  return wal->sync(disk);
}

}  // namespace

Result<std::vector<RestoreOptions::Peer>> parse_cluster(std::string_view input) {
  std::vector<RestoreOptions::Peer> out;
  while (!input.empty()) {
    const std::size_t comma = input.find(',');
    const std::string_view word = input.substr(0, comma);
    const std::size_t equals = word.find('=');
    if (equals == 0 || equals == std::string_view::npos || equals + 1 == word.size()) {
      return fail(Errc::InvalidArgument, text("expected NAME=URL,..., found {}", quoted(word)));
    }
    out.push_back(
        {.name = std::string(word.substr(0, equals)), .url = std::string(word.substr(equals + 1))});
    input.remove_prefix(comma == std::string_view::npos ? input.size() : comma + 1);
  }
  return out;
}

Result<disk::Disk> restore_snapshot(BytesView file, const RestoreOptions& options) {
  const auto db = checked_db(file, !options.skip_hash_check);
  if (!db) return fail(db.error());
  const auto plan = plan_cluster(options);
  if (!plan) return fail(plan.error());
  const auto rewritten = rewritten_db(*db, *plan, options);
  if (!rewritten) return fail(rewritten.error());
  disk::Disk disk;
  disk.install(kDbPath, *rewritten);
  if (const auto written = write_log(disk, *plan, options.release); !written) {
    return fail(written.error());
  }
  return disk;
}

}  // namespace orrery::datadir
