// Implements the live branch. External clients always act at its tip, wherever the cursor is.
#include <utility>

#include "base/assert.h"
#include "script/console/interpreter.h"

namespace orrery::script {

Result<void> Interpreter::begin_live_line() {
  if (!timeline_.at_tip()) {
    const auto forked = timeline_.start_branch("");
    if (!forked) return forked;
  }
  live_line_ = timeline_.branch();
  external_responses_.clear();
  return {};
}

void Interpreter::end_live_line() {
  live_line_.reset();
  external_responses_.clear();
}

sim::World Interpreter::live_world() const {
  check(live_line_.has_value(), "there is a live line");
  const sim::Branch& live = timeline_.branches()[*live_line_];
  if (timeline_.branch() == *live_line_ && timeline_.at_tip()) return world();
  sim::Timeline copy = timeline_;
  check(copy.switch_to(live.name).has_value(), "the live line is a branch");
  return copy.world();
}

Outcome Interpreter::let_in(const sim::Action& action, std::string line) {
  check(live_line_.has_value(), "there is a live line");
  outcome_ = {};
  break_met_ = false;
  begin_line(std::move(line));
  const bool is_there = timeline_.branch() == *live_line_ && timeline_.at_tip();
  const std::string here = timeline_.branches()[timeline_.branch()].name;
  const std::size_t position = timeline_.position();
  if (!is_there) {
    const std::string& live = timeline_.branches()[*live_line_].name;
    check(timeline_.switch_to(live).has_value(), "the live line is a branch");
    relight();
  }
  const auto done = perform(action);
  if (!is_there) {
    check(timeline_.switch_to(here) && timeline_.jump(position),
          "the cursor's place is still there");
    relight();
  }
  return take_outcome(done);
}

std::vector<client::ExternalClientResponse> Interpreter::take_responses() {
  return std::exchange(external_responses_, {});
}

}  // namespace orrery::script
