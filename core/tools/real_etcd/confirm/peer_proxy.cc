#include "real_etcd/confirm/peer_proxy.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <optional>

#include "base/text.h"
#include "platform/system_layer.h"
#include "real_etcd/confirm/link_shaper.h"
#include "serve/transport/sockets.h"

namespace orrery::real_etcd {
namespace {

constexpr int kProxyPollMillis = 100;

// Follows the requests on a connection. Go reuses a connection for requests of different kinds.
class RequestFollower {
 public:
  // Returns false if the bytes are not HTTP.
  bool feed(std::string_view bytes) {
    unread_ += bytes;
    for (std::string ignored; reader_.read_head(unread_); reader_.expect_next()) {
      if (!reader_.read_body(unread_, ignored)) return false;
      if (!reader_.is_whole()) return true;
    }
    return unread_.size() <= net::kLongestHead;
  }

  const net::HttpHead& head() const { return reader_.head(); }

 private:
  std::string unread_;
  net::HttpReader reader_;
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

bool is_unreliable(const sim::LinkQuality& quality) {
  return quality.loss != 0 || quality.reorder != 0;
}

// One direction of a connection.
struct ProxyFlow {
  LinkShaper shaper;
  bool has_ended = false;  // its sender has closed the connection

  // A flow ends only after the bytes that its latency holds back.
  bool is_over() const { return has_ended && shaper.empty(); }

