// Interpreter executes commands on a timeline. Users, scripts and tests all drive the simulator through it.
//
// A command becomes actions, and each goes through perform(), which records the command line in the timeline, prints
// what clients receive and checks the invariants. A client call runs the default schedule until its response arrives,
// unless the line ends in "&". Responses and watch events are printed on arrival, whichever command caused them.
// The other jobs belong to its parts: BreakpointSet, PinSet and MarkSet (debugger/), InvariantMonitor, LabQuestion,
// LabTask, LastRequest, LiveBranch and StepPrinter.
//   in: interpreter.cc (dispatch, perform, advance), interpret_client.cc (etcdctl's commands), timeline_positions.cc.
//       The other commands are in commands/.
//   invariant: the timeline's commands are exactly the lines that became actions.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/progress_callback.h"
#include "script/console/command_outcome.h"
#include "script/console/conditional_faults.h"
#include "script/console/debugger/breakpoint_set.h"
#include "script/console/debugger/marks.h"
#include "script/console/debugger/pins.h"
#include "script/console/fault_actions.h"
#include "script/console/invariant_monitor.h"
#include "script/console/lab_questions.h"
#include "script/console/lab_task.h"
#include "script/console/last_request.h"
#include "script/console/live_branch.h"
#include "script/console/run_goal.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/command.h"
#include "script/console/syntax/completion.h"
#include "sim/external_node_interface.h"
#include "sim/timeline.h"

namespace orrery::debugger {
class SourceFile;
}  // namespace orrery::debugger

namespace orrery::explain {
class ScenarioReplays;
}  // namespace orrery::explain

namespace orrery::script {

class LineSession;  // debugger/line_session.h

// What the user has set up on a run, apart from its steps.
struct DebuggerSetup {
  std::vector<TimelineMark> marks;
  std::vector<Breakpoint> breakpoints;
  std::vector<Pin> pins;
  std::vector<WatchedInvariant> invariants;
  std::vector<UserViolation> violations = {};
};

class Interpreter {
 public:
  // Defined out of line, so that the members' constructors are compiled only once.
  Interpreter();
  explicit Interpreter(sim::Timeline timeline);
  Interpreter(const Interpreter& other);
  Interpreter(Interpreter&& other) noexcept;
  Interpreter& operator=(const Interpreter& other);
  Interpreter& operator=(Interpreter&& other) noexcept;
  ~Interpreter();

  // A ContractViolation is a bug in Orrery. The timeline has then restored the world to before the step.
  Outcome execute(const Command& command);
  // The same, recording `line` as the command's text.
  Outcome execute(const Command& command, std::string line);

  const sim::Timeline& timeline() const { return timeline_; }

  const sim::World& world() const { return timeline_.world(); }

  // Replaces the run, as `cluster` and `load` do. The old run's marks, breakpoints, pins and invariants go with it.
  void adopt(sim::Timeline timeline, DebuggerSetup setup = {});
  // Called at the start of adopt(), so that a caller can keep the old run. Copies of the interpreter call it too.
  using BeforeAdopt = void (*)(void* caller, const Interpreter& replaced);
  void set_before_adopt(BeforeAdopt before_adopt, void* caller) {
    before_adopt_ = before_adopt;
    adopt_caller_ = caller;
  }
  // Changes with each adopt(), so that callers can invalidate what they cached about the timeline.
  std::uint64_t timelines() const { return timelines_; }
  // Changes only with adopt(), and not when the same run gets another timeline.
  std::uint64_t adoptions() const { return adoptions_; }
  // A run with a branch that has the same steps as one of this run.
  struct BranchOrigin {
    const Interpreter* run = nullptr;  // null if there is none
    sim::BranchId branch = 0;
  };
  // Takes the pending faults of each branch from its origin. requires: one origin for each branch
  void revive_faults(const std::vector<BranchOrigin>& origins);
  // Goes on with another timeline, and with the faults and the invariants of its branches' origins, which may be this
  // run. Breakpoints, pins and marks stay. requires: every branch has an origin
  void continue_as(sim::Timeline timeline, const std::vector<BranchOrigin>& origins);
  // Identifies the timeline. Unlike timelines(), it takes its old value again when an edit is undone.
  void set_edition(std::uint64_t edition) { edition_ = edition; }
  std::uint64_t edition() const { return edition_; }

