// A member's first start. There is no special way to run for the first time: these functions only write a data
// directory, and the member then starts from it as after any crash (restart.cc).
//
// The initial members of a cluster all write the same log, with one committed entry that adds each of them, so they
// agree on the configuration before they have exchanged a message. A member that joins later begins with an empty log,
// and the leader fills it.
//
//   from: etcd server/etcdserver/bootstrap.go (bootstrapNewWAL, bootstrapBackend)
#include <algorithm>
#include <vector>

#include "base/big_endian.h"
#include "base/text.h"
#include "datadir/member_identity.h"
#include "proto/codec.h"
#include "proto/walpb.h"
#include "server/context.h"
#include "server/startup/recover.h"
#include "server/startup/start_checks.h"

namespace orrery::server {
namespace {

// Every initial member starts with the same log. Client URLs are not in it, because each member publishes its own
// later.
std::vector<raftpb::Entry> bootstrap_entries(const ClusterPlan& plan) {
  std::vector<rpc::Member> members;
  members.reserve(plan.peers.size());
  for (const ClusterPlan::Peer& peer : plan.peers) {
    members.push_back(
        {.id = peer.id, .name = peer.name, .peer_urls = peer.peer_urls(), .client_urls = {}});
  }
  std::ranges::sort(members, {}, &rpc::Member::id);
  return datadir::founding_entries(members);
}

void make_wal(Effects& effects, Member& member, bool is_initial) {
  const Bytes metadata = walpb::encode(
      walpb::Metadata{.node_id = member.id(), .cluster_id = member.plan().cluster_id});
  auto wal = must(effects, wal::Wal::create(member.edit_disk(), kWalDir, metadata), "create WAL");
  if (!is_initial) return;
  const std::vector<raftpb::Entry> entries = bootstrap_entries(member.plan());
  const raftpb::HardState state{.term = Term(1), .vote = NodeId(0), .commit = entries.back().index};
  (void)must(effects, wal.write(member.edit_disk(), entries, state), "write WAL");
  must(effects, wal.sync(member.edit_disk()), "sync WAL");
}

// If all members are simulated, their client URLs and the cluster version are recorded at once. Otherwise both arrive
// through the log, as in etcd.
// differs: a new etcd cluster logs its members' client URLs and its version; simulated members start with both in their
//          backends. So a simulated log is a few entries shorter, and reaches --snapshot-count later. A member that
//          joins knows the cluster version before it applies an entry, and one that rebuilds its backend from the log
//          takes it from a running peer, or assumes its own. This can decide whether a damaged member starts.
void write_members(const Context& context, bool all_simulated, const std::string& version) {
  const Member& member = context.member;
  VolatileState& memory = context.memory;
  for (rpc::Member& row : initial_members(member.plan())) {
    if (!all_simulated) row.client_urls.clear();
    memory.backend.put(backend::Bucket::Members, text("{:x}", row.id.value()),
                       Blob(datadir::to_json(row)));
  }
  if (all_simulated) {
    memory.backend.put(backend::Bucket::Cluster, kClusterVersionKey, Blob(version));
  }
  // Later releases get this record with their first user or role (AuthStore::bump_revision).
  if (context.release_does(Change::AuthRevisionAtBootstrap)) {
    memory.backend.put(backend::Bucket::Auth, "authRevision", Blob(big_endian(std::uint64_t{1})));
  }
  memory.backend.end_tx();
}

// Creates the backend's file and commits its buckets.
void make_db(Effects& effects, Member& member, const std::string& cluster_version) {
  disk::Disk& disk = member.edit_disk();
  must(effects, disk.create(kDbPath), "create db");
  std::uint64_t number = 0;
  for (const Blob& page : backend::Backend::initial_pages()) {
    must(effects, disk.write_block(kDbPath, number++, page), "write db");
  }
  must(effects, disk.fsync(kDbPath), "sync db");
  disk.sync_dir(kSnapDir);
  Context context(effects, member);
  const bool all_simulated = !effects.settings().members.others_outside;
  write_members(context, all_simulated, cluster_version);
  if (context.release_does(Change::WritesStorageVersion) && all_simulated &&
      !is_older(cluster_version, "3.6.0")) {
    context.memory.backend.put(backend::Bucket::Meta, "storageVersion", Blob(cluster_version));
  }
  commit_at_once(context);
}

// A simulated log does not begin with the cluster version, which may be below this member's own.
std::string version_to_join_with(const Context& context, const std::optional<Membership>& cluster) {
  const std::string own = cluster_version_of(context.member.plan().version);
  if (!context.has_correction(Correction::JoinChecksCluster)) return own;
  return cluster->version().empty() ? own : cluster->version();
}

}  // namespace

void boot(Effects& effects, Member& member) {
  choose_behavior(effects, member);
  make_wal(effects, member, true);
  make_db(effects, member, cluster_version_of(member.plan().version));
  restart(effects, member);
}

void join(Effects& effects, Member& member, const std::optional<Membership>& cluster) {
  choose_behavior(effects, member);
  const Context context(effects, member);
  check_may_join(context, cluster);
  const std::string version = version_to_join_with(context, cluster);
  make_wal(effects, member, false);
  make_db(effects, member, version);
  restart(effects, member);
  close_client_port(context);
}

void recreate_empty_backend(Effects& effects, Member& member, const std::string& cluster_version) {
  if (member.disk().size(kDbPath).value_or(1) != 0) return;
  choose_behavior(effects, member);
  const Behavior& behavior = member.behavior();
  if (!behavior.has_correction(Correction::EmptyBackendRecoversFromLog)) return;
  make_db(effects, member, cluster_version);
}

void recreate_empty_backend(const Context& context) {
  if (!context.has_correction(Correction::EmptyBackendIsRecreated)) return;
  Member& member = context.member;
  if (member.disk().size(kDbPath).value_or(1) != 0) return;
  make_db(context.effects, member, cluster_version_of(member.plan().version));
}

}  // namespace orrery::server
