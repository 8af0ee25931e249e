// Tests the client programs in a whole world: locks, elections, lease keepers, transfers, agents, informers and the
// monkey.
#include <algorithm>

#include <gtest/gtest.h>

#include "base/text.h"
#include "script/console/interpreter.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/parser.h"
#include "sim/invariants/world_checks.h"

namespace orrery::client {
namespace {

class ClusterConsole {
 public:
  explicit ClusterConsole(const std::string& cluster = "cluster 3 --seed 1") {
    run(cluster + "\nuntil leader != none within 5s\nsettle");
  }

  // What the lines printed; a failure of the test when one of them stops with an error.
  std::string run(std::string_view lines) {
    std::string out;
    for (const script::SourceLine& line : script::lines_of("t", lines)) {
      if (line.text.empty()) continue;
      const auto command = script::parse_command_text("t", line.text);
      EXPECT_TRUE(command) << command.error().detail;
      if (!command) return out;
      const script::Outcome outcome = interpreter.execute(*command);
      EXPECT_FALSE(outcome.error) << line.text << ": " << outcome.error->detail;
      out += script::output_of(outcome);
    }
    return out;
  }

  const Program& program(std::string_view name) const {
    return *script::find_program(interpreter.world(), name).program;
  }

  template <class W>
  const W& work(std::string_view name) const {
    return get<W>(program(name).work);
  }

  // What a program has said so far, a line each.
  std::string output_of(std::string_view name) const {
    std::string out;
    for (const ProgramLine& line : program(name).lines) out += line.text + "\n";
    return out;
  }

  bool watches(std::uint32_t client) const {
    const auto& all = (*interpreter.world().clients().find(client))->watches();
    return std::ranges::any_of(
        all, [](const auto& one) { return one.second.state != Watch::State::Canceled; });
  }

