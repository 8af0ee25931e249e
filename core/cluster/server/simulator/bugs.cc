#include "server/simulator/bugs.h"

#include <algorithm>
#include <iterator>

#include "base/digest.h"
#include "datadir/entry_payload.h"

namespace orrery::server {
namespace {

bool was_carried_out(const Context& context, const raftpb::Entry& entry) {
  return !entry.data.empty() && !context.memory.apply.error;
}

// Removes a transaction's reads, including those of nested transactions.
void strip_ranges(rpc::TxnRequest& txn) {
  for (auto* branch : {&txn.success, &txn.failure}) {
    std::erase_if(*branch, [](const rpc::RequestOp& op) {
      return holds_alternative<rpc::RangeRequest>(op.request);
    });
    for (rpc::RequestOp& op : *branch) {
      if (auto* inner = get_if<rpc::TxnRequest>(&op.request)) strip_ranges(*inner);
    }
  }
}

}  // namespace

void unsafe_answer_now(const Context& context, HandlerLane& handler) {
  rpc::PutResponse response;
  response.header = header(context, context.memory.store.current_revision() + 1);
  handler.response = response;
}

void unsafe_commit_all(raft::Ready& ready) {
  std::ranges::copy(ready.entries, std::back_inserter(ready.committed_entries));
}

bool bug_forgets_failed_entry(const Context& context, const raftpb::Entry& entry) {
  return !was_carried_out(context, entry);
}

bool bug_forgets_txless_entry(const Context& context, const raftpb::Entry& entry) {
  return was_carried_out(context, entry);
}

bool bug_takes_no_lock(const rpc::Request& request) {
  const auto* alarm = maintenance_request<rpc::AlarmRequest>(request);
  return alarm != nullptr && alarm->action == rpc::AlarmAction::Get;
}

void bug_commit_half_of_txn(Context& context) {
  context.memory.store.end_write(context.memory.apply.cursor.txn);
  commit_at_once(context);
}

rpc::InternalRequest bug_strip_ranges(rpc::InternalRequest request) {
  if (auto* txn = get_if<rpc::TxnRequest>(&request.request)) strip_ranges(*txn);
  return request;
}

void bug_shuffle_keys(const Context& context, std::vector<Blob>& keys) {
  std::ranges::sort(keys, {}, [&](const Blob& key) {
    return combine(context.member.no(), digest_bytes(key.view()));
  });
}

bool bug_revokes_unchecked(const Context& context, const rpc::Request& request) {
  if (context.has_bug(Bug::ApplyChecksLeasePerm)) return false;
  return lease_request<rpc::LeaseRevokeRequest>(request) != nullptr;
}

void bug_overwrite_learner_flag(Membership& members, const raftpb::ConfChange& change) {
  const rpc::Member* known = members.find(change.node_id);
  if (change.type != raftpb::ConfChangeType::UpdateNode || known == nullptr) return;
  const auto details = parse_change_context(change.context.view());
  if (!details || details->is_promote) return;
  rpc::Member updated = *known;
  updated.is_learner = details->member.is_learner;
  members.restore_member(updated);
}

bool bug_skips_promotion(const Context& context, const raftpb::ConfChange& change) {
  if (context.memory.membership.find(change.node_id) != nullptr) return false;
  const auto details = parse_change_context(change.context.view());
  return details && details->is_promote;
}

void bug_replay_attributes(Context& context, const raftpb::Entry& entry) {
  const auto request = datadir::decode_payload(entry.data);
  const auto* cluster = request ? get_if<rpc::ClusterRequest>(&request->request) : nullptr;
  const auto* set =
      cluster == nullptr ? nullptr : get_if<rpc::ClusterMemberAttrSetRequest>(cluster);
  VolatileState& memory = context.memory;
  if (set == nullptr || memory.membership.find(set->member_id) == nullptr) return;
  if (memory.v2_members.find(set->member_id) != nullptr) return;
  rpc::Member half;
  half.id = set->member_id;
  memory.v2_members.restore_member(half);
  context.note("has only the attributes of {:x} in its v2 store", half.id.value());
}

const Membership& bug_members_to_validate(const Context& context, bool is_new) {
  const VolatileState& memory = context.memory;
  if (is_new) return memory.membership;
  for (const auto& [id, member] : memory.v2_members.members()) {
    if (!member.peer_urls.empty()) continue;
    context.panic("failed to nodeToMember: raftAttributes key doesn't exist");
  }
  return memory.v2_members;
}

bool bug_ignores_defrag_lock(const ConstContext& context) {
  return context.memory.batch_tx.owner == LaneKind::Handler;
}

void bug_use_nil_backend_tx(const Context& context) {
  if (!context.member.faults().backend_tx_is_nil) return;
  context.panic("runtime error: invalid memory address or nil pointer dereference");
}

void bug_read_from_nil_tx(const Context& context, const rpc::Response& response) {
  const auto* range = get_if<rpc::RangeResponse>(&response);
  if (range != nullptr && !range->kvs.empty()) bug_use_nil_backend_tx(context);
}

}  // namespace orrery::server
