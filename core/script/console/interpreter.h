// Interpreter executes commands on a timeline. Users, scripts and tests all drive the simulator through it.
//
// A command becomes actions, and each goes through perform(), which records the command line in the timeline, prints
// what clients receive and checks the invariants. A client call runs the default schedule until its response arrives,
// unless the line ends in "&". Responses and watch events are printed on arrival, whichever command caused them.
//   in: interpreter.cc (dispatch, perform, advance), interpret_client.cc (etcdctl's commands), timeline_positions.cc,
//            user_invariants.cc, live_timeline.cc, lab_questions.cc. The other commands are in commands/.
//   invariant: the timeline's commands are exactly the lines that became actions.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/containers/ordered_map.h"
#include "base/containers/tagged_union.h"
#include "base/progress_callback.h"
#include "script/console/command_outcome.h"
#include "script/console/conditional_faults.h"
#include "script/console/debugger/breakpoints.h"
#include "script/console/fault_actions.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/command.h"
#include "script/console/syntax/completion.h"
#include "script/console/violation_log.h"
#include "server/crash_points.h"
#include "sim/external_node_interface.h"
#include "sim/timeline.h"

namespace orrery::script {

struct Printed;  // script/etcdctl/etcdctl.h

// An invariant that the user stated with `always`.
struct WatchedInvariant {
  std::string name;
  Expression invariant;
  // Whether it held after the last step; empty if it could not be evaluated.
  std::optional<bool> holds = {};
  std::optional<std::uint64_t> broken_at = {};  // the first step after which it did not hold
  std::uint64_t after_breakpoint = 0;           // the number of the last breakpoint set before it
  std::optional<std::uint64_t> added_at =
      {};  // the step from which it must hold; older saved runs omit it
};

// A step that the user named with `mark`.
struct TimelineMark {
  std::string name;
  std::string branch;
  std::size_t position = 0;

  friend bool operator==(const TimelineMark&, const TimelineMark&) = default;
};

// What the user has set up on a run, apart from its steps.
struct DebuggerSetup {
  std::vector<TimelineMark> marks;
  std::vector<Breakpoint> breakpoints;
  std::vector<Pin> pins;
  std::vector<WatchedInvariant> invariants;
};

// A question as it was shown to the student, and the answer given.
struct PosedQuestion {
  Ask ask;
  std::optional<std::string> answer;
};

// The number of the choice that the answer names, from 1, or 0 if it names none.
std::uint32_t choice_of(const Ask& ask, std::string_view answer);
// Whether the answer to a revealed question is fully correct, and how many points it earns.
bool is_right(const Ask& ask, std::string_view answer);
std::uint32_t points_for(const Ask& ask, std::string_view answer);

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

  // -- external clients (net/server/debugger_api_server.h). Their requests all go to one branch, the live branch.
  // Makes the current branch the live one. If the cursor is in the past, it first starts a new branch there.
  Result<void> begin_live_line();
  void end_live_line();

  // Empty if external clients are not accepted, or if the timeline has been replaced.
  std::optional<sim::BranchId> live_line() const { return live_line_; }

  // The world at the tip of the live branch.
  // requires: there is a live branch
  sim::World live_world() const;
  // Performs the action at the tip of the live branch. A cursor elsewhere does not move.
  Outcome let_in(const sim::Action& action, std::string line);
  // Returns the responses for external clients that the live branch has produced since the last call.
  std::vector<client::ExternalClientResponse> take_responses();

  // Completes `load n1 FOLDER` by giving the member the disk and starting it.
  Outcome install(const LoadMember& load, const disk::Disk& disk);
  // Completes `snapshot restore` with the contents of the file. commands/snapshot_restore.cc
  Outcome restore(const RestoreSnapshot& request, BytesView file);

  const std::vector<WatchedInvariant>& invariants() const { return invariants_; }

  const std::vector<Breakpoint>& breakpoints() const { return breakpoints_; }
  const std::vector<Pin>& pins() const { return pins_; }
  // Ordered by name.
  std::vector<TimelineMark> marks() const;
  // The numbers of the breakpoints that stopped the run at the cursor.
  const std::vector<std::uint64_t>& stopped_by() const { return stopped_by_; }
  // The numbers of the breakpoints that the recorded step leading to `position` triggers. No hit is counted.
  std::vector<std::uint64_t> breakpoints_at(std::size_t position);
  // Each pinned expression in `before` and at the cursor.
  std::vector<PinnedValue> pinned_values(const sim::World& before) const;

