#include "serve/api/kv_operation_metrics.h"

namespace orrery::net {

namespace {

using server::ApplyLane;

void add_operations(Operations& to, const mvcc::Plan& plan) {
  std::uint64_t all = 0;
  for (const mvcc::PlannedOp& one : plan.ops) {
    if (const auto* put = get_if<rpc::PutRequest>(&one.op)) {
      ++to.puts;
      to.put_bytes += put->key.size() + put->value.size();
    } else if (holds_alternative<rpc::DeleteRangeRequest>(one.op)) {
      ++to.deletes;
    } else if (holds_alternative<rpc::RangeRequest>(one.op)) {
      ++to.ranges;
    } else {
      continue;
    }
    ++all;
  }
  if (all > 1) ++to.txns;
}

void add(Operations& to, const ApplyLane& lane) {
  if (const auto* revocation = get_if<server::RevocationWork>(&lane.work)) {
    to.deletes += revocation->keys.size();  // one by one
    if (revocation->keys.size() > 1) ++to.txns;
    ++to.leases_revoked;
  } else if (const auto* service = get_if<server::ServiceWork>(&lane.work)) {
    const auto* lease = get_if<rpc::LeaseRequest>(&service->entry.request);
    if (lease != nullptr && holds_alternative<rpc::LeaseGrantRequest>(*lease)) ++to.leases_granted;
  } else if (holds_alternative<server::KeyValueWork>(lane.work)) {
    add_operations(to, *lane.cursor.plan);
  }
}

}  // namespace

void OperationCount::see(const sim::World& world) {
  if (members_.size() < world.member_count()) members_.resize(world.member_count());
  for (std::uint32_t no = 1; no <= members_.size(); ++no) {
    if (!world.member(no).up()) continue;
    const server::VolatileState& memory = world.member(no).running();
    Counted& counted = members_[no - 1];
    if (memory.apply.phase != ApplyLane::Phase::TakeTx || memory.applying == counted.entry)
      continue;
    counted.entry = memory.applying;
    add(counted.operations, memory.apply);
  }
}

Operations OperationCount::of(std::uint32_t member) const {
  return member <= members_.size() ? members_[member - 1].operations : Operations{};
}

}  // namespace orrery::net
