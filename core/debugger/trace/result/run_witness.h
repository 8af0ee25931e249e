// RunWitness watches every step of a run, and keeps what a ClientResult needs and the last world has forgotten. It
// copies no world, so a search can afford one for each trial.
// Unlike CheckedWorld it takes no steps, so it can also watch those of an interpreter.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "sim/client/calls.h"
#include "sim/client/streams/watch.h"
#include "sim/invariants/world_checks.h"
#include "trace/result/finding.h"

namespace orrery::result {

// A call, watch or program that a command has started.
struct StartedWork {
  enum class Kind : std::uint8_t { Call, Watch, Program };
  std::size_t step = 0;
  Kind kind = Kind::Call;
  std::uint32_t client = 0;
  std::uint64_t call = 0;  // or the number of a program's watch, which has no name
  std::string name = {};   // of a watch or a program

  friend bool operator==(const StartedWork&, const StartedWork&) = default;
};

struct LeaderChange {
  std::size_t step = 0;
  std::uint32_t leader = 0;
};

class RunWitness {
 public:
  void before_step(const sim::World& world, const sim::Action& action);
  // requires: before_step() was called with the same action
  void after_step(const sim::World& world, const sim::Action& action);

  // Both are ordered by step.
  const Sequence<StartedWork>& started() const { return started_; }
  const Sequence<LeaderChange>& elections() const { return elections_; }
  const Sequence<mvccpb::Event>& history() const { return checks_.history(); }
  const invariants::WorldChecks& checks() const { return checks_; }
  // What the checks of single steps have found, without panics.
  const Sequence<Finding>& findings() const { return findings_; }
  // Whether a member has applied the call's proposal and changed something. Nothing if none has applied it.
  std::optional<bool> has_taken_effect(std::uint32_t client, std::uint64_t call) const;
  // Whether a copy of the call or of its proposal is left.
  bool is_under_way(const sim::World& world, std::uint32_t client, std::uint64_t call) const;
  // The longest time that an event of this watch took from the store that first had it to the watch's reader.
  Nanos longest_delay(std::uint32_t client, std::uint64_t watch) const;
  // Another client that believed to hold this one's lock at the same time, or null.
  const std::string* other_holder(const std::string& program) const {
    return other_holders_.find(program);
  }

  // Those of every step so far, and those of the whole run if can_judge_run().
  Violations violations(const sim::World& world) const;
  static bool can_judge_run(const sim::World& world);

 private:
  using CallKey = std::pair<std::uint32_t, std::uint64_t>;
  using Proposal = std::pair<CallKey, Index>;  // and the last index at which it was appended

  void note_watches(const sim::World& world, std::uint32_t client);
  void note_start(const sim::World& world, const sim::Submit& submit);
  void note_lane(const server::VolatileState& memory, const server::LaneId& lane);

  invariants::WorldChecks checks_;
  std::optional<invariants::PreviousState> previous_;  // set during a step
  std::uint64_t next_call_ = 0;                        // of the client that is about to submit
  OrderedMap<std::string, std::string> violated_;      // the first sentence of each invariant
  Sequence<Finding> findings_;
  Sequence<StartedWork> started_;
  Sequence<LeaderChange> elections_;
  std::uint32_t leader_ = 0;
  OrderedMap<std::uint64_t, Proposal> proposals_;  // by request ID, until one member has applied it
  OrderedMap<CallKey, bool> effects_;
  OrderedMap<std::uint64_t, client::Watch> watches_;  // of the step's client, before the step
  OrderedMap<CallKey, Nanos> watch_starts_;
  OrderedMap<CallKey, Nanos> watch_delays_;
  OrderedMap<std::int64_t, Nanos> revision_times_;
  OrderedMap<std::string, std::string> other_holders_;
};

}  // namespace orrery::result
