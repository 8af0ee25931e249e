#include "narration/compare_operand.h"

#include <algorithm>

namespace orrery::narration {

CompareOperand operand_of(const server::VolatileState& memory, const rpc::Compare& compare) {
  rpc::RangeRequest range;
  range.key = compare.key;
  range.range_end = compare.range_end;
  const auto found = memory.store.range(memory.backend, range);
  if (!found || found->kvs.empty()) return {.key = compare.key, .record = {}};
  const auto fails = std::ranges::find_if(found->kvs, [&](const mvccpb::KeyValue& one) {
    rpc::Compare single = compare;
    single.key = one.key;
    single.range_end = {};
    return !compares_hold(memory, {single});
  });
  const mvccpb::KeyValue& deciding = fails == found->kvs.end() ? found->kvs.front() : *fails;
  return {.key = deciding.key, .record = deciding, .keys = found->kvs.size()};
}

bool compares_hold(const server::VolatileState& memory, const std::vector<rpc::Compare>& compares) {
  const auto plan = memory.store.plan(memory.backend, rpc::TxnRequest{compares, {}, {}},
                                      [](LeaseId /*id*/) { return true; });
  return plan && get<mvcc::EnterTxn>(plan->ops.front().op).succeeded;
}

}  // namespace orrery::narration
