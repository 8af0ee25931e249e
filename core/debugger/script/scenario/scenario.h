// EditableScenario is a run as a document: the lines that made its current branch, each with its result. Changing a
// line plays the scenario again and replaces the branch. docs/scenario.md describes it for users.
//
// Recording costs a command almost nothing. Steps that no typed line accounts for stay a gap between two lines, until
// follow() spells them.
//   invariant: after follow(), the lines cover the branch without a gap.
//   in: scenario.cc (recording and results), scenario_edits.cc, scenario_files.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "script/console/runs/saved_run.h"
#include "script/scenario/line_result.h"
#include "script/scenario/player.h"

namespace orrery::scenario {

class EditableScenario {
 public:
  // -- Recording
  struct CommandStart {
    sim::BranchId branch = 0;
    std::size_t position = 0;
    bool is_at_tip = true;
  };
  static CommandStart start_of(const script::Interpreter& run);
  // Called after each command. `typed` is its text as the user wrote it.
  void record(const script::Interpreter& run, const CommandStart& start,
              const script::CommandBody& body, const std::string& typed,
              const script::Outcome& outcome);
  // Brings the lines up to date with the run's current branch. Returns false if that was canceled.
  bool follow(const script::Interpreter& run, const ProgressCallback& progress = {});

  // -- Reading. requires: follow() has succeeded since the run last changed
  const UserLines& lines() const { return listed().lines; }
  const sim::WorldConfig& config() const { return config_; }
  // The lines that came later, before the user acted in the past.
  const std::vector<std::string>& offered() const { return listed().offered; }
  // Why the lines cannot be edited; empty if they can.
  const std::string& refusal() const { return refusal_; }
  // Looks at up to `max_steps` more steps for the results. Returns true when it has seen the whole branch.
  bool witness(const script::Interpreter& run, std::size_t max_steps);
  // requires: witness() has returned true
  WitnessedRun witnessed(const script::Interpreter& run) const;
  // The line's result before the last edit, or null.
  const std::string* earlier_result(const UserLine& line) const;

  // -- Editing
  // Replaces the lines, and the branch with their run. The result is a remark for the user, or empty. Errors leave
  // everything as it was.
  Result<std::string> edit(script::Interpreter& run, UserLines lines,
                           const ProgressCallback& progress);
  // Makes the last two edits one.
  void join_last_edits();
  std::size_t edit_count() const { return history_.size(); }
  // Takes back the last edit. Lines that were added since stay.
  Result<void> undo(script::Interpreter& run, const ProgressCallback& progress);
  // Starts a new run from these lines. Errors: those of the first line, or Budget if it was canceled.
  Result<void> open(script::Interpreter& run, UserLines lines, const ProgressCallback& progress);

  // -- Files
  // The lines of a script that repeats the branch step for step, and so fails nowhere but at an `expect`.
  Result<std::vector<std::string>> script_lines(const script::Interpreter& run,
                                                const ProgressCallback& progress);
  // What a saved run must add to its steps. It is empty if they tell everything.
  std::vector<script::RecordedProbe> saved_lines(const script::Interpreter& run);
  // Takes the lines of the run that has just been loaded, and revives their pending faults. Returns false if they do
  // not give its steps.
  bool restore(script::Interpreter& run, const std::vector<script::RecordedProbe>& saved,
               const ProgressCallback& progress);

 private:
  struct BranchLines {
    UserLines lines;
    std::size_t gapless = 1;  // how many lines are known to follow each other
    std::vector<std::string> offered = {};
  };
  struct Observation {
    sim::BranchId branch = 0;
    sim::World world;
    result::RunWitness witness = {};
  };
  struct BeforeEdit;

  const BranchLines& listed() const { return branches_.at(branch_); }
  void start_over(const script::Interpreter& run);
  BranchLines& enter_branch(const script::Interpreter& run);
  BranchLines forked(const BranchLines& source, std::size_t fork, const script::Interpreter& run);
  bool fill_gap(const script::Interpreter& run, std::size_t end, UserLines& lines,
                const ProgressCallback& progress);
  void take_played(const script::Interpreter& run, UserLines lines, const LinePlayer& player);
  Result<std::string> replace(script::Interpreter& run, UserLines lines,
                              const ProgressCallback& progress);

  std::optional<std::uint64_t> adoptions_;  // the interpreter's count when the lines began
  sim::WorldConfig config_;                 // that the first line gave
  std::map<sim::BranchId, BranchLines> branches_;
  sim::BranchId branch_ = 0;
  UserLines armed_in_past_;  // `when` lines that belong to the branch which the next action starts
  std::uint64_t next_id_ = 1;
  std::string refusal_;
  std::optional<Observation> observation_;
  // The timeline without the branch that the last edit added, which the next edit replaces.
  std::optional<sim::Timeline> unedited_;
  std::vector<std::shared_ptr<const BeforeEdit>> history_;  // never compared
};

}  // namespace orrery::scenario
