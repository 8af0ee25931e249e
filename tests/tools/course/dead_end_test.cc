// Holds the hints' verdict on a dead end against the grader, for every task of every lab.
#include "course/dead_end.h"

#include <array>
#include <random>
#include <span>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "course/grade.h"
#include "course/lab_catalog.h"
#include "script/console/syntax/parser.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

class HintsOfLab : public testing::TestWithParam<Lab> {
 protected:
  using Lines = std::vector<script::Command>;

  static script::Command parsed(const std::string& line) {
    return script::parse_command_text("", line).value();
  }

  static Lines reference_lines(const LabProgress& course) {
    const Part& part = course.parts()[course.part()];
    const auto all = commands_of(course.whole_script());
    Lines out;
    for (std::size_t at = part.lines.turn; at < part.lines.end; ++at) {
      if (holds_alternative<script::Ask>(all[at]->body) ||
          is_command(all[at]->body, {"goal", "reveal"}))
        continue;
      out.push_back(*all[at]);
    }
    return out;
  }

  static Lines random_fault(LabProgress& course, std::mt19937& random) {
    constexpr std::array kFaults{"crash", "partition", "freeze", "stop"};
    for (int tries = 0; tries < 20; ++tries) {
      const char* kind = kFaults.at(random() % kFaults.size());
      const auto fault =
          parsed(text("{} n{}", kind, 1 + random() % course.setup().world().member_count()));
      if (course.allows(fault)) return {fault};
    }
    return {};
  }

  std::size_t points(std::size_t part, Lines lines, std::span<const script::Command> more) {
    lines.insert(lines.end(), more.begin(), more.end());
    return grade_commands(starts_, part, lines).value().points;
  }

  void check_after(std::size_t part, Lines detour) {
    LabProgress course = starts_.of(part).value().course;
    const Lines solution = reference_lines(course);
    const std::size_t full = points(part, {}, solution);
    SCOPED_TRACE(text("part {} after {}", part + 1, script::to_text(detour.front().body)));
    bool works = false;
    for (std::size_t done = 0; done < solution.size() && !works; ++done)
      works = points(part, detour, std::span(solution).subspan(done)) == full;

    play_again(course, detour);
    const auto dead_end = find_dead_end(course);

    EXPECT_EQ(dead_end.has_value(), !works);
    ++cases_;
    if (!dead_end) return;
    ++dead_ends_;
    detour.push_back(parsed(dead_end->command()));
    EXPECT_EQ(points(part, detour, solution), full);
  }

  TaskStarts starts_{LabProgress::open(GetParam().folder).value()};
  int cases_ = 0;
  int dead_ends_ = 0;
};

TEST_P(HintsOfLab, SayToGoBackExactlyWhenTheSolutionFailsAndToWhereItWorks) {
  std::mt19937 random(static_cast<std::uint32_t>(GetParam().number));
  for (std::size_t part = 0; part < starts_.lab().parts().size(); ++part) {
    if (starts_.lab().parts()[part].task.goals().empty()) continue;
    LabProgress course = starts_.of(part).value().course;
    check_after(part, {parsed("run 1s")});
    if (const Lines fault = random_fault(course, random); !fault.empty()) check_after(part, fault);
  }
  RecordProperty("cases", cases_);
  RecordProperty("dead_ends", dead_ends_);
}

INSTANTIATE_TEST_SUITE_P(Labs, HintsOfLab, testing::ValuesIn(labs_in(ORRERY_SOURCE_DIR "/labs")),
                         [](const auto& lab) { return std::to_string(lab.param.number); });

}  // namespace
}  // namespace orrery::course
