#include "serve/peer/outgoing_connection.h"

#include <string_view>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::net {

namespace {

constexpr auto kDialTime = std::chrono::seconds(5);
constexpr auto kConnReadTimeout = std::chrono::seconds(5);  // etcd: ConnReadTimeout

std::string stream_request(const PeerIdentity& self, const std::string& url, StreamKind kind,
                           NodeId from) {
  const std::string_view name = kind == StreamKind::Appends ? "msgapp" : "message";
  return request_text(self, url, {.path = text("/raft/stream/{}/{}", name, id_text(self.id))},
                      text("X-Raft-To: {}\r\n", id_text(from)));
}

}  // namespace

std::string http_request(std::string_view method, std::string_view target, std::string_view url,
                         std::string_view headers, std::string_view body) {
  return text("{} {} HTTP/1.1\r\nHost: {}\r\n{}Content-Length: {}\r\n\r\n", method, target,
              without_scheme(url), headers, body.size())
      .append(body);
}

std::string request_text(const PeerIdentity& self, const std::string& url,
                         const PeerRequest& request, const std::string& more) {
  const std::string type = request.type.empty() ? "" : text("Content-Type: {}\r\n", request.type);
  return http_request(request.method, request.path, url, identity_lines(self) + type + more,
                      request.body);
}

short OutgoingConnection::events() const {
  return dial_ == nullptr ? PeerConnection::events() : short{POLLOUT};
}

void OutgoingConnection::report_result(bool is_whole) {
  if (!std::exchange(is_completion_reported_, true)) on_complete(is_whole);
}

bool OutgoingConnection::secure() {
  if (!callee_.url.starts_with("https://") && !callee_.url.starts_with("unixs://")) return true;
  auto tls = callee_.tls == nullptr
                 ? nullptr
                 : callee_.tls->call(descriptor(), host_and_port(callee_.url).host);
  if (tls == nullptr) return false;
  set_tls(std::move(tls));
  return true;
}

bool OutgoingConnection::serve_dial(PeerClock::time_point now) {
  const Dial::State state = dial_->step();
  if (state != Dial::State::Connected) {
    unreached_ = dial_->why();
    return !is_over() && state != Dial::State::Failed && now - began_ < kDialTime;
  }
  set_socket(dial_->take());
  dial_.reset();
  if (!secure()) {
    unreached_ = "tls: the certificates cannot be read";
    return false;
  }
  say(std::exchange(request_, {}));
  return true;
}

bool OutgoingConnection::serve(short happened, PeerClock::time_point now) {
  if (dial_ != nullptr) {
    const bool goes_on = serve_dial(now);
    if (!goes_on) report_result(false);
    return goes_on;
  }
  // The peer does not reply while the request is being sent, so any progress in sending restarts the timeout.
  if (std::exchange(waited_, waiting()) != waiting()) began_ = now;
  const bool is_there = PeerConnection::serve(happened, now);
  is_silent_ = is_there && now - std::max(last_received_at(), began_) >= time_limit_;
  const bool goes_on = is_there && !is_silent_;
  if (!goes_on) report_result(false);
  return goes_on;
}

bool OutgoingConnection::receive() {
  if (!response_.has_head()) {
    if (!response_.read_head(come_)) return come_.size() <= kLongestHead;
    const int status = response_.head().status;
    if (!response_.error().empty() || !on_head(status)) return false;
    if (status == 204) {
      report_result(true);
      return false;
    }
  }
  if (!response_.read_body(come_, bytes_) || !on_body()) return false;
  if (!response_.is_whole()) return true;
  report_result(true);
  return false;
}

void OutgoingConnection::on_end() {
  report_result(response_.ends_with_connection());
}

bool QuestionLine::on_head(int status) {
  status_ = status;
  return true;
}

bool QuestionLine::on_body() {
  constexpr std::size_t kLongestAnswer = 64UL * 1024 * 1024;
  return bytes_.size() <= kLongestAnswer;
}

void QuestionLine::on_complete(bool is_whole) {
  done_({.status = is_whole ? status_ : 0,
         .type = std::string(response_.header("content-type")),
         .body = std::exchange(bytes_, {}),
         .cluster = std::string(response_.header("x-etcd-cluster-id")),
         .location = std::string(response_.header("location")),
         .time = since_question()});
}

PeerAnswer wait_for_answer(const Callee& callee, const std::string& request,
                           std::chrono::milliseconds time_limit) {
  constexpr int kPollIntervalMs = 10;  // units: milliseconds
  std::optional<PeerAnswer> out;
  QuestionLine line(callee, request, time_limit, [&](const PeerAnswer& answer) { out = answer; });
  const auto until = PeerClock::now() + time_limit;
  while (!out && PeerClock::now() < until) {
    pollfd polled = waiting_for(line.polled(), line.events());
    (void)::poll(&polled, 1, kPollIntervalMs);
    if (!line.serve(polled.revents, PeerClock::now())) break;
  }
  if (out && out->status != 0) return std::move(*out);
  return {.status = 0, .body = line.why_unreached()};
}

StreamLine::StreamLine(const Callee& callee, StreamKind kind, NodeId from,
                       PeerContext& peer_context)
    : OutgoingConnection(callee, stream_request(peer_context.self, callee.url, kind, from),
                         kConnReadTimeout),
      peer_context_(&peer_context),
      from_(from),
      kind_(kind),
      reader_(kind, peer_context.self.id, from) {}

std::string StreamLine::cluster() const {
  return std::string(response_.header("x-etcd-cluster-id"));
}

bool StreamLine::on_head(int status) {
  constexpr int kTurnedAway = 412;
  if (status == 410) peer_context_->events.is_removed = true;
  is_open_ = status == 200;
  if (is_open_) peer_context_->events.met.push_back(from_);
  return is_open_ || status == kTurnedAway;
}

void StreamLine::on_complete(bool is_whole) {
  if (!is_open_) why_over_ = bytes_.substr(0, bytes_.find('\n'));
  if (!is_open_ || !why_over_.empty()) return;
  if (is_whole) {
    why_over_ = "EOF";
  } else if (is_silent()) {
    why_over_ = "i/o timeout";
  } else {
    why_over_ = "unexpected EOF";
  }
}

// Malformed data closes the connection, and the next one starts with fresh decoder state.
bool StreamLine::on_body() {
  constexpr std::size_t kLongestRefusal = 4'096;
  if (!is_open_) return bytes_.size() <= kLongestRefusal;
  peer_context_->figures[from_].received_bytes += bytes_.size();
  reader_.feed(bytes_);
  bytes_.clear();
  for (;;) {
    auto message = reader_.next();
    if (!message) {
      why_over_ = message.error().detail;
      return false;
    }
    if (!*message) return true;
    if (is_local((*message)->type)) continue;
    peer_context_->events.messages.push_back({from_, std::move(**message)});
  }
}

}  // namespace orrery::net
