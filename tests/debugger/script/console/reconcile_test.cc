// Tests `reconcile`, the controller that acts on an informer's cache. Lab 33 plays its mistakes and their fixes.
#include <string>

#include <gtest/gtest.h>

#include "script/runs/run_file.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

TestConsole with_informer() {
  TestConsole console;
  console.run("cluster 1\nsettle\nput a/set replicas=2\nas c2: informer a/ --name cache");
  return console;
}

TEST(Reconcile, ConvergesAfterDuplicatesAndItsRunReplays) {
  TestConsole console = with_informer();
  console.run("pause cache\nrepeat 3 reconcile cache\nexpect n1.keys == 7\nresume cache");
  console.run("settle\nreconcile cache\nsettle\nreconcile cache\nsettle");

  EXPECT_TRUE(has(console.run("reconcile cache"), "2 of 2 pods, nothing to do"));
  console.run(R"(expect n1.keys == 3 and n1.value("a/set") == "replicas=2,pods=2")");
  const auto replayed = replay("t.orrery", record(console.interpreter.timeline()));
  ASSERT_TRUE(replayed) << replayed.error().detail;
  EXPECT_EQ(replayed->world().digest(), console.interpreter.world().digest());
}

TEST(Reconcile, ExpectationsWaitOnlyForWritesThatTheCacheWillSee) {
  TestConsole console = with_informer();
  console.run("as c2: txn if then put other 1\nas c2: txn if then del a/none\npause cache");

  EXPECT_TRUE(has(console.run("reconcile cache --expectations"), "0 of 2 pods"));
  EXPECT_TRUE(has(console.run("reconcile cache --expectations"), "skipped"));
  EXPECT_TRUE(has(console.run("resume cache\nsettle\nreconcile cache --expectations"), "2 of 2"));
}

TEST(Reconcile, AStalePassDoesNotDeleteAPodThatHasChanged) {
  TestConsole console = with_informer();
  console.run("put a/pod-7 old\nsettle\npause cache\nput a/pod-7 new");

  EXPECT_TRUE(has(console.run("reconcile cache --ordinal-names"), "delete a/pod-7: Conflict"));
  console.run(R"(expect n1.value("a/pod-7") == "new")");
}

TEST(Reconcile, UsesTheInformersUserAndAnyPrefix) {
  TestConsole console;
  console.run(R"(cluster 1
settle
put "a; \"b else/set" replicas=1
user add root:secret
user grant-role root root
auth enable
informer "a; \"b else/" --user=root:secret
reconcile informer1 --live
expect n1.keys == 2)");
}

TEST(Reconcile, AFailedRequestOrABreakpointEndsThePass) {
  TestConsole console = with_informer();
  console.run("break n1.keys == 2");
  EXPECT_TRUE(has(console.notes("reconcile cache"), "stopped at a breakpoint"));
  EXPECT_TRUE(has(console.run("crash n1\nreconcile cache --live"), "list: the request failed"));
}

TEST(Reconcile, AWriteThatGetsNoResponseFailsAtItsDeadlineAlsoInTheSavedRun) {
  TestConsole console = with_informer();
  EXPECT_TRUE(has(console.run("settle\nhold n1->c2\nreconcile cache"), "the request failed"));
  console.run("expect c2.calls == 0 and c2.error == \"context deadline exceeded\"");
  const auto replayed = replay("t.orrery", record(console.interpreter.timeline()));
  ASSERT_TRUE(replayed) << replayed.error().detail;
  EXPECT_EQ(replayed->world().digest(), console.interpreter.world().digest());
}

TEST(Reconcile, ErrorsSayWhatWasExpected) {
  TestConsole console = with_informer();
  for (const std::string value : {"2", "replicas=-1", "replicas=101", "replicas=2,pods="}) {
    console.run("put a/set " + value);
    EXPECT_TRUE(has(console.error("reconcile cache --live"), "a/set: expected replicas=N"));
  }
  console.run("del a/set\nsettle\nagent a/");
  EXPECT_TRUE(has(console.error("reconcile cache"), "`put a/set replicas=2`"));
  console.run("cancel cache");
  for (const std::string name : {"cache", "agent1", "w9"}) {
    EXPECT_TRUE(has(console.error("reconcile " + name), "no running informer")) << name;
  }
}

}  // namespace
}  // namespace orrery::script
