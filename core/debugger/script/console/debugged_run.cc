#include "script/console/debugged_run.h"

#include <string>
#include <utility>

#include "script/console/debugger/exercise_source.h"
#include "script/console/debugger/history_scan.h"
#include "script/console/show/program_tracer.h"
#include "trace/event_index.h"

namespace orrery::script {

namespace {

Result<void> replay_branch(const sim::Timeline& recorded, sim::BranchId no, sim::Timeline& out) {
  const sim::Branch& branch = recorded.branches()[no];
  if (no != 0) {
    auto forked = out.switch_to(recorded.branches()[branch.parent].name)
                      .and_then([&] { return out.jump(branch.fork); })
                      .and_then([&] { return out.start_branch(branch.name); });
    if (!forked) return forked;
  }
  auto line = branch.commands.begin();
  for (std::size_t i = 0; i < branch.actions.size(); ++i) {
    for (; line != branch.commands.end() && line->at <= out.position(); ++line) {
      out.begin_command(line->line);
    }
    if (auto done = out.perform(branch.actions[i]); !done) return done;
  }
  return {};
}

}  // namespace

DebuggedRun::DebuggedRun(sim::Timeline timeline) : timeline_(std::move(timeline)) {
  show_student_file();
}

void DebuggedRun::adopt(sim::Timeline timeline, DebuggerSetup setup) {
  if (before_adopt_) before_adopt_(*this);
  timeline_ = std::move(timeline);
  edition_ = ++timelines_;
  ++adoptions_;
  show_student_file();
  live_ = {};
  conditions_.clear();
  last_request_ = {};
  marks_ = {};
  for (const TimelineMark& one : setup.marks) marks_.put(one);
  breakpoints_.replace_all(std::move(setup.breakpoints));
  pins_.replace_all(std::move(setup.pins));
  monitor_ = InvariantMonitor(std::move(setup.invariants), std::move(setup.violations));
  events_ = {};
  kept_steps_ = {};
  on_cursor_moved();
}

void DebuggedRun::show_starter_code(std::string_view name, std::string_view text) {
  if (debugger::linked_student_file() != nullptr) return;
  exercise_file_ = debugger::SourceFile::of_exercise("hand-out/" + std::string(name), text, false);
}

// The starter code stays for all the clusters of its lab, but a student's file only for as long as it runs.
void DebuggedRun::show_student_file() {
  if (const sim::StudentFunction* function = timeline_.config().function.get()) {
    exercise_file_ = debugger::SourceFile::of_exercise(function->file, function->source, true);
  } else if (debugger::linked_student_file() != nullptr) {
    exercise_file_ = debugger::linked_student_file();
  } else if (exercise_file_ != nullptr && exercise_file_->has_probes()) {
    exercise_file_.reset();
  }
}

ProgramTracer& DebuggedRun::tracer() const {
  if (!tracer_) tracer_ = std::make_shared<ProgramTracer>(programs_);
  tracer_->follow(timelines_, timeline_.branch());
  return *tracer_;
}

const std::shared_ptr<trace::EventIndex>& DebuggedRun::events() const {
  if (!events_.index) events_.index = std::make_shared<trace::EventIndex>();
  return events_.index;
}

Result<void> DebuggedRun::reconfigure(const sim::WorldConfig& config) {
  sim::Timeline replayed(config);
  for (sim::BranchId no = 0; no < timeline_.branches().size(); ++no) {
    if (auto done = replay_branch(timeline_, no, replayed); !done) return done;
  }
  auto returned = replayed.switch_to(timeline_.branches()[timeline_.branch()].name).and_then([&] {
    return replayed.jump(timeline_.position());
  });
  if (!returned) return returned;
  timeline_ = std::move(replayed);
  edition_ = ++timelines_;
  monitor_.log() = {};
  monitor_.server_log() = {};
  events_ = {};
  kept_steps_ = {};
  return {};
}

void DebuggedRun::extend(sim::Timeline with_more_branches) {
  timeline_ = std::move(with_more_branches);
  on_cursor_moved();
}

void DebuggedRun::take_faults(const sim::Timeline& timeline,
                              const std::vector<BranchOrigin>& origins) {
  Conditions conditions;
  for (sim::BranchId no = 0; no < origins.size(); ++no) {
    if (const DebuggedRun* run = origins[no].run)
      conditions.copy_branch(run->conditions_, run->timeline_, origins[no].branch, timeline, no);
  }
  conditions_ = std::move(conditions);
  const DebuggedRun* current = origins[timeline.branch()].run;
  if (current == nullptr) return;
  last_request_ = current->last_request_;
  idle_ = current->idle_;
  idle_at_ = current->idle_at_;
}

void DebuggedRun::revive_faults(const std::vector<BranchOrigin>& origins) {
  take_faults(timeline_, origins);
  conditions_.follow_cursor(timeline_);
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): its logs are moved from
void DebuggedRun::keep_readers(const sim::Timeline& edited, InvariantMonitor old) {
  kept_steps_ = narration::kept_steps(timeline_, edited);
  if (kept_steps_.count == 0) {
    events_ = {};
    return;
  }
  monitor_.log() = std::move(old.log());
  monitor_.log().move_to(edited, kept_steps_);
  monitor_.server_log() = std::move(old.server_log());
  monitor_.server_log().move_to(edited, kept_steps_);
  if (events_.index) events_.index->move_to(edited, kept_steps_);
}

void DebuggedRun::continue_as(sim::Timeline timeline, const std::vector<BranchOrigin>& origins) {
  std::vector<UserViolation> violations;
  for (sim::BranchId no = 0; no < origins.size(); ++no) {
    const DebuggedRun& run = *origins[no].run;
    for (const UserViolation& one : run.monitor_.violations_on(run.timeline_, origins[no].branch))
      violations.emplace_back(one).place = one.place.moved_to(timeline, no);
  }
  InvariantMonitor monitor(origins[timeline.branch()].run->invariants(), std::move(violations));
  keep_readers(timeline, std::exchange(monitor_, std::move(monitor)));
  take_faults(timeline, origins);
  timeline_ = std::move(timeline);
  edition_ = ++timelines_;
  on_cursor_moved();
}

void DebuggedRun::on_cursor_moved() {
  conditions_.follow_cursor(timeline_);
  resample_breakpoints(*this);
  if (!invariants().empty()) monitor_.reevaluate(timeline_, tracer());
}

}  // namespace orrery::script
