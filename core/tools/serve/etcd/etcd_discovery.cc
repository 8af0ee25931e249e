#include "serve/etcd/etcd_discovery.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "datadir/member_identity.h"
#include "platform/files.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"
#include "serve/client/grpc_client.h"
#include "serve/etcd/discovery/retries.h"
#include "serve/etcd/options/etcd_urls.h"

namespace orrery::etcd {

namespace {

constexpr auto kRegistryLook = std::chrono::milliseconds(250);

Result<std::string> pem_in(const std::string& file) {
  return file.empty() ? Result<std::string>(std::string()) : platform::read_file(file);
}

// Returns the TLS settings for the discovery service, or nothing for a plaintext connection.
Result<std::optional<net::ClientTls>> tls_towards(const DiscoveryOptions& service) {
  const bool has_files =
      !service.cert_file.empty() || !service.key_file.empty() || !service.trusted_ca_file.empty();
  if (!has_files && service.is_plain && !service.believes_all) return std::nullopt;
  auto authorities = pem_in(service.trusted_ca_file);
  auto certificate = pem_in(service.cert_file);
  auto key = pem_in(service.key_file);
  for (const auto* file : {&authorities, &certificate, &key}) {
    if (!*file) return fail(file->error());
  }
  return net::ClientTls{.authorities = std::move(*authorities),
                        .certificate = std::move(*certificate),
                        .key = std::move(*key),
                        .believes_all = service.believes_all};
}

struct Registered {
  std::string key;
  std::string member_urls;  // "a=http://127.0.0.1:2380"
  std::int64_t since = 0;
};

// The keys under which a new cluster's members register in the discovery service, which is another etcd.
class Registry {
 public:
  Registry(const DiscoveryOptions& service, const std::optional<net::ClientTls>& tls)
      : service_(&service), folder_(text("/_etcd/registry/{}", service.token)) {
    for (const std::string& endpoint : split_list(service.endpoints)) {
      clients_.emplace_back(endpoint, endpoint.starts_with("http://") ? std::nullopt : tls);
    }
  }

  // Fails with Unavailable if no endpoint responds, and with Unmapped if the response is unusable.
  Result<std::size_t> size() {
    const auto found = get({.key = Blob(folder_ + "/_config/size"), .range_end = {}});
    if (!found) return fail(found.error());
    if (found->kvs.empty()) return no_place("discovery: size key not found");
    const auto size = whole_number<std::int64_t>(found->kvs.front().value.view());
    if (!size || *size <= 0) return no_place("discovery: size key is bad");
    return static_cast<std::size_t>(*size);
  }

  // Returns the members in order of registration.
  Result<std::vector<Registered>> members() {
    const std::string prefix = folder_ + "/members";
    const auto found = get({.key = Blob(prefix), .range_end = Blob(rpc::prefix_end(prefix))});
    if (!found) return fail(found.error());
    std::vector<Registered> out;
    for (const auto& kv : found->kvs) {
      const std::string member_urls(kv.value.view());
      if (!member_urls.contains('=')) continue;
      out.push_back({.key = std::string(kv.key.view()),
                     .member_urls = member_urls,
                     .since = kv.create_revision});
    }
    std::ranges::sort(out, {}, &Registered::since);
    return out;
  }

  std::string key_of(NodeId member) const {
    return text("{}/members/{:x}", folder_, member.value());
  }

  Result<void> add(const std::string& key, const std::string& member_urls) {
    rpc::PutRequest request;
    request.key = Blob(key);
    request.value = Blob(member_urls);
    const auto done = call("/etcdserverpb.KV/Put", rpc::encode(request));
    return done ? Result<void>() : fail(done.error());
  }

 private:
  Result<rpc::RangeResponse> get(const rpc::RangeRequest& request) {
    const auto bytes = call("/etcdserverpb.KV/Range", rpc::encode(request));
    return bytes ? rpc::decode<rpc::RangeResponse>(*bytes) : fail(bytes.error());
  }

  // Returns the response of the first endpoint that answers.
  Result<Bytes> call(std::string_view method, BytesView request) {
    Error last{.code = Errc::Unavailable, .detail = "no endpoints"};
    for (net::GrpcClient& client : clients_) {
      auto token = log_in(client);
      auto answer = token ? client.call(method, request, timeout(), *token) : fail(token.error());
      if (answer) return answer;
      last = answer.error();
    }
    return fail(last);
  }