  // -- external clients (serve/server/debugger_api_server.h). Their requests all go to one branch, the live branch.
  // Makes the current branch the live one. If the cursor is in the past, it first starts a new branch there.
  Result<void> begin_live_line();
  void end_live_line() { live_ = {}; }
  // requires: there is a live branch
  sim::World live_world() const { return live_.world_at_tip(timeline_); }
  // Performs the action at the tip of the live branch. A cursor elsewhere does not move.
  Outcome let_in(const sim::Action& action, std::string line);

  // Completes `load n1 FOLDER` by giving the member the disk and starting it.
  Outcome install(const LoadMember& load, const disk::Disk& disk);
  // Completes `snapshot restore` with the contents of the file. commands/snapshot_restore.cc
  Outcome restore(const RestoreSnapshot& request, BytesView file);

  // -- the parts
  BreakpointSet& breakpoint_set() { return breakpoints_; }
  const BreakpointSet& breakpoint_set() const { return breakpoints_; }
  PinSet& pins() { return pins_; }
  const PinSet& pins() const { return pins_; }
  MarkSet& marks() { return marks_; }
  const MarkSet& marks() const { return marks_; }
  InvariantMonitor& monitor() { return monitor_; }
  const InvariantMonitor& monitor() const { return monitor_; }
  LabQuestion& question() { return question_; }
  const LabQuestion& question() const { return question_; }
  LabTask& task() { return task_; }
  const LabTask& task() const { return task_; }
  LiveBranch& live() { return live_; }
  const LiveBranch& live() const { return live_; }
  const LastRequest& last_request() const { return last_request_; }

  const std::vector<Breakpoint>& breakpoints() const { return breakpoints_.all(); }
  const std::vector<WatchedInvariant>& invariants() const { return monitor_.user_invariants(); }

  // In a lab, `continue` without arguments goes to the next part.
  void enter_lab() { in_lab_ = true; }
  void leave_lab() { in_lab_ = false; }
  bool in_lab() const { return in_lab_; }
  // The file that is shown in place of a solution, or null (debugger/exercise_source.h). Addresses are never compared.
  const std::shared_ptr<const debugger::SourceFile>& exercise_file() const {
    return exercise_file_;
  }
  void show_starter_code(std::string_view name, std::string_view text);
  // Makes `campaign` always act as with --alone. Labs teach the leader lease with it, and their records replay it.
  void campaign_alone() { campaigns_alone_ = true; }
  bool campaigns_alone() const { return campaigns_alone_ || in_lab_; }

  // The result of the built-in invariants at the cursor, and the number of steps to check for it.
  Report report(bool at_rest) { return monitor_.log().report(timeline_, at_rest); }

  std::size_t steps_to_look_at() const { return monitor_.log().steps_to_look_at(timeline_); }

  // Returns the names for tab completion. completion_names.cc
  CompletionNames names() const;

