// ReplaySource walks a run once and keeps what a changed replay needs to follow it: when each step was due,
// checkpoints to start from, and the steps that executed the line of a bug or of a rule that is off.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string_view>
#include <vector>

#include "base/switches/bug_recorder.h"
#include "replay/checked_world.h"
#include "sim/timeline.h"

namespace orrery::explain {

class ScenarioReplays;

// A bug that is on, or a safety rule that is off.
struct Flaw {
  bool is_rule = false;
  std::uint16_t number = 0;  // the enumerator

  switches::Bug bug() const { return static_cast<switches::Bug>(number); }
  SafetyRule rule() const { return static_cast<SafetyRule>(number); }
  std::string_view name() const;
  // The invariant that it is known to violate; may be empty.
  std::string_view invariant() const;

  friend auto operator<=>(const Flaw&, const Flaw&) = default;
};

// The flaws that members have at any time on the current branch.
std::vector<Flaw> flaws_of(const sim::Timeline& timeline);
// The action that ends the flaw on all members.
sim::Action fix_of(Flaw flaw);
// Takes the flaws out of a restart, a join or a rule's switch that would bring them back.
sim::Action without_flaws(sim::Action action, const std::vector<Flaw>& flaws);
// Makes the bugs that a restart or join brings report to the recorder too.
sim::Action with_recorder(sim::Action action, switches::BugRecorder* recorder);

// The first event that is not held, or null.
const sim::EventQueueKey* first_event(const sim::World& world);
std::size_t branch_length(const sim::Timeline& timeline);

struct StepTiming {
  Nanos due;                // when its event was due, which can be before the previous step's time
  Nanos time;               // after the step
  bool is_default = false;  // the default schedule chose it
};

// A member's time as the leader, or a time without one.
struct Leadership {
  std::uint32_t member = 0;
  Term term = {};
  std::size_t since = 0;  // a position

  bool is_same_as(const Leadership& other) const {
    return member == other.member && term == other.term;
  }
};

Leadership leadership_in(const sim::World& world);

// What identifies an action's object in a replay, where numbers differ.
struct StepObject {
  std::uint64_t message_kind = 0;  // Drop, Duplicate, Delay
  std::size_t message_rank = 0;    // among the channel's messages of that kind
  std::uint64_t next_call = 0;     // Submit: the number of the client's next call
};

std::uint64_t message_kind_of(const server::Payload& payload);
StepObject object_of(const sim::World& before, const sim::Action& action);
// Identifies an external node's pending event together with everything that it has been told.
Digest conversation_of(const sim::World& world, std::uint32_t member);

class ReplaySource {
 public:
  // Walks the current branch up to `end`. The checks and the results need a branch that begins with a new world.
  ReplaySource(sim::Timeline timeline, std::size_t end, bool is_checking, bool keeps_results);

  // The run's lines, or null. Replays play them where they can. They must outlive this object.
  void use_scenario(ScenarioReplays* scenario) { scenario_ = scenario; }
  ScenarioReplays* scenario() const { return scenario_; }
  // By all replays of those lines. A line is played in one piece, which is work too.
  std::size_t steps_played() const;

  bool is_done() const { return timings_.size() > end_; }
  // Walks at most this many steps, and returns how many.
  std::size_t advance(std::size_t steps);

  // -- once it is done
  const sim::Timeline& timeline() const { return timeline_; }
  sim::World world_at(std::size_t position) { return timeline_.world_at(position); }
  std::size_t end() const { return end_; }
  const CheckedWorld& at_end() const { return walker_; }
  // These require: position <= end()
  CheckedWorld state_at(std::size_t position) const;
  const StepTiming& timing(std::size_t position) const { return timings_[position]; }
  StepObject object(std::size_t step) const;
  const std::vector<Leadership>& leaderships() const { return leaderships_; }
  const Leadership& leadership_at(std::size_t position) const;
  // The last checkpoint at or before the position.
  const std::pair<const std::size_t, CheckedWorld>& checkpoint_before(std::size_t position) const;
  const std::map<Flaw, std::vector<std::size_t>>& executions() const { return executions_; }
  // Every violation that a step caused, up to a limit.
  const std::vector<FoundViolation>& violations() const { return violations_; }
  // What an external node replied in this conversation, or null.
  const sim::Reply* reply_in(Digest conversation) const;

 private:
  void walk_one_step();
  void perform_traced(const sim::Action& action, std::size_t step);
  void add_execution(Flaw flaw, std::size_t step);

  sim::Timeline timeline_;
  std::size_t end_;
  ScenarioReplays* scenario_ = nullptr;              // not state
  std::unique_ptr<switches::BugRecorder> recorder_;  // the walker points to it
  CheckedWorld walker_;
  std::vector<StepTiming> timings_;  // by position
  std::vector<Leadership> leaderships_;
  std::map<std::size_t, StepObject> objects_;
  std::map<std::size_t, CheckedWorld> checkpoints_;
  std::map<Flaw, std::vector<std::size_t>> executions_;
  std::vector<FoundViolation> violations_;
  std::map<Digest, sim::Reply> replies_;
};

}  // namespace orrery::explain
