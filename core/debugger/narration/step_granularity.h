// StepPress decides how far one press of Step goes: along the default schedule, up to the next step that is worth
// narrating. A limit of Rank::Storage also stops at each write and fsync, for the Storage view. An external node's
// replies belong to the step that they answer (heard()).
//
// Call next(world) for an action, perform it, and report it with performed(before, action, world), until next()
// returns nothing. telling() is then the narration, and smaller() the number of minor steps on the way.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "narration/narration.h"
#include "sim/external_node_interface.h"

namespace orrery::narration {

// The rank by which the debugger's Step button decides whether to stop. It is the sentence's own, except around a
// compaction. Step stops after its index pass, each batch and each commit, so that a member can be crashed between any
// two (etcd #17780). While clients wait for nothing but a compaction, Step passes the routine of replicating it.
Rank stop_rank(const sim::World& before, const sim::Action& action, const sim::World& after,
               const Sentence& sentence);

// Whether the step is an election, a commit, a watcher's change of group, a snapshot, a fault, an error, or another
// landmark of the timeline. A watch's deliveries are not, because one commit can cause hundreds.
bool is_notable(const StepNarration& step_narration);

class StepPress {
 public:
  enum class End : std::uint8_t {
    None,      // the press continues
    Narrated,  // it stopped at a step that telling() narrates
    Idle,      // only heartbeats remain until the next input
    Budget,    // the step limit passed without a narrated event
  };

  explicit StepPress(Rank limit = Rank::Story, std::size_t max_steps = 20'000)
      : limit_(limit), max_steps_(max_steps) {}

  // A press that ends only at a notable step.
  static StepPress to_notable();
  // A press that ends at a narrated event or at a state change (state_change.h).
  static StepPress to_change();

  // Whether to stop before a compaction's first and last batch. `step story` and `without` do not, and `step change`
  // does. They keep the stops of earlier releases, because scripts and lab records depend on them.
  enum class CrashWindows : std::uint8_t { Stop, Pass };
  void set_crash_windows(CrashWindows windows) { windows_ = windows; }

  // Returns the next action, or nothing when the press is over.
  std::optional<sim::Action> next(const sim::World& world);
  void performed(const sim::World& before, const sim::Action& action, const sim::World& after);
  void on_reply(const sim::World& before, const sim::Reply& reply, const sim::World& after);

  End end() const { return end_; }

  // The narration of the last step.
  const StepNarration& telling() const { return telling_; }

  // The number of steps performed.
  std::size_t steps() const { return steps_; }
  // The number of replies from external programs.
  std::size_t replies() const { return replies_; }

  // The number of minor steps, not counting heartbeats and ticks.
  std::size_t smaller() const { return smaller_; }

 private:
  bool stops_at(const StepNarration& step_narration) const;

  Rank limit_;
  bool only_notable_ = false;
  bool stops_at_changes_ = false;
  CrashWindows windows_ = CrashWindows::Stop;
  std::size_t max_steps_;
  std::size_t steps_ = 0;
  std::size_t replies_ = 0;
  End end_ = End::None;
  std::size_t smaller_ = 0;
  std::optional<Nanos> began_;
  StepNarration telling_;
};

// Performs a press on a copy of the world, to preview its result.
StepPress look_ahead(sim::World world, StepPress press, const sim::ExternalNodeInterface& programs);
StepPress look_ahead(sim::World world, Rank limit = Rank::Story,
                     const sim::ExternalNodeInterface& programs = {},
                     StepPress::CrashWindows windows = StepPress::CrashWindows::Stop);

}  // namespace orrery::narration
