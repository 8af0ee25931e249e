// ConnectionContext is the first parameter of the functions in this folder. It leads to the clock, the network and the
// client's timers, and to nothing that would tell them who is calling. It lasts for one step. The layers above use
// ClientContext (../context.h), which adds the rest of the client's state.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "base/switches/changes.h"
#include "base/switches/corrections.h"
#include "server/simulator/effects.h"
#include "sim/client/connections/reachability.h"
#include "sim/client/decision.h"

namespace orrery::client {

using switches::Change;
using switches::Correction;

// Each program, watch and call has one timer, and so has each process for its pings. `no` is the owner's number.
struct TimerId {
  enum class Kind : std::uint8_t { Program, Watch, Call, Ping };
  Kind kind = Kind::Program;
  std::uint64_t no = 0;

  ORRERY_FIELDS(kind, no);
  friend auto operator<=>(const TimerId&, const TimerId&) = default;
};
std::string_view to_text(TimerId::Kind kind);

struct TimerMove {
  TimerId id;
  std::optional<Nanos> was;
  std::optional<Nanos> is;

  ORRERY_FIELDS(id, was, is);
  friend bool operator==(const TimerMove&, const TimerMove&) = default;
};

// The part of a client's state that all of its layers use.
struct SharedClientState {
  std::uint32_t no = 0;  // 1 for the client c1
  OrderedMap<TimerId, Nanos> timers = {};
  Sequence<ClientDecision> decisions = {};
  OrderedMap<std::string, std::string> kept_tokens = {};  // by user name; see Login::keeps_token

  // -- What this step has changed, for the world's event queue
  std::vector<TimerMove> moved_timers = {};
  std::vector<std::pair<std::uint64_t, Nanos>> moved_deadlines = {};  // the call, and its old one

  friend bool operator==(const SharedClientState&, const SharedClientState&) = default;
};

struct ConnectionContext {
  server::Effects& effects;     // not state: the simulator's clock and its outgoing packets
  const Reachability& network;  // not state
  SharedClientState& shared;    // not state

  Nanos now() const { return effects.now(); }
  const server::Settings& settings() const { return effects.settings(); }

  // As in the server: release_does() marks where etcd's releases differ, and has_correction() is true except in old
  // saved runs. The client is of the cluster's release.
  bool release_does(Change change) const;
  bool has_correction(Correction correction) const;

  void send(std::uint32_t member, server::Payload payload);
  // Without a time, it stops the timer.
  void set_timer(TimerId id, std::optional<Nanos> due);
  // Only records the decision, for the user. Nothing in the client reads it.
  void record(ClientDecision decision);
};

}  // namespace orrery::client
