// EditableScenario is a run as a document: for each branch, the lines that the user wrote, each with its result.
// Changing a line plays the branch again and replaces it. docs/guides/scenario.md describes it for users.
//
// Recording costs a command almost nothing. Steps that no typed line accounts for stay a gap between two lines, until
// follow() spells them.
//   invariant: after follow(), the lines cover the branch without a gap, and only comments precede `cluster`.
//   in: scenario.cc (recording and results), scenario_edits.cc, scenario_files.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "script/runs/saved_run.h"
#include "script/scenario/branch_rebuilding.h"
#include "script/scenario/line_list.h"
#include "script/scenario/line_result.h"
#include "script/scenario/mark_lines.h"
#include "script/scenario/player.h"
#include "script/scenario/wait_events.h"

namespace orrery::scenario {

class EditableScenario {
 public:
  // -- Recording
  // Called after each command.
  void record(const script::Interpreter& run, const PlayedCommand& played);
  void record_comment(const script::Interpreter& run, const std::string& comment);
  // Takes the marks that a command has made to the facts that they name, and tells the user where that is.
  void place_new_marks(script::Interpreter& run, script::Outcome& outcome);
  // Brings the lines up to date with the run's current branch. Returns false if that was canceled.
  bool follow(const script::Interpreter& run, const ProgressCallback& progress = {});

  // -- Reading the current branch. requires: follow() has succeeded since the run last changed
  const UserLines& lines() const { return listed().lines; }
  const sim::WorldConfig& config() const { return config_; }
  // The lines that came later, before the user acted in the past.
  const std::vector<std::string>& offered() const { return listed().offered; }
  // Why the lines cannot be edited; empty if they can.
  const std::string& refusal() const { return refusal_; }
  // Looks at up to `max_steps` more steps for the results. Returns true when it has seen the whole branch.
  bool witness(const script::Interpreter& run, std::size_t max_steps) const {
    return run.monitor().log().follow(run.timeline(), max_steps);
  }
  // Looks at the steps that witness() has left. The result is valid until the run changes.
  WitnessedRun witnessed(const script::Interpreter& run) const;
  // The line's result before the last edit, if that has changed it.
  std::optional<std::string> earlier_result(const UserLine& line, const LineResult& now) const;

  // -- Editing the current branch. A result is a remark for the user, or empty. Errors leave everything as it was.
  // Replaces the lines, and the branch with their run. Another branch that shares a changed line takes the change too,
  // if it has a mark below that line. Another cluster makes every branch play its lines again.
  Result<std::string> edit(script::Interpreter& run, UserLines lines,
                           const ProgressCallback& progress);
  // While this is set, an edit is an experiment, and reaches no mark of another branch.
  void spare_other_branches(bool spares) { spares_other_branches_ = spares; }
  // Makes the last two edits one.
  void join_last_edits();
  bool can_undo() const { return branches_.contains(branch_) && !listed().undo.empty(); }
  bool can_redo() const;
  // Takes back the last edit. Lines that were added since stay.
  Result<std::string> undo(script::Interpreter& run, const ProgressCallback& progress);
  // Makes an undone edit again, unless a numbered line was added since.
  Result<std::string> redo(script::Interpreter& run, const ProgressCallback& progress);
  // Grows with every edit, undo and redo.
  std::uint64_t changes() const { return changes_; }
  // Starts a new run from these lines. If they take more than `max_steps`, it gets only about that many steps, and the
  // result is false. Errors: those of the first line, or Budget if it was canceled.
  Result<bool> open(script::Interpreter& run, UserLines lines, const ProgressCallback& progress,
                    std::size_t max_steps);

  // Gives a new branch the lines with which another player has taken the same steps, and that player's pending faults.
  void take_lines(script::Interpreter& run, UserLines lines, const LinePlayer& player);

  // -- Files
  // The lines of a script that repeats the branch step for step, and so fails only at an `expect` or an `always`.
  Result<std::vector<std::string>> script_lines(const script::Interpreter& run,
                                                const ProgressCallback& progress);
  // What a saved run must add to the steps of its branches. It is empty if they tell everything.
  std::vector<script::RecordedProbe> saved_lines(const script::Interpreter& run);
  // Takes the lines of the run that has just been loaded, and revives their pending faults. Returns false if those of
  // a branch do not fit its steps.
  bool restore(script::Interpreter& run, const std::vector<script::RecordedProbe>& saved,
               const ProgressCallback& progress);

