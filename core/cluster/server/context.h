// Context is the first parameter of most of the server's functions. Read it as "this member, now": it leads to the
// member's memory and disk, the clock, the settings and the network. It lasts for one phase of a lane (lane.h).
// ConstContext is what a lane may look at to decide whether it can run. This header is internal to the server.
#pragma once

#include <string_view>
#include <utility>

#include "base/switches/bugs.h"
#include "base/switches/changes.h"
#include "base/switches/corrections.h"
#include "base/text.h"
#include "compat/release.h"
#include "compat/release_behavior.h"
#include "datadir/paths.h"
#include "server/member.h"
#include "server/simulator/effects.h"
#include "server/watches/transport_lane.h"

namespace orrery::server {

using datadir::kDbPath;
using datadir::kSnapDir;
using datadir::kWalDir;

struct Context {
  Effects& effects;  // the simulator: time, seeded random values and outgoing packets
  Member& member;
  VolatileState& memory;  // the member's memory
  const RuleScope rules;  // applies the member's switches to follows() and by_rule()

  Context(Effects& s, Member& m)
      : effects(s), member(m), memory(m.edit_running()), rules(m.behavior().omitted_rules) {}

  Nanos now() const { return effects.now(); }
  const Settings& settings() const { return effects.settings(); }
  const Behavior& behavior() const { return member.behavior(); }

  // Stops this member, as a panic stops etcd.
  [[noreturn]] void panic(std::string why, StopReason reason = StopReason::Other) const {
    effects.panic(std::move(why), reason);
  }

  // -- the switches (compat/release_behavior.h)
  // has_bug() is false unless a user has switched that bug on. release_does() marks where etcd's releases differ.
  // has_correction() is true except in old saved runs, so a reader can skip every branch under `!has_correction`.
  bool has_bug(Bug bug, const std::source_location& where = std::source_location::current()) const {
    return behavior().bugs.has_bug(bug, where);
  }
  bool release_does(Change change) const { return behavior().release_does(change); }
  bool has_correction(Correction which) const { return behavior().has_correction(which); }

  void send(const Address& to, Channel channel, Payload payload) {
    effects.send({member_address(member.no()), to, channel, std::move(payload)});
  }

  // Makes the simulator recheck whether the handler is ready (see Member::touch).
  void touch_handler(std::uint64_t no) { member.touch({.kind = LaneKind::Handler, .no = no}); }

  // Returns the time at which an fsync that starts now completes.
  Nanos when_synced() const {
    const Nanos slow = member.faults().fsync_latency;
    return effects.now() + (slow == Nanos(0) ? settings().disk.fsync_latency : slow).value();
  }

  // Unlike effects.now(), which is Go's monotonic clock, the wall clock can jump.
  Nanos wall_clock() const { return effects.now() + member.faults().wall_offset.value(); }
  // A JWT carries a wall-clock expiry, while a simple token expires by the monotonic clock.
  Nanos token_clock() const { return memory.auth.rules().jwt ? wall_clock() : effects.now(); }

  // Records a note about this member, prefixed with its name, if notes are being collected.
  template <class... Args>
  void note(FormatString<Args...> format, const Args&... args) const {
    if (!effects.noting()) return;
    effects.note(text("n{} {}", member.no(), text(format, args...)));
  }
};

// The read-only counterpart of Context, for deciding whether a lane is ready.
struct ConstContext {
  const Member& member;
  const VolatileState& memory;
  const RuleScope rules;

  explicit ConstContext(const Member& m)
      : member(m), memory(m.running()), rules(m.behavior().omitted_rules) {}

  bool has_bug(Bug bug, const std::source_location& where = std::source_location::current()) const {
    return member.behavior().bugs.has_bug(bug, where);
  }
  bool release_does(Change change) const { return member.behavior().release_does(change); }
  bool has_correction(Correction which) const { return member.behavior().has_correction(which); }
};

// Returns the result's value, or panics the member with its error. It is for what a member cannot go on without, such
// as a write to its disk.
template <class T>
T must(const Effects& effects, Result<T> result, std::string_view what,
       StopReason reason = StopReason::Other) {
  if (!result) {
    effects.panic(text("{}: {}", what, result.error().detail),
                  stop_reason_of(result.error(), reason));
  }
  if constexpr (!std::is_void_v<T>) return std::move(*result);
}

template <class T>
void must(const Context& context, const Result<T>& done, std::string_view what) {
  if (done) return;
  context.panic(text("{}: {}", what, done.error().detail),
                stop_reason_of(done.error(), StopReason::Other));
}

// Returns the request as a request of the Lease service of this kind, or null if it is something else.
template <class Kind>
const Kind* lease_request(const rpc::Request& request) {
  return get_if<Kind>(get_if<rpc::LeaseRequest>(&request));
}

// The same for the Maintenance service.
template <class Kind>
const Kind* maintenance_request(const rpc::Request& request) {
  return get_if<Kind>(get_if<rpc::MaintenanceRequest>(&request));
}

// Reports whether the request belongs to the KV service.
inline bool is_kv(const rpc::Request& request) {
  return holds_alternative<rpc::RangeRequest>(request) ||
         holds_alternative<rpc::PutRequest>(request) ||
         holds_alternative<rpc::DeleteRangeRequest>(request) ||
         holds_alternative<rpc::TxnRequest>(request) ||
         holds_alternative<rpc::CompactionRequest>(request);
}

// Reports the role that the server last saw, which may lag behind Raft's.
inline bool is_leader(const VolatileState& memory) {
  return memory.seen_role == raft::RoleName::Leader;
}

}  // namespace orrery::server
