// Tests `orrery rerun` and `orrery debug` on small programs that vote twice in a term.
#include <cstdlib>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "cli/own_raft/handler_line.h"
#include "platform/files.h"
#include "platform/temp_directory.h"

namespace orrery {
namespace {

using testing::HasSubstr;
using testing::Not;

// n1 and n2 stand for election at the same moment, and n3 never does.
constexpr std::string_view kPythonVoter = R"(import json, sys

def on_start(event):
    global me, role, term, vote
    me, role, term, vote = event["me"], "follower", 0, None
    return [] if me == "n3" else [{"set": "election", "ms": 100}]

def on_timer(event):
    global role, term, vote
    role, term, vote = "candidate", term + 1, me
    return [{"send": {"type": "ask", "term": term}, "to": "n3"}]

def on_ask(event):
    global term, vote
    term, vote = event["body"]["term"], event["sender"]
    return [{"send": {"type": "yes"}, "to": vote}]

def on_yes(event):
    global role
    role = "leader"
    return []

for line in sys.stdin:
    event = json.loads(line)
    effects = globals()["on_" + event.get("body", {}).get("type", event["on"])](event)
    print(json.dumps(effects + [{"show": {"role": role, "term": term}}]), flush=True)
)";

class OwnRaftRun : public testing::Test {
 protected:
  struct Ended {
    int status = 0;
    std::string printed;
  };

  void SetUp() override {
    write("node.py", std::string(kPythonVoter));
    write("vote.crank", "cluster 3 --program \"python3 node.py\"\nrun 500ms\n");
    shell(text("'{}' play --trust vote.crank --save run.orrery", ORRERY_PROGRAM));
    ASSERT_THAT(orrery("replay run.orrery --checks").printed, HasSubstr("Election Safety"));
  }

  void write(const std::string& name, const std::string& bytes) const {
    ASSERT_TRUE(platform::write_file(folder_.folder() + "/" + name, bytes, {.is_synced = false}));
  }

  std::string read(const std::string& name) const {
    return platform::read_file(folder_.folder() + "/" + name).value_or("");
  }

  void edit(const std::string& before, const std::string& after) const {
    std::string source = read("node.py");
    ASSERT_THAT(source, HasSubstr(before));
    write("node.py", source.replace(source.find(before), before.size(), after));
  }

  Ended shell(const std::string& line, const std::string& input = "") const {
    write("typed", input);
    const int status = std::system(  // NOLINT: the test's own command line
        text("cd '{0}' && export XDG_DATA_HOME='{0}' && ({1}) <typed >printed 2>&1",
             folder_.folder(), line)
            .c_str());
    return {.status = WEXITSTATUS(status), .printed = read("printed")};
  }

  Ended orrery(const std::string& arguments, const std::string& input = "") const {
    return shell(text("'{}' {}", ORRERY_PROGRAM, arguments), input);
  }

  bool has(const std::string& tool) const { return shell("command -v " + tool).status == 0; }

  void refuse_second_votes() const {
    edit("    term, vote = event[", "    if vote: return []\n    term, vote = event[");
  }

  // The step at which n3 answers its second request for a vote.
  std::string second_vote_step() const {
    refuse_second_votes();
    const std::string report = orrery("rerun run.orrery").printed;
    write("node.py", std::string(kPythonVoter));
    const std::size_t at = report.find("step ", report.find("\nFirst ")) + 5;
    return report.substr(at, report.find(',', at) - at);
  }