  script::Interpreter interpreter;
};

TEST(Lock, WaitersAcquireTheLockOneAtATimeInCreationOrder) {
  ClusterConsole console;
  console.run("as c1: lock m --name a\nas c2: lock m --name b\nas c3: lock m --name c");

  EXPECT_EQ(console.work<LockHold>("a").phase, LockHold::Phase::Held);
  EXPECT_EQ(console.work<LockHold>("b").phase, LockHold::Phase::WatchOwner);
  console.run("cancel a\nuntil holds(b) within 5s");
  EXPECT_EQ(console.run("print holds(c)"), "false\n") << "the queue is in the order of creation";
  console.run("settle");
  EXPECT_FALSE(console.watches(2)) << "nobody is before it any more";
  console.run("cancel b\nuntil holds(c) within 5s\ncancel c\nsettle");
  EXPECT_EQ(console.run("get m --prefix --keys-only"), "");
  EXPECT_TRUE(console.run("lease list").starts_with("found 3 leases\n"))
      << "they are left to expire";
  EXPECT_EQ(console.run("run 11s\nlease list"), "found 0 leases\n");
}

// Its lease expires later, and would take the key with it; but who waits need not wait for that.
TEST(Lock, IsReleasedByDeletingItsKey) {
  ClusterConsole console;
  console.run("as c1: lock m --name a");
  const Blob key = console.work<LockHold>("a").key;

  console.run("cancel a\nsettle");

  std::int64_t deleted = 0;
  for (const auto& [number, call] : (*console.interpreter.world().clients().find(1))->calls()) {
    const auto* erase = get_if<rpc::DeleteRangeRequest>(&call.request);
    if (erase == nullptr || erase->key != key || !call.answer || call.answer->error) continue;
    deleted += get<rpc::DeleteRangeResponse>(call.answer->response).deleted;
  }
  EXPECT_EQ(deleted, 1);
}

TEST(Lock, TheLockIsHeldWhileItsCommandRunsAndReleasedAfterward) {
  ClusterConsole console;

  const std::string out = console.run("lock m --name a sh -c \"echo key $ETCD_LOCK_KEY\"");

  EXPECT_EQ(out, text("key {}\n", console.work<LockHold>("a").key.view()));
  EXPECT_TRUE(console.program("a").over);
  EXPECT_EQ(console.run("get m --prefix --keys-only"), "");
}

TEST(Lock, APausedHolderLosesTheLockAndSeesSessionExpiredWhenResumed) {
  ClusterConsole console;
  console.run("as c1: lock m --ttl=5 --name a\nas c2: lock m --ttl=5 --name b\npause a");

  console.run("until holds(b) within 30s");
  EXPECT_EQ(console.run("print holds(a)"), "true\n") << "it believes so";
  EXPECT_EQ(console.run("print token(b) > token(a)"), "true\n");
  EXPECT_EQ(console.run("resume a\nrun 1s"), "Error: session expired\n");
  EXPECT_EQ(console.program("a").status, 1);
}

TEST(Lock, AWaiterNoticesItsLostSessionAtItsTurnAndStopsWatching) {
  ClusterConsole console;
  console.run("as c1: lock m --ttl=60 --name a\nas c2: lock m --ttl=2 --name b --endpoints=n1");
  ASSERT_EQ(console.run("run 1s\nprint n1.watchers"), "1\n");

  console.run("lease revoke L2\nrun 3s");
  EXPECT_FALSE(console.program("b").over);

  EXPECT_EQ(console.run("cancel a\nrun 1s"), "Error: mutex: session is expired\n");
  ASSERT_TRUE(console.program("b").over);
  EXPECT_EQ(console.run("print n1.watchers"), "0\n");
}

TEST(Lock, ARunningHolderKeepsTheLockBeyondItsTtl) {
  ClusterConsole console;
  console.run("as c1: lock m --ttl=5 --name a\nas c2: lock m --ttl=5 --name b\nrun 60s");

  EXPECT_EQ(console.run("print holds(a) and not holds(b)"), "true\n");
}

TEST(Election, TheNextCandidateLeadsWhenTheLeaderResigns) {
  ClusterConsole console;
  console.run("as c1: elect boss alice --name a\nas c2: elect boss bob --name b");
  console.run("as c3: elect boss --listen --name eyes");
  const std::string alice = text("{}\nalice\n", console.work<LockHold>("a").key.view());
  EXPECT_EQ(console.output_of("eyes"), alice);

  console.run("cancel a\nuntil holds(b) within 5s\nrun 100ms");

  EXPECT_EQ(console.output_of("eyes"),
            alice + text("{}\nbob\n", console.work<LockHold>("b").key.view()));
}

TEST(Election, AnObserverStartedBeforeAnyCandidateReportsTheFirstLeader) {
  ClusterConsole console;
  console.run("as c3: elect boss --listen --name eyes &\nsettle");
  EXPECT_EQ(console.output_of("eyes"), "");

  console.run("as c1: elect boss alice --name a\nsettle");

  EXPECT_EQ(console.output_of("eyes"), text("{}\nalice\n", console.work<LockHold>("a").key.view()));
}

// Not the one whose key comes first.
TEST(Election, TheCandidateWithTheLowestCreateRevisionLeads) {
  ClusterConsole console;
  console.run("put boss/c carol\nput boss/b bob\nput boss/a alice");

  console.run("as c3: elect boss --listen --name eyes");

  EXPECT_EQ(console.output_of("eyes"), "boss/c\ncarol\n");
}

TEST(KeepAlive, ALeaseOutlivesItsTtlWhileRenewedAndExpiresOnceRenewalsStop) {
  ClusterConsole console;
  console.run("lease grant 6");
  const std::string id = console.run("lease list").substr(15, 16);

  console.run("lease keep-alive " + id + " --name k\nput a 1 --lease=" + id + "\nrun 30s");
  EXPECT_EQ(console.run("get a --print-value-only"), "1\n");
  EXPECT_GE(console.program("k").lines.size(), 14U) << "each third of its time";
  console.run("cancel k\nrun 10s");
  EXPECT_EQ(console.run("get a"), "");
}

TEST(Transfer, TwoConcurrentTransfersLoseNoUpdate) {
  ClusterConsole console;
  console.run("put x 100\nput y 0");

  console.run("as c1: transfer x y 10 --name t1 &\nas c2: transfer x y 5 --name t2 &\nsettle");

  EXPECT_EQ(console.run("get x --print-value-only\nget y --print-value-only"), "85\n15\n");
  EXPECT_EQ(console.work<Transfer>("t1").attempts + console.work<Transfer>("t2").attempts, 3U);
}

TEST(Transfer, ReadCommittedLosesAnUpdate) {
  ClusterConsole console;
  console.run("put x 100\nput y 0");

  console.run(
      "as c1: transfer x y 10 --isolation=read-committed --name t1 &\n"
      "as c2: transfer x y 5 --isolation=read-committed --name t2 &\nsettle");

  EXPECT_NE(console.run("get x --print-value-only\nget y --print-value-only"), "85\n15\n");
}

TEST(Transfer, RepeatableReadsRetryAfterAConflictingWrite) {
  ClusterConsole console;
  console.run("put x 100\nput y 0");
  console.run(
      "as c1: transfer x y 10 --isolation=repeatable-reads --name t1 &\n"
      "as c2: transfer x y 5 --isolation=repeatable-reads --name t2 &\nsettle");
  EXPECT_EQ(console.run("get y --print-value-only"), "15\n");
}

TEST(Agent, AFaultyAgentMissesAWriteBetweenItsListAndItsWatch) {
  ClusterConsole console;
  console.run("as c9: put /task/1 a");
  console.run("as c1: agent /task/ --faulty --name faulty &\nuntil c1.answers == 1 within 1s");
  console.run("hold c1->n1\nhold c1->n2\nhold c1->n3");
  console.run("as c2: agent /task/ --name right &\nuntil c2.answers == 1 within 1s");
  console.run("hold c2->n1\nhold c2->n2\nhold c2->n3");
  console.run("as c9: put /task/2 b");
  console.run("release\nsettle\nas c9: put /task/3 c\nsettle");

  EXPECT_EQ(console.program("right").lines.size(), 3U);
  EXPECT_EQ(console.program("faulty").lines.size(), 2U);
}

TEST(Informer, APausedInformersCacheCatchesUpWithTheStoreAfterACompaction) {
  ClusterConsole console;
  console.run("put /p/a 1\nput /p/b 1\nas c2: informer /p/ --name copy\npause copy");
  console.run("del /p/a\nput /p/b 2\nput /p/c 1\nput other x\ncompact 6\nsettle");

  const std::string out = console.run("resume copy\nsettle\nrun 1s");

  EXPECT_EQ(console.work<ListWatch>("copy").known.size(), 2U);
  EXPECT_NE(out.find("copy: DELETED /p/a\n"), std::string::npos);
  EXPECT_NE(out.find("copy: MODIFIED /p/b 2\n"), std::string::npos);
  EXPECT_NE(out.find("copy: ADDED /p/c 1\n"), std::string::npos);
}

TEST(Informer, AnInformerRelistsWhenItsRevisionHasBeenCompacted) {
  ClusterConsole console;
  console.run("put /p/z 1\nput /p/a 1\nas c2: informer /p/ --endpoints=n1 --name copy");
  console.run(
      "crash n1\nput /p/a 2 --endpoints=n2\nput /p/b 1 --endpoints=n2\ndel /p/a --endpoints=n2");
  console.run("compact 6 --endpoints=n2\nsettle\nrestart n1");

  const std::string out = console.run("run 3s\nsettle");

  EXPECT_EQ(console.work<ListWatch>("copy").lists, 2U) << out;
  EXPECT_NE(out.find("copy: DELETED /p/a\n"), std::string::npos) << out;
  EXPECT_NE(out.find("copy: ADDED /p/b 1\n"), std::string::npos) << out;
  EXPECT_EQ(out.find("/p/z"), std::string::npos) << "it has not changed\n" << out;
}

TEST(Informer, AnInformerRetriesItsListUntilThereIsAQuorum) {
  ClusterConsole console;
  console.run("put /p/a 1\ncrash n2\ncrash n3");

  console.run("as c2: informer /p/ --name copy &\nrun 12s");
  EXPECT_EQ(console.output_of("copy"), "");
  console.run("restart n2\nrun 12s");

  EXPECT_EQ(console.output_of("copy"), "ADDED /p/a 1\n");
}

TEST(Monkey, RandomOperationsAreReproducibleAndLeaveAllMembersWithTheSameHash) {
  const std::string operations = "monkey --operations=40 --restarts --name m";
  ClusterConsole one;
  ClusterConsole two;

  const std::string log = one.run(operations);
  EXPECT_EQ(two.run(operations), log);

  EXPECT_EQ(one.work<Monkey>("m").done, 40U);
  EXPECT_NE(log.find("restart n"), std::string::npos);
  EXPECT_NE(log.find("role grant-permission"), std::string::npos);
  one.run("run 2s\nsettle\nexpect violations == 0");
  one.run("expect hashkv(n1) == hashkv(n2) and hashkv(n2) == hashkv(n3)");
}

TEST(Program, APermanentErrorEndsIt) {
  ClusterConsole console;

  console.run("lock m --ttl=9000000001 --name a &\nrun 1s");

  EXPECT_EQ(console.output_of("a"), "Error: etcdserver: too large lease TTL\n");
  EXPECT_EQ(console.program("a").status, 1);
}

TEST(Program, ALockWaiterStillAcquiresTheLockAfterItsMemberCrashes) {
  ClusterConsole console;
  console.run("as c1: lock m --name a\nas c2: lock m --name b\ncrash n1\ncancel a");
  console.run("until holds(b) within 10s");
  EXPECT_EQ(console.run("print holds(b)"), "true\n");
}

}  // namespace
}  // namespace orrery::client
