// Compiles and runs the examples of docs/contributing/extending.md, each in the namespace that it is written for.
#include <set>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "gui/scene/base/row_list.h"
#include "platform/files.h"
#include "session/add_ons.h"
#include "session/file_session.h"
#include "tests/gui/scene/shown_run.h"
#include "why/question/subjects.h"
#include "why/question/world_facts.h"

namespace orrery::script {
namespace {

constexpr int kExamplesOnThePage =
#include "extending_count.inc"
    ;
static_assert(kExamplesOnThePage == 5, "each example needs a test here");

#include "extending_1.inc"

TEST(Extending, TheCommandRewindsAndReportsItsMove) {
  TestConsole console = elected();
  const std::size_t before = console.interpreter.timeline().position();
  PlainCommand command{.row = &kRewindRow, .arguments = {}};
  command.arguments.set("N", "25");

  const Outcome outcome = console.interpreter.execute({.place = {}, .body = command});

  EXPECT_FALSE(outcome.error);
  EXPECT_EQ(outcome.move, CursorMove::Travel);
  EXPECT_EQ(console.interpreter.timeline().position(), before * 3 / 4);
}

}  // namespace
}  // namespace orrery::script

namespace orrery::scene {
namespace {

#include "extending_2.inc"

TEST(Extending, TheViewHasARowForEachMember) {
  ShownRun shown;
  shown.run("crash n2");

  std::vector<std::string> written;
  const Picture picture = draw_terms(shown.scene());
  written.reserve(picture.shapes.size());
  for (const Shape& shape : picture.shapes) written.push_back(shape.text);

  EXPECT_THAT(written, ::testing::IsSupersetOf({"n1", "n2", "n3", "down"}));
}

}  // namespace
}  // namespace orrery::scene

namespace orrery::explain {
namespace {

#include "extending_3.inc"

TEST(Extending, TheQuestionFindsTheStepThatBeganTheTerm) {
  script::TestConsole console = script::elected();
  const auto term_at = [&](std::size_t step) {
    return console.interpreter.world_at(step).member(1).running().raft.term();
  };
  // The page's topic is not among TopicKinds.
  Slice slice(console.interpreter.timeline(), MemberStateTopic{1});

  ASSERT_TRUE(ask_about(slice, TermTopic{1}));

  const WhyQuestion question = slice.take_question();
  EXPECT_THAT(question.text, ::testing::StartsWith("Why is n1 in term "));
  EXPECT_LT(term_at(question.position - 1), term_at(question.position));
}

}  // namespace
}  // namespace orrery::explain

namespace orrery::course {
namespace {

#include "extending_4.inc"

TEST(Extending, TheAddOnOpensItsTypeOfFile) {
  const std::string file = ::testing::TempDir() + "orrery-extending.notes";
  ASSERT_TRUE(platform::write_file(file, "a note\n"));
  FileSession session;
  session.grant(Capabilities::of_user());
  const std::string line = "open " + script::word_text(file);

  const script::Outcome outcome = session.execute(*script::parse_command_text("", line), line);

  EXPECT_EQ(script::output_of(outcome), "a note\n");
}

}  // namespace
}  // namespace orrery::course

namespace orrery {
namespace {

struct LeaseTableOfThePage {
  std::set<int> leases_;

  Result<void> require(int id) const {
#include "extending_5.inc"
    return {};
  }
};

TEST(Extending, TheMarkedConditionRefusesAMissingLease) {
  EXPECT_TRUE(LeaseTableOfThePage{{1}}.require(1));
  EXPECT_FALSE(LeaseTableOfThePage{{1}}.require(2));
}

}  // namespace
}  // namespace orrery
