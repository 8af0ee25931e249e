#include "server/startup/recover.h"

#include <algorithm>
#include <utility>

#include "auth/jwt.h"
#include "base/big_endian.h"
#include "base/safety_rules.h"
#include "base/text.h"
#include "datadir/v2_store.h"
#include "server/membership/zombie_members.h"
#include "server/startup/start_checks.h"

namespace orrery::server {

// -- The file, and its place in the log

namespace {

Sequence<Blob> blocks_of(const disk::Disk& disk, std::string_view path, std::uint64_t size) {
  Sequence<Blob> out;
  for (std::uint64_t number = 0; number * disk::kBlockBytes < size; ++number) {
    const auto block = disk.block(path, number);
    out.push_back(block ? *block : Blob());
  }
  return out;
}

std::uint64_t meta_number(const backend::Backend& backend, BytesView key) {
  const auto value = backend.get(backend::View::Batch, backend::Bucket::Meta, key);
  return value ? from_big_endian(value->view()).value_or(0) : 0;
}

}  // namespace

backend::Backend open_backend(const Effects& effects, const disk::Disk& disk,
                              std::string_view path) {
  const std::uint64_t size = must(effects, disk.size(path), "open db");
  return must(effects, backend::Backend::open(blocks_of(disk, path, size)), "open db");
}

Index consistent_index_of(const backend::Backend& backend) {
  return Index(meta_number(backend, "consistent_index"));
}

void recover_index(VolatileState& memory, const backend::Backend& backend) {
  memory.consistent = consistent_index_of(backend);
  memory.consistent_term = Term(meta_number(backend, "term"));
  memory.consistent_in_tx = memory.consistent;
  memory.consistent_on_disk = memory.consistent;
}

void recover_position(VolatileState& memory, const raftpb::Snapshot& snapshot) {
  memory.applied = snapshot.index;
  memory.applied_term = snapshot.term;
  memory.conf_state = snapshot.conf_state;
  memory.snapshot_index = snapshot.index;
  memory.memory_snapshot = snapshot.index;
}

// -- Leases and keys

namespace {

lease::LessorRules lease_rules(const Context& context) {
  const LeaseSettings& settings = context.settings().leases;
  const std::int64_t election = context.settings().raft.election_timeout().value();
  const bool persists =
      context.behavior().persists_checkpoints.value_or(settings.keeps_checkpoints);
  // A lease must outlast an election, so the shortest is one and a half election timeouts, in whole seconds.
  lease::LessorRules rules{.min_ttl = (3 * election / 2 + 999'999'999) / 1'000'000'000,
                           .revoke_rate = settings.revoke_rate,
                           .retry = settings.retry,
                           .checkpoints = settings.checkpoints,
                           .checkpoint_interval = settings.checkpoint_interval,
                           .persist_checkpoints = settings.checkpoints && persists,
                           .bugs = context.behavior().bugs};
  if (!context.has_correction(Correction::RenewalsKeepForeignCheckpoints))
    rules.old_always_clears = true;
  if (!context.has_correction(Correction::CheckpointsPersistByClusterVersion)) return rules;
  rules.reads_checkpoints = true;
  return rules;
}

}  // namespace

void recover_lessor(const Context& context, const backend::Backend& backend) {
  context.memory.lessor = lease::Lessor(lease_rules(context));
  must(context.effects, context.memory.lessor.restore(backend), "restore leases");
}

// The store reads all its records, oldest first, to rebuild the key index. That is what makes a restart slow.
void recover_store(const Context& context) {
  VolatileState& memory = context.memory;
  auto restored = must(context.effects, memory.store.restore(memory.backend), "restore store");
  for (const auto& [key, lease] : restored.leases) {
    // A lease's record does not list its keys. Without them, this member alone would keep the keys when the lease is
    // revoked (etcd's store.restore).
    if (!follows(SafetyRule::ReattachLeaseKeys)) break;
    if (memory.lessor.find(lease) != nullptr) memory.lessor.attach(key, lease);
  }
  if (!restored.resume) return;
  // The crash has interrupted a compaction. etcd schedules it again, which rewrites and commits its scheduled revision.
  memory.compact.jobs.push_back(
      {.revision = restored.resume->revision, .waiter = 0, .job = *restored.resume});
  memory.backend.end_tx();
}

// -- Users and alarms

std::int64_t token_ttl_of(const Context& context) {
  const UserSettings& users = context.settings().users;
  if (!users.jwt_tokens) return users.token_ttl;
  if (!context.has_correction(Correction::JwtsHaveOwnTtl)) return users.token_ttl;
  return users.jwt_ttl;
}

namespace {

auth::AuthRules auth_rules(const Context& context) {
  const Settings& settings = context.settings();
  auth::AuthRules rules{.jwt = settings.users.jwt_tokens,
                        .token_ttl = token_ttl_of(context),
                        .jwt_key = auth::world_jwt_key(context.member.plan().cluster_id)};
  if (!context.release_does(Change::EmptyPermissionRangeIsRejected)) rules.checks_ranges = false;
  if (!context.has_correction(Correction::BackwardRangesAreSearchedAsInEtcd))
    rules.misses_backward_ranges = false;
  return rules;
}

}  // namespace

void recover_auth(const Context& context) {
  auth::SimpleTokens tokens = context.memory.auth.tokens();
  context.memory.auth = auth::AuthStore(auth_rules(context));
  must(context.effects, context.memory.auth.restore(context.memory.backend),
       "restore users and roles");
  if (!context.has_correction(Correction::SnapshotsKeepSimpleTokens)) return;
  context.memory.auth.keep_tokens(std::move(tokens));
}

void recover_alarms(const Context& context) {
  must(context.effects, context.memory.alarms.restore(context.memory.backend), "restore alarms");
}

// -- Members
//
// A member has two lists of them. The backend's is as new as the consistent index, so during a replay it is ahead of
// the log. The other, which etcd keeps in its v2 store, is saved in snapshots and follows the replay.

void recover_membership(const Context& context) {
  VolatileState& memory = context.memory;
  Membership members;
  memory.backend.range(backend::View::Batch, backend::Bucket::Members, "", "", 0,
                       [&](BytesView key, BytesView value) {
                         const auto row = parse_change_context(value);
                         if (!row) {
                           context.panic(text("member {}: {}", key, row.error().detail),
                                         StopReason::UnreadableMemberRecord);
                         }
                         members.restore_member(row->member);
                       });
  memory.backend.range(backend::View::Batch, backend::Bucket::MembersRemoved, "", "", 0,
                       [&](BytesView key, BytesView /*value*/) {
                         const auto id = id_of_member_key(key);
                         if (!id) {
                           context.panic(text("removed member {}: no id", quoted(key)),
                                         StopReason::UnreadableMemberRecord);
                         }
                         members.restore_removed(*id);
                       });
  const auto version =
      memory.backend.get(backend::View::Batch, backend::Bucket::Cluster, kClusterVersionKey);
  if (version) members.set_version(std::string(version->view()));
  const auto downgrade =
      memory.backend.get(backend::View::Batch, backend::Bucket::Cluster, kDowngradeKey);
  if (downgrade) members.set_downgrade(parse_downgrade(downgrade->view()));
  memory.membership = std::move(members);
}

std::optional<Membership> members_in_snapshot(const Context& context,
                                              const raftpb::Snapshot& snapshot) {
  const auto members = datadir::read_v2_members(snapshot.data.view());
  if (!members) return std::nullopt;
  Membership out;
  for (const rpc::Member& one : *members) out.restore_member(one);
  if (!context.has_correction(Correction::SnapshotsKeepRemovedIds)) return out;
  const auto removed = must(context.effects, datadir::read_v2_removed_ids(snapshot.data.view()),
                            "recover the v2 store");
  for (const NodeId id : removed) out.restore_removed(id);
  return out;
}

std::vector<rpc::Member> initial_members(const ClusterPlan& plan) {
  std::vector<rpc::Member> out;
  for (const ClusterPlan::Peer& now : plan.peers) {
    if (out.size() == plan.initial_members) break;
    const auto before =
        std::ranges::find(plan.replaced, now.peer_url, &ClusterPlan::Peer::peer_url);
    const ClusterPlan::Peer& peer = before == plan.replaced.end() ? now : *before;
    out.push_back({.id = peer.id,
                   .name = peer.name,
                   .peer_urls = peer.peer_urls(),
                   .client_urls = peer.client_urls(),
                   .is_learner = false});
  }
  return out;
}

namespace {

// Configuration changes in the log are validated again, against the membership at the start of the log.
void recover_v2_members(const Context& context, const std::optional<raftpb::Snapshot>& snapshot) {
  VolatileState& memory = context.memory;
  if (snapshot) {
    memory.v2_members = members_in_snapshot(context, *snapshot).value_or(memory.membership);
    return;
  }
  for (const rpc::Member& one : initial_members(context.member.plan())) {
    memory.v2_members.restore_member(one);
  }
}

// Takes learner status from the log, because the stored records may be wrong (etcd #19557).
void take_learners_from_v2_store(VolatileState& memory) {
  std::vector<rpc::Member> members = memory.membership.list();
  for (rpc::Member& one : members) {
    if (memory.v2_members.find(one.id) == nullptr) continue;
    one.is_learner = memory.v2_members.is_learner(one.id);
    memory.membership.restore_member(one);
  }
}

// Without a snapshot, the v2 store gets its members from the log, and they are checked as it is replayed.
void check_peers(const Context& context, bool has_snapshot) {
  const Membership* peers = &context.memory.membership;
  if (context.release_does(Change::MembersComeFromV2Store)) {
    if (!has_snapshot) return;
    peers = &context.memory.v2_members;
  }
  for (const auto& [id, peer] : peers->members()) check_peer_urls(context, peer);
}

}  // namespace

void reconcile_member_lists(Context& context, const std::optional<raftpb::Snapshot>& snapshot) {
  VolatileState& memory = context.memory;
  recover_v2_members(context, snapshot);
  if (snapshot && repairs_learners_at_start(context)) repair_learner_records(context);
  check_may_restart(context);
  check_peers(context, snapshot.has_value());
  if (context.release_does(Change::LearnersComeFromV2Store)) take_learners_from_v2_store(memory);
  if (context.release_does(Change::MembersComeFromV2Store)) take_members_from_v2_store(context);
}

}  // namespace orrery::server
