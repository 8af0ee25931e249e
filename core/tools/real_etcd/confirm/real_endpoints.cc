#include "real_etcd/confirm/real_endpoints.h"

#include <algorithm>
#include <string_view>
#include <sys/socket.h>
#include <utility>

#include "real_etcd/confirm/peer_proxy.h"
#include "real_etcd/confirm/processes.h"
#include "serve/transport/sockets.h"
#include "sim/client/connections/connection.h"

namespace orrery::real_etcd {
namespace {

// Waiting for a handshake on loopback, and how long the first choice may lag behind another before it is passed over.
constexpr Nanos kHandshakeWait = millis(400);
constexpr Nanos kFirstChoiceWait = millis(150);
// A closed port refuses at once, even behind a proxy.
constexpr Nanos kRefusalWait = millis(25);

// A connection that has sent the client's half of the HTTP/2 handshake: the preface and an empty SETTINGS frame.
class Handshake {
 public:
  enum class State : std::uint8_t { Pending, Done, Refused };

  explicit Handshake(std::uint16_t port) : socket_(connect_to_loopback(port)) {
    using namespace std::string_view_literals;
    constexpr auto kGreeting = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0"sv;
    (void)::send(socket_.number(), kGreeting.data(), kGreeting.size(), MSG_NOSIGNAL);
  }

  State state() const {
    char byte = 0;
    const ssize_t size = ::recv(socket_.number(), &byte, 1, MSG_PEEK | MSG_DONTWAIT);
    if (size > 0) return State::Done;
    return net::comes_later(size) ? State::Pending : State::Refused;
  }

 private:
  platform::Descriptor socket_;
};

// Returns the states once the first endpoint that has not refused is ready, or once the wait is over.
std::vector<Handshake::State> shake_hands(const std::vector<std::uint16_t>& ports, Nanos wait) {
  using enum Handshake::State;
  const std::vector<Handshake> handshakes(ports.begin(), ports.end());
  std::vector<Handshake::State> states(ports.size(), Pending);
  const Nanos began = steady_time();
  (void)poll_until(wait, [&] {
    std::ranges::transform(handshakes, states.begin(), &Handshake::state);
    const auto first = std::ranges::find_if(states, [](auto one) { return one != Refused; });
    if (first == states.end() || *first == Done) return true;
    return std::ranges::count(states, Done) > 0 && steady_time() > began + kFirstChoiceWait.value();
  });
  return states;
}

}  // namespace

RealEndpoints::RealEndpoints(const std::vector<RealEndpoint>& all, real::ClientRoute::Habits habits,
                             bool has_had_fault)
    : habits_(habits), trusts_first_(!has_had_fault), last_response_(steady_time()) {
  all_.reserve(all.size());
  for (const RealEndpoint& one : all) all_.push_back({.endpoint = one});
}

std::uint32_t RealEndpoints::pick() {
  if (std::exchange(trusts_first_, false) && !all_.empty()) return all_.front().endpoint.member;
  std::vector<Subchannel*> due;
  std::vector<std::uint16_t> ports;
  for (Subchannel& one : all_) {
    if (one.next_attempt > steady_time()) continue;
    due.push_back(&one);
    ports.push_back(one.endpoint.port);
  }
  const std::vector<Handshake::State> states =
      shake_hands(ports, habits_.avoids_silent_members ? kHandshakeWait : kRefusalWait);
  Subchannel* ready = nullptr;
  for (std::size_t i = 0; i < due.size(); ++i) {
    const bool will_do = habits_.avoids_silent_members ? states[i] == Handshake::State::Done
                                                       : states[i] != Handshake::State::Refused;
    if (will_do && ready == nullptr) ready = due[i];
    if (states[i] == Handshake::State::Done) due[i]->backoff = {};
    if (states[i] != Handshake::State::Refused) continue;
    due[i]->backoff = client::next_backoff(due[i]->backoff);
    due[i]->next_attempt = steady_time() + due[i]->backoff.value();
  }
  if (ready == nullptr) return 0;
  std::ranges::rotate(all_, all_.begin() + (ready - all_.data()));
  note_response();
  return all_.front().endpoint.member;
}

void RealEndpoints::move_on() {
  if (!all_.empty()) std::ranges::rotate(all_, all_.begin() + 1);
}

void RealEndpoints::note_response() {
  last_response_ = steady_time();
}

// A new handshake stands in for the ping, which gRPC's C++ library does not let its caller send.
bool RealEndpoints::has_ping_timed_out() {
  const Nanos ping_time = last_response_ + client::kPingInterval.value();
  if (!habits_.pings || steady_time() < ping_time) return false;
  if (shake_hands({all_.front().endpoint.port}, kHandshakeWait).front() ==
      Handshake::State::Pending)
    return steady_time() >= last_response_ + client::kSilenceLimit.value();
  note_response();
  return false;
}

}  // namespace orrery::real_etcd
