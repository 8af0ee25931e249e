// Runs a client without a world: the test supplies its responses and records what it sends.
//   used by: calls_test.cc, client_test.cc, connection_test.cc, external_clients_test.cc, login_test.cc
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sim/client/client.h"
#include "tests/sim/cluster.h"

namespace orrery::client {

// A client of three endpoints, and the packets it has sent.
class ClientFixture {
 public:
  Client client{1, 3};
  Nanos now{1'000};
  Reachability network;
  std::vector<std::string> notes;  // sentences about what happened

  void submit(const sim::Submit& what) {
    take([&](server::Effects& effects) { client.submit(effects, what.command, network); });
  }

  void from_member(std::uint32_t no, const server::Payload& payload) {
    const server::Packet packet{server::member_address(no), server::client_address(1),
                                server::Channel::Calls, payload};
    take([&](server::Effects& effects) { client.receive(effects, packet, network); });
  }

  void time_out(std::uint64_t call) {
    take([&](server::Effects& effects) { client.time_out(effects, call, network); });
  }

  // Advances the clock to the timer's time, and fires it.
  void wake(TimerId timer) {
    now = *client.timers().find(timer);
    take([&](server::Effects& effects) { client.wake(effects, timer, network); });
  }

  void set_reach(std::uint32_t no, MemberReach reach) {
    network.set(no, reach);
    take([&](server::Effects& effects) { client.endpoints_changed(effects, network); });
  }

  const Call& call(std::uint64_t number = 1) const { return *client.calls().find(number); }

  const std::vector<server::Packet>& sent() const { return sent_; }

  // The number of the member asked last.
  std::uint32_t last_target() const { return sent_.back().to.no; }

  // "waiting", "ok", or an error's text.
  std::string word(std::uint64_t number = 1) const {
    if (!call(number).answer) return "waiting";
    return call(number).answer->error ? call(number).answer->error->detail : "ok";
  }

 private:
  template <class Act>
  void take(Act&& act) {
    server::Effects effects(now, 1, settings_, &notes);
    act(effects);
    for (server::Packet& packet : effects.outbox()) sent_.push_back(std::move(packet));
  }

  server::Settings settings_;
  std::vector<server::Packet> sent_;
};

}  // namespace orrery::client