 private:
  struct Version;
  struct BranchChange;
  using Versions = std::vector<std::shared_ptr<const Version>>;  // never compared
  // What the lines of the marks were last written for. Reading them again means parsing them.
  struct SpelledMarks {
    std::vector<script::TimelineMark> marks;
    std::vector<std::pair<std::string, std::size_t>> lines;  // the text and the end of each
    std::size_t end = 0;
    friend bool operator==(const SpelledMarks&, const SpelledMarks&) = default;
  };
  struct BranchLines {
    UserLines lines;
    std::size_t gapless = 1;  // how many lines are known to follow each other
    std::vector<std::string> offered = {};
    bool is_exact = false;  // they have been played, and gave the branch
    Versions undo = {};
    Versions redo = {};
    std::optional<SpelledMarks> spelled_marks = {};
    MeantMarks meant_marks = {};
  };
  struct Replayed {
    UserLines lines;
    LinePlayer player;
  };
  using ReplayedBranches = std::map<sim::BranchId, Replayed>;

  // -- scenario.cc
  const BranchLines& listed() const { return branches_.at(branch_); }
  void start_over(const script::Interpreter& run);
  void record_cluster(const script::Interpreter& run, const UserLine& line);
  BranchLines& enter_branch(const script::Interpreter& run);
  static BranchLines forked(const BranchLines& source, std::size_t fork);
  // They go before the last `kept` lines.
  void add_standing_lines(const script::Interpreter& run, std::size_t position, std::size_t kept);
  bool fill_gap(const script::Interpreter& run, std::size_t end, UserLines& lines,
                const ProgressCallback& progress);
  bool fill_gaps(const script::Interpreter& run, const ProgressCallback& progress);
  bool follow_all(const script::Interpreter& run, const ProgressCallback& progress);
  void follow_marks(const script::Interpreter& run);
  void give_ids(UserLines& lines);
  trace::FactRecord& fact_record();

  // -- scenario_edits.cc
  Result<UserLines> exact_lines_of(const script::Interpreter& run, sim::BranchId branch,
                                   const ProgressCallback& progress);
  Result<Version> current_version(const script::Interpreter& run, const ProgressCallback& progress);
  std::vector<BranchChange> changes_elsewhere(const script::Interpreter& run,
                                              const UserLines& lines,
                                              const Version* restored) const;
  Result<ReplayedBranches> replay(const script::Interpreter& run, const sim::WorldConfig& config,
                                  UserLines lines, const std::vector<BranchChange>& elsewhere,
                                  const ProgressCallback& progress);
  std::vector<BranchStart> starts_after(const sim::Timeline& old, const ReplayedBranches& replayed,
                                        const Version* restored) const;
  void change_versions(const BranchChange& change);
  void take_replayed(script::Interpreter& run, ReplayedBranches replayed);
  // Completes `before` with what the change has done. `restored` is the version that undo or redo returns to, or null.
  Result<std::string> replace(script::Interpreter& run, UserLines lines, Version& before,
                              const Version* restored, const ProgressCallback& progress);
  Result<std::string> return_to(script::Interpreter& run, Versions BranchLines::* from,
                                Versions BranchLines::* to, const ProgressCallback& progress);

  std::optional<std::uint64_t> adoptions_;  // the interpreter's count when the lines began
  sim::WorldConfig config_;                 // that the `cluster` line gave
  std::map<sim::BranchId, BranchLines> branches_;
  std::vector<BranchStart> starts_;  // of the branches that there were at the last edit
  sim::BranchId branch_ = 0;
  bool may_lack_standing_lines_ = false;  // standing_lines.h
  bool has_own_spelling_ = false;  // the lines were edited or loaded, and so are always saved
  bool spares_other_branches_ = false;
  std::uint64_t next_id_ = 1;
  std::uint64_t first_open_id_ = 0;  // see StepsToSpell
  std::uint64_t changes_ = 0;
  std::string refusal_;
  WaitEvents waits_;
  std::uint64_t timeline_of_waits_ = 0;  // the interpreter's count of timelines
  // Copies of the scenario share it until one of them uses it. It is never compared.
  std::shared_ptr<trace::FactRecord> fact_record_;
};

}  // namespace orrery::scenario