  Result<std::string> log_in(net::GrpcClient& client) const {
    if (service_->user.empty()) return std::string();
    const std::size_t colon = service_->user.find(':');
    const bool has_both = service_->password.empty() && colon != std::string::npos;
    const rpc::AuthenticateRequest request{
        .name = has_both ? service_->user.substr(0, colon) : service_->user,
        .password = has_both ? service_->user.substr(colon + 1) : service_->password};
    const auto bytes =
        client.call("/etcdserverpb.Auth/Authenticate", rpc::encode(request), timeout());
    const auto answer =
        bytes ? rpc::decode<rpc::AuthenticateResponse>(*bytes) : fail(bytes.error());
    return answer ? Result<std::string>(answer->token) : fail(answer.error());
  }

  Nanos timeout() const { return service_->dial_timeout + service_->request_timeout.value(); }

  const DiscoveryOptions* service_;
  std::string folder_;
  std::vector<net::GrpcClient> clients_;
};

// Polls the registry once, and registers this member if it is missing. Returns nothing until all members are there.
Result<std::optional<std::string>> look_into(Registry& registry, const std::string& self_key,
                                             const std::string& self_value) {
  const auto size = registry.size();
  if (!size) return fail(size.error());
  const auto members = registry.members();
  if (!members) return fail(members.error());
  const auto self = std::ranges::find(*members, self_key, &Registered::key);
  const auto place = static_cast<std::size_t>(self - members->begin());
  if (place >= *size) return no_place("discovery: cluster is full");
  if (self == members->end()) {
    const auto added = registry.add(self_key, self_value);
    if (!added) return fail(added.error());
    return std::nullopt;
  }
  if (members->size() < *size) return std::nullopt;
  std::string out;
  for (std::size_t i = 0; i < *size; ++i) out += (i == 0 ? "" : ",") + (*members)[i].member_urls;
  if (!parse_initial_cluster(out)) return no_place("discovery: invalid peer URL");
  return out;
}

}  // namespace

Result<EtcdOptions> discover_cluster(
    const EtcdOptions& options, const std::function<void(const std::string& member_urls)>& say) {
  const auto tls = tls_towards(options.discovery_service);
  if (!tls) return fail(tls.error());
  Registry registry(options.discovery_service, *tls);
  const std::vector<std::string> urls = split_list(options.initial_advertise_peer_urls);
  const NodeId self = datadir::member_id(urls, options.discovery_service.token);
  const std::string member_urls = cluster_of_one(options);
  Retries retries;
  for (;;) {
    const auto found = look_into(registry, registry.key_of(self), member_urls);
    if (found && *found) {
      EtcdOptions out = options;
      out.initial_cluster = **found;
      out.initial_cluster_token = options.discovery_service.token;
      return out;
    }
    if (found) {
      retries.forget();
      std::this_thread::sleep_for(kRegistryLook);
      continue;
    }
    if (found.error().code != Errc::Unavailable) return fail(found.error());
    say(text("retry connecting to discovery service: {}", found.error().detail));
    retries.wait();
  }
}

Result<EtcdOptions> discover_at_url(
    const EtcdOptions& options, const std::function<void(const DiscoveryLogLine& line)>& on_log) {
  const std::vector<std::string> urls = split_list(options.initial_advertise_peer_urls);
  const auto members =
      meet_others({.url = options.discovery,
                   .proxy = options.discovery_proxy,
                   .id = text("{:x}", datadir::member_id(urls, options.discovery).value()),
                   .member_urls = cluster_of_one(options)},
                  on_log);
  if (!members) return fail(members.error());
  EtcdOptions out = options;
  out.initial_cluster = joined(*members, ",");
  out.initial_cluster_token = options.discovery;
  const auto cluster = parse_initial_cluster(out.initial_cluster);
  if (!cluster) return no_place("discovery: invalid URL");
  if (cluster->size() != members->size()) return no_place("discovery: found duplicate name");
  return out;
}

}  // namespace orrery::etcd
