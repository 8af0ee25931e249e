#include "serve/transport/websocket_connection.h"

#include <utility>

#include "base/text.h"

namespace orrery::net {

namespace {

constexpr std::size_t kMessageFactor = 4;  // as of a body of JSON
constexpr auto kSocketTime = std::chrono::seconds(10);

// A token has no header of its own in a browser: it comes as "Bearer, TOKEN" among the protocols, or in a cookie.
std::string authorization_in(const HttpHead& head) {
  constexpr std::string_view kBearer = "Bearer,";
  constexpr std::string_view kCookie = "token=";
  const std::string_view cookies = head.header("cookie");
  const std::size_t cookie = cookies.find(kCookie);
  const bool begins =
      cookie == 0 || (cookie != std::string_view::npos && cookies[cookie - 1] == ' ');
  if (begins) {
    const std::string_view rest = cookies.substr(cookie + kCookie.size());
    return text("Authorization: Bearer {}\r\n", rest.substr(0, rest.find(';')));
  }
  const std::string_view protocols = head.header("sec-websocket-protocol");
  const std::size_t at = protocols.find(kBearer);
  if (at == std::string_view::npos) return {};
  std::string_view token = protocols.substr(at + kBearer.size());
  while (token.starts_with(' ')) token.remove_prefix(1);
  return text("Authorization: Bearer {}\r\n", token);
}

}  // namespace

bool WebSocketConnection::receive(std::string_view bytes, HostTime now) {
  if (is_over_) return true;
  if (socket_) {
    take_messages(bytes, now);
  } else {
    incoming_ += bytes;
    read_head(now);
  }
  return true;
}

bool WebSocketConnection::has_timed_out(HostTime now) {
  if (!since_) since_ = now;
  return !socket_ && now - *since_ > kSocketTime;
}

void WebSocketConnection::read_head(HostTime now) {
  HttpReader handshake;
  if (!handshake.read_head(incoming_)) {
    if (incoming_.size() <= kLongestHead) return;
    ready_ += http_response({.status = 431, .body = "Request Header Too Large\n"});
    is_over_ = true;
    return;
  }
  const HttpHead& head = handshake.head();
  if (handshake.error().empty() && asks_for_websocket(head)) return accept(head, now);
  refuse(head);
}

void WebSocketConnection::refuse(const HttpHead& head) {
  const HttpAccess& access = server_->options.http;
  const std::string_view host = head.header("host");
  const bool is_let_in = is_secure_ || access.lets_in(host);
  HttpResponse page = is_let_in ? no_call_page(access, head.path, server_->options.version)
                                : unknown_host_page(host);
  page.origin = is_let_in ? access.reader_for(head.header("origin")) : "";
  ready_ += http_response(page, head.method);
  is_over_ = true;
}

void WebSocketConnection::accept(const HttpHead& head, HostTime now) {
  const bool has_token = head.header("sec-websocket-protocol").starts_with("Bearer");
  socket_.emplace(head, has_token ? "Bearer" : "",
                  kMessageFactor * server_->options.max_request_bytes);
  if (socket_->is_open()) {
    (void)call_.receive(text("POST {} HTTP/1.1\r\nHost: {}\r\n{}Transfer-Encoding: chunked\r\n\r\n",
                             head.path, head.header("host"), authorization_in(head)),
                        now);
  }
  take_messages(std::exchange(incoming_, {}), now);
}

void WebSocketConnection::take_messages(std::string_view bytes, HostTime now) {
  for (const std::string& message : socket_->receive(bytes))
    (void)call_.receive(http_chunk(message + "\n"), now);
  ready_ += socket_->take_output();
  is_over_ = !socket_->is_open();
}

std::string_view WebSocketConnection::next_bytes() {
  if (ready_.empty() && socket_ && !is_over_) {
    for (std::string_view chunk = call_.next_bytes(); !chunk.empty(); chunk = call_.next_bytes()) {
      answer_ += chunk;
      take_answer();
      if (!ready_.empty()) break;
    }
    // A call that has ended ends the connection.
    if (ready_.empty() && call_.is_over()) {
      if (!line_.empty()) say_line(std::exchange(line_, {}));
      is_over_ = true;
    }
  }
  going_ = std::exchange(ready_, {});
  return going_;
}

void WebSocketConnection::take_answer() {
  if (!response_.read_head(answer_)) return;
  (void)response_.read_body(answer_, line_);
  if (!response_.is_chunked()) return;
  for (std::size_t at = line_.find('\n'); at != std::string::npos; at = line_.find('\n')) {
    say_line(std::string_view(line_).substr(0, at));
    line_.erase(0, at + 1);
  }
}

void WebSocketConnection::say_line(std::string_view line) {
  if (line.empty()) return;
  socket_->send_text(line);
  ready_ += socket_->take_output();
}

}  // namespace orrery::net
