// Implements `orrery rules`, which lists the safety rules that can be switched off, as text or JSON.
#include "base/text.h"
#include "cli/commands.h"
#include "cli/json/json_output.h"
#include "cli/print.h"
#include "script/rule_catalog/rule_catalog.h"

namespace orrery::cli {
namespace {

using server::SafetyRuleRow;

std::string rule_as_json(const SafetyRuleRow& row) {
  OrderedJson source = OrderedJson::array();
  for (const rule_catalog::RuleLocation& one : rule_catalog::source_lines_of(row.rule)) {
    source.push_back({{"file", one.file}, {"line", one.line}});
  }
  std::vector<std::string> story;
  for (const rule_catalog::StoryStep& step : rule_catalog::story_of(row.rule))
    story.push_back(step.sentence);
  return serialize({{"name", row.name},
                    {"area", row.area},
                    {"title", row.title},
                    {"consequence", row.consequence},
                    {"reference", row.reference},
                    {"invariant", row.invariant},
                    {"source", source},
                    {"story", story},
                    {"counterexample", rule_catalog::counterexample_of(row.rule)}}) +
         "\n";
}

std::string rule_as_text(const SafetyRuleRow& row) {
  std::string output = text("{}: {}\n    without it: {}\n    violates:   {}\n    reference:  {}\n",
                            row.name, row.title, row.consequence, row.invariant, row.reference);
  for (const rule_catalog::RuleLocation& one : rule_catalog::source_lines_of(row.rule)) {
    output += text("    source:     {}:{}\n", one.file, one.line);
  }
  return output;
}

std::string story_as_text(const SafetyRuleRow& row) {
  std::string output = "\nCounterexample (--script prints its commands):\n";
  std::size_t number = 0;
  for (const rule_catalog::StoryStep& step : rule_catalog::story_of(row.rule)) {
    output += text("    {}. {}\n", ++number, step.sentence);
  }
  return output;
}

int print_rule(const RulesOptions& options) {
  const auto rule = server::parse_safety_rule(options.name);
  if (!rule) return stopped(rule.error());
  const SafetyRuleRow& row = server::row_of(*rule);
  if (options.script) {
    out(rule_catalog::counterexample_of(*rule));
  } else {
    out(options.json ? rule_as_json(row) : rule_as_text(row) + story_as_text(row));
  }
  return kHolds;
}

}  // namespace

int safety_rules(const RulesOptions& options) {
  if (options.page) {
    out(rule_catalog::rules_page());
    return kHolds;
  }
  if (!options.name.empty()) return print_rule(options);
  if (options.script) {
    return stopped(
        {Errc::InvalidArgument, "--script needs a rule: orrery rules commit_own_term --script"});
  }
  std::string_view area;
  for (const SafetyRuleRow& row : server::safety_rule_table()) {
    if (!options.json && row.area != area)
      out(text("{}# {}\n", area.empty() ? "" : "\n", row.area));
    area = row.area;
    out(options.json ? rule_as_json(row) : rule_as_text(row));
  }
  return kHolds;
}

}  // namespace orrery::cli