 private:
  platform::TempDirectory folder_;
};

TEST_F(OwnRaftRun, RerunOfAnUnchangedProgramStillViolatesAndAddsNoBranch) {
  const Ended ended = orrery("rerun run.orrery --save both.orrery");
  EXPECT_EQ(ended.status, 1);
  EXPECT_THAT(ended.printed, HasSubstr("still violates Election Safety"));
  EXPECT_THAT(ended.printed, HasSubstr("exactly the recorded replies"));
  EXPECT_THAT(read("both.orrery"), Not(HasSubstr("edit-1")));
}

TEST_F(OwnRaftRun, RerunAfterTheFixNamesTheFirstDifferenceAndKeepsBothRuns) {
  refuse_second_votes();
  const Ended ended = orrery("rerun run.orrery --save both.orrery");
  EXPECT_EQ(ended.status, 0);
  EXPECT_THAT(ended.printed, HasSubstr("no longer fails. Before, it violated Election Safety"));
  EXPECT_THAT(ended.printed,
              HasSubstr("n3 gets ask from n1. Before: sends yes to n1. Now: nothing."));
  EXPECT_THAT(ended.printed, HasSubstr("does not prove the fix"));
  EXPECT_THAT(orrery("replay both.orrery --checks").printed, HasSubstr("All 2 branches match"));
}

TEST_F(OwnRaftRun, AnEditThatMissesTheBugDoesNotHideTheViolation) {
  const std::string reply = R"([{"send": {"type": "yes"}, "to": vote}])";
  for (const std::string& changed :
       {std::string(R"([{"send": {"type": "yes", "term": term}, "to": vote}])"),
        R"([{"save": {"vote": vote}}] + )" + reply, R"([{"set": "other", "ms": None}] + )" + reply,
        "2 * " + reply}) {
    write("node.py", std::string(kPythonVoter));
    edit(reply, changed);
    const Ended ended = orrery("rerun run.orrery");
    EXPECT_EQ(ended.status, 1) << changed;
    EXPECT_THAT(ended.printed, HasSubstr("still violates Election Safety")) << changed;
    EXPECT_THAT(ended.printed, HasSubstr("First difference")) << changed;
  }
}

TEST_F(OwnRaftRun, AnAddedPrintGivesABranchWithTheNewOutput) {
  edit("    role = \"leader\"",
       "    print('I lead', file=sys.stderr, flush=True)\n    role = \"leader\"");
  EXPECT_THAT(orrery("rerun run.orrery --save both.orrery").printed,
              HasSubstr("Only the program's output or line numbers differ"));
  EXPECT_THAT(read("both.orrery"), HasSubstr("I lead"));
}

TEST_F(OwnRaftRun, LinesThatOnlyMovedAreNoDifference) {
  edit("    role = \"leader\"\n    return []",
       "    place = f'node.py:{sys._getframe().f_lineno}'\n"
       "    return [{'fail': f'deadlock: waits at {place} for 8 s', 'at': place}]");
  orrery("play --trust vote.crank --save run.orrery");
  edit("import json", "# A comment.\nimport json");

  const std::string report = orrery("rerun run.orrery").printed;

  EXPECT_THAT(report, testing::ContainsRegex("still fails.*waits at node.py:21"));
  EXPECT_THAT(report, Not(HasSubstr("First difference")));
  edit("for 8 s", "for 9 s");
  EXPECT_THAT(orrery("rerun run.orrery").printed, HasSubstr("First difference"));
}

TEST_F(OwnRaftRun, AnEditThatCrashesIsNotCalledAFix) {
  edit("    role = \"leader\"", "    role = undefined");
  const Ended ended = orrery("rerun run.orrery");
  EXPECT_EQ(ended.status, 1);
  EXPECT_THAT(ended.printed, HasSubstr("NameError"));
}

TEST_F(OwnRaftRun, RerunOfARunWithoutAViolationGivesNoVerdict) {
  write("short.crank", "cluster 3 --program \"python3 node.py\"\nrun 10ms\n");
  orrery("play --trust short.crank --save short.orrery");
  EXPECT_EQ(orrery("rerun short.orrery").status, 3);
}

TEST_F(OwnRaftRun, RerunOfARunWithoutProgressJudgesWhetherTheClusterRecovers) {
  edit(R"(    role = "leader")", "    pass");
  const std::string found =
      orrery("fuzz --program 'python3 node.py' --seeds 1 --members 3 --save .").printed;
  ASSERT_THAT(found, HasSubstr("no member is the leader"));
  const auto rerun = [&](int status) {
    const Ended ended = orrery("rerun Progress-seed1.orrery --save both.orrery");
    EXPECT_EQ(ended.status, status) << ended.printed;
    return ended.printed;
  };
  EXPECT_THAT(rerun(1), HasSubstr("still violates Progress"));
  edit("    pass", "    role = 'follower'");
  EXPECT_THAT(rerun(1), HasSubstr("First difference"));
  EXPECT_THAT(read("both.orrery"), testing::ContainsRegex("edit-1.*# Progress: no member"));
  edit("    role = 'follower'", "    role = 'leader' if me == 'n1' else role");
  EXPECT_THAT(rerun(0), HasSubstr("no longer fails. Before, it violated Progress"));
}

TEST_F(OwnRaftRun, ALeaderThatKeepsSteppingDownIsNotCalledAMissingOne) {
  // n1 leads for one millisecond in every second. Some writes are answered, so the fuzzer expects all to be.
  write("node.py", R"(import json, sys
for line in sys.stdin:
    event, effects = json.loads(line), []
    if event["on"] == "ask":
        effects = [{"answer": event["id"], "value": None}] if event["key"] + event["op"] == "aput" else []
    elif event["on"] == "timer" or event.get("me") == "n1":
        leads = event.get("name") == "lead"
        effects = [{"set": "resign", "ms": 1} if leads else {"set": "lead", "ms": 999},
                   {"show": {"role": "leader" if leads else "follower", "term": event["now"]}}]
    print(json.dumps(effects), flush=True)
)");
  EXPECT_THAT(orrery("fuzz --program 'python3 node.py' --seeds 1 --budget 1").printed,
              HasSubstr("no leader lasts"));
}

TEST_F(OwnRaftRun, RerunOfAnUnansweredWriteProbesTheNewLeader) {
  // The only leader answers a write if its key is in KEYS, and the fuzzer probes with the key b.
  write("node.py", R"(import json, sys
LEADER, KEYS = "n1", "a"
for line in sys.stdin:
    event, effects = json.loads(line), []
    if event["on"] == "start":
        role = "follower"
        effects = [{"set": "lead", "ms": 10}] if event["me"] == LEADER else []
    elif event["on"] == "timer":
        role = "leader"
        effects = [{"show": {"role": role, "term": event["now"]}}]
    elif event["on"] == "ask" and role == "leader" and event["key"] in KEYS:
        effects = [{"answer": event["id"], "value": None}] if event["op"] == "put" else []
    print(json.dumps(effects), flush=True)
)");
  ASSERT_THAT(orrery("fuzz --program 'python3 node.py' --seeds 1 --shrink --save .").printed,
              HasSubstr("the leader n1 does not acknowledge a write"));
  const std::string rerun = "rerun Progress-seed1-shrunk.orrery --save both.orrery";
  edit(R"("n1", "a")", R"("n2", "a")");
  EXPECT_THAT(orrery(rerun).printed, HasSubstr("the leader n2 does not acknowledge a write"));
  edit(R"("n2", "a")", R"("n2", "ab")");
  EXPECT_THAT(orrery(rerun).printed, HasSubstr("no longer fails"));
  EXPECT_THAT(orrery("replay both.orrery").printed, HasSubstr("All 2 branches match"));
}

TEST_F(OwnRaftRun, TheConsoleRestartsAProgramThatWasEditedWhileItRan) {
  refuse_second_votes();
  write("fixed.py", read("node.py"));
  write("node.py", std::string(kPythonVoter));
  const Ended ended = shell(
      text("(echo rerun; until grep -q exactly printed; do sleep 0.05; done; cp fixed.py node.py; "
           "echo rerun; echo branches) | '{}' console run.orrery",
           ORRERY_PROGRAM));
  EXPECT_THAT(ended.printed, HasSubstr("no longer fails"));
  EXPECT_THAT(ended.printed, HasSubstr("* edit-1"));
}

TEST_F(OwnRaftRun, PdbStopsInTheStepsHandlerWithTheStateOfThatMoment) {
  const Ended ended =
      orrery("debug run.orrery --step " + second_vote_step(), "p vote, event['sender']\nq\n");
  EXPECT_THAT(ended.printed, HasSubstr("node.py(15)on_ask()"));
  EXPECT_THAT(ended.printed, HasSubstr("('n2', 'n1')"));
}

TEST_F(OwnRaftRun, PythonGetsItsOwnOptions) {
  const Ended ended = orrery("debug run.orrery -- python3 -X dev -uW ignore -Xutf8 node.py one",
                             "p sys.flags.dev_mode, sys.argv[1:]\nq\n");
  EXPECT_THAT(ended.printed, HasSubstr("(True, ['one'])"));
}

TEST_F(OwnRaftRun, DebugShowsWhyTheDebuggerFailed) {
  EXPECT_THAT(orrery("debug run.orrery -- python3 -m node").printed, HasSubstr("not -m or -c"));
  edit("import json", "import jsno");
  EXPECT_THAT(orrery("debug run.orrery").printed, HasSubstr("No module named 'jsno'"));
}

TEST_F(OwnRaftRun, GdbStopsInTheStepsHandler) {
  if (!has("gdb")) GTEST_SKIP() << "gdb is not installed";
  write("node.cc", R"(#include <cstdio>
#include <cstring>
int asks = 0;
void on_ask() {
  ++asks;
}
int main() {
  for (char line[999]; fgets(line, sizeof line, stdin); fflush(stdout)) {
    if (strstr(line, "ask"))
      on_ask();
    puts("[]");
  }
})");
  ASSERT_EQ(shell("c++ -g node.cc -o node").status, 0);
  const Ended ended =
      orrery("debug run.orrery --step " + second_vote_step() + " -- ./node", "p asks\n");
  EXPECT_THAT(ended.printed, HasSubstr("on_ask () at node.cc:5"));
  EXPECT_THAT(ended.printed, HasSubstr("$1 = 1"));
}

TEST_F(OwnRaftRun, DelveStopsInTheStepsHandler) {
  if (!has("dlv") || !has("go")) GTEST_SKIP() << "Go and Delve are not installed";
  write("node.go", R"(package main
import ("bufio"; "fmt"; "os"; "strings")
var asks = 0
func onAsk() {
	asks++
}
func main() {
	for in := bufio.NewScanner(os.Stdin); in.Scan(); {
		if strings.Contains(in.Text(), "ask") {
			onAsk()
		}
		fmt.Println("[]")
	}
})");
  ASSERT_EQ(shell("go build -gcflags='-N -l' -o node node.go").status, 0);
  const Ended ended =
      orrery("debug run.orrery --step " + second_vote_step() + " -- ./node", "p asks+40\nexit\n");
  EXPECT_THAT(ended.printed, HasSubstr("main.onAsk() ./node.go:5"));
  EXPECT_THAT(ended.printed, HasSubstr("41"));
}

TEST_F(OwnRaftRun, NodeInspectStopsInTheStepsHandler) {
  if (!has("node")) GTEST_SKIP() << "Node.js is not installed";
  write("node.js", R"(let asks = 0;
function onAsk() {
  asks++;
}
require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
  if (line.includes("ask"))
    onAsk();
  console.log("[]");
});)");
  // Its prompt does not wait for the program, so the input waits for the output.
  const std::string seen = "for i in $(seq 600); do grep -q '{}' printed && break; sleep 0.1; done";
  const Ended ended =
      shell(text("({}; echo 'exec asks+40'; {}) | '{}' debug run.orrery --step {} -- node node.js",
                 fmt::format(fmt::runtime(seen), "break in"),
                 fmt::format(fmt::runtime(seen), "> 41"), ORRERY_PROGRAM, second_vote_step()));
  EXPECT_THAT(ended.printed, HasSubstr("node.js:3\n"));
  EXPECT_THAT(ended.printed, HasSubstr("> 41"));
}

