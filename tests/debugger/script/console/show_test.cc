// Tests the output of the commands that inspect a cluster.
#include <string>

#include <gtest/gtest.h>

#include "base/text.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

TEST(Show, TheStoreViewListsEachKeyWithItsRevisionsAndVersion) {
  TestConsole console = elected();
  console.run("put a 1\nput hello world1\nput hello world2");

  EXPECT_EQ(console.run("show n3 store"),
            "revision 4, compacted at -1\n"
            "\"a\" = \"1\"  create 2 mod 2 version 1\n"
            "\"hello\" = \"world2\"  create 3 mod 4 version 2\n");
  console.run(
      "expect leader.create_revision(\"hello\") == 3 and leader.mod_revision(\"hello\") == 4");
  console.run("expect leader.version(\"hello\") == 2");
}

TEST(Show, StoryListsTheKeyEvents) {
  TestConsole console;
  EXPECT_EQ(console.run("show story"), "nothing has happened yet\n");
  console.run("until leader != none within 5s");

  const std::string story = console.run("show story 1");

  EXPECT_TRUE(has(story, " becomes leader of term 2")) << story;
}

TEST(Show, TheDiffCommandListsOnlyTheStateThatChanged) {
  TestConsole console = elected();
  const std::size_t before = console.interpreter.timeline().position();
  console.run("put hello world1\nsettle");

  const std::string changed =
      console.run(text("diff {}", console.interpreter.timeline().position() - before));

  for (const char* line : {"  n1 rev: 1 -> 2\n", "  n1 last: 4 -> 5\n", "  n1 durable: 4 -> 5\n",
                           "+ c1 call   1 put hello world1: answered by "}) {
    EXPECT_TRUE(has(changed, line)) << changed;
  }
  EXPECT_FALSE(has(changed, "n1 term")) << changed;
}

TEST(Show, ClientsListsRunningAndFinishedPrograms) {
  TestConsole console = elected();
  console.run("informer /a/ --name i1\ninformer /b/ --name i2\nsettle\ncancel i2\nsettle");

  const std::string clients = console.run("show clients");

  EXPECT_TRUE(has(clients, "c1 program i1: goes on: informer /a/")) << clients;
  EXPECT_TRUE(has(clients, "c1 program i2: is over: informer /b/")) << clients;
}

TEST(Show, CountersShowAWatchStreamsDeliveredAndLostEvents) {
  TestConsole console = elected();
  console.run("watch k --name w1\nsettle\nput k 1\nput k 2\nsettle");

  const std::string counters = console.run("counters");

  EXPECT_TRUE(has(counters, "events                     0           2\n")) << counters;
  EXPECT_TRUE(has(counters, "lost events                0           0\n")) << counters;
}

}  // namespace
}  // namespace orrery::script
