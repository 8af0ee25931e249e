// Tests what the console and the panels show of a Python program, which is started and traced for real.
#include <gtest/gtest.h>

#include "base/strings/split.h"
#include "gui/scene/queries/invariant_status.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/queries/program_lights.h"
#include "gui/scene/source/source_workspace.h"
#include "own_raft/node_runner/node_process_pool.h"
#include "platform/files.h"
#include "platform/sandbox/seccomp_filter.h"
#include "platform/temp_directory.h"
#include "tests/gui/scene/shown_run.h"

namespace orrery::scene {
namespace {

constexpr std::string_view kCountingNode = R"(import json, sys
class Node:
    def __init__(self, me):
        self.me, self.ticks, self.heard = me, 0, breakpoint() or {}
    def tick(self):
        self.ticks += 1
        if self.ticks == 3:
            print("third tick", file=sys.stderr)
        assert self.ticks < 6, "too many"
        return [{"save": {"ticks": self.ticks}}, {"send": {"type": "Tick", "count": self.ticks}, "to": "n2"}]
for line in sys.stdin:
    event, effects = json.loads(line), []
    if event["on"] == "start":
        node = Node(event["me"])
    elif event["on"] == "timer":
        effects = node.tick()
    else:
        node.heard[event["sender"]] = event["body"]["count"]
    if node.me == "n1":
        effects.append({"set": "tick", "ms": 10})
    print(json.dumps(effects + [{"show": {"nextIndex": node.ticks}}]), flush=True)
)";

class TracedProgram : public ::testing::Test {
 protected:
  void SetUp() override {
    if (!platform::why_not_sandboxed().empty()) GTEST_SKIP() << platform::why_not_sandboxed();
    ASSERT_TRUE(platform::write_file(path_, kCountingNode));
    interpreter().set_programs(pool_.programs());
    shown_.run(text("cluster 2 --program \"python3 {}\"", path_));
    shown_.run("run 45ms");
  }

  script::Interpreter& interpreter() { return shown_.console.interpreter; }

  Picture draw(std::string_view panel, Size viewport_size = {700, 600}) {
    return workspace_.draw(panel, interpreter(), 0, shown_.scene(viewport_size));
  }

  void click(std::string_view panel, std::string_view name) {
    const Picture picture = draw(panel);
    const Item* item = item_named(picture, name);
    ASSERT_NE(item, nullptr) << name << " in " << picture.text_twin();
    workspace_.apply(panel, item->view_action, interpreter(), 0);
    if (item->is_button) shown_.run(item->command);
  }

  void edit(std::string_view before, std::string_view after) {
    std::string code(kCountingNode);
    ASSERT_TRUE(platform::write_file(path_, code.replace(code.find(before), before.size(), after)));
  }

  // The sentence of the violation that the banner shows.
  std::string banner() {
    HashCache hashes;
    for (const CheckStatus& status : lights_of(interpreter(), hashes)) {
      if (status.state == CheckStatus::State::Broken && !status.invariant.empty())
        return status.sentence;
    }
    return {};
  }

