// Tests that all pictures and sentences of one step agree: on which members are up, the leader and term, logs and
// disks, the commit index, links, waiting clients and watch events. Earlier narration must still be true, and menu
// actions must work.
#include <cstdlib>
#include <map>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "tests/debugger/narration/wild.h"
#include "tests/gui/scene/glance.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kMaxContradictions = 20;

std::uint64_t number_from(const char* variable, std::uint64_t otherwise) {
  const char* found = std::getenv(variable);
  return found == nullptr ? otherwise : std::strtoull(found, nullptr, 10);
}

// A run as a window has it, with all that was told of it.
struct Window {
  sim::Timeline timeline;
  narration::BranchSummary branch_summary;
};

Statements look_at(const narration::testing::Step& step, Window& window) {
  Statements statements;
  collect_members(step.after, statements);
  collect_clients(step.after, statements);
  collect_narration(narration::narrate(step.before, step.action, step.after), statements);
  ask_outlooks(step.after, statements);
  window.branch_summary.follow(window.timeline, step.position);
  collect_branch_summary(window.branch_summary, statements);
  try_menus(window.timeline, step.position, statements);
  return statements;
}

// What many moments have said.
class Findings {
 public:
  void add(const Statements& statements, const std::string& where) {
    for (const auto& [source, count] : statements.agreed()) agreed_[source] += count;
    for (const std::string& one : statements.contradictions()) {
      std::string kind = one;
      std::erase_if(kind, [](char letter) { return letter >= '0' && letter <= '9'; });
      errors_.try_emplace(kind, text("{}: {}", where, one));
    }
  }

  bool is_full() const { return errors_.size() >= kMaxContradictions; }

  // One of each kind.
  std::string contradictions() const {
    std::string out;
    for (const auto& [kind, one] : errors_) out += one + "\n";
    return out;
  }

  std::size_t agreed(const std::string& source) const {
    const auto found = agreed_.find(source);
    return found == agreed_.end() ? 0 : found->second;
  }

 private:
  std::map<std::string, std::string> errors_;  // by its kind, without numbers
  std::map<std::string, std::size_t> agreed_;
};

// ORRERY_STEPS takes so many steps, 2,000 of each world, and ORRERY_EVERY looks at each so manieth; ORRERY_SEED begins
// elsewhere.
TEST(ViewConsistency, AllViewsAndNarrationOfTheSameStepAgree) {
  constexpr std::uint64_t kOfOne = 2'000;
  const std::uint64_t steps = number_from("ORRERY_STEPS", 8'000);
  const std::uint64_t every = number_from("ORRERY_EVERY", 4);
  const std::uint64_t begin = number_from("ORRERY_SEED", 1);
  Findings found;
  for (std::uint64_t seed = begin; seed < begin + (steps + kOfOne - 1) / kOfOne; ++seed) {
    Window window;
    narration::testing::narrate_random_world(
        seed, kOfOne, [&](const narration::testing::Step& step) {
          if (step.position == 1) window.timeline = sim::Timeline(step.before.config());
          ASSERT_TRUE(window.timeline.perform(step.action));
          if (found.is_full() || step.position % every != 0) return;
          found.add(look_at(step, window), text("seed {}, step {}", seed, step.position));
        });
  }
  EXPECT_EQ(found.contradictions(), "");
  for (const char* source : {"logs", "table", "state", "now", "disk", "menu", "storage",
                             "inspector", "groups", "chronicle"}) {
    EXPECT_GT(found.agreed(source), 100U) << source << " said nothing that could be compared";
  }
  EXPECT_GT(found.agreed("story"), 30U);
}

TEST(ViewConsistency, TheCheckerReportsTwoViewsThatContradictEachOther) {
  Statements statements;
  statements.say("stage", "n1 entry 5 on disk", true);
  statements.say("logs", "n1 entry 5 on disk", false);
  EXPECT_EQ(statements.contradictions(),
            std::vector<std::string>{"n1 entry 5 on disk: stage has yes, logs has no"});
}

}  // namespace
}  // namespace orrery::scene
