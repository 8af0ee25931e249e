#include "trace/result/call_index.h"

#include <algorithm>

#include "trace/result/client_harm.h"

namespace orrery::result {

void CallIndex::Facts::add(std::uint32_t client, const client::Call& call) {
  const auto* revoke = get_if<rpc::LeaseRevokeRequest>(get_if<rpc::LeaseRequest>(&call.request));
  if (revoke != nullptr) revoked.insert(revoke->id);
  if (call.auth.has_failed) failed_logins[{client, call.login_for_watch}] = &call;
  if (!call.answer || call.answer->error) return;
  const rpc::Response& response = call.answer->response;
  if (const auto* grant = get_if<rpc::LeaseGrantResponse>(get_if<rpc::LeaseResponse>(&response)))
    grants.emplace(grant->id, *call.returned);
  if (const rpc::ResponseHeader* header = rpc::header_of(response))
    revisions.emplace_back(*call.returned, header->revision);
}

const CallIndex::Facts& CallIndex::facts() const {
  if (facts_) return *facts_;
  ++passes_;
  Facts& out = facts_.emplace();
  for (const auto& [no, client] : world_.clients()) {
    for (const auto& [number, call] : client->calls()) out.add(no, call);
    for (const auto& [number, watch] : client->watches()) out.watch_numbers[&watch] = number;
  }
  if (!std::ranges::is_sorted(out.revisions)) std::ranges::sort(out.revisions);
  std::int64_t highest = 0;
  for (auto& [returned, revision] : out.revisions) revision = highest = std::max(highest, revision);
  return out;
}

std::optional<Nanos> CallIndex::time_of_grant(LeaseId lease) const {
  const auto found = facts().grants.find(lease);
  return found == facts().grants.end() ? std::nullopt : std::optional(found->second);
}

bool CallIndex::is_stale(const client::Call& read) const {
  const auto& revisions = facts().revisions;
  const auto later =
      std::ranges::upper_bound(revisions, std::pair<Nanos, std::int64_t>(read.invoked, INT64_MAX));
  const std::int64_t known = later == revisions.begin() ? 0 : std::prev(later)->second;
  if (known <= get<rpc::RangeResponse>(read.answer->response).header.revision) return false;
  ++passes_;
  return is_stale_read(world_, read);
}

const client::Call* CallIndex::failed_login(std::uint32_t client, std::uint64_t watch) const {
  const auto found = facts().failed_logins.find({client, watch});
  return found == facts().failed_logins.end() ? nullptr : found->second;
}

}  // namespace orrery::result