  // Called every few actions of a command. Returning false cancels the command with a Budget error.
  using LookUp = bool (*)(void* whose);
  void set_look_up(LookUp look_up, void* whose) {
    look_up_ = look_up;
    whose_ = whose;
  }
  // For a trial that nobody reads: the observer sees each step, and what clients receive is not printed.
  struct StepObserver {
    void (*before)(void* whose, const sim::World& world, const sim::Action& action) = nullptr;
    void (*after)(void* whose, const sim::World& world, const sim::Action& action) = nullptr;
    void* whose = nullptr;
  };
  void set_observer(StepObserver observer) { observer_ = observer; }
  // For `why` and `without`. The session keeps the run's lines, so only it can play them again.
  struct ScenarioSource {
    std::shared_ptr<explain::ScenarioReplays> (*replays)(void* whose) = nullptr;  // never compared
    void* whose = nullptr;
  };
  void set_scenario_source(ScenarioSource source) { scenario_source_ = source; }
  // Null if the run has no lines to play. The pointer is never compared.
  std::shared_ptr<explain::ScenarioReplays> scenario_replays() const {
    return scenario_source_.replays == nullptr ? nullptr
                                               : scenario_source_.replays(scenario_source_.whose);
  }
  // Starts over with the default cluster, and gives it and those of later `cluster` commands this server model. It is
  // for replaying the lines of a lab record that an older Orrery saved.
  void use_model(std::uint32_t model);
  // Sets the launcher of the external programs that act as members (cluster --program).
  void set_programs(sim::ExternalNodeInterface programs) {
    programs_ = programs;
    tracer_.reset();
  }
  const sim::ExternalNodeInterface& programs() const { return programs_; }
  // Finds the variables and executed lines of those programs. It is a cache, which copies of the interpreter share.
  ProgramTracer& tracer() const;
  // Where the user is in the code. The console and the Source layout share it, and it is no part of the run.
  LineSession& lines() const;
  // Wraps the LookUp callback for searches, which perform no action on the timeline but must be cancelable too.
  ProgressCallback progress_callback() {
    const auto go_on = [](void* self, std::uint64_t /*done*/, std::uint64_t /*all*/) {
      const auto& on = *static_cast<const Interpreter*>(self);
      return on.look_up_ == nullptr || on.look_up_(on.whose_);
    };
    return {.go_on = go_on, .whose = this};
  }

  // -- The interface for command handlers (core/debugger/script/console/commands), valid only during execute()

  // print() is for output that golden tests compare, and notes are only for people.
  void print(std::string line) { say(Piece::Kind::Output, std::move(line) + "\n"); }
  void note(std::string line) { say(Piece::Kind::Note, std::move(line) + "\n"); }
  void say(Piece::Kind kind, std::string lines) { outcome_.add(kind, std::move(lines)); }
  // Output whose wording may change between releases without failing a script (expected_output_comparison.h).
  void say_prose(Piece::Wording wording, std::string lines) {
    outcome_.add(Piece::Kind::Output, std::move(lines), wording);
  }
  void report_move(CursorMove move) { outcome_.move = move; }
  void demand(Demand what) { outcome_.demand = std::move(what); }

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
  // Only steps advance the clock, so time that passed without a step carries over to the next `run`.
  Nanos idle() const { return idle_at_ == timeline_.position() ? idle_ : Nanos(0); }
  void stay_idle(Nanos time) {
    idle_ = time;
    idle_at_ = timeline_.position();
  }
  tl::unexpected<Error> out_of_budget(std::string_view what) const;
  tl::unexpected<Error> stopped() const;  // canceled by the LookUp callback
  // Whether the last step hit a breakpoint, in which case the caller must stop stepping.
  bool break_met() const { return breakpoints_.has_stopped(); }
  // Each iteration is a separate line in the timeline, with % replaced by the iteration number.
  Result<void> repeat(std::uint64_t count, const Capture& line);
  // Records the line normally, but prints only its errors.
  Result<void> quietly(const Capture& line);
  // Runs a line that a command has generated, records it as a line of its own, and discards what it prints.
  Result<void> run_line(std::string line);
  // Runs one part of a composite command and records it as `line`. A client command goes straight to begin().
  Result<void> run_command(const PlainCommand& command, std::string line);

  // -- interpret_client.cc
  // Executes a client command and, by default, steps until the response arrives.
  // requires: the command's row has a `begin` function
  Result<void> begin(const PlainCommand& command);

  // Registers a conditional fault, which fires whichever command advances the world.
  void await(Condition condition) { conditions_.add_at_cursor(std::move(condition), timeline_); }
  Conditions& conditions() { return conditions_; }
  const Conditions& conditions() const { return conditions_; }

