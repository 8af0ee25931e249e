// Tests lab 29, in which a student's ID chooses a hidden safety rule: its grading, and that no display names the rule.
#include <array>
#include <string>
#include <string_view>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "compat/safety_rule_table.h"
#include "course/grade.h"
#include "course/script_output_format.h"
#include "script/console/syntax/parser.h"
#include "script/labs/hidden_rule.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr std::string_view kMissingRuleLab = ORRERY_SOURCE_DIR "/labs/29-missing-rule";
constexpr std::size_t kHiddenPart = 2;
constexpr std::size_t kNamingPart = 3;

struct PoolRule {
  const char* name;
  const char* student;  // an ID that gets this rule
  const char* choice;   // a phrase that only the right choice contains
};

constexpr std::array kRulePool{
    PoolRule{"one_vote_per_term", "anna", "per term"},
    PoolRule{"persist_vote", "kim", "Save the vote"},
    PoolRule{"election_restriction", "omar", "up-to-date"},
    PoolRule{"truncate_conflicts", "ben", "conflict"},
    PoolRule{"fsync_before_reply", "carla", "Fsync"},
    PoolRule{"reply_after_apply", "gita", "its OK"},
    PoolRule{"read_waits_for_apply", "lea", "read index"},
    PoolRule{"skip_applied_entries", "dan", "Skip"},
};

// Returns all that the line prints, including its error.
std::string printed_by(LabProgress& course, const std::string& line) {
  const auto command = script::parse_command_text("", line);
  if (!command) ADD_FAILURE() << command.error().detail;
  const script::Outcome outcome = course.session().execute(command.value(), line);
  return narrate(outcome, OutputFormat()) + (outcome.error ? outcome.error->detail : "");
}

std::vector<std::string> solution_lines(const LabProgress& course, std::size_t part) {
  const ScriptPlayer play = ScriptPlayer::open(course.file(), course.variation()).value();
  const auto commands = commands_of(play.script());
  std::vector<std::string> out;
  for (std::size_t at = course.parts()[part].lines.turn; at < course.parts()[part].lines.end;
       ++at) {
    if (!is_command(commands[at]->body, {"goal"}))
      out.push_back(script::to_text(commands[at]->body));
  }
  return out;
}

// Returns the reference solution of every part, with the right answer or the given choice in the last one.
LabRecord solved_with(LabProgress course, std::size_t named_choice) {
  LabRecord record;
  for (std::size_t part = 0; part < course.parts().size(); ++part) {
    record.begin(part, course.worlds(), course.edition());
    EXPECT_TRUE(course.begin(part, [&](const LabScene& scene) {
      const auto* ask = get_if<script::Ask>(&scene.outcome.demand);
      if (ask == nullptr) return;
      record.add(text("answer {}", part == kNamingPart ? named_choice : ask->right));
    }));
    for (const std::string& line : solution_lines(course, part)) record.add(line);
  }
  return record;
}

class MissingRule : public testing::TestWithParam<PoolRule> {
 protected:
  LabProgress course_ = LabProgress::open(kMissingRuleLab, GetParam().student).value();
};

TEST_P(MissingRule, FullPointsRequireNamingTheSafetyRuleThatIsOff) {
  ASSERT_TRUE(course_.begin(kHiddenPart, [](const LabScene&) {}));
  const auto rule = server::parse_safety_rule(GetParam().name);
  ASSERT_TRUE(course_.session().interpreter().world().ever_omitted_rules().has(rule.value()));
  script::Ask question;
  ASSERT_TRUE(course_.begin(kNamingPart, [&](const LabScene& scene) {
    if (const auto* ask = get_if<script::Ask>(&scene.outcome.demand)) question = *ask;
  }));
  ASSERT_EQ(question.choices.size(), kRulePool.size());
  EXPECT_THAT(question.choices.at(question.right - 1), HasSubstr(GetParam().choice));

  const Grade right = grade(course_, solved_with(course_, question.right)).value();
  EXPECT_EQ(right.points(), right.max_points());
  const std::size_t other = question.right % kRulePool.size() + 1;
  const Grade incorrect = grade(course_, solved_with(course_, other)).value();
  EXPECT_EQ(incorrect.parts[kNamingPart].points, 0U);
  EXPECT_EQ(incorrect.points() + right.parts[kNamingPart].max_points, right.max_points());
}

TEST_P(MissingRule, NoOutputRevealsWhichSafetyRuleIsOff) {
  std::string seen;
  ASSERT_TRUE(course_.begin(
      kHiddenPart, [&](const LabScene& scene) { seen += narrate(scene, OutputFormat()); }));
  EXPECT_THAT(printed_by(course_, "show violations"), HasSubstr("no invariant is violated"));
  EXPECT_THAT(printed_by(course_, "rule commit_quorum on"),
              HasSubstr("cannot be turned on or off in this lab"));
  for (const std::string& line : solution_lines(course_, kHiddenPart)) {
    seen += printed_by(course_, line);
  }
  for (const char* line : {"show", "show n1", "show story 500", "show violations", "diff 100"}) {
    seen += printed_by(course_, line);
  }
  EXPECT_THAT(seen, Not(HasSubstr(GetParam().name)));
}

INSTANTIATE_TEST_SUITE_P(Pool, MissingRule, testing::ValuesIn(kRulePool),
                         [](const auto& one) { return std::string(one.param.name); });

// A condition and an action are traced differently, so one rule of each kind is tried.
TEST(HiddenRule, TheWhyCommandMentionsADisabledSafetyRuleOnlyIfItIsNotHidden) {
  for (const std::string rule : {"skip_applied_entries", "commit_quorum"}) {
    for (const bool is_hidden : {true, false}) {
      LabProgress course = LabProgress::open(kMissingRuleLab).value();
      ASSERT_TRUE(course.begin(0, [](const LabScene&) {}));
      printed_by(course, is_hidden ? "cluster 1 --without " + rule : "cluster 1");
      if (!is_hidden) printed_by(course, text("rule {} off", rule));
      for (const char* line : {"put x 1", "run 200ms", "crash n1", "restart n1"}) {
        printed_by(course, line);
      }
      std::string why;
      for (int step = 0; step < 60; ++step) {
        printed_by(course, "step");
        why += printed_by(course, "why");
      }
      EXPECT_EQ(why.find("the rule is off") == std::string::npos, is_hidden) << rule;
    }
  }
}

}  // namespace
}  // namespace orrery::course
