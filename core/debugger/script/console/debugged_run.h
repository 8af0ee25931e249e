// DebuggedRun is a timeline with all that the user has attached to it: breakpoints, pins, marks, invariants and waiting
// faults. It keeps them right when the cursor moves or the timeline is replaced. It takes no new steps and prints
// nothing; RunStepper does that.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "base/progress_callback.h"
#include "script/console/debugger/breakpoint_set.h"
#include "script/console/debugger/marks.h"
#include "script/console/debugger/pins.h"
#include "script/console/invariant_monitor.h"
#include "script/console/last_request.h"
#include "script/console/live_branch.h"
#include "script/console/show/world_terms.h"
#include "script/faults/conditional_faults.h"
#include "sim/external_node_interface.h"
#include "sim/timeline.h"

namespace orrery::debugger {
class SourceFile;
}  // namespace orrery::debugger

namespace orrery::trace {
class EventIndex;
}  // namespace orrery::trace

namespace orrery::script {

// What the user has set up on a run, apart from its steps.
struct DebuggerSetup {
  std::vector<TimelineMark> marks;
  std::vector<Breakpoint> breakpoints;
  std::vector<Pin> pins;
  std::vector<WatchedInvariant> invariants;
  std::vector<UserViolation> violations = {};
};

class DebuggedRun {
 public:
  DebuggedRun() = default;
  explicit DebuggedRun(sim::Timeline timeline);

  const sim::Timeline& timeline() const { return timeline_; }
  const sim::World& world() const { return timeline_.world(); }
  sim::World world_at(std::size_t position) { return timeline_.world_at(position); }

  // -- another timeline
  // Replaces the run, as `cluster` and `load` do. The old run's marks, breakpoints, pins and invariants go with it.
  void adopt(sim::Timeline timeline, DebuggerSetup setup = {});
  // Called at the start of adopt(), so that a caller can keep the old run. Copies of this object call it too.
  void set_before_adopt(std::function<void(const DebuggedRun& replaced)> before_adopt) {
    before_adopt_ = std::move(before_adopt);
  }
  // Replays every branch under another configuration, keeping the cursor, marks and breakpoints. The caller makes sure
  // that no recorded step depends on the difference.
  Result<void> reconfigure(const sim::WorldConfig& config);
  // Takes over a copy of the timeline to which branches were added, with its cursor. Marks and breakpoints stay.
  void extend(sim::Timeline with_more_branches);
  // A run with a branch that has the same steps as one of this run.
  struct BranchOrigin {
    const DebuggedRun* run = nullptr;  // null if there is none
    sim::BranchId branch = 0;
  };
  // Takes the pending faults of each branch from its origin. requires: one origin for each branch
  void revive_faults(const std::vector<BranchOrigin>& origins);
  // Goes on with another timeline, and with the faults and the invariants of its branches' origins, which may be this
  // run. Breakpoints, pins and marks stay. requires: every branch has an origin
  void continue_as(sim::Timeline timeline, const std::vector<BranchOrigin>& origins);
  // Changes with each new timeline, so that callers can invalidate what they cached about the old one.
  std::uint64_t timelines() const { return timelines_; }
  // Changes only with adopt(), and not when the same run gets another timeline.
  std::uint64_t adoptions() const { return adoptions_; }
  // Identifies the timeline. Unlike timelines(), it takes its old value again when an edit is undone.
  std::uint64_t edition() const { return edition_; }
  void set_edition(std::uint64_t edition) { edition_ = edition; }
  // What the last new timeline has kept of the one before it. Only an edit keeps any steps.
  const narration::KeptSteps& kept_steps() const { return kept_steps_; }

  // -- what is attached to the timeline
  BreakpointSet& breakpoint_set() { return breakpoints_; }
  const BreakpointSet& breakpoint_set() const { return breakpoints_; }
  const std::vector<Breakpoint>& breakpoints() const { return breakpoints_.all(); }
  PinSet& pins() { return pins_; }
  const PinSet& pins() const { return pins_; }
  MarkSet& marks() { return marks_; }
  const MarkSet& marks() const { return marks_; }
  InvariantMonitor& monitor() { return monitor_; }
  const InvariantMonitor& monitor() const { return monitor_; }
  const std::vector<WatchedInvariant>& invariants() const { return monitor_.user_invariants(); }
  Conditions& conditions() { return conditions_; }
  const Conditions& conditions() const { return conditions_; }
  LiveBranch& live() { return live_; }
  const LiveBranch& live() const { return live_; }
  LastRequest& last_request() { return last_request_; }
  const LastRequest& last_request() const { return last_request_; }
  // Only steps advance the clock, so time that passed without a step carries over to the next `run`.
  Nanos idle() const { return idle_at_ == timeline_.position() ? idle_ : Nanos(0); }
  void stay_idle(Nanos time) {
    idle_ = time;
    idle_at_ = timeline_.position();
  }

