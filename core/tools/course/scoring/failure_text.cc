#include "course/scoring/failure_text.h"

#include <vector>

#include "base/text.h"
#include "course/scoring/goal_facts.h"
#include "course/scoring/goal_text.h"
#include "script/console/show/unmet_goals.h"
#include "script/language/expression/evaluate.h"

namespace orrery::course {

namespace {

// Strips the location prefix ("story:12:1: "), which is of no use to the student.
std::string without_place(const std::string& detail, const std::string& file) {
  std::size_t end = 0;
  for (int i = 0; i < 3 && end != std::string::npos; ++i) end = detail.find(':', end + 1);
  return detail.starts_with(file) && end != std::string::npos ? detail.substr(end + 2) : detail;
}

// The line's condition, without any "eventually within 3s:" prefix.
script::Expression condition_of(const script::Command& command) {
  if (const auto* until = script::arguments_of(command.body, "until")) {
    return until->expression("CONDITION");
  }
  const auto* expect = script::arguments_of(command.body, "expect");
  if (expect == nullptr || !expect->has("ASSERTION")) return {};
  script::Expression assertion = expect->expression("ASSERTION");
  if (script::eventually_within(assertion)) assertion.nodes.pop_back();
  return assertion;
}

}  // namespace

std::string describe_unmet_goal(const script::Command& command, const std::string& error,
                                const script::Interpreter& run) {
  const script::Expression condition = condition_of(command);
  if (condition.empty()) return without_place(error, command.place.file) + ".";
  std::vector<std::string> goal_texts;
  std::vector<std::string> facts;
  for (const script::Expression& one : conditions_in(condition)) {
    const auto is_so = script::holds(one, run.terms(one));
    if (is_so && *is_so) continue;
    goal_texts.push_back(describe_goal(one));
    facts.push_back(facts_behind(one, run, run.monitor().violated(run.timeline(), one)));
  }
  return text("expected that {}, but that is not the case. {}", joined(goal_texts, " and "),
              joined(facts, " "));
}

}  // namespace orrery::course
