#include "course/raft_grader/check_reference.h"

#include <algorithm>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::course::raft_grader {
namespace {

constexpr std::string_view kCheckedBy = "# Checked by lab ";

std::optional<CheckReference> parse_check(std::string_view comment, std::uint32_t members) {
  const std::vector<std::string_view> fields =
      split_fields(comment.substr(kCheckedBy.size()), " ,");
  const Stage* stage = fields.size() == 4 ? find_stage(leading_number<int>(fields[0])) : nullptr;
  if (stage == nullptr) return std::nullopt;
  const auto rule = std::ranges::find(stage->rules, fields[1], &StageRule::name);
  const bool is_search = fields[2] == "search";
  const std::size_t index = leading_number<std::size_t>(fields[3]) - 1;
  const bool fits =
      is_search ? index < stage->searches.size() && stage->searches[index].plan.members == members
                : index < stage->scenarios.size() && stage->scenarios[index].members == members;
  if (rule == stage->rules.end() || !fits) return std::nullopt;
  return CheckReference{stage, rule->name, is_search, index};
}

}  // namespace

std::string to_comment(const CheckReference& check) {
  return text("{}{}, {}, {} {}", kCheckedBy, check.stage->lab, check.rule,
              check.is_search ? "search" : "scenario", check.index + 1);
}

std::optional<CheckReference> recorded_check(const sim::Timeline& run) {
  const sim::Branch& branch = run.branches()[run.branch()];
  for (const sim::CommandMark& mark : branch.commands) {
    if (mark.at + 1 == branch.length() && mark.line.starts_with(kCheckedBy))
      return parse_check(mark.line, run.config().members);
  }
  return std::nullopt;
}

}  // namespace orrery::course::raft_grader