  // -- expressions and the built-in invariants, at the cursor
  // The context for evaluating an expression: the world and, if it asks for them, the violated invariants.
  WorldTerms terms(const Expression& asking) const {
    return monitor_.terms(timeline_, asking, tracer());
  }
  Report report(bool at_rest) { return monitor_.log().report(timeline_, at_rest); }
  Violations found_violations() { return monitor_.log().violations(timeline_); }
  // The number of steps that these three must check first.
  std::size_t steps_to_look_at() const { return monitor_.log().steps_to_look_at(timeline_); }
  // Checks those steps in advance. Returns false if the user has canceled.
  bool check_invariants() { return monitor_.log().catch_up(timeline_, progress_callback()); }
  // The index of requests and events, which is never null. It has read only as far as it was asked to.
  const std::shared_ptr<trace::EventIndex>& events() const;

  // -- the user's own code
  // Sets the launcher of the external programs that act as members (cluster --program).
  void set_programs(sim::ExternalNodeInterface programs) {
    programs_ = std::move(programs);
    tracer_.reset();
  }
  const sim::ExternalNodeInterface& programs() const { return programs_; }
  // Finds the variables and executed lines of those programs. It is a cache, which copies of this object share.
  ProgramTracer& tracer() const;
  // The file that is shown in place of a solution, or null (debugger/exercise_source.h).
  const std::shared_ptr<const debugger::SourceFile>& exercise_file() const {
    return exercise_file_;
  }
  void show_starter_code(std::string_view name, std::string_view text);

  // -- cancellation
  // Called every few actions of a command. Returning false cancels the command with a Budget error.
  using LookUp = std::function<bool()>;
  void set_look_up(LookUp look_up) { look_up_ = std::move(look_up); }
  // Wraps it for searches, which perform no action on the timeline but must be cancelable too.
  ProgressCallback progress_callback() {
    return {[this](std::uint64_t /*done*/, std::uint64_t /*all*/) { return may_go_on(); }};
  }

 protected:
  bool may_go_on() const { return !look_up_ || look_up_(); }
  // A caller that moves the cursor without a new step must call on_cursor_moved().
  sim::Timeline& edit_timeline() { return timeline_; }
  // Evaluates the breakpoints and the user's invariants at the new cursor, without stopping.
  void on_cursor_moved();

 private:
  // A copy of a run may go its own way, and its index would be costly to copy. So it begins without one.
  struct OwnEvents {
    OwnEvents() = default;
    OwnEvents(const OwnEvents& /*other*/) {}
    OwnEvents(OwnEvents&& other) noexcept = default;
    OwnEvents& operator=(const OwnEvents& other) { return *this = OwnEvents(other); }
    OwnEvents& operator=(OwnEvents&& other) noexcept = default;
    ~OwnEvents() = default;

    std::shared_ptr<trace::EventIndex> index;
  };

  void show_student_file();
  // Moves what has been read of the run to the timeline that replaces its own, and from `old` to the new monitor.
  void keep_readers(const sim::Timeline& edited, InvariantMonitor old);
  void take_faults(const sim::Timeline& timeline, const std::vector<BranchOrigin>& origins);

  sim::Timeline timeline_;
  std::uint64_t timelines_ = 0;
  std::uint64_t edition_ = 0;
  std::uint64_t adoptions_ = 0;
  BreakpointSet breakpoints_;
  PinSet pins_;
  MarkSet marks_;
  InvariantMonitor monitor_;
  mutable OwnEvents events_;
  narration::KeptSteps kept_steps_;
  Conditions conditions_;
  LiveBranch live_;
  LastRequest last_request_;
  Nanos idle_;
  std::optional<std::size_t> idle_at_;  // the timeline position at which idle_ is valid
  sim::ExternalNodeInterface programs_;
  mutable std::shared_ptr<ProgramTracer> tracer_;
  std::shared_ptr<const debugger::SourceFile> exercise_file_;
  LookUp look_up_;
  std::function<void(const DebuggedRun& replaced)> before_adopt_;
};

}  // namespace orrery::script
