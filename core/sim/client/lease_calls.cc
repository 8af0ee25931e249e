#include "sim/client/lease_calls.h"

namespace orrery::client {

std::pair<LeaseId, std::int64_t> promised_lease(const rpc::Response& response) {
  const auto* group = get_if<rpc::LeaseResponse>(&response);
  if (const auto* grant = get_if<rpc::LeaseGrantResponse>(group)) return {grant->id, grant->ttl};
  if (const auto* kept = get_if<rpc::LeaseKeepAliveResponse>(group)) return {kept->id, kept->ttl};
  return {};
}

void LeaseCalls::add(std::uint64_t number, const Call& call) {
  if (call.answer->error) return;
  const auto [lease, ttl] = promised_lease(call.answer->response);
  if (ttl > 0) promises_.put({lease, number}, true);
  const auto* group = get_if<rpc::LeaseResponse>(&call.answer->response);
  if (get_if<rpc::LeaseGrantResponse>(group) == nullptr) return;
  const Receipt receipt(*call.returned, number);
  grants_.put(receipt, lease);
  last_grants_.put(lease, receipt);
}

std::vector<std::uint64_t> LeaseCalls::promises(LeaseId lease) const {
  std::vector<std::uint64_t> out;
  for (auto at = promises_.lower_bound(std::pair<LeaseId, std::uint64_t>(lease, 0));
       at != promises_.end() && at->first.first == lease; ++at) {
    out.push_back(at->first.second);
  }
  return out;
}

}  // namespace orrery::client