  // Returns the bytes that have just arrived.
  std::string receive(const pollfd& polled) {
    auto bytes = receive_ready(polled);
    has_ended = has_ended || !bytes;
    return std::move(bytes).value_or("");
  }
};

void send_without_delay(int descriptor) {
  const int on = 1;
  (void)::setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
}

std::array<pollfd, 2> poll_both_flows(const ProxyFlow& forth, const platform::Descriptor& dialer,
                                      const ProxyFlow& back, const platform::Descriptor& member) {
  // poll() ignores a negative descriptor.
  std::array polled{net::waiting_for(forth.has_ended ? -1 : dialer.number(), POLLIN),
                    net::waiting_for(back.has_ended ? -1 : member.number(), POLLIN)};
  const bool is_idle = forth.shaper.empty() && back.shaper.empty();
  (void)::poll(polled.data(), polled.size(), is_idle ? kProxyPollMillis : 1);
  return polled;
}

// The channels whose messages a request to this path may carry. "/raft" carries any message while its stream is down.
std::vector<server::Channel> channels_of_path(std::string_view path) {
  using server::Channel;
  if (path == "/raft/snapshot") return {Channel::Snapshot};
  if (path.starts_with("/raft/stream/msgapp")) return {Channel::Append};
  if (path.starts_with("/raft/stream/")) return {Channel::General};
  return {Channel::Append, Channel::General};
}

}  // namespace

platform::Descriptor connect_to_loopback(std::uint16_t port) {
  const auto name = net::look_up("127.0.0.1", std::to_string(port), 0);
  platform::Descriptor socket =
      platform::open_socket(AF_INET, SOCK_STREAM, platform::SocketMode::Blocking);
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

PeerLinks::Passage PeerLinks::passage(std::uint32_t to, const net::HttpHead& head) const {
  if (head.method.empty()) return Passage::Open;
  const std::string_view path = head.path;
  const std::scoped_lock lock(mutex_);
  if (path == "/members" && faults_.stale.contains(to)) return Passage::Cut;
  const auto dialer = members_.find(head.header("x-peerurls"));
  if (dialer == members_.end()) {
    const bool is_isolated = std::ranges::all_of(members_, [&](const auto& other) {
      return other.second == to || faults_.cut.contains({other.second, to});
    });
    if (!is_isolated || members_.size() == 1) return Passage::Open;
    const bool is_silent =
        std::ranges::any_of(faults_.silent, [&](const auto& link) { return link.second == to; });
    return is_silent ? Passage::Silent : Passage::Cut;
  }
  std::pair link(dialer->second, to);
  if (path.starts_with("/raft/stream/")) std::swap(link.first, link.second);
  if (faults_.silent.contains(link)) return Passage::Silent;
  if (faults_.cut.contains(link)) return Passage::Cut;
  const auto degraded = faults_.degraded.find(link);
  if (degraded != faults_.degraded.end() && is_unreliable(degraded->second) &&
      (path == "/raft" || path.starts_with("/raft/stream/msgapp"))) {
    return Passage::Cut;
  }
  const auto is_held = [&](server::Channel channel) {
    return faults_.held.contains({link.first, link.second, channel});
  };
  const bool waits = std::ranges::any_of(channels_of_path(path), is_held);
  return waits ? Passage::Held : Passage::Open;
}

PeerLinks::Passage PeerLinks::client_passage(std::uint32_t client, std::uint32_t member) const {
  const std::scoped_lock lock(mutex_);
  const auto kind_in = [](const auto& cuts, std::uint32_t from, std::uint32_t to) {
    const auto found = cuts.find({from, to});
    return found == cuts.end() ? ProxyCut::None : found->second;
  };
  const ProxyCut kind = std::max(kind_in(faults_.from_clients, client, member),
                                 kind_in(faults_.to_clients, member, client));
  if (kind == ProxyCut::None) return Passage::Open;
  return kind == ProxyCut::Silent ? Passage::Silent : Passage::Lost;
}

std::pair<sim::LinkQuality, sim::LinkQuality> PeerLinks::qualities(
    std::uint32_t to, const net::HttpHead& head) const {
  const std::scoped_lock lock(mutex_);
  const auto dialer = members_.find(head.header("x-peerurls"));
  if (dialer == members_.end()) return {};
  const auto of = [&](std::uint32_t sender, std::uint32_t receiver) {
    const auto found = faults_.degraded.find({sender, receiver});
    return found == faults_.degraded.end() ? sim::LinkQuality{} : found->second;
  };
  return {of(dialer->second, to), of(to, dialer->second)};
}

Result<std::unique_ptr<PeerProxy>> PeerProxy::start(PeerLinks& links, std::uint32_t member,
                                                    std::uint16_t member_port,
                                                    std::uint16_t own_port) {
  std::unique_ptr<PeerProxy> proxy(new PeerProxy(links, member, member_port));
  if (const auto listens = proxy->listen(own_port); !listens) return fail(listens.error());
  links.add_member(member, proxy->url());
  return proxy;
}

Result<std::unique_ptr<PeerProxy>> PeerProxy::start_for_client(PeerLinks& links,
                                                               std::uint32_t client,
                                                               std::uint32_t member,
                                                               std::uint16_t member_port,
                                                               std::uint16_t own_port) {
  std::unique_ptr<PeerProxy> proxy(new PeerProxy(links, member, member_port));
  proxy->client_ = client;
  if (const auto listens = proxy->listen(own_port); !listens) return fail(listens.error());
  return proxy;
}

Result<void> PeerProxy::listen(std::uint16_t own_port) {
  auto acceptor = net::Acceptor::listen("127.0.0.1", own_port);
  if (!acceptor) return fail(acceptor.error());
  acceptor_ = std::move(*acceptor);
  acceptor_->start({.known = {}, .any = [this](int descriptor) { accept(descriptor); }});
  return {};
}

PeerProxy::~PeerProxy() {
  if (acceptor_ != nullptr) acceptor_->stop();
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
  if (client_ != 0 && !wait_while_silent({})) return;
  const platform::Descriptor member = connect_to_loopback(member_port_);
  if (!member.is_open()) return;
  send_without_delay(dialer.number());
  RequestFollower requests;
  const auto seed =
      static_cast<std::uint64_t>(std::chrono::steady_clock::now().time_since_epoch().count());
  ProxyFlow forth{LinkShaper(seed)};
  ProxyFlow back{LinkShaper(seed)};
  bool is_answered = false;
  while (!forth.is_over() && !back.is_over()) {
    const auto polled = poll_both_flows(forth, dialer, back, member);
    const std::string request = forth.receive(polled[0]);
    if (client_ == 0 && !requests.feed(request)) return;
    is_answered = is_answered && request.empty();
    const net::HttpHead& head = requests.head();
    const auto [forth_quality, back_quality] = links_.qualities(member_, head);
    if (is_unreliable(back_quality) && head.path.starts_with("/raft/stream/message/")) {
      // Message boundaries are known only from the start of a stream, so etcd must dial a running one again.
      if (is_answered && !back.shaper.expects_messages()) return;
      back.shaper.expect_messages();
    }
    const std::string response = back.receive(polled[1]);
    is_answered = is_answered || !response.empty();
    const auto now = std::chrono::steady_clock::now();
    if (!forth.shaper.push(request, forth_quality, now) ||
        !back.shaper.push(response, back_quality, now) ||
        !pass(member.number(), forth.shaper.take_due(now), head) ||
        !pass(dialer.number(), back.shaper.take_due(now), head)) {
      return;
    }
  }
  (void)wait_while_silent(requests.head());
}

PeerLinks::Passage PeerProxy::passage(const net::HttpHead& head) const {
  return client_ == 0 ? links_.passage(member_, head) : links_.client_passage(client_, member_);
}

bool PeerProxy::wait_while_silent(const net::HttpHead& head) const {
  using enum PeerLinks::Passage;
  bool is_lost = false;
  for (auto now = passage(head); !is_stopping_ && (now == Silent || now == Lost);
       now = passage(head)) {
    is_lost = is_lost || now == Lost;
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  return !is_lost;
}

bool PeerProxy::pass(int to, std::string_view bytes, const net::HttpHead& head) const {
  while (!is_stopping_) {
    const PeerLinks::Passage now = passage(head);
    if (now == PeerLinks::Passage::Cut) return false;
    if (bytes.empty()) return true;
    if (now == PeerLinks::Passage::Lost && !wait_while_silent(head)) return false;
    if (now == PeerLinks::Passage::Open) {
      const ssize_t sent = ::send(to, bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
      if (sent < 0 && !net::comes_later(sent)) return false;
      if (sent > 0) bytes.remove_prefix(static_cast<std::size_t>(sent));
      if (bytes.empty()) return true;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  return false;
}

}  // namespace orrery::real_etcd
