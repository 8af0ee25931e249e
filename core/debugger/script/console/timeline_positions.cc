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
  return {};
}

void Interpreter::extend(sim::Timeline with_more_branches) {
  timeline_ = std::move(with_more_branches);
  on_cursor_moved();
}

void Interpreter::continue_as(const Interpreter& played, sim::Timeline timeline) {
  timeline_ = std::move(timeline);
  edition_ = ++timelines_;
  conditions_ = played.conditions_;
  if (played.timeline_.branches().size() == 1) conditions_.move_to(timeline_);
  last_request_ = played.last_request_;
  idle_ = played.idle_;
  idle_at_ = played.idle_at_;
  std::vector<WatchedInvariant> invariants = monitor_.user_invariants();
  for (WatchedInvariant& one : invariants) {
    one.broken_at.reset();
    one.added_at = timeline_.position();
  }
  monitor_ = InvariantMonitor(std::move(invariants));
  on_cursor_moved();
}

void Interpreter::return_to(const Interpreter& earlier) {
  continue_as(earlier, earlier.timeline_);
  marks() = earlier.marks();
  edition_ = earlier.edition_;
}

void Interpreter::on_cursor_moved() {
  conditions_.follow_cursor(timeline_);
  resample_breakpoints(*this);
  if (!invariants().empty()) monitor_.reevaluate(timeline_, tracer());
}

}  // namespace orrery::script
