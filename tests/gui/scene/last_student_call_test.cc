// Tests the way from a run's failure to a project's code. The reference implementation stands for the student's.
#include "gui/scene/source/last_student_call.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::scene {
namespace {

class YourLastCall : public testing::Test {
 protected:
  // Returns the function that Source shows after the click.
  std::string click(LastStudentCall& link) {
    if (lines_.moves() == 0) lines_.open_step(console_.interpreter, position());
    if (const std::string command = link.go(console_.interpreter, lines_); !command.empty()) {
      console_.run(command);
      lines_.open_step(console_.interpreter, position());
      link.follow(console_.interpreter, lines_);
    }
    return lines_.shown().file->function_at(lines_.shown().line)->name;
  }

  std::size_t position() const { return console_.interpreter.timeline().position(); }

  script::TestConsole console_ = script::elected();
  LineNavigator lines_;
};

TEST_F(YourLastCall, GoesBackThroughTheCallsWithThePinnedWatcherAndPassesOverOthers) {
  console_.run("watch a --name mine\nwatch b --name other\nput a 1\nsettle");
  const std::size_t before_other = position();
  console_.run("put b 1\nsettle\npin mine.revisions == [7]");
  LastStudentCall link({.files = "core/cluster/watch/store.cc",
                        .given = "WatchStore::watch WatchStore::join_group"});

  EXPECT_EQ(click(link), "WatchStore::notify_one");
  EXPECT_LE(position(), before_other);
  EXPECT_THAT(lines_.notice(), testing::StartsWith("Your call with the watcher mine."));
  EXPECT_NE(click(link), "WatchStore::notify_one");
  click(link);
  EXPECT_EQ(lines_.notice(), "No earlier call of yours with the watcher mine was found.");
}

TEST_F(YourLastCall, TakesTheKeyAndTheMemberFromAViolation) {
  console_.run(
      "cluster 1 --bug compact_drops_tombstone_at_rev\nuntil leader != none within 5s\n"
      "put k 1\ndel k\nput other 1\ncompact 3\nrun 1s\nput k 2\nexpect violations > 0");
  LastStudentCall link(
      {.files = "core/cluster/mvcc/store_txn.cc", .given = "Store::end_write events_of"});

  click(link);

  EXPECT_THAT(lines_.notice(), testing::StartsWith("Your call with the key \"k\" on n1."));
  console_.run("expect n1.rev <= 3");
}

}  // namespace
}  // namespace orrery::scene
