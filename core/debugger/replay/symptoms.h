// Sorts the outcome of a question into the kinds of trouble that a setting can bear on. An outcome that nobody minds,
// such as a put that succeeded, has no symptom.
#pragma once

#include <cstdint>

#include "sim/world.h"
#include "why/question/question.h"

namespace orrery::explain {

enum class SymptomKind : std::uint8_t {
  LostLeader,  // only a suspicion, until the run's past confirms it
  SlowFailover,
  NoQuorum,  // only a suspicion too
  UnansweredCall,
  StaleRead,
  SilentWatch,
  ResumedTooLate,  // a watch reconnected, and its revision was compacted
  Compacted,
  NoPreviousValue,
  LostLease,
  RejectedToken,
  NoSpace,
  SnapshotSent,
  RequestTooLarge,
  TooManyOperations,
  TooManyLearners,
  UnhealthyCluster,  // a change of the members was refused
  DeniedKey,
  PassingError,  // a call has failed, and might not fail again
  LongLockWait,
};

struct Symptoms {
  std::uint32_t all = 0;  // one bit for each
  // What shows them; 0 = none.
  std::uint32_t member = 0;
  std::uint32_t client = 0;
  std::uint64_t call = 0;
  std::uint64_t watch = 0;
  LeaseId lease = {};
  Nanos since = {};  // an election that was over by then does not matter

  bool has(SymptomKind one) const { return ((all >> static_cast<unsigned>(one)) & 1U) != 0; }
  void add(SymptomKind one) { all |= 1U << static_cast<unsigned>(one); }
  void remove(SymptomKind one) { all &= ~(1U << static_cast<unsigned>(one)); }
};

// `world` is the one at the question's position.
Symptoms symptoms_of(const WhyQuestion& question, const sim::World& world);

// The call or the watch that shows the symptoms, or null.
const client::Call* call_with(const Symptoms& symptoms, const sim::World& world);
const client::Watch* watch_with(const Symptoms& symptoms, const sim::World& world);
// Whether the member that has applied most lacks the lease.
bool is_lease_gone(const sim::World& world, LeaseId id);

}  // namespace orrery::explain
