// Performs seeded random actions on the controller, and checks that no work is lost by saving or by any other action.
#include <array>
#include <map>
#include <random>
#include <set>

#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

// In these lines, % stands for a number from 1 to 3. Some fail in some states, which must lose nothing either.
constexpr auto kEditingLines = std::to_array<std::string_view>({
    "step 1%",
    "run %0ms",
    "put k% v &",
    "as c2: watch k --prefix &",
    "crash n%",
    "restart n%",
    "partition n%",
    "heal",
    "back %",
    "back %0",
    "jump %",
    "forward %",
    "branch",
    "branch b%",
    "switch main",
    "switch b%",
    "mark m%",
    "jump m%",
    "pin n%.commit",
    "pin n%.role",
    "unpin %",
    "break n%.term > 5",
    "break hit % key k% on n%",
    "break message MsgVote",
    "break change n%.rev",
    "delete %",
    "always a%: n%.term < 50",
    "forget a%",
    "back notable",
    "compact 1 --batch-limit % &",
});

class RandomUser {
 public:
  explicit RandomUser(std::uint32_t seed) : random_(seed) {}

  std::size_t below(std::size_t count) { return random_() % count; }

  void edit() {
    std::string line(kEditingLines.at(below(kEditingLines.size())));
    for (char& one : line) one = one == '%' ? static_cast<char>('1' + below(3)) : one;
    // Without its pins and breakpoints, a lab's run would be the lab's own again, and free to go.
    const bool removes =
        line.starts_with("unpin") || line.starts_with("delete") || line.starts_with("forget");
    if (removes && on.lab().is_open()) return;
    switch (below(12)) {
      case 0: on.stepper().undo(); break;
      case 1: on.stepper().step(); break;
      case 2: on.switch_branch(on.branches()[below(on.branches().size())].name); break;
      default: on.execute(line);
    }
  }

  void move_in_lab() {
    switch (below(8)) {
      case 0: on.lab_player().begin_task_again(); break;
      case 1: on.lab_player().show_way(); break;
      case 2: on.lab_player().begin_part(below(2)); break;
      case 3: on.lab_player().look_back(below(2), 0); break;
      default: on.lab_player().continue_lab();
    }
  }

  void change_runs() {
    if (on.lab().is_open() && below(4) != 0) return move_in_lab();
    const std::string file = on.path(text("{}.orrery", below(3)));
    const RunId some = on.switcher().open_runs()[below(on.switcher().open_runs().size())].id;
    switch (below(12)) {
      case 0: on.files().begin_again(); break;
      case 1: on.files().explore(); break;
      case 2: on.execute("cluster 3 --seed 2"); break;
      case 3: on.execute("counterexample one_vote_per_term at 20"); break;
      case 4: on.execute("load " + file); break;
      case 5: (void)on.files().open({file}); break;
      case 6: (void)on.files().save_as(on.path(text("{}.orrery", ++files))); break;
      case 7: on.switcher().close_run(some); break;
      case 8: (void)on.files().open({on.write("lab.crank", kTwoPartLab)}); break;
      case 9: (void)on.files().open({on.write_lab()}, Stepping::Reader); break;
      default: on.switcher().switch_run(some);
    }
  }

  HeadlessController on;
  int files = -1;

 private:
  std::mt19937 random_;
};

TEST(RandomActions, ASavedRunReopensWithTheSameBranchesMarksBreakpointsPinsAndStep) {
  std::set<std::string> kinds_seen;
  for (std::uint32_t seed = 1; seed <= 20; ++seed) {
    RandomUser user(seed);
    HeadlessController& on = user.on;
    if (seed % 2 == 0) on.files().explore();
    for (int round = 0; round < 3; ++round) {
      for (int i = 0; i < 25; ++i) user.edit();
      const std::string contents = contents_of(on);
      ASSERT_TRUE(on.files().save_as(on.path("a.orrery")));
      ASSERT_TRUE(on.switcher().close_run(on.switcher().current_run().id));
      const auto opened = on.files().open({on.path("a.orrery")});
      ASSERT_TRUE(opened) << "seed " << seed << ": " << opened.error().detail;
      ASSERT_EQ(contents_of(on), contents) << "seed " << seed << "\n" << on.console;
      for (const auto line : split_fields(contents, "\n"))
        kinds_seen.emplace(split_fields(line).front());
    }
  }
  EXPECT_THAT(kinds_seen, ::testing::ElementsAre("always", "at", "branch", "break", "mark", "pin"));
}

// A step is identified by the actions that lead to it.
std::set<std::size_t> steps_of(sim::Timeline timeline) {
  std::set<std::size_t> out;
  for (const sim::Branch& branch : std::vector(timeline.branches())) {
    EXPECT_TRUE(timeline.switch_to(branch.name));
    std::size_t path = timeline.config().seed;
    for (std::size_t at = 1; at <= branch.length(); ++at) {
      path =
          std::hash<std::string>()(text("{} {}", path, sim::to_text(timeline.action_before(at))));
      out.insert(path);
    }
  }
  return out;
}

// Visits every open run and every file that the user has saved.
std::set<std::size_t> reachable_steps(RandomUser& user) {
  std::set<std::size_t> out;
  const RunId current = user.on.switcher().current_run().id;
  for (const OpenRun& one : user.on.switcher().open_runs()) {
    EXPECT_TRUE(user.on.switcher().switch_run(one.id));
    out.merge(steps_of(user.on.timeline()));
  }
  user.on.switcher().switch_run(current);
  for (int no = 0; no <= user.files; ++no) {
    out.merge(steps_of(*course::read_and_replay(user.on.path(text("{}.orrery", no)))));
  }
  return out;
}

TEST(RandomActions, NoActionMakesAStepOfTheUserUnreachableWithoutAConfirmation) {
  std::size_t checked = 0;
  for (std::uint32_t seed = 1; seed <= 24; ++seed) {
    RandomUser user(seed);
    if (seed % 3 == 0) {
      ASSERT_TRUE(user.on.files().open({user.on.write_lab()}, Stepping::Reader));
    }
    std::set<std::size_t> made;
    for (int i = 0; i < 80; ++i) {
      if (user.below(3) == 0) {
        user.change_runs();
        continue;
      }
      // Examples and scripts can be opened again, so only the steps of an edited run are the user's.
      user.edit();
      if (user.on.has_unsaved()) made.merge(steps_of(user.on.timeline()));
    }
    const std::set<std::size_t> reachable = reachable_steps(user);
    EXPECT_TRUE(std::ranges::includes(reachable, made)) << "seed " << seed << "\n"
                                                        << user.on.console;
    checked += made.size();
  }
  EXPECT_GT(checked, 5'000U);
}

}  // namespace
}  // namespace orrery::gui
