// Tests that a term which is misspelled, or asked of the wrong subject, works or says what would be right.
#include <gmock/gmock.h>

#include "script/language/expression/term_suggestions.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

std::string print_error(TestConsole& console, const std::string& expression) {
  const auto command = parse_command_text("t.crank", "print " + expression);
  return command ? console.error("print " + expression) : command.error().detail;
}

TEST(TermMistakes, TheRevisionPropertyWorksOnBothMembersAndWatches) {
  TestConsole console = elected();
  console.run("watch a &\nput a 1\nput b 2\nsettle");
  EXPECT_EQ(console.run("print n3.revision\nprint leader.revision\nprint w1.revision"),
            "3\n3\n2\n");
  console.run("expect all m: m.revision == 3\nexpect n1.lead.revision == 3");
  console.run("crash n3");
  EXPECT_THAT(print_error(console, "n3.revision"), testing::HasSubstr("n3 is not up"));
}

TEST(TermMistakes, TheErrorForAWrongPropertySuggestsTheRightOneOrExplainsTheMismatch) {
  TestConsole console = elected();
  console.run("watch a &\nsettle");
  const std::pair<std::string, std::string> rows[] = {
      {"n1.commitIndex", "did you mean commit?"},
      {"n1.currentTerm", "did you mean term?"},
      {"n1.votedFor", "did you mean vote?"},
      {"n1.lastApplied", "did you mean applied?"},
      {"n1.compact_revision", "did you mean compacted?"},
      {"n1.state", "did you mean role?"},
      {"n1.leader", "did you mean lead?"},
      {"n1.trem", "did you mean term?"},
      {"n1.Term", "did you mean term?"},
      {"n1.color", "`help terms` lists them"},
      {"w1.group", "did you mean pool?"},
      {"w1.rev", "did you mean w1.revision?"},
      {"w1", "as in w1.events"},
      {"w1.term", "but w1 is a watch, whose properties are events, buffered"},
      {"c1.term", "but c1 is a client, whose properties are calls, answers"},
      {"c1.revision", "but c1 is a client"},
      {"n1.calls", "`calls` is a property of a client"},
      {"n1.events", "but n1 is a member"},
      {"leader.holds", "but leader is a member"},
      {"w9.events", "there is no watch w9"},
  };
  for (const auto& [expression, error] : rows) {
    EXPECT_THAT(print_error(console, expression), testing::HasSubstr(error)) << expression;
  }
}

TEST(TermMistakes, EveryTermIsSuggestedWhenTypedWithACapitalLetter) {
  for (const TermRow& row : term_table()) {
    std::string typed(row.name);
    typed[0] = static_cast<char>(typed[0] - 'a' + 'A');
    EXPECT_EQ(nearest_term(typed, Kind::None), &row) << typed;
  }
}

}  // namespace
}  // namespace orrery::script
