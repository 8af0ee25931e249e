// Applies a membership change to the three places that know the members: the backend's list, the v2 store's list and
// Raft's configuration.
//   from: etcd server/etcdserver/server.go (applyConfChange)
#include "base/safety_rules.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "server/membership/zombie_members.h"
#include "server/simulator/bugs.h"
#include "server/startup/start_checks.h"
#include "server/writes/apply_parts.h"

namespace orrery::server {
namespace {

raftpb::ConfChangeV2 as_v2(const raftpb::ConfChange& change) {
  raftpb::ConfChangeV2 out;
  out.changes.push_back({change.type, change.node_id});
  return out;
}

void change_members(const Context& context, Membership& members, const raftpb::ConfChange& change) {
  members.apply(change);
  /// Bug #21694: an update makes a voter of a learner.
  if (context.has_bug(Bug::MemberUpdateClearsLearner)) bug_overwrite_learner_flag(members, change);
  if (context.release_does(Change::UpdateClearsLearner)) {
    bug_overwrite_learner_flag(members, change);
  }
}

void store_member(Context& context, const raftpb::ConfChange& change, bool was_member) {
  /// Bug #19557: the record of a known member is not rewritten, so a learner's promotion is not stored. A promotion is
  /// the one addition for which `was_member` is true.
  if (context.has_bug(Bug::MemberUpdateNotOverwritten) && was_member &&
      change.type != raftpb::ConfChangeType::RemoveNode) {
    return;
  }
  // A restart reads the member list from the backend and skips this entry, so the change would be lost.
  if (follows(SafetyRule::PersistMembership)) write_member_record(context, change.node_id);
}

void apply_to_backend(Context& context, const raftpb::ConfChange& change) {
  VolatileState& memory = context.memory;
  const bool was_member = memory.membership.find(change.node_id) != nullptr;
  acquire(memory.batch_tx, LaneKind::Apply);
  memory.advance_consistent_index();
  change_members(context, memory.membership, change);
  meet_members(context);
  store_member(context, change, was_member);
  if (context.release_does(Change::RemovesZombieMembers)) remove_zombie_members(context);
  if (end_batch_tx(context, /*forces_commit=*/false) == BatchTx::HeldForCommit) {
    memory.apply.commit = CommitFrame{};
  }
  context.note("now knows {} members", memory.membership.members().size());
}

void apply_to_v2_store(Context& context, const raftpb::ConfChange& change) {
  /// Bug #20340: a replayed promotion is checked against the backend, which is ahead of the log.
  if (context.has_bug(Bug::PromoteReplayChecksBackend) && bug_skips_promotion(context, change)) {
    return;
  }
  if (!has_v2_record_for(context, change)) return;
  change_members(context, context.memory.v2_members, change);
}

// The v2 store follows the log alone, so every member and every replay validates a change against the same list.
// The backend's list can differ from it after disaster recovery (zombie_members.h).
const Membership& members_to_validate(const Context& context, bool is_new) {
  /// Bug #20340: a replayed promotion is checked against the backend, which is ahead of the log.
  if (context.has_bug(Bug::PromoteReplayChecksBackend)) {
    return bug_members_to_validate(context, is_new);
  }
  if (context.release_does(Change::BackendValidatesMembership) && is_new &&
      context.member.plan().is_recovered) {
    return context.memory.membership;
  }
  return context.memory.v2_members;
}

Result<void> validate_change(const Context& context, const raftpb::ConfChange& change,
                             bool is_new) {
  return members_to_validate(context, is_new)
      .validate(change, context.settings().members.max_learners);
}

// The log begins with one change for each initial member. Those members are in the backend already, except on a member
// that joins a cluster of other processes and learns of them from the log.
bool is_of_bootstrap(const Context& context, const raftpb::ConfChange& change, bool is_new) {
  if (context.has_correction(Correction::ForcedRemovalsAreApplied)) {
    // etcd's --force-new-cluster also writes its removals without a request ID.
    if (change.type == raftpb::ConfChangeType::RemoveNode) return false;
  }
  const bool is_unknown = context.settings().members.others_outside && is_new &&
                          context.memory.membership.find(change.node_id) == nullptr;
  return change.id == 0 && !is_unknown;
}

// An imported data directory may have initial members that the plan does not list.
void apply_initial_member(Context& context, const raftpb::ConfChange& change) {
  Membership& members = context.memory.v2_members;
  if (members.find(change.node_id) != nullptr) return;
  if (validate_change(context, change, false)) change_members(context, members, change);
}

// Validates the change again, because others may have preceded it since it was proposed. Returns what Raft is to
// apply: a rejected change still goes to Raft, with no member in it.
raftpb::ConfChangeV2 apply_to_members(Context& context, raftpb::ConfChange change, bool is_new) {
  VolatileState& memory = context.memory;
  if (is_of_bootstrap(context, change, is_new)) {
    apply_initial_member(context, change);
    return as_v2(change);
  }
  const auto valid = validate_change(context, change, is_new);
  if (is_new) memory.apply.request_id = change.id;
  if (!valid) {
    if (is_new) memory.apply.error = valid.error();
    change.node_id = NodeId(0);
    return as_v2(change);
  }
  apply_to_v2_store(context, change);
  if (const rpc::Member* peer = memory.v2_members.find(change.node_id)) {
    check_peer_urls(context, *peer);
  }
  // This also runs on replay, so that a removed member that crashed before stopping still stops.
  if (change.type == raftpb::ConfChangeType::RemoveNode && change.node_id == context.member.id()) {
    memory.node.stop_at = context.now() + seconds(1).value();
  }
  if (is_new) apply_to_backend(context, change);
  if (context.release_does(Change::LearnersComeFromV2Store) && !is_new) {
    change_members(context, memory.membership, change);
  }
  if (!is_new && repairs_learners_at_start(context) && memory.batch_tx.free()) {
    repair_learner_record(context, change.node_id);
  }
  return as_v2(change);
}

}  // namespace

void apply_conf_change(Context& context, const raftpb::Entry& entry, bool is_new) {
  VolatileState& memory = context.memory;
  raftpb::ConfChangeV2 change;
  if (entry.type == raftpb::EntryType::ConfChange) {
    const auto one = raftpb::decode<raftpb::ConfChange>(entry.data);
    if (!one) context.panic("unmarshal conf change: " + one.error().detail);
    change = apply_to_members(context, *one, is_new);
  } else {
    const auto many = raftpb::decode<raftpb::ConfChangeV2>(entry.data);
    if (!many) context.panic("unmarshal conf change: " + many.error().detail);
    change = *many;
  }
  // Raft ignores the change if a later snapshot has already replaced the configuration.
  memory.conf_state = memory.raft.apply_conf_change(raft_io(context), entry.index, change);
  after_raft(context);
}

}  // namespace orrery::server
