#include "server/membership/zombie_members.h"

#include <string>
#include <utility>
#include <vector>

namespace orrery::server {

void take_members_from_v2_store(const Context& context) {
  if (!context.member.plan().is_recovered) return;
  VolatileState& memory = context.memory;
  Membership members;
  members.set_version(memory.membership.version());
  members.set_downgrade(memory.membership.downgrade());
  // The simulator's v2 store does not replay attributes, so a name comes from the backend if it is there.
  for (const auto& [id, logged] : memory.v2_members.members()) {
    members.restore_member(logged);
    const rpc::Member* stored = memory.membership.find(id);
    if (stored != nullptr) members.set_attributes(id, {stored->name, stored->client_urls});
  }
  for (const auto& [id, unused] : memory.membership.removed()) {
    if (members.find(id) == nullptr) members.restore_removed(id);
  }
  memory.membership = std::move(members);
}

void repair_learner_record(Context& context, NodeId id) {
  VolatileState& memory = context.memory;
  const rpc::Member* stored = memory.membership.find(id);
  const rpc::Member* logged = memory.v2_members.find(id);
  if (stored == nullptr || !stored->is_learner || logged == nullptr || logged->is_learner) return;
  context.note("corrects its record of {:x}, which is a voter", id.value());
  rpc::Member voter = *stored;
  voter.is_learner = false;
  memory.membership.restore_member(voter);
  write_member_record(context, id);
  memory.backend.end_tx();
}

void repair_learner_records(Context& context) {
  for (const rpc::Member& one : context.memory.membership.list())
    repair_learner_record(context, one.id);
}

bool repairs_learners_at_start(const Context& context) {
  if (!context.release_does(Change::StartChecksLearners)) return false;
  return context.member.plan().patch.has_value();
}

bool has_v2_record_for(const Context& context, const raftpb::ConfChange& change) {
  if (!context.release_does(Change::BackendValidatesMembership)) return true;
  const VolatileState& memory = context.memory;
  if (!context.member.plan().is_recovered || memory.v2_members.find(change.node_id) != nullptr)
    return true;
  const bool removes = change.type == raftpb::ConfChangeType::RemoveNode;
  if (!removes && change.type != raftpb::ConfChangeType::UpdateNode) return true;
  if (context.release_does(Change::V2StoreMustKnowMember)) {
    context.panic(removes ? "failed to delete member from store"
                          : "failed to update raftAttributes");
  }
  return false;
}

bool remove_zombie_members(const Context& context) {
  /// Bug #20967: before 3.5.26, the records stay.
  if (context.has_bug(Bug::ZombieMembersInBackend)) return false;
  if (!context.member.plan().is_recovered) return false;
  VolatileState& memory = context.memory;
  std::vector<std::string> zombies;
  memory.backend.range(backend::View::Batch, backend::Bucket::Members, "", "", 0,
                       [&](BytesView key, BytesView /*value*/) {
                         const auto id = id_of_member_key(key);
                         if (id && memory.v2_members.find(*id) == nullptr)
                           zombies.emplace_back(key);
                       });
  for (const std::string& key : zombies) {
    context.note("removes the zombie member {} from its backend", key);
    memory.backend.erase(backend::Bucket::Members, key);
    memory.backend.put(backend::Bucket::MembersRemoved, key, Blob("removed"));
  }
  return !zombies.empty();
}

}  // namespace orrery::server
