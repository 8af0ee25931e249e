#include "serve/peer/cluster_view.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/text.h"
#include "serve/peer/outgoing_connection.h"

namespace orrery::net {

namespace {

std::vector<std::string> sorted(std::vector<std::string> urls) {
  std::ranges::sort(urls);
  return urls;
}

}  // namespace

Result<ClusterView> ask_for_cluster(const std::vector<std::string>& peer_urls, PeerTls* tls,
                                    std::chrono::milliseconds time_limit) {
  for (const std::string& url : peer_urls) {
    const std::string request = http_request("GET", "/members", url);
    const PeerAnswer answer = wait_for_answer({.url = url, .tls = tls}, request, time_limit);
    const auto id = read_id(answer.cluster);
    auto members = members_in(answer);
    if (!id || !members) continue;
    if (!members->empty()) return ClusterView{.cluster = *id, .members = std::move(*members)};
    return fail(Errc::Unavailable,
                "cannot fetch cluster info from peer urls: failed to get raft cluster member(s) "
                "from the given URLs");
  }
  return fail(Errc::Unavailable,
              "cannot fetch cluster info from peer urls: could not retrieve cluster information "
              "from the given URLs");
}

Result<rpc::Member> find_self(const ClusterView& view, const NamedUrls& named,
                              const std::string& name) {
  const auto refused = [](const std::string& why) {
    return fail(Errc::Unavailable, "error validating peerURLs: " + why);
  };
  if (view.members.size() != named.size()) return refused("member count is unequal");
  std::optional<rpc::Member> out;
  for (const rpc::Member& member : view.members) {
    const auto found = std::ranges::find_if(
        named, [&](const auto& one) { return sorted(one.second) == sorted(member.peer_urls); });
    if (found == named.end()) {
      return refused(text("PeerURLs: no match found for existing member ({:x}, [{}])",
                          member.id.value(), joined(member.peer_urls, " ")));
    }
    if (found->first == name) out = member;
  }
  if (!out) return refused(text("no member of the cluster has the URLs of {}", name));
  return std::move(*out);
}

}  // namespace orrery::net
