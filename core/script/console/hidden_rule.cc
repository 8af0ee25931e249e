#include "script/console/hidden_rule.h"

#include <algorithm>
#include <cstddef>
#include <span>
#include <vector>

#include "base/text.h"
#include "script/console/debugger/step_trace.h"
#include "script/console/interpreter.h"

namespace orrery::script {

namespace {

// Adjusts an index into `all` so that it stays valid once the items that satisfy `is_ignored` are removed.
template <class Item, class Predicate>
void skip_ignored(std::size_t& index, const std::vector<Item>& all, Predicate is_ignored) {
  index -= static_cast<std::size_t>(std::ranges::count_if(std::span(all).first(index), is_ignored));
}

}  // namespace

bool hides_rules(const Interpreter& run) {
  return run.in_lab() && !run.timeline().config().omitted_rules.empty();
}

sim::Explanation as_shown(const Interpreter& run, sim::Explanation explanation) {
  if (!hides_rules(run)) return explanation;
  const auto is_ignored = [](const GuardRecord& guard) { return guard.ignored; };
  for (CallRecord& call : explanation.calls) {
    skip_ignored(call.guards_before, explanation.guards, is_ignored);
  }
  std::erase_if(explanation.guards, is_ignored);
  return explanation;
}

StepTrace as_shown(const Interpreter& run, StepTrace trace) {
  if (!hides_rules(run)) return trace;
  const auto is_ignored = [](const TracedLine& line) {
    return line.condition && line.condition->ignored;
  };
  skip_ignored(trace.first_work, trace.lines, is_ignored);
  std::erase_if(trace.lines, is_ignored);
  return trace;
}

}  // namespace orrery::script