TEST_F(OwnRaftRun, DebugWritesTheEventsForOtherTools) {
  ASSERT_EQ(orrery("debug run.orrery --events in.jsonl --step " + second_vote_step()).status, 0);
  EXPECT_THAT(shell("python3 node.py < in.jsonl | tail -n 1").printed, HasSubstr(R"("to": "n1")"));
}

TEST_F(OwnRaftRun, DebugStartsNoProgramThatOnlyTheFileNames) {
  const Ended ended = shell(text("XDG_DATA_HOME=other '{}' debug run.orrery", ORRERY_PROGRAM));
  EXPECT_EQ(ended.status, 2);
  EXPECT_THAT(ended.printed, HasSubstr("--trust"));
}

TEST_F(OwnRaftRun, DebugRejectsAStepOrALineThatDoesNotExist) {
  EXPECT_THAT(orrery("debug run.orrery --step 9999").printed, HasSubstr("there is no step 9999"));
  EXPECT_THAT(orrery("debug run.orrery --at node.py").printed, HasSubstr("such as node.py:42"));
}

TEST(HandlerLine, SkipsCodeThatOnlySomeEventsOfTheKindRun) {
  const auto lines = cli::parse_probed_lines(
      "0\ta\t1\tmain\n"
      "1\ta\t1\tmain\n1\ta\t20\ton_vote\n"
      "2\ta\t1\tmain\n2\ta\t10\tstep_down\n2\ta\t20\ton_vote\n");
  const auto handler = cli::handler_line(lines, {"start", "vote", "vote"}, 2);
  ASSERT_TRUE(handler);
  EXPECT_EQ(handler->function, "on_vote");
}

}  // namespace
}  // namespace orrery
