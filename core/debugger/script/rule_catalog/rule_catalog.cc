#include "script/rule_catalog/rule_catalog.h"

#include <algorithm>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/rule_catalog/embedded_rules.h"

namespace orrery::rule_catalog {
namespace {

std::string_view script_of(SafetyRule rule) {
  const auto scripts = embedded_scripts();
  const auto found = std::ranges::find(scripts, server::row_of(rule).name, &EmbeddedScript::name);
  return found == scripts.end() ? std::string_view() : found->text;
}

// Where the line's comment starts, or its end.
std::size_t comment_start(std::string_view line) {
  return line.starts_with('#') ? 0 : std::min(line.find(" # "), line.size());
}

std::string with_rule_on(std::string_view script, std::string_view name) {
  const std::string flag = text(" --without {}", name);
  const std::string command = text("rule {} off", name);
  std::string out;
  for (const std::string_view whole : lines_in(script)) {
    std::string line(trimmed(whole.substr(0, comment_start(whole))));
    if (line.empty() || line.starts_with(command)) continue;
    if (const std::size_t at = line.find(flag); at != std::string::npos) {
      line.erase(at, line.find(' ', at + flag.size()) - at);
    }
    const std::vector<std::string_view> words = split_fields(line, " (");
    const bool expects_violation =
        words.size() > 1 && words[0] == "expect" && words[1] == "violations";
    out += expects_violation ? "expect violations == 0" : line;
    out += '\n';
  }
  return out;
}

}  // namespace

std::vector<RuleLocation> source_lines_of(SafetyRule rule) {
  std::vector<RuleLocation> out;
  for (const EmbeddedLine& one : embedded_lines()) {
    if (one.rule == rule) out.push_back(one.where);
  }
  return out;
}

std::string counterexample_of(SafetyRule rule, RuleState state) {
  if (state == RuleState::Off) return std::string(script_of(rule));
  return with_rule_on(script_of(rule), server::row_of(rule).name);
}

std::vector<StoryStep> story_of(SafetyRule rule) {
  std::vector<StoryStep> out;
  std::size_t number = 0;
  for (const std::string_view line : lines_in(script_of(rule))) {
    ++number;
    const std::string_view comment = trimmed(line.substr(comment_start(line)));
    const std::string label = text("# {}. ", out.size() + 1);
    if (comment.starts_with(label)) {
      out.push_back({std::string(comment.substr(label.size())), number, number});
    } else if (!out.empty()) {
      out.back().last_line = number;
    }
  }
  return out;
}

}  // namespace orrery::rule_catalog
