#include "gui/browser/core/program_json.h"

#include "base/json.h"
#include "base/text.h"
#include "course/raft_grader/grade.h"

namespace orrery::browser {

Json program_grade(PageSession& /*session*/, const Json& question) {
  const int lab = question.at("lab").get<int>();
  const auto* stage = course::raft_grader::find_stage(lab);
  if (stage == nullptr) {
    return {{"error", text("lab {} does not grade a program; only labs 21 to 28 do", lab)}};
  }
  const auto grade =
      course::raft_grader::grade_program(*stage, question.at("command").get<std::string>());
  if (!grade) return {{"error", grade.error().detail}};
  Json lost = Json::array();
  for (const course::function_grader::LostRule& one : grade->lost) {
    if (one.why == course::raft_grader::kBlockedByProtocolError) continue;
    lost.push_back({{"name", one.name},
                    {"rule", one.title()},
                    {"points", one.points},
                    {"why", one.why},
                    {"run", one.run},
                    {"steps", one.presses}});
  }
  return {{"points", grade->points}, {"of", grade->max_points}, {"lost", std::move(lost)}};
}

}  // namespace orrery::browser
