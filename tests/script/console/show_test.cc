// Tests the output of the commands that inspect a cluster.
#include <string>

#include <gtest/gtest.h>

#include "base/text.h"
#include "tests/script/console/console_fixture.h"

namespace orrery::script {
namespace {

TEST(Show, TheStoreViewListsEachKeyWithItsRevisionsAndVersion) {
  Stepping stepping = elected();
  stepping.run("put a 1\nput hello world1\nput hello world2");

  EXPECT_EQ(stepping.run("show n3 store"),
            "revision 4, compacted at -1\n"
            "\"a\" = \"1\"  create 2 mod 2 version 1\n"
            "\"hello\" = \"world2\"  create 3 mod 4 version 2\n");
  stepping.run(
      "expect leader.create_revision(\"hello\") == 3 and leader.mod_revision(\"hello\") == 4");
  stepping.run("expect leader.version(\"hello\") == 2");
}

TEST(Show, StoryListsTheKeyEvents) {
  Stepping stepping;
  EXPECT_EQ(stepping.run("show story"), "nothing has happened yet\n");
  stepping.run("until leader != none within 5s");

  const std::string story = stepping.run("show story 1");

  EXPECT_TRUE(has(story, " becomes leader of term 2")) << story;
}

TEST(Show, TheDiffCommandListsOnlyTheStateThatChanged) {
  Stepping stepping = elected();
  const std::size_t before = stepping.interpreter.timeline().position();
  stepping.run("put hello world1\nsettle");

  const std::string changed =
      stepping.run(text("diff {}", stepping.interpreter.timeline().position() - before));

  for (const char* line : {"  n1 rev: 1 -> 2\n", "  n1 last: 4 -> 5\n", "  n1 durable: 4 -> 5\n",
                           "+ c1 call   1 put hello world1: answered by "}) {
    EXPECT_TRUE(has(changed, line)) << changed;
  }
  EXPECT_FALSE(has(changed, "n1 term")) << changed;
}

TEST(Show, ClientsListsRunningAndFinishedPrograms) {
  Stepping stepping = elected();
  stepping.run("informer /a/ --name i1\ninformer /b/ --name i2\nsettle\ncancel i2\nsettle");

  const std::string clients = stepping.run("show clients");

  EXPECT_TRUE(has(clients, "c1 program i1: goes on: informer /a/")) << clients;
  EXPECT_TRUE(has(clients, "c1 program i2: is over: informer /b/")) << clients;
}

TEST(Show, CountersShowAWatchStreamsDeliveredAndLostEvents) {
  Stepping stepping = elected();
  stepping.run("watch k --name w1\nsettle\nput k 1\nput k 2\nsettle");

  const std::string counters = stepping.run("counters");

  EXPECT_TRUE(has(counters, "events                     0           2\n")) << counters;
  EXPECT_TRUE(has(counters, "lost events                0           0\n")) << counters;
}

}  // namespace
}  // namespace orrery::script
