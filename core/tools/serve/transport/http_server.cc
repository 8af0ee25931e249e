#include "serve/transport/http_server.h"

#include <algorithm>
#include <array>
#include <unistd.h>
#include <utility>

#include "base/text.h"
#include "serve/transport/http_text.h"
#include "serve/transport/sockets.h"

namespace orrery::net {

namespace {

constexpr std::size_t kMaxBytes = 8'192;
constexpr std::size_t kLongestControlBody = 2U << 20U;
constexpr std::size_t kMaxConnections = 256;
constexpr auto kTime = std::chrono::seconds(10);

}  // namespace

HttpServer::HttpServer(std::uint32_t member, Mailbox<Incoming>& to, HttpAccess access)
    : member_(member), to_(to), access_(std::move(access)) {
  thread_ = std::thread([this] { run(); });
}

HttpServer::~HttpServer() {
  stop();
}

void HttpServer::adopt(int descriptor, Scope scope) {
  const std::scoped_lock lock(mutex_);
  adopted_.push_back({.socket = platform::Descriptor(descriptor), .scope = scope});
  wake_pipe_.wake();
}

void HttpServer::deliver(CallId call_id, const HttpResponse& response) {
  const std::scoped_lock lock(mutex_);
  answers_.push_back({.call_id = call_id, .response = response});
  wake_pipe_.wake();
}

void HttpServer::stop() {
  if (!thread_.joinable()) return;
  {
    const std::scoped_lock lock(mutex_);
    stopping_ = true;
    wake_pipe_.wake();
  }
  thread_.join();
  for (const Connection& connection : std::exchange(connections_, {})) cancel(connection);
  adopted_.clear();
}

Acceptor::Handlers HttpServer::handlers() {
  const auto pages_alone = [this](int descriptor, Protocol protocol) {
    if (protocol != Protocol::Grpc) return adopt(descriptor, Scope::Health);
    ::close(descriptor);
  };
  return {.known = pages_alone, .any = {}};
}

void HttpServer::cancel(const Connection& connection) {
  if (connection.call_id != 0) to_.put(RpcEvent(RpcCancelled{.call_id = connection.call_id}));
}

void HttpServer::take_updates() {
  wake_pipe_.clear();
  const std::scoped_lock lock(mutex_);
  connections_.splice(connections_.end(), adopted_);
  for (; connections_.size() > kMaxConnections; connections_.pop_front())
    cancel(connections_.front());
  for (const Answer& answer : std::exchange(answers_, {})) {
    const auto found = std::ranges::find(connections_, answer.call_id, &Connection::call_id);
    if (found == connections_.end() || answer.call_id == 0) continue;
    found->call_id = 0;
    HttpResponse response = answer.response;
    response.origin = found->origin;
    found->response = http_response(response, found->method);
  }
}

void HttpServer::handle_request(Connection& connection) {
  const HttpHead& head = connection.reader.head();
  if (!connection.reader.error().empty()) {
    connection.response = http_response({.status = 400, .body = "400 Bad Request"});
    return;
  }
  connection.method = head.method;
  const bool is_about_health = connection.scope == Scope::Health;
  const std::string_view host = connection.reader.header("host");
  if (connection.scope == Scope::Everything && !access_.lets_in(host)) {
    connection.response = http_response(unknown_host_page(host), connection.method);
    return;
  }
  const bool allows_browsers = !is_about_health && connection.scope != Scope::Control;
  if (allows_browsers) {
    connection.origin = access_.reader_for(connection.reader.header("origin"));
  }
  // A browser's CORS preflight request.
  if (head.method == "OPTIONS" && allows_browsers) {
    connection.response = http_response({.body = "", .origin = connection.origin});
    return;
  }
  const std::string_view authorization =
      connection.scope == Scope::Control ? connection.reader.header("authorization") : "";
  connection.call_id = new_call_id();
  to_.put(HttpRequest{.call_id = connection.call_id,
                      .member = member_,
                      .method = connection.method,
                      .path = head.path,
                      .query = head.query,
                      .is_about_health = is_about_health,
                      .authorization = std::string(authorization),
                      .body = std::move(connection.body)});
}

bool HttpServer::read(Connection& connection) {
  std::array<char, 2'048> bytes{};
  const ssize_t size = ::recv(connection.socket.number(), bytes.data(), bytes.size(), 0);
  if (size <= 0) return comes_later(size);
  if (connection.call_id != 0 || !connection.response.empty()) return true;
  connection.unread.append(bytes.data(), static_cast<std::size_t>(size));
  HttpReader& reader = connection.reader;
  const auto refuse = [&](int status) {
    const std::string body = text("{} {}", status, reason_of(status));
    connection.response = http_response({.status = status, .body = body});
  };
  // Only the control address takes a body.
  const bool has_body = connection.scope == Scope::Control;
  if (!reader.read_head(connection.unread)) {
    if (connection.unread.size() > kMaxBytes) refuse(431);
  } else if (has_body && !reader.read_body(connection.unread, connection.body)) {
    refuse(400);
  } else if (connection.body.size() > kLongestControlBody) {
    refuse(413);
  } else if (!has_body || reader.is_whole()) {
    handle_request(connection);
  }
  return true;
}

bool HttpServer::write(Connection& connection) {
  const std::string& rest = connection.response;
  const ssize_t size = ::send(connection.socket.number(), rest.data(), rest.size(), MSG_NOSIGNAL);
  if (size < 0) return comes_later(size);
  connection.response.erase(0, static_cast<std::size_t>(size));
  return !connection.response.empty();
}

bool HttpServer::serve(Connection& connection, bool is_readable) {
  if (is_readable && !read(connection)) return false;
  if (!connection.response.empty()) return write(connection);
  if (connection.scope == Scope::Control && connection.call_id != 0) return true;
  return std::chrono::steady_clock::now() - connection.since < kTime;
}

void HttpServer::run() {
  for (;;) {
    std::vector<pollfd> polled{waiting_for(wake_pipe_.descriptor(), POLLIN)};
    for (const Connection& one : connections_) {
      polled.push_back(waiting_for(one.socket.number(), one.response.empty() ? POLLIN : POLLOUT));
    }
    const int timeout = connections_.empty() ? -1 : 1'000;  // units: milliseconds
    if (::poll(polled.data(), polled.size(), timeout) < 0 && errno != EINTR) return;
    std::size_t at = 0;
    std::erase_if(connections_, [&](Connection& one) {
      const bool is_over = !serve(one, (polled[++at].revents & (POLLIN | POLLHUP | POLLERR)) != 0);
      if (is_over) cancel(one);
      return is_over;
    });
    take_updates();
    const std::scoped_lock lock(mutex_);
    if (stopping_) return;
  }
}

}  // namespace orrery::net
