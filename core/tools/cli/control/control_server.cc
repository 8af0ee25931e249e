#include "cli/control/control_server.h"

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <random>
#include <unistd.h>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "cli/control/control_script.h"
#include "cli/json/json_output.h"
#include "script/console/show/world_terms.h"
#include "serve/etcd/serving/server_process.h"
#include "serve/transport/sockets.h"
#include "sim/world_lookups.h"

namespace orrery::cli {

namespace {

// The token does not derive from --seed, which tests fix and publish.
std::string new_control_token() {
  std::random_device device;
  return text("{:08x}{:08x}{:08x}{:08x}", device(), device(), device(), device());
}

// Takes the same time wherever the first difference is.
bool is_same_secret(std::string_view given, std::string_view secret) {
  if (given.size() != secret.size()) return false;
  unsigned difference = 0;
  for (std::size_t i = 0; i < secret.size(); ++i) {
    difference |= static_cast<unsigned char>(given[i] ^ secret[i]);
  }
  return difference == 0;
}

net::HttpResponse control_reply(int status, const OrderedJson& members) {
  OrderedJson body = {{"ok", status == 200}};
  body.update(members);
  return {.status = status,
          .type = "application/json",
          .body = serialize(body) + "\n",
          .allowed = status == 405 ? "POST" : ""};
}

net::HttpResponse control_reply(const script::Outcome& outcome, const sim::World& world) {
  const std::uint32_t leader = sim::leader_number(world);
  OrderedJson members;
  if (outcome.error) members["error"] = outcome.error->detail;
  members["output"] = script::output_of(outcome);
  members["leader"] = leader == 0 ? OrderedJson() : OrderedJson(script::member_text(leader));
  members["time_ms"] = world.now().value() / millis(1).value();
  if (!outcome.error) return control_reply(200, members);
  const bool is_mistake =
      outcome.error->code == Errc::Syntax || is_usage_error(outcome.error->code);
  return control_reply(is_mistake ? 400 : 409, members);
}

// Linux can signal a parent's death, but it does so when the parent's thread ends, which in Go is at any time.
void stop_with_parent(const std::stop_token& over, net::LiveServer& server, pid_t parent) {
  std::mutex mutex;
  std::condition_variable_any never;
  std::unique_lock lock(mutex);
  while (!over.stop_requested()) {
    if (::getppid() != parent) return server.stop();
    (void)never.wait_for(lock, over, std::chrono::milliseconds(100), [] { return false; });
  }
}

}  // namespace

Result<net::SocketAddress> control_address(const std::string& host_and_port) {
  const std::size_t colon = host_and_port.rfind(':');
  const auto port = whole_number<std::uint16_t>(
      colon == std::string::npos ? "" : std::string_view(host_and_port).substr(colon + 1));
  if (!port) {
    return fail(Errc::InvalidArgument,
                text("--control {}: expected HOST:PORT, such as 127.0.0.1:0", host_and_port));
  }
  std::string host = host_and_port.substr(0, colon);
  if (host == "[::1]") host = "::1";
  if (host == "localhost") host = "127.0.0.1";
  if (!net::is_ip_address(host) || !etcd::is_loopback(host)) {
    return fail(Errc::InvalidArgument,
                text("--control {}: expected a loopback address, such as "
                     "127.0.0.1:0, because only this machine may inject faults",
                     host_and_port));
  }
  return net::SocketAddress{.host = host, .port = *port};
}

Result<std::unique_ptr<ControlServer>> ControlServer::open(net::LiveServer& server,
                                                           const net::SocketAddress& address,
                                                           pid_t parent) {
  auto acceptor = net::Acceptor::listen(address.host, address.port);
  if (!acceptor) return fail(acceptor.error());
  return std::unique_ptr<ControlServer>(
      new ControlServer(server, std::move(*acceptor), address.host, parent));
}

ControlServer::ControlServer(net::LiveServer& server, std::unique_ptr<net::Acceptor> acceptor,
                             const std::string& host, pid_t parent)
    : server_(&server),
      url_(text("http://{}:{}/run", host == "::1" ? "[::1]" : host, acceptor->port())),
      token_(new_control_token()),
      http_(0, requests_),
      acceptor_(std::move(acceptor)),
      parent_watch_(stop_with_parent, std::ref(server), parent) {
  requests_.on_put([this] {
    for (const net::Incoming& one : requests_.take(Nanos(0))) {
      if (const auto* request = get_if<net::HttpRequest>(&one)) route(*request);
    }
  });
  acceptor_->start({.known = {}, .any = [this](int descriptor) {
                      http_.adopt(descriptor, net::HttpServer::Scope::Control);
                    }});
}

std::string ControlServer::announcement() const {
  OrderedJson endpoints = OrderedJson::object();
  for (const std::string& address : server_->endpoints()) {
    endpoints[text("n{}", endpoints.size() + 1)] = address;
  }
  return serialize({{"control", url_}, {"token", token_}, {"endpoints", endpoints}});
}

void ControlServer::route(const net::HttpRequest& request) {
  const auto refuse = [&](int status, std::string_view why) {
    http_.deliver(request.call_id, control_reply(status, {{"error", why}}));
  };
  if (!is_same_secret(request.authorization, "Bearer " + token_)) {
    return refuse(401,
                  "expected the header `Authorization: Bearer TOKEN`, with the token that the "
                  "server printed");
  }
  if (request.path != "/run")
    return refuse(404, "unknown path; expected POST /run with script lines in the body");
  if (request.method != "POST")
    return refuse(405, "wrong HTTP method; expected POST /run with script lines in the body");
  server_->post([this, request](net::LiveWorld& live) {
    const script::Outcome outcome = run_control_script(*server_, live, request.body);
    http_.deliver(request.call_id, control_reply(outcome, live.world()));
  });
}

}  // namespace orrery::cli
