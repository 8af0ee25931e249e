// Simulates clients without a transport, by queuing the events that the API server's thread would produce.
//   used by: tests/tools/serve    uses: live_world.h
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "serve/server/live_world.h"

namespace orrery::net::testing {

inline sim::WorldConfig live_config(std::uint32_t members, server::Version version) {
  sim::WorldConfig config;
  config.members = members;
  config.version = version;
  config.settings = live_settings();
  config.settings.users.bcrypt_cost = 4;  // for speed
  return config;
}

// A live world, the time, and everything it has said, by ticket.
class Callers {
 public:
  explicit Callers(std::uint32_t members = 1, server::Version version = server::Version::V3_4)
      : live_(live_config(members, version)) {
    settled_ = live_.settle().has_value();
    now_ = live_.world().now();
  }

  bool settled() const { return settled_; }
  LiveWorld& live() { return live_; }
  const sim::World& world() const { return live_.world(); }

  void pass(Nanos time) {
    now_ = now_ + time.value();
    while (!live_.run_until(now_)) {
    }
    receive();
  }

  void bring(RpcEvent event) {
    live_.submit({std::move(event)}, now_);
    pass(Nanos(1'000));  // time for a few fsyncs
  }

  CallId ask(rpc::Request request, const std::string& token = {}, std::uint32_t member = 1) {
    const CallId call_id = new_call_id();
    bring(
        RpcRequest{.call_id = call_id,
                   .caller = {.member = member, .peer = peer, .presence = presence, .token = token},
                   .request = std::move(request)});
    return call_id;
  }

  CallId put(std::string_view key, std::string_view value, std::uint32_t member = 1) {
    rpc::PutRequest request;
    request.key = Blob(key);
    request.value = Blob(value);
    return ask(request, {}, member);
  }

  void watch(CallId call_id, rpc::WatchRequest request) {
    bring(RpcWatchRequest{.call_id = call_id,
                          .caller = {.member = 1, .peer = peer, .presence = presence},
                          .request = std::move(request)});
  }

  CallId watch(std::string_view key) {
    const CallId call_id = new_call_id();
    rpc::WatchCreateRequest request;
    request.key = Blob(key);
    watch(call_id, request);
    return call_id;
  }

  std::vector<client::ExternalClientResponse> responses_to(CallId call_id) const {
    std::vector<client::ExternalClientResponse> out;
    for (const client::ExternalClientResponse& one : responses_) {
      if (one.ticket == call_id) out.push_back(one);
    }
    return out;
  }

  // What was said since the last time this was asked.
  std::vector<client::ExternalClientResponse> take_responses() {
    std::vector<client::ExternalClientResponse> out(
        responses_.begin() + static_cast<std::ptrdiff_t>(seen_), responses_.end());
    seen_ = responses_.size();
    return out;
  }

  // Null = not yet.
  const client::ExternalClientResponse* answer_to(CallId call_id) const {
    for (const client::ExternalClientResponse& one : responses_) {
      if (one.ticket == call_id && one.is_last) return &one;
    }
    return nullptr;
  }

  std::uint64_t events_for(CallId call_id) const {
    std::uint64_t count = 0;
    for (const client::ExternalClientResponse& one : responses_to(call_id)) {
      count += get<rpc::WatchResponse>(one.what).events.size();
    }
    return count;
  }

  // Uses this connection for later calls. The previous one is closed, unless the test still holds its Presence.
  void connect(std::string name, Presence its = new_presence()) {
    peer = std::move(name);
    presence = std::move(its);
  }

  std::string peer = "a connection";
  Presence presence = new_presence();

 private:
  void receive() {
    for (client::ExternalClientResponse& one : live_.take_responses())
      responses_.push_back(std::move(one));
  }

  LiveWorld live_;
  Nanos now_;
  bool settled_ = false;
  std::size_t seen_ = 0;
  std::vector<client::ExternalClientResponse> responses_;
};

}  // namespace orrery::net::testing
