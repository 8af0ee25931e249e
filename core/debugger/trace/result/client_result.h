// ClientResult is what a client got from a call, a watch or a program such as `lock`, and what became of it. The
// Scenario panel shows it beside each line, and "What could go wrong?" compares it between runs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "trace/request_trace.h"
#include "trace/result/call_index.h"
#include "trace/result/run_witness.h"

namespace orrery::result {

// A call that takes this much longer has waited for a timeout, and not for a retransmission.
inline constexpr Nanos kNotableDelay = millis(300);

struct ClientResult {
  // In ascending order of how much a user needs to hear of it.
  enum class Kind : std::uint8_t {
    None,  // no client did anything
    Ok,
    Waiting,
    LeaseLost,  // the lease that it was granted, or that of its lock, has expired
    Failed,     // `effect` says whether a write happened anyway
    Canceled,
    Stale,
    TwoHolders,
    RepeatedEvent,
    MissedEvent,
  };

  Kind kind = Kind::None;
  std::string text = {};   // "OK", "a = 1", "request timed out", "misses DELETE k1"
  std::string error = {};  // in etcd's own words
  trace::WriteEffect effect = trace::WriteEffect::None;
  Nanos latency = {};     // of a call that has its answer, or of the slowest event of a watch
  StartedWork work = {};  // the call, watch or program that this is about
  // -- for result_comparison.h
  Digest content = 0;  // of all that the client got, without revisions, IDs and times
  bool is_negative =
      false;  // it found no key or no lease, its compare failed, or it waits for a lock
  bool is_read = false;
  // -- of a program
  std::string fatal_error = {};   // the error at which it exited, without etcdctl's prefix
  std::string other_holder = {};  // of its lock, at the same time

  bool is_bad() const { return kind >= Kind::LeaseLost; }
  friend bool operator==(const ClientResult&, const ClientResult&) = default;
};

// `world` is the last one that the witness has seen.
ClientResult result_of(const StartedWork& work, const sim::World& world, const RunWitness& witness);
// For many results in one world.
ClientResult result_of(const StartedWork& work, const CallIndex& calls, const RunWitness& witness);
// "request timed out; takes effect"
std::string to_text(const ClientResult& result);
// For a sentence: "succeeds", "returns a = 1", "fails (request timed out), but takes effect"
std::string predicate_of(const ClientResult& result);
// " after 1.2 s" for a call or a watch that succeeded with a notable delay, and otherwise nothing.
std::string delay_text(const ClientResult& result);

}  // namespace orrery::result