  // -- timeline_positions.cc
  Result<void> go_to(std::size_t position);
  Result<void> go_to(const std::string& branch, std::size_t position);
  Result<void> switch_to(const std::string& branch);
  Result<void> start_branch(const std::string& name);  // an empty name is generated
  sim::World world_at(std::size_t position) { return timeline_.world_at(position); }
  // Replays every branch under another configuration, keeping the cursor, marks and breakpoints. The caller makes sure
  // that no recorded step depends on the difference.
  Result<void> reconfigure(const sim::WorldConfig& config);
  // Takes over a copy of the timeline to which branches were added, with its cursor. Marks and breakpoints stay.
  void extend(sim::Timeline with_more_branches);

  // -- expressions and invariants
  // The context for evaluating an expression: the world at the cursor and, if it asks for them, the violated
  // invariants.
  WorldTerms terms(const Expression& asking) const {
    return monitor_.terms(timeline_, asking, tracer());
  }
  // Does the long part of terms() or found_violations() in advance. Returns false if the user has canceled.
  bool check_invariants() { return monitor_.log().catch_up(timeline_, progress_callback()); }
  // Adds an `always` invariant, and checks it at once.
  Result<void> add_invariant(std::string name, Expression invariant);
  Violations found_violations() { return monitor_.log().violations(timeline_); }

 private:
  // -- commands/session.cc
  Result<void> act(const Cluster& cluster);

  // -- interpreter.cc
  Result<void> act(const Say& written);
  Result<void> act(const Ask& written);
  Result<void> act(const PlainCommand& command);
  Result<void> run_row(const PlainCommand& command);
  // Attributes the following actions to this command line.
  void begin_line(std::string line);
  Outcome take_outcome(const Result<void>& done);
  Result<void> carry_out(const CommandBody& typed);
  Result<void> perform_line(const Capture& at, std::string line);
  // Does nothing if `before` is an error.
  Result<void> carry_out_conditions(Result<void> before);
  Result<void> inject(const DueFault& fault);
  Result<void> watch_invariants();
  void mark_line(sim::BranchId before);
  void show_student_file();
  Result<void> start_from(const LoadMember& load, const disk::Disk& disk);

  // -- interpret_client.cc
  Result<void> await(const client::ClientCommand& command);

  // -- timeline_positions.cc
  // Evaluates the breakpoints and the user's invariants at the new cursor, without stopping.
  void on_cursor_moved();
  void take_faults(const sim::Timeline& timeline, const std::vector<BranchOrigin>& origins);

  sim::Timeline timeline_;
  std::uint64_t timelines_ = 0;
  std::uint64_t edition_ = 0;
  std::uint64_t adoptions_ = 0;
  BreakpointSet breakpoints_;
  PinSet pins_;
  MarkSet marks_;
  InvariantMonitor monitor_;
  LabQuestion question_;
  LabTask task_;
  LiveBranch live_;
  LastRequest last_request_;
  Conditions conditions_;
  bool in_lab_ = false;
  std::shared_ptr<const debugger::SourceFile> exercise_file_;  // never compared
  bool campaigns_alone_ = false;
  Nanos idle_;                          // see idle()
  std::optional<std::size_t> idle_at_;  // the timeline position at which idle_ is valid
  LookUp look_up_ = nullptr;
  void* whose_ = nullptr;
  StepObserver observer_;
  ScenarioSource scenario_source_;
  BeforeAdopt before_adopt_ = nullptr;
  void* adopt_caller_ = nullptr;
  sim::ExternalNodeInterface programs_;
  // The address is never compared.
  mutable std::shared_ptr<ProgramTracer> tracer_;
  mutable std::shared_ptr<LineSession> lines_;  // never compared
  std::uint32_t model_ = server::kServerModel;

  // -- the current command
  Outcome outcome_;
  std::string line_;
  bool line_marked_ = false;
};

}  // namespace orrery::script
