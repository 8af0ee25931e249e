// What the commands that only look print about a cluster.
#include <string>

#include <gtest/gtest.h>

#include "base/text.h"
#include "tests/script/console/console_fixture.h"

namespace orrery::lang {
namespace {

TEST(Show, AStoreHasItsKeysWithTheirRevisions) {
  Crank crank = elected();
  crank.run("put a 1\nput hello world1\nput hello world2");

  EXPECT_EQ(crank.run("show n3 store"),
            "revision 4, compacted at -1\n"
            "\"a\" = \"1\"  create 2 mod 2 version 1\n"
            "\"hello\" = \"world2\"  create 3 mod 4 version 2\n");
  crank.run(
      "expect leader.create_revision(\"hello\") == 3 and leader.mod_revision(\"hello\") == 4");
  crank.run("expect leader.version(\"hello\") == 2");
}

TEST(Show, TheStoryTellsWhatMattered) {
  Crank crank;
  EXPECT_EQ(crank.run("show story"), "nothing has happened yet\n");
  crank.run("until leader != none within 5s");

  const std::string story = crank.run("show story 1");

  EXPECT_TRUE(has(story, " leads term 2")) << story;
}

TEST(Show, ADifferenceIsWhatAStepChangedAndNothingElse) {
  Crank crank = elected();
  const std::size_t before = crank.interpreter.timeline().position();
  crank.run("put hello world1\nsettle");

  const std::string changed =
      crank.run(text("diff {}", crank.interpreter.timeline().position() - before));

  for (const char* line : {"  n1 rev: 1 -> 2\n", "  n1 last: 4 -> 5\n", "  n1 durable: 4 -> 5\n",
                           "+ c1 call   1 put hello world1: answered by "}) {
    EXPECT_TRUE(has(changed, line)) << changed;
  }
  EXPECT_FALSE(has(changed, "n1 term")) << changed;
}

TEST(Show, ClientsHaveProgramsThatGoOnOrAreOver) {
  Crank crank = elected();
  crank.run("informer /a/ --name i1\ninformer /b/ --name i2\nsettle\ncancel i2\nsettle");

  const std::string clients = crank.run("show clients");

  EXPECT_TRUE(has(clients, "c1 program i1: goes on: informer /a/")) << clients;
  EXPECT_TRUE(has(clients, "c1 program i2: is over: informer /b/")) << clients;
}

TEST(Show, CountersSetPollsBesideStreams) {
  Crank crank = elected();
  crank.run("watch k --name w1\nsettle\nput k 1\nput k 2\nsettle");

  const std::string counters = crank.run("counters");

  EXPECT_TRUE(has(counters, "events                     0           2\n")) << counters;
  EXPECT_TRUE(has(counters, "lost events                0           0\n")) << counters;
}

}  // namespace
}  // namespace orrery::lang
