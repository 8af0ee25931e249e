// Tests that the variables of a line are current, that containers open, and that `print` takes a field path.
#include "debugger/lines/line_variables.h"

#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "debugger/lines/line_debugger.h"
#include "debugger/source/source_lookup.h"
#include "script/console/debugger/line_session.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

using testing::HasSubstr;

std::string line_containing(std::string_view file, std::string_view code) {
  const auto lines = debugger::find_place(file)->file->lines();
  const auto found = std::ranges::find_if(
      lines, [&](std::string_view line) { return has(std::string(line), code); });
  return text("{}:{}", file, found - lines.begin() + 1);
}

TestConsole stopped_at_commit() {
  TestConsole console = elected();
  console.run(
      text("break {}\nput a 1 &\ncontinue", line_containing("replication.cc", "commit_to(on_")));
  return console;
}

TEST(LineVariables, PrintTakesAFieldPathAndSaysWhatWouldBeRight) {
  TestConsole console = stopped_at_commit();
  EXPECT_EQ(console.run("print raft.term"), console.run("print leader.term"));
  EXPECT_EQ(console.run("print raft.log.committed"), console.run("print leader.commit"));
  EXPECT_EQ(console.run("print progress[n2].next"), "6\n");
  EXPECT_THAT(console.run("print progress"), HasSubstr("progress[n3] = match "));
  EXPECT_THAT(console.error("print progress[n4]"),
              HasSubstr("progress has no \"n4\"; it has n1, n2, n3"));
  EXPECT_THAT(console.error("print key"), HasSubstr("did you mean keys?"));
  EXPECT_THAT(console.error("print key"), HasSubstr("of maybe_commit are: raft, progress"));
}

TEST(LineVariables, AViewShowsWhatAFunctionWithoutProbesWroteThroughIt) {
  const TestConsole console = stopped_at_commit();
  debugger::LineDebugger debugger(step_to_debug(console.interpreter));
  const debugger::SourcePlace place =
      *debugger::find_place(line_containing("majority.cc", "ranges::sort("));
  std::vector<std::string> changes;
  for (debugger::StopIndex stop = 0; stop < debugger.trace().stops().size(); ++stop) {
    if (debugger.trace().place_of(stop) != place) continue;
    debugger.move_to(stop);
    const debugger::ShownValue indexes = debugger.variable_at("acked").value();
    changes.push_back(indexes.was + " to " + summary_of(indexes));
  }
  EXPECT_THAT(changes, testing::Contains(testing::MatchesRegex(".5, [45], [45]. to .4, 5, 5.")));
}

TEST(LineVariables, ALongListIsReadPageByPage) {
  TestConsole console;
  console.run("cluster 1\nsettle election");
  for (int i = 100; i < 210; ++i) console.run(text("put k{} v", i));
  console.run(text("watch k l &\nsettle\nbreak {}\ndel k l &\ncontinue",
                   line_containing("watch/store.cc", "for (const Event& event")));
  const debugger::LineDebugger debugger(step_to_debug(console.interpreter));
  const auto unread = [&](const std::set<std::string>& folds) {
    const std::vector<debugger::ShownValue> values = debugger.variables(folds);
    const auto events = std::ranges::find(values, "events", &debugger::ShownValue::name);
    return events == values.end() ? SIZE_MAX : events->unread;
  };
  EXPECT_EQ(unread({"events"}), 10U);
  EXPECT_EQ(unread({"events", debugger::next_page_fold("events", {})}), 0U);
  EXPECT_EQ(console.run("print events[109].kv.key"), "\"k209\"\n");
}

TEST(LineVariables, TextThatIsNotAsciiStaysText) {
  const TestConsole console = elected();
  debugger::ValueNamer names(console.interpreter.world(), console.interpreter.world(), 1);
  const auto shown = [&](const std::string& bytes, std::size_t kept) {
    return names
        .shown({.shape = probes::ValueCopy::Shape::Bytes,
                .number = std::ssize(bytes),
                .bytes = bytes.substr(0, kept)})
        ->text;
  };
  EXPECT_EQ(shown("\u57ce\u5e02 caf\u00e9", 48), "\"\u57ce\u5e02 caf\u00e9\"");
  EXPECT_EQ(shown("\u57ce\u5e02", 5), "\"\u57ce\u2026\"");
  EXPECT_EQ(shown("\x1b[2J", 48), "\"\\x1b[2J\"");
  EXPECT_EQ(shown("\xff\xfe", 48), "2 bytes");
}

TEST(LineVariables, ABreakpointInAFunctionWithoutProbesSaysThatItCannotFire) {
  const debugger::SourceFile file("a.cc",
                                  "void f() {\n  DBG(1)\n  g();\n}\nvoid h() {\n  g();\n}\n", true);
  EXPECT_TRUE(site_of(debugger::SourcePlace{&file, 6}));
  const auto site = site_of(debugger::SourcePlace{&file, 3});
  ASSERT_FALSE(site);
  EXPECT_THAT(site.error().detail,
              HasSubstr("cannot fire: f has no probes, because the macro DBG"));
}

}  // namespace
}  // namespace orrery::script