  platform::TempDirectory folder_;
  std::string path_ = folder_.folder() + "/node.py";
  node_runner::NodeProcessPool pool_;
  ShownRun shown_{1};
  SourceWorkspace workspace_;
};

TEST_F(TracedProgram, TheProgramsViewListsEventsAndResponsesAtAnySize) {
  for (const Size size : {Size(240, 120), Size(350, 320), Size(1200, 700)})
    expect_legible(shown_.draw("programs", size), size);
  EXPECT_TRUE(names(shown_.draw("programs"), "event 2, received timer fires: tick, response "));
  EXPECT_TRUE(names(shown_.draw("programs"), "on disk: ticks 4"));
}

TEST_F(TracedProgram, ReportsItsFieldsWithoutAChangeAndWithoutChangingTheRun) {
  const Digest before = shown_.world().digest();

  EXPECT_EQ(shown_.run("show n2 variables"),
            "n2 effects: []\nn2 heard: {n1: 4}\nn2 me: n2\nn2 nextIndex: 0\nn2 ticks: 0\n");
  EXPECT_EQ(shown_.run("print n2.var_number(\"heard.n1\") + 1"), "5\n");
  EXPECT_EQ(shown_.console.error("print n1.var(\"tocks\")"),
            "t.crank:1:1: n1 has no variable \"tocks\"; `show n1 variables` lists them");
  EXPECT_EQ(shown_.world().digest(), before);
}

TEST_F(TracedProgram, StopsAtALineInBothDirectionsAndMarksWhatRan) {
  click("source", "8: ");
  shown_.run("reverse-continue");
  const std::size_t hit = shown_.timeline().position();

  EXPECT_EQ(shown_.run("print n1.var(\"ticks\")"), "\"3\"\n");
  EXPECT_TRUE(names(draw("source"), "self.ticks += 1; ran in this step"));
  EXPECT_TRUE(names(draw("source"), "self.ticks is 3"));
  EXPECT_FALSE(names(draw("source"), "[\"count\"]; ran"));
  EXPECT_EQ(source_link(interpreter()).text, "breakpoint: node.py:8");
  shown_.run("jump 0\ncontinue");
  EXPECT_EQ(shown_.timeline().position(), hit);
  EXPECT_EQ(shown_.console.error("break node.py:99"),
            "t.crank:1:1: node.py has no line 99; expected a number from 1 to 21");
}

TEST_F(TracedProgram, GoesToTheLastChangeOfANestedVariableAndShowsItsMessage) {
  shown_.run("run 6ms");
  click("variables", "heard; a click opens");
  click("variables", "n2 heard.n1");
  click("variables", "Go to last change");
  const std::string count(trimmed(shown_.run("print n2.var_number(\"heard.n1\")")));

  EXPECT_EQ(draw("event").subtitle, "Tick, n1 \u2192 n2");
  EXPECT_TRUE(names(draw("event"), "count " + count));
  click("event", "sent in step");
  // The message left only after the save before it was durable.
  EXPECT_EQ(draw("event").subtitle, "n1's timer tick");
  EXPECT_TRUE(names(draw("event"), "Tick {count: " + count + "}"));
  EXPECT_TRUE(names(draw("source"), "self.ticks += 1; ran in this step"));
}

TEST_F(TracedProgram, TheLastChangeOfAVariableOpensAtItsAssignment) {
  click("variables", "n1 ticks");
  click("variables", "Go to last change");

  const Picture source = draw("source");
  const Item* line = item_named(source, "; highlighted");
  ASSERT_NE(line, nullptr);
  EXPECT_NE(line->name.find("self.ticks += 1"), std::string::npos) << line->name;
}

TEST_F(TracedProgram, ADeadlockLinksToTheStepThatRanItsLine) {
  edit(R"(assert self.ticks < 6, "too many")",
       R"(if self.ticks == 4: return [{"fail": "deadlock: it waits", "at": "node.py:8"}])");
  shown_.run("rerun\nprevious-execution node.py:8");

  const std::string answer = shown_.run("why violation --details");
  EXPECT_NE(answer.find(text("First mistake, step {}:", shown_.timeline().position())),
            std::string::npos)
      << answer;
}

TEST_F(TracedProgram, ShowsOnlyItsOwnOutputAndSaves) {
  const std::string log = shown_.run("show server-log");

  EXPECT_TRUE(log.ends_with("third tick\n") && std::ranges::count(log, '\n') == 1) << log;
  EXPECT_EQ(shown_.run("show n1 disk"), "n1 ticks: 4\n");
  EXPECT_TRUE(names(shown_.draw("storage"), "n1 ticks: 4"));
  for (const char* panel : {"revisions", "watchers", "disk", "pages", "leases"}) {
    EXPECT_TRUE(names(shown_.draw(panel), "does not apply to your program")) << panel;
  }
}

TEST_F(TracedProgram, LeadsToTheLineOfACrash) {
  shown_.run("until n1.status == panicked within 1s");

  EXPECT_TRUE(shown_.world().member(1).panic_text().ends_with("too many (node.py:9)"));
  EXPECT_EQ(source_link(interpreter()).text, "node.py:9");
  EXPECT_TRUE(names(draw("variables"), "n1 ticks: 4 \u2192 6"));
  EXPECT_EQ(banner(), shown_.world().member(1).panic_text());
}

TEST_F(TracedProgram, AFailureIsNamedByItsKindAndNotCalledAPanic) {
  edit("        effects = node.tick()", R"(        effects = [{"fail": "deadlock: tick waits"}])");
  shown_.run("rerun");

  HashCache hashes;
  const std::vector<CheckStatus> lights = lights_of(interpreter(), hashes);
  const auto status = std::ranges::find(lights, "NobodyPanics", &CheckStatus::invariant);
  ASSERT_NE(status, lights.end());
  EXPECT_EQ(violation_sentence(*status, shown_.world()).text, "Your program failed: deadlock.");
  EXPECT_EQ(role_label(shown_.world().member(1)), "failed");
}

TEST_F(TracedProgram, TheFailureThatARunWasSavedForIsAViolationAtItsEnd) {
  EXPECT_EQ(banner(), "");
  sim::Timeline saved = shown_.timeline();
  saved.mark_last("# Progress: no member is the leader");
  interpreter().extend(saved);

  EXPECT_EQ(banner(), "no member is the leader");
  shown_.run("back");
  EXPECT_EQ(banner(), "");
}

TEST_F(TracedProgram, AfterARerunEachBranchShowsTheCodeThatRanOnIt) {
  ASSERT_TRUE(names(draw("source"), "self.ticks += 1"));
  edit("self.ticks += 1", "self.ticks += 1 + self.ticks // 3");

  shown_.run("rerun");

  EXPECT_TRUE(names(draw("source"), "self.ticks // 3"));
  shown_.run("switch main");
  for (const char* command : {"back", "jump 3"}) {
    shown_.run(command);
    EXPECT_TRUE(names(draw("source"), "self.ticks += 1"));
    EXPECT_FALSE(names(draw("source"), "self.ticks // 3"));
  }
}

TEST_F(TracedProgram, AMisnamedFieldOfShowGetsAHint) {
  EXPECT_FALSE(names(draw("variables"), "did you mean"));
  edit("nextIndex", "comit");

  shown_.run("rerun");

  EXPECT_TRUE(names(draw("variables"), "`comit` of `show`; did you mean `commit`?"));
  EXPECT_TRUE(shown_.run("show variables").ends_with("did you mean `commit`?\n"));
}

TEST_F(TracedProgram, ListsTheGoroutinesOfATraceAndOpensTheirLines) {
  const std::string waiter = R"({"name": "send", "state": "waits for mu", "at": "a.go:1"})";
  ASSERT_TRUE(platform::write_file(
      folder_.folder() + "/node.sh",
      R"(while read -r e; do echo '[{"trace": {"sources": {"a.go": "lock", "0.go": "x"}, )" +
          text(R"("goroutines": [{0}, {0}]}}}}]'; done)", waiter)));
  shown_.run(text("cluster 1 --program \"sh {}/node.sh\"", folder_.folder()));
  EXPECT_EQ(draw("source").subtitle, "0.go");

  click("goroutines", "n1: send \u00d72 waits for mu at a.go:1");

  EXPECT_EQ(draw("source").subtitle, "a.go");
}

TEST_F(TracedProgram, FallsBackToTheFieldsOfShowWhenItWasEdited) {
  ASSERT_TRUE(
      platform::write_file(path_, "import sys\nfor _ in sys.stdin: print([], flush=True)\n"));

  const std::string shown = shown_.run("show n1 variables");

  EXPECT_TRUE(shown.starts_with("n1 nextIndex: 4\nn1 cannot be traced")) << shown;
  EXPECT_TRUE(names(draw("source"), "If you edited the program"));
}

TEST_F(TracedProgram, ShowsItsSourceAlthoughItsFirstReplyDiffers) {
  edit("\"nextIndex\": node.ticks", "\"nextIndex\": node.ticks + 1");

  const Picture picture = draw("source");

  EXPECT_TRUE(names(picture, "use \"rerun\"")) << picture.text_twin();
  EXPECT_TRUE(picture.subtitle.ends_with("node.py")) << picture.text_twin();
}

TEST_F(TracedProgram, FitsEveryPanelAtEveryStep) {
  for (std::size_t at = shown_.timeline().position(); at > 0; --at) {
    shown_.run("back");
    for (const SourcePanelRow& panel : kSourcePanels) {
      for (const Size viewport_size : {Size(240, 120), Size(700, 500)}) {
        const Picture picture = draw(panel.name, viewport_size);
        const Rect whole = Rect(Point(), viewport_size).adjusted(-1, -1, 1, 1);
        for (const Shape& shape : picture.shapes) {
          ASSERT_TRUE(whole.contains(shape.at.bottom_right())) << panel.name << ": " << shape.text;
        }
      }
    }
  }
}

}  // namespace
}  // namespace orrery::scene
