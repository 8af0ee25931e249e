#include "serve/server/endpoints.h"

#include <algorithm>
#include <map>
#include <unistd.h>
#include <utility>

#include "base/text.h"
#include "serve/server/process_metrics.h"

namespace orrery::net {

namespace {

constexpr Nanos kReaderTimeout = seconds(1);

std::uint32_t member_at(std::size_t at) {
  return static_cast<std::uint32_t>(at + 1);
}

std::string name_of(const SocketAddress& address) {
  if (address.host.starts_with("unix:")) return address.host;
  return text("{}:{}", address.host, address.port);
}

}  // namespace

Endpoints::~Endpoints() {
  close();
}

Result<void> Endpoints::listen_at(std::vector<SocketAddress>& addresses, ListenerRole serves,
                                  std::vector<Entrance>& out) {
  std::map<std::pair<std::string, std::uint16_t>, std::size_t> known;  // as they were asked for
  for (SocketAddress& address : addresses) {
    const auto [at, is_new] = known.try_emplace({address.host, address.port}, out.size());
    if (is_new) {
      auto acceptor = Acceptor::listen(address.host, address.port);
      if (!acceptor) return fail(acceptor.error());
      out.push_back({.acceptor = std::move(*acceptor), .serves = serves});
    }
    Entrance& entrance = out[at->second];
    entrance.admit(address);
    address.port = entrance.acceptor->port();
  }
  return {};
}

Result<void> Endpoints::make(std::size_t at) {
  auto made = std::make_unique<Endpoint>();
  MemberAddresses& addresses = addresses_[at];
  const ListenerRole to_clients = addresses.http.empty() ? ListenerRole::All : ListenerRole::Grpc;
  auto listening = listen_at(addresses.clients, to_clients, made->entrances);
  if (listening) listening = listen_at(addresses.http, ListenerRole::Http, made->entrances);
  if (listening) listening = listen_at(addresses.metrics, ListenerRole::Health, made->entrances);
  if (!listening) return listening;
  made->http = std::make_unique<HttpServer>(member_at(at), mailbox_, http_access_);
  if (std::ranges::any_of(made->entrances, &Entrance::is_secure)) {
    auto terminator = TlsTerminator::open(tls_);
    if (!terminator) return fail(terminator.error());
    made->tls = std::move(*terminator);
  }
  endpoints_[at] = std::move(made);
  return {};
}

Result<void> Endpoints::listen(const sim::WorldConfig& config,
                               const std::vector<MemberAddresses>& addresses, const TlsOptions& tls,
                               const GrpcOptions& calls) {
  addresses_ = addresses;
  tls_ = tls;
  GrpcOptions options = calls;
  options.max_request_bytes = config.settings.calls.max_request_bytes;
  options.version = config.version;
  http_access_ = options.http;
  on_full_ = options.on_full ? options.on_full : [] {};
  auto server = GrpcServer::start(options, mailbox_);
  if (!server) return fail(server.error());
  grpc_ = std::move(*server);
  endpoints_.resize(addresses.size());
  for (std::size_t at = 0; at < addresses.size(); ++at) {
    const auto made = make(at);
    if (!made) return made;
  }
  return {};
}

// Only gRPC calls get the certificate's user. etcd's gateway makes its calls without one.
void Endpoints::hand_over(HttpServer& http, std::uint32_t member, const TlsTerminator::Come& come,
                          bool is_secure) {
  const bool is_grpc = come.protocol == Protocol::Grpc;
  const bool is_accepted =
      come.address == ListenerRole::All || is_grpc == (come.address == ListenerRole::Grpc);
  if (!is_accepted) {
    ::close(come.descriptor);
    return;
  }
  if (come.address == ListenerRole::Health) {
    return http.adopt(come.descriptor, HttpServer::Scope::Health);
  }
  switch (come.protocol) {
    case Protocol::Grpc: return grpc_->adopt(come.descriptor, member, come.user);
    case Protocol::Json: return grpc_->adopt_json(come.descriptor, member, is_secure);
    case Protocol::Socket: return grpc_->adopt_socket(come.descriptor, member, is_secure);
    case Protocol::Unknown:
    case Protocol::Tls:
    case Protocol::Pages:
      return http.adopt(come.descriptor, is_secure ? HttpServer::Scope::EverythingSecurely
                                                   : HttpServer::Scope::Everything);
  }
}

void Endpoints::start(Entrance& entrance, std::size_t at) {
  HttpServer* http = endpoints_[at]->http.get();
  TlsTerminator* tls = entrance.is_secure ? endpoints_[at]->tls.get() : nullptr;
  const ListenerRole serves = entrance.serves;
  const auto known = [this, http, tls, serves, at](int descriptor, Protocol protocol) {
    if (tls != nullptr && protocol == Protocol::Tls) return tls->adopt(descriptor, serves);
    hand_over(*http, member_at(at),
              {.descriptor = descriptor, .protocol = protocol, .address = serves}, false);
  };
  Acceptor::Handlers handlers{.known = known, .any = {}, .full = on_full_};
  if (!entrance.is_plain) {
    handlers.any = [tls, serves](int descriptor) { tls->adopt(descriptor, serves); };
  }
  entrance.acceptor->start(std::move(handlers));
}

void Endpoints::open(std::size_t at, bool is_for_health) {
  Endpoint& endpoint = *endpoints_[at];
  if (endpoint.tls != nullptr && !std::exchange(endpoint.is_terminating, true)) {
    endpoint.tls->start([this, http = endpoint.http.get(), at](const TlsTerminator::Come& come) {
      hand_over(*http, member_at(at), come, true);
    });
  }
  for (Entrance& entrance : endpoint.entrances) {
    if (is_for_health && entrance.serves != ListenerRole::Health) continue;
    if (!std::exchange(entrance.is_open, true)) start(entrance, at);
  }
}

void Endpoints::open() {
  for (std::size_t at = 0; at < endpoints_.size(); ++at) open(at);
}

void Endpoints::open_for_health() {
  for (std::size_t at = 0; at < endpoints_.size(); ++at) open(at, true);
}

std::vector<Incoming> Endpoints::take(Nanos timeout) {
  grpc_->poll(mailbox_.has_items() ? Nanos(0) : timeout);
  return mailbox_.take(Nanos(0));
}

void Endpoints::wake() {
  if (grpc_ != nullptr) grpc_->wake();
}

void Endpoints::read_by_thread() {
  reader_ = std::thread([this] {
    while (!closing_) grpc_->poll(kReaderTimeout);
  });
}

void Endpoints::follow(const sim::World& world) {
  const std::size_t count = std::min<std::size_t>(endpoints_.size(), world.member_count());
  for (std::size_t at = 0; at < count; ++at) {
    const server::Member& member = world.member(member_at(at));
    const bool is_up = member.up();
    const bool is_learner = is_up && member.running().membership.is_learner(member.id());
    if (is_learner != learners_.contains(member_at(at))) {
      is_learner ? (void)learners_.insert(member_at(at)) : (void)learners_.erase(member_at(at));
      grpc_->mark_learner(member_at(at), is_learner);
    }
    if (is_up == (endpoints_[at] != nullptr)) continue;
    if (is_up) {
      // Another process may have taken the port; the next check retries.
      if (make(at)) open(at);
    } else {
      close(at);
    }
  }
}

void Endpoints::close(std::size_t at) {
  const std::unique_ptr<Endpoint> endpoint = std::move(endpoints_[at]);
  if (endpoint == nullptr) return;
  endpoint->entrances.clear();
  if (endpoint->tls != nullptr) endpoint->tls->stop();
  endpoint->http->stop();
  grpc_->close(member_at(at));
}

void Endpoints::close() {
  for (std::size_t at = 0; at < endpoints_.size(); ++at) close(at);
  closing_ = true;
  wake();
  if (reader_.joinable()) reader_.join();
  endpoints_.clear();
}

void Endpoints::respond(const HttpRequest& request, const HttpResponse& response) {
  const auto& endpoint = endpoints_[request.member - 1];
  if (endpoint != nullptr) endpoint->http->deliver(request.call_id, response);
}

ServerMetrics Endpoints::metrics(std::uint32_t member) const {
  ServerMetrics out = grpc_->metrics(member);
  out.process = facts_of_process();
  return out;
}

std::vector<std::string> Endpoints::client_addresses() const {
  std::vector<std::string> out;
  out.reserve(addresses_.size());
  for (const MemberAddresses& addresses : addresses_)
    out.push_back(name_of(addresses.clients.front()));
  return out;
}

std::vector<std::string> Endpoints::metrics_addresses() const {
  std::vector<std::string> out;
  for (const MemberAddresses& addresses : addresses_) {
    for (const SocketAddress& address : addresses.metrics) out.push_back(name_of(address));
  }
  return out;
}

}  // namespace orrery::net
