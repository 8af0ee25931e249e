// Moves the interpreter's cursor among positions and branches, and rebuilds its timeline.
#include "base/text.h"
#include "script/console/debugger/history_scan.h"
#include "script/console/interpreter.h"
#include "script/language/text/duration.h"

namespace orrery::script {

Result<void> Interpreter::go_to(std::size_t position) {
  const auto gone = timeline_.jump(position);
  if (!gone) return gone;
  on_cursor_moved();
  const std::size_t length = timeline_.branches()[timeline_.branch()].length();
  note(text("step {} of {}, the clock shows {}", position, length, clock_text(world().now())));
  return {};
}

Result<void> Interpreter::go_to(const std::string& branch, std::size_t position) {
  if (timeline_.branches()[timeline_.branch()].name != branch) {
    const auto switched = timeline_.switch_to(branch);
    if (!switched) return switched;
  }
  return go_to(position);
}

Result<void> Interpreter::switch_to(const std::string& branch) {
  const auto switched = timeline_.switch_to(branch);
  if (!switched) return switched;
  on_cursor_moved();
  note(text("branch {}, step {}", branch, timeline_.position()));
  return {};
}

Result<void> Interpreter::start_branch(const std::string& name) {
  const auto begun = timeline_.start_branch(name);
  if (!begun) return begun;
  note(text("a new branch: {}", timeline_.branches()[timeline_.branch()].name));
  return {};
}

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

Result<void> Interpreter::reconfigure(const sim::WorldConfig& config) {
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
  return {};
}

void Interpreter::extend(sim::Timeline with_more_branches) {
  timeline_ = std::move(with_more_branches);
  on_cursor_moved();
}

void Interpreter::take_faults(const sim::Timeline& timeline,
                              const std::vector<BranchOrigin>& origins) {
  Conditions conditions;
  for (sim::BranchId no = 0; no < origins.size(); ++no) {
    if (const Interpreter* run = origins[no].run)
      conditions.copy_branch(run->conditions_, run->timeline_, origins[no].branch, timeline, no);
  }
  conditions_ = std::move(conditions);
  const Interpreter* current = origins[timeline.branch()].run;
  if (current == nullptr) return;
  last_request_ = current->last_request_;
  idle_ = current->idle_;
  idle_at_ = current->idle_at_;
}

void Interpreter::revive_faults(const std::vector<BranchOrigin>& origins) {
  take_faults(timeline_, origins);
  conditions_.follow_cursor(timeline_);
}

void Interpreter::continue_as(sim::Timeline timeline, const std::vector<BranchOrigin>& origins) {
  std::vector<UserViolation> violations;
  for (sim::BranchId no = 0; no < origins.size(); ++no) {
    const Interpreter& run = *origins[no].run;
    for (const UserViolation& one : run.monitor_.violations_on(run.timeline_, origins[no].branch))
      violations.emplace_back(one).place = one.place.moved_to(timeline, no);
  }
  monitor_ = InvariantMonitor(origins[timeline.branch()].run->invariants(), std::move(violations));
  take_faults(timeline, origins);
  timeline_ = std::move(timeline);
  edition_ = ++timelines_;
  on_cursor_moved();
}

void Interpreter::on_cursor_moved() {
  conditions_.follow_cursor(timeline_);
  resample_breakpoints(*this);
  if (!invariants().empty()) monitor_.reevaluate(timeline_, tracer());
}

}  // namespace orrery::script
