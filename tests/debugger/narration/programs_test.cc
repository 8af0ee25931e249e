// Tests the narration and "Why?" for members that are external programs.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "narration/narration.h"
#include "sim/timeline.h"
#include "tests/debugger/why/question/asked_step.h"

namespace orrery::narration::testing {
namespace {

// Members whose programs say what a test wants.
class ExternalNodeNarration : public ::testing::Test {
 protected:
  ExternalNodeNarration() : run_(config()) {}

  void perform(const sim::Action& action) {
    const auto done = run_.perform(action);
    ASSERT_TRUE(done) << sim::to_text(action) << ": " << done.error().detail;
  }

  void say(std::uint32_t member, const std::string& line) {
    perform(sim::Reply{.member = member, .said = line});
  }

  void go_on() { perform(*run_.world().next()); }

  Sentence last() {
    const std::size_t position = run_.position();
    return narrate(run_.world_at(position - 1), run_.action_before(position), run_.world())
        .sentence;
  }

  sim::Timeline run_;

 private:
  static sim::WorldConfig config() {
    sim::WorldConfig out;
    out.members = 3;
    out.program = "whoever";
    return out;
  }
};

TEST_F(ExternalNodeNarration, TheNarrationOfAnExternalNodesCrashAndRestartListsWhatIsOnItsDisk) {
  say(1, R"([{"save": {"term": 2, "1": "a", "2": "b"}}])");
  say(2, "[]");
  say(3, "[]");
  go_on();  // the disk
  perform(sim::Crash{.member = 1, .survivors = {}});

  EXPECT_EQ(last().text, "n1 crashes.");
  EXPECT_EQ(last().why, "On its disk: term 2, 2 numbered keys.");
  perform(sim::Restart{.member = 1});
  EXPECT_EQ(last().text, "n1 restarts.");
  EXPECT_EQ(last().why, "On its disk: term 2, 2 numbered keys.");
  EXPECT_EQ(explain::testing::why_step(run_, run_.position()).sentence,
            "The node program (an external Raft implementation) was restarted. It gets back only "
            "the state that it had saved to disk, in its `start` event.");
}

TEST_F(ExternalNodeNarration, TheNarrationOfAnExternalNodesCrashOmitsWritesThatHadNotReachedDisk) {
  say(1, R"([{"save": {"vote": "n2"}}])");
  say(2, "[]");
  say(3, "[]");
  perform(sim::Crash{.member = 1, .survivors = {}});

  EXPECT_EQ(last().why, "Nothing is on its disk.");
  EXPECT_EQ(explain::testing::why_step(run_, run_.position()).sentence,
            "The node program (an external Raft implementation) was killed. Only the state that it "
            "had saved to disk survives.");
}

}  // namespace
}  // namespace orrery::narration::testing
