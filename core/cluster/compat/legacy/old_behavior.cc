#include "compat/legacy/old_behavior.h"

#include <algorithm>

#include "base/text.h"

namespace orrery::server {

Result<void> old_may_apply(const auth::AuthStore& auth, const auth::AuthInfo& user,
                           const rpc::Request& request) {
  if (holds_alternative<rpc::CompactionRequest>(request)) return auth.may_administer(user);
  if (get_if<rpc::LeaseGrantRequest>(get_if<rpc::LeaseRequest>(&request)) == nullptr) return {};
  return auth.is_authenticated(user);
}

Result<void> old_require_user(const auth::AuthStore& auth, const auth::AuthInfo& user) {
  return auth.is_authenticated(user);
}

Result<void> old_require_root(const auth::AuthStore& auth, const auth::AuthInfo& user) {
  return auth.may_administer(user);
}

Result<rpc::Response> old_checkpoint(lease::Lessor& lessor, backend::Backend& backend,
                                     const rpc::LeaseCheckpointRequest& request, Nanos now,
                                     bool persists) {
  for (const rpc::LeaseCheckpoint& one : request.checkpoints) {
    const bool exists = lessor.set_checkpoint(backend, one.id, one.remaining_ttl, now, persists);
    if (!exists) return fail(Errc::LeaseNotFound);
  }
  return rpc::Response(rpc::LeaseResponse(rpc::LeaseCheckpointResponse{}));
}

std::optional<Errc> old_refusal(const rpc::Member* promoted) {
  if (promoted == nullptr) return Errc::MemberNotFound;
  if (!promoted->is_learner) return Errc::MemberNotLearner;
  return std::nullopt;
}

std::optional<std::vector<std::string>> old_peer_urls(std::vector<std::string> urls) {
  if (urls.empty()) return std::nullopt;
  for (std::string& url : urls) {
    url.erase(0, url.find_first_not_of(' '));
    url.erase(url.find_last_not_of(' ') + 1);
    const std::size_t end = url.find("://");
    if (end == std::string::npos) return std::nullopt;
    const std::string scheme = url.substr(0, end);
    if (scheme != "http" && scheme != "https" && scheme != "unix" && scheme != "unixs")
      return std::nullopt;
    if (url.find(':', end + 3) == std::string::npos || url.find('/', end + 3) != std::string::npos)
      return std::nullopt;
  }
  std::ranges::sort(urls);
  return urls;
}

std::optional<std::string> old_cluster_version(const std::string& version,
                                               std::pair<int, int> numbers) {
  const auto dots = std::ranges::count(version, '.');
  if (dots != 1 && dots != 2) return std::nullopt;
  const std::string out = text("{}.{}.0", numbers.first, numbers.second);
  const bool same = version == out || version + ".0" == out;
  return numbers.first != 0 && (same || dots == 2) ? std::optional(out) : std::nullopt;
}

}  // namespace orrery::server
