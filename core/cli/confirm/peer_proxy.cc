#include "cli/confirm/peer_proxy.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <optional>

#include "base/text.h"
#include "net/transport/http_text.h"
#include "net/transport/sockets.h"

namespace orrery::cli {
namespace {

constexpr int kProxyPollMillis = 100;

// Follows the requests on a connection. Go reuses a connection for requests of different kinds.
class RequestFollower {
 public:
  // Returns false if the bytes are not HTTP.
  bool feed(std::string_view bytes) {
    unread_ += bytes;
    while (true) {
      std::string ignored;
      if (body_ && !body_->take(unread_, ignored)) return false;
      if (body_ && !body_->is_whole()) return true;
      body_.reset();
      auto next = net::take_head(unread_);
      if (!next) return unread_.size() <= net::kLongestHead;
      head_ = std::move(*next);
      body_ = net::HttpBody::of_request(head_);
    }
  }

  const std::string& head() const { return head_; }

 private:
  std::string unread_;
  std::string head_;
  std::optional<net::HttpBody> body_;
};

// Returns nothing at the end of the connection.
std::optional<std::string> receive_ready(const pollfd& polled) {
  if (polled.revents == 0) return "";
  std::array<char, 65'536> buffer;
  const ssize_t size = ::recv(polled.fd, buffer.data(), buffer.size(), MSG_DONTWAIT);
  if (net::comes_later(size)) return "";
  if (size <= 0) return std::nullopt;
  return std::string(buffer.data(), static_cast<std::size_t>(size));
}

void send_without_delay(int descriptor) {
  const int on = 1;
  (void)::setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
}

}  // namespace

platform::Descriptor connect_to_loopback(std::uint16_t port) {
  const auto name = net::look_up("127.0.0.1", std::to_string(port), 0);
  platform::Descriptor socket(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  if (!name || ::connect(socket.number(), name->address(), name->size) != 0) return {};
  send_without_delay(socket.number());
  return socket;
}

void PeerLinks::add_member(std::uint32_t no, const std::string& peer_url) {
  const std::scoped_lock lock(mutex_);
  members_[peer_url] = no;
}

void PeerLinks::set(LinkFaults faults) {
  const std::scoped_lock lock(mutex_);
  faults_ = std::move(faults);
}

PeerLinks::Passage PeerLinks::passage(std::uint32_t to, std::string_view head) const {
  const auto request = net::read_request_line(head);
  if (!request) return Passage::Open;
  const std::string_view path = request->path;
  const std::scoped_lock lock(mutex_);
  if (path == "/members" && faults_.stale.contains(to)) return Passage::Cut;
  const auto dialer = members_.find(net::header_in(head, "x-peerurls"));
  if (dialer == members_.end()) {
    const bool is_isolated = std::ranges::all_of(members_, [&](const auto& other) {
      return other.second == to || faults_.cut.contains({other.second, to});
    });
    return is_isolated && members_.size() > 1 ? Passage::Cut : Passage::Open;
  }
  std::pair link(dialer->second, to);
  if (path.starts_with("/raft/stream/")) std::swap(link.first, link.second);
  if (faults_.cut.contains(link)) return Passage::Cut;
  const auto is_held = [&](server::Channel channel) {
    return faults_.held.contains({link.first, link.second, channel});
  };
  const bool appends = is_held(server::Channel::Append);
  const bool others = is_held(server::Channel::General);
  bool waits = appends || others;  // "/raft" carries any message while its stream is down
  if (path.starts_with("/raft/stream/"))
    waits = path.starts_with("/raft/stream/msgapp") ? appends : others;
  if (path == "/raft/snapshot") waits = is_held(server::Channel::Snapshot);
  return waits ? Passage::Held : Passage::Open;
}

Result<std::unique_ptr<PeerProxy>> PeerProxy::start(PeerLinks& links, std::uint32_t member,
                                                    std::uint16_t member_port) {
  auto acceptor = net::Acceptor::listen("127.0.0.1", 0);
  if (!acceptor) return fail(acceptor.error());
  std::unique_ptr<PeerProxy> proxy(new PeerProxy(links, member, member_port));
  proxy->acceptor_ = std::move(*acceptor);
  links.add_member(member, proxy->url());
  proxy->acceptor_->start(
      {.known = {}, .any = [self = proxy.get()](int descriptor) { self->accept(descriptor); }});
  return proxy;
}

PeerProxy::~PeerProxy() {
  acceptor_->stop();
  is_stopping_ = true;
  connections_.clear();
}

std::string PeerProxy::url() const {
  return text("http://127.0.0.1:{}", port());
}

void PeerProxy::accept(int descriptor) {
  std::erase_if(connections_, [](const auto& one) { return one->is_over.load(); });
  Connection& added = *connections_.emplace_back(std::make_unique<Connection>());
  added.thread = std::jthread([this, descriptor, &added] {
    forward(platform::Descriptor(descriptor));
    added.is_over = true;
  });
}

void PeerProxy::forward(const platform::Descriptor& dialer) {
  const platform::Descriptor member = connect_to_loopback(member_port_);
  if (!member.is_open()) return;
  send_without_delay(dialer.number());
  RequestFollower requests;
  while (true) {
    std::array polled{net::waiting_for(dialer.number(), POLLIN),
                      net::waiting_for(member.number(), POLLIN)};
    (void)::poll(polled.data(), polled.size(), kProxyPollMillis);
    const auto forth = receive_ready(polled[0]);
    if (!forth || !requests.feed(*forth) || !pass(member.number(), *forth, requests.head())) return;
    const auto back = receive_ready(polled[1]);
    if (!back || !pass(dialer.number(), *back, requests.head())) return;
  }
}

bool PeerProxy::pass(int to, std::string_view bytes, std::string_view head) const {
  while (!is_stopping_) {
    const PeerLinks::Passage passage = links_.passage(member_, head);
    if (passage == PeerLinks::Passage::Cut) return false;
    if (bytes.empty()) return true;
    if (passage == PeerLinks::Passage::Open) {
      const ssize_t sent = ::send(to, bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
      if (sent < 0 && !net::comes_later(sent)) return false;
      if (sent > 0) bytes.remove_prefix(static_cast<std::size_t>(sent));
      if (bytes.empty()) return true;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  return false;
}

}  // namespace orrery::cli