  // In a lab, `continue` without arguments goes to the next part.
  void enter_lab() { in_lab_ = true; }
  void leave_lab() { in_lab_ = false; }
  bool in_lab() const { return in_lab_; }
  // Makes `campaign` always act as with --alone. Labs teach the leader lease with it, and their records replay it.
  void campaign_alone() { campaigns_alone_ = true; }
  bool campaigns_alone() const { return campaigns_alone_ || in_lab_; }

  // The result of the built-in invariants at the cursor, and the number of steps to check for it.
  Report report(bool at_rest) { return ledger_.report(timeline_, at_rest); }

  std::size_t steps_to_look_at() const { return ledger_.steps_to_look_at(timeline_); }

  // Counts violations of `always` invariants.
  std::uint64_t violations() const { return violations_; }

  // Returns the names for tab completion.
  CompletionNames names() const;

  // Called every few actions of a command. Returning false cancels the command with a Budget error.
  using LookUp = bool (*)(void* whose);
  void set_look_up(LookUp look_up, void* whose) {
    look_up_ = look_up;
    whose_ = whose;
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
  // Wraps the LookUp callback for searches, which perform no action on the timeline but must be cancelable too.
  ProgressCallback progress_callback() {
    const auto go_on = [](void* self, std::uint64_t /*done*/, std::uint64_t /*all*/) {
      const auto& on = *static_cast<const Interpreter*>(self);
      return on.look_up_ == nullptr || on.look_up_(on.whose_);
    };
    return {.go_on = go_on, .whose = this};
  }

  // -- The interface for command handlers (core/script/console/commands), valid only during execute()

  // What advance() waits for.
  struct Settled {};
  struct Answered {
    std::uint32_t client = 0;
    std::uint64_t call = 0;
  };
  struct WatchDecided {
    std::string name;
    bool ended = false;  // wait until it has ended, instead of until it is created
  };
  struct ProgramRests {  // the program is blocked or has finished
    std::string name;
    bool ended = false;  // wait until it has finished
  };
  struct Holds {
    Expression goal;
  };
  struct Never {};
  struct AtPoint {
    std::uint32_t member = 0;
    server::CrashPoint point;
  };
  using Goal = OneOf<Settled, Answered, WatchDecided, ProgramRests, Holds, Never, AtPoint>;

  enum class Stop : std::uint8_t { Reached, NothingLeft, TimeUp, Budget, Break };

  // print() is for output that golden tests compare, and notes are only for people.
  void print(std::string line) { say(Piece::Kind::Output, std::move(line) + "\n"); }
  void note(std::string line) { say(Piece::Kind::Note, std::move(line) + "\n"); }
  void say(Piece::Kind kind, std::string lines) { outcome_.add(kind, std::move(lines)); }
  // Output whose wording may change between releases without failing a script (expected_output_comparison.h).
  void say_prose(Piece::Wording wording, std::string lines) {
    outcome_.add(Piece::Kind::Output, std::move(lines), wording);
  }
  void demand(Demand what) { outcome_.demand = std::move(what); }

  // Performs the action and prints only what clients receive. `notes` receives the narration.
  Result<void> perform(const sim::Action& action, std::vector<std::string>* notes = nullptr);
  // Performs the action and prints what happened.
  Result<void> perform_aloud(const sim::Action& action);
  Result<void> perform_aloud(const Result<Actions>& actions);
  // Lets external nodes reply to their pending events. This happens before every further action.
  Result<void> process_program_replies(std::vector<std::string>* notes = nullptr);
  // Runs the default schedule until the goal is reached or the time limit passes.
  Result<Stop> advance(const Goal& goal, std::optional<Nanos> until);
  // Only steps advance the clock, so time that passed without a step carries over to the next `run`.
  Nanos idle() const { return idle_at_ == timeline_.position() ? idle_ : Nanos(0); }
  void stay_idle(Nanos time) {
    idle_ = time;
    idle_at_ = timeline_.position();
  }
  tl::unexpected<Error> out_of_budget(std::string_view what) const;
  tl::unexpected<Error> stopped() const;  // canceled by the LookUp callback
  // Whether the last step hit a breakpoint, in which case the caller must stop stepping.
  bool break_met() const { return break_met_; }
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
  // The most recent call started here, or null.
  const client::Call* last_call() const;

  // Registers a conditional fault, which fires whichever command advances the world.
  void await(Condition condition) { conditions_.add(std::move(condition)); }
  Conditions& conditions() { return conditions_; }

  // -- timeline_positions.cc
  Result<void> go_to(std::size_t position);
  Result<void> switch_to(const std::string& branch);
  Result<void> start_branch(const std::string& name);  // an empty name is generated
  void mark(const std::string& name);
  Result<void> go_to_mark(const std::string& name);
  sim::World world_at(std::size_t position) { return timeline_.world_at(position); }
  // Replays every branch under another configuration, keeping the cursor, marks and breakpoints. The caller makes sure
  // that no recorded step depends on the difference.
  Result<void> reconfigure(const sim::WorldConfig& config);
  // Takes over a copy of the timeline to which branches were added, with its cursor. Marks and breakpoints stay.
  void extend(sim::Timeline with_more_branches);

  // -- debugger/history_scan.cc
  void add_breakpoint(Trigger trigger, std::uint64_t stops_from);
  // Without a number, all are deleted.
  Result<void> delete_breakpoint(std::optional<std::uint64_t> number);
  // Moves the cursor forward over recorded steps, to the next breakpoint or to `end`.
  Result<void> continue_recorded(std::size_t end);
  // Moves the cursor back to the previous breakpoint, or to the start.
  Result<void> reverse_continue();
  // The last position up to `until` at which the trigger fired, or 0.
  Result<std::size_t> last_firing(const Trigger& trigger, std::size_t until);

  // -- debugger/pins.cc
  void pin(Expression expression);
  // Without a number, all are removed.
  Result<void> unpin(std::optional<std::uint64_t> number);

  // -- user_invariants.cc
  // The context for evaluating an expression: the world at the cursor and, if it asks for them, the violated
  // invariants.
  WorldTerms terms(const Expression& asking) {
    return WorldTerms(world(), violated_invariants(asking), &tracer());
  }
  // Formats both sides of a failed comparison, to show how far apart they are.
  static std::string sides(const Expression& invariant, const WorldTerms& terms);
  // Errors: Expectation, with `otherwise` and the expression's text, unless it holds at the cursor.
  Result<void> require(const Expression& invariant, std::string_view otherwise);
  Result<void> add_invariant(std::string name, Expression invariant);
  Result<void> forget_invariant(const std::string& name);
  Violations found_violations() { return ledger_.violations(timeline_); }

  // The output, as of the cursor, of the last call or of the watch or program with this name.
  std::string last_output(std::string_view watch) const;

  // -- lab_questions.cc
  // The last question that the lab's script asked.
  const std::optional<PosedQuestion>& last_question() const { return last_question_; }
  void put_question(Ask ask);
  // Errors: no question is open, or the answer is not one of its choices.
  Result<void> answer(const std::string& answer_text);
  // Evaluates the correct answer and prints it next to the student's.
  Result<void> reveal();
  // Replaces each {EXPR} with its current value. Braces around anything else are kept.
  Result<std::string> filled(std::string_view text);
  // Starts a task. From here on, the parts of an expression in braces refer to this moment.
  void begin_task(std::string answer_text) {
    task_ = world();
    task_text_ = std::move(answer_text);
  }

  // The text of the last task, or empty if there has been none.
  const std::string& task_text() const { return task_text_; }

  Result<Expression> as_begun(const Expression& expression) const;
  Result<Arguments> as_begun(const Arguments& arguments) const;

 private:
  // -- commands/session.cc
  Result<void> act(const Cluster& cluster);

  // -- lab_questions.cc
  Result<void> act(const Say& written);
  Result<void> act(const Ask& written);
  void report_answer();
  Result<void> reveal_choice(Ask& ask);
  Result<void> reveal_search_target(Ask& ask);

  // -- interpreter.cc
  Result<void> act(const PlainCommand& command);
  // Attributes the following actions to this command line.
  void begin_line(std::string line);
  Outcome take_outcome(const Result<void>& done);
  Result<void> carry_out(const CommandBody& typed);
  Result<void> perform_line(const Capture& at, std::string line);
  // Does nothing if `before` is an error.
  Result<void> carry_out_conditions(Result<void> before);
  bool reached(const Goal& goal);
  bool reached_point(const AtPoint& goal);
  void mark_line(sim::BranchId before);
  void say_printed(const Printed& printed);
  void print_watch(const client::Watch* before, const client::Watch& after);
  void print_arrivals(const client::Client& before, const client::Client& after);
  void print_panics(const std::vector<server::Status>& before);
  std::vector<server::Status> statuses() const;
  Result<void> start_from(const LoadMember& load, const disk::Disk& disk);

  // -- interpret_client.cc
  void remember(const sim::Submit& submit);
  Result<void> await(const client::ClientCommand& command);
  void print_program(const client::Program& program, std::size_t known);

  // -- user_invariants.cc
  Result<void> watch_invariants();
  // What the term `violations` counts, if the expression uses it: violated `always` invariants (as "always") and the
  // names of the violated built-in invariants.
  std::vector<std::string> violated_invariants(const Expression& asking);
  // Re-evaluates the user's invariants after the cursor has moved, without stopping on a violation.
  void relight();

  // -- debugger/history_scan.cc
  struct Hit {
    std::size_t position = 0;
    std::size_t trigger = 0;  // an index into the triggers that were scanned
  };
  // Replays the recorded steps from one position to a later one, and returns the hits in order.
  std::vector<Hit> scan(const std::vector<Trigger>& triggers, std::size_t from, std::size_t to);
  // Counts the hits until a breakpoint stops, and moves the cursor there. Returns whether one did.
  Result<bool> stop_at_first(const std::vector<Hit>& hits);
  // Called after each new step.
  void check_breakpoints();
  void report_stop(std::vector<std::uint64_t> numbers);
  TriggerSample sample_at_cursor(const Trigger& trigger);
  std::vector<std::string> violated_at(const sim::World& world, std::size_t position,
                                       const Sequence<Finding>& findings) const;

  sim::Timeline timeline_;
  std::vector<Breakpoint> breakpoints_;
  std::vector<std::uint64_t> stopped_by_;
  std::vector<Pin> pins_;
  std::uint64_t next_pin_ = 1;
  bool in_lab_ = false;
  bool campaigns_alone_ = false;
  std::vector<WatchedInvariant> invariants_;
  std::uint64_t violations_ = 0;  // violated `always` invariants
  std::uint64_t timelines_ = 0;
  mutable ViolationLog ledger_;  // a cache, whose results depend only on the timeline
  Conditions conditions_;
  std::uint64_t next_break_ = 1;
  Nanos idle_;                          // see idle()
  std::optional<std::size_t> idle_at_;  // the timeline position at which idle_ is valid
  bool break_met_ = false;              // the last step hit a breakpoint
  // Maps a name to its branch and position.
  OrderedMap<std::string, std::pair<std::string, std::size_t>> marks_;
  std::optional<sim::BranchId> live_line_;
  // The live branch's responses, until take_responses().
  std::vector<client::ExternalClientResponse> external_responses_;
  std::optional<PosedQuestion> last_question_;  // the last question
  std::optional<sim::World> task_;              // the world in which the last task began
  std::string task_text_;
  OneOf<std::monostate, Answered, std::string> last_;  // the last call, or the last watch
  LookUp look_up_ = nullptr;
  void* whose_ = nullptr;
  BeforeAdopt before_adopt_ = nullptr;
  void* adopt_caller_ = nullptr;
  sim::ExternalNodeInterface programs_;
  // The address is never compared.
  mutable std::shared_ptr<ProgramTracer> tracer_;
  std::uint32_t model_ = server::kServerModel;

  // -- the current command
  Outcome outcome_;
  std::string line_;
  bool line_marked_ = false;
};

}  // namespace orrery::script
