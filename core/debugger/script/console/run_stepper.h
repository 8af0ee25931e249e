// RunStepper takes new steps on a DebuggedRun, and moves its cursor. It knows actions, but no commands.
//
// Every action goes through perform(), which records the command line in the timeline, prints what clients receive,
// checks the breakpoints and the user's invariants, and fires the faults that are due.
//   in: run_stepper.cc, timeline_positions.cc
//   invariant: the timeline's commands are exactly the lines that became actions.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "script/console/command_output.h"
#include "script/console/debugged_run.h"
#include "script/console/run_goal.h"
#include "script/faults/fault_actions.h"

namespace orrery::script {

class RunStepper : public DebuggedRun, public CommandOutput {
 public:
  using DebuggedRun::DebuggedRun;

  // Performs the action and prints only what clients receive. `notes` receives the narration.
  Result<void> perform(const sim::Action& action, std::vector<std::string>* notes = nullptr);
  // Performs the action and prints what happened.
  Result<void> perform_aloud(const sim::Action& action);
  Result<void> perform_aloud(const Result<Actions>& actions);
  // Lets external nodes reply to their pending events. This happens before every further action.
  Result<void> process_program_replies(std::vector<std::string>* notes = nullptr);
  // The default schedule's next action, or the wait for the end of a timed fault if nothing else is due near it.
  std::optional<sim::Action> next_action() const;
  // Runs the default schedule until the goal is reached or the time limit passes.
  Result<RunStop> advance(const RunGoal& goal, std::optional<Nanos> until);
  // Whether the last step hit a breakpoint, in which case the caller must stop stepping.
  bool break_met() const { return breakpoint_set().has_stopped(); }
  std::unexpected<Error> out_of_budget(std::string_view what) const;
  std::unexpected<Error> stopped() const;  // canceled by the LookUp callback

  // Registers a conditional fault, which fires whichever command advances the world.
  void await(Condition condition) { conditions().add_at_cursor(std::move(condition), timeline()); }
  // Adds an `always` invariant, and checks it at once.
  Result<void> add_invariant(std::string name, Expression invariant);
  // For a trial that nobody reads: the observer sees each step, and what clients receive is not printed.
  struct StepObserver {
    std::function<void(const sim::World& world, const sim::Action& action)> before;
    std::function<void(const sim::World& world, const sim::Action& action)> after;
  };
  void set_observer(StepObserver observer) { observer_ = std::move(observer); }

  // -- timeline_positions.cc
  Result<void> go_to(std::size_t position);
  Result<void> go_to(const std::string& branch, std::size_t position);
  Result<void> switch_to(const std::string& branch);
  Result<void> start_branch(const std::string& name);  // an empty name is generated

  // -- external clients. Their requests all go to one branch, the live branch.
  // Makes the current branch the live one. If the cursor is in the past, it first starts a new branch there.
  Result<void> begin_live_line();
  void end_live_line() { live() = {}; }
  // requires: there is a live branch
  sim::World live_world() const { return live().world_at_tip(timeline()); }
  // Performs the action at the tip of the live branch. A cursor elsewhere does not move.
  Outcome let_in(const sim::Action& action, std::string line);

 protected:
  // Attributes the following actions to this command line.
  void begin_line(std::string line);
  // The same line, as the timeline is to record it.
  void respell_line(std::string line) { line_ = std::move(line); }

 private:
  // Does nothing if `before` is an error.
  Result<void> carry_out_conditions(Result<void> before);
  Result<void> inject(const DueFault& fault);
  Result<void> watch_invariants();
  void mark_line(sim::BranchId before);

  StepObserver observer_;
  std::string line_;
  bool line_marked_ = false;
};

}  // namespace orrery::script
