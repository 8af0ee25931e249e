// Tests the client programs in a whole world: locks, elections, lease keepers, transfers, agents, informers and the
// monkey.
#include <algorithm>

#include <gtest/gtest.h>

#include "base/text.h"
#include "script/console/interpreter.h"
#include "script/console/show/world_terms.h"
#include "script/language/parser.h"
#include "sim/invariants/world_checks.h"

namespace orrery::client {
namespace {

class Stepping {
 public:
  explicit Stepping(const std::string& cluster = "cluster 3 --seed 1") {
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
  std::string said(std::string_view name) const {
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
  Stepping stepping;
  stepping.run("as c1: lock m --name a\nas c2: lock m --name b\nas c3: lock m --name c");

  EXPECT_EQ(stepping.work<LockHold>("a").phase, LockHold::Phase::Held);
  EXPECT_EQ(stepping.work<LockHold>("b").phase, LockHold::Phase::WatchOwner);
  stepping.run("cancel a\nuntil holds(b) within 5s");
  EXPECT_EQ(stepping.run("print holds(c)"), "false\n") << "the queue is in the order of creation";
  stepping.run("settle");
  EXPECT_FALSE(stepping.watches(2)) << "nobody is before it any more";
  stepping.run("cancel b\nuntil holds(c) within 5s\ncancel c\nsettle");
  EXPECT_EQ(stepping.run("get m --prefix --keys-only"), "");
  EXPECT_EQ(stepping.run("lease list"), "found 0 leases\n");
}

// Its lease ends too, and with it the key; but who waits need not wait for that.
TEST(Lock, IsReleasedByDeletingItsKey) {
  Stepping stepping;
  stepping.run("as c1: lock m --name a");
  const Blob key = stepping.work<LockHold>("a").key;

  stepping.run("cancel a\nsettle");

  std::int64_t deleted = 0;
  for (const auto& [number, call] : (*stepping.interpreter.world().clients().find(1))->calls()) {
    const auto* erase = get_if<rpc::DeleteRangeRequest>(&call.request);
    if (erase == nullptr || erase->key != key || !call.answer || call.answer->error) continue;
    deleted += get<rpc::DeleteRangeResponse>(call.answer->response).deleted;
  }
  EXPECT_EQ(deleted, 1);
}

TEST(Lock, TheLockIsHeldWhileItsCommandRunsAndReleasedAfterward) {
  Stepping stepping;

  const std::string out = stepping.run("lock m --name a sh -c \"echo key $ETCD_LOCK_KEY\"");

  EXPECT_EQ(out, text("key {}\n", stepping.work<LockHold>("a").key.view()));
  EXPECT_TRUE(stepping.program("a").over);
  EXPECT_EQ(stepping.run("get m --prefix --keys-only"), "");
}

TEST(Lock, APausedHolderLosesTheLockAndSeesSessionExpiredWhenResumed) {
  Stepping stepping;
  stepping.run("as c1: lock m --ttl=5 --name a\nas c2: lock m --ttl=5 --name b\npause a");

  stepping.run("until holds(b) within 30s");
  EXPECT_EQ(stepping.run("print holds(a)"), "true\n") << "it believes so";
  EXPECT_EQ(stepping.run("print token(b) > token(a)"), "true\n");
  EXPECT_EQ(stepping.run("resume a\nrun 1s"), "Error: session expired\n");
  EXPECT_EQ(stepping.program("a").status, 1);
}

TEST(Lock, ARunningHolderKeepsTheLockBeyondItsTtl) {
  Stepping stepping;
  stepping.run("as c1: lock m --ttl=5 --name a\nas c2: lock m --ttl=5 --name b\nrun 60s");

  EXPECT_EQ(stepping.run("print holds(a) and not holds(b)"), "true\n");
}

TEST(Election, TheNextCandidateLeadsWhenTheLeaderResigns) {
  Stepping stepping;
  stepping.run("as c1: elect boss alice --name a\nas c2: elect boss bob --name b");
  stepping.run("as c3: elect boss --listen --name eyes");
  const std::string alice = text("{}\nalice\n", stepping.work<LockHold>("a").key.view());
  EXPECT_EQ(stepping.said("eyes"), alice);

  stepping.run("cancel a\nuntil holds(b) within 5s\nrun 100ms");

  EXPECT_EQ(stepping.said("eyes"),
            alice + text("{}\nbob\n", stepping.work<LockHold>("b").key.view()));
}

TEST(Election, AnObserverStartedBeforeAnyCandidateReportsTheFirstLeader) {
  Stepping stepping;
  stepping.run("as c3: elect boss --listen --name eyes &\nsettle");
  EXPECT_EQ(stepping.said("eyes"), "");

  stepping.run("as c1: elect boss alice --name a\nsettle");

  EXPECT_EQ(stepping.said("eyes"), text("{}\nalice\n", stepping.work<LockHold>("a").key.view()));
}

// Not the one whose key comes first.
TEST(Election, TheCandidateWithTheLowestCreateRevisionLeads) {
  Stepping stepping;
  stepping.run("put boss/c carol\nput boss/b bob\nput boss/a alice");

  stepping.run("as c3: elect boss --listen --name eyes");

  EXPECT_EQ(stepping.said("eyes"), "boss/c\ncarol\n");
}

TEST(KeepAlive, ALeaseOutlivesItsTtlWhileRenewedAndExpiresOnceRenewalsStop) {
  Stepping stepping;
  stepping.run("lease grant 6");
  const std::string id = stepping.run("lease list").substr(15, 16);

  stepping.run("lease keep-alive " + id + " --name k\nput a 1 --lease=" + id + "\nrun 30s");
  EXPECT_EQ(stepping.run("get a --print-value-only"), "1\n");
  EXPECT_GE(stepping.program("k").lines.size(), 14U) << "each third of its time";
  stepping.run("cancel k\nrun 10s");
  EXPECT_EQ(stepping.run("get a"), "");
}

TEST(Transfer, TwoConcurrentTransfersLoseNoUpdate) {
  Stepping stepping;
  stepping.run("put x 100\nput y 0");

  stepping.run("as c1: transfer x y 10 --name t1 &\nas c2: transfer x y 5 --name t2 &\nsettle");

  EXPECT_EQ(stepping.run("get x --print-value-only\nget y --print-value-only"), "85\n15\n");
  EXPECT_EQ(stepping.work<Transfer>("t1").attempts + stepping.work<Transfer>("t2").attempts, 3U);
}

TEST(Transfer, ReadCommittedLosesAnUpdate) {
  Stepping stepping;
  stepping.run("put x 100\nput y 0");

  stepping.run(
      "as c1: transfer x y 10 --isolation=read-committed --name t1 &\n"
      "as c2: transfer x y 5 --isolation=read-committed --name t2 &\nsettle");

  EXPECT_NE(stepping.run("get x --print-value-only\nget y --print-value-only"), "85\n15\n");
}

TEST(Transfer, RepeatableReadsRetryAfterAConflictingWrite) {
  Stepping stepping;
  stepping.run("put x 100\nput y 0");
  stepping.run(
      "as c1: transfer x y 10 --isolation=repeatable-reads --name t1 &\n"
      "as c2: transfer x y 5 --isolation=repeatable-reads --name t2 &\nsettle");
  EXPECT_EQ(stepping.run("get y --print-value-only"), "15\n");
}

TEST(Agent, AFaultyAgentMissesAWriteBetweenItsListAndItsWatch) {
  Stepping stepping;
  stepping.run("as c9: put /task/1 a");
  stepping.run("as c1: agent /task/ --faulty --name faulty &\nuntil c1.answers == 1 within 1s");
  stepping.run("hold c1->n1\nhold c1->n2\nhold c1->n3");
  stepping.run("as c2: agent /task/ --name right &\nuntil c2.answers == 1 within 1s");
  stepping.run("hold c2->n1\nhold c2->n2\nhold c2->n3");
  stepping.run("as c9: put /task/2 b");
  stepping.run("release\nsettle\nas c9: put /task/3 c\nsettle");

  EXPECT_EQ(stepping.program("right").lines.size(), 3U);
  EXPECT_EQ(stepping.program("faulty").lines.size(), 2U);
}

TEST(Informer, APausedInformersCacheCatchesUpWithTheStoreAfterACompaction) {
  Stepping stepping;
  stepping.run("put /p/a 1\nput /p/b 1\nas c2: informer /p/ --name copy\npause copy");
  stepping.run("del /p/a\nput /p/b 2\nput /p/c 1\nput other x\ncompact 6\nsettle");

  const std::string out = stepping.run("resume copy\nsettle\nrun 1s");

  EXPECT_EQ(stepping.work<ListWatch>("copy").known.size(), 2U);
  EXPECT_NE(out.find("copy: DELETED /p/a\n"), std::string::npos);
  EXPECT_NE(out.find("copy: MODIFIED /p/b 2\n"), std::string::npos);
  EXPECT_NE(out.find("copy: ADDED /p/c 1\n"), std::string::npos);
}

TEST(Informer, AnInformerRelistsWhenItsRevisionHasBeenCompacted) {
  Stepping stepping;
  stepping.run("put /p/z 1\nput /p/a 1\nas c2: informer /p/ --endpoints=n1 --name copy");
  stepping.run(
      "crash n1\nput /p/a 2 --endpoints=n2\nput /p/b 1 --endpoints=n2\ndel /p/a --endpoints=n2");
  stepping.run("compact 6 --endpoints=n2\nsettle\nrestart n1");

  const std::string out = stepping.run("run 3s\nsettle");

  EXPECT_EQ(stepping.work<ListWatch>("copy").lists, 2U) << out;
  EXPECT_NE(out.find("copy: DELETED /p/a\n"), std::string::npos) << out;
  EXPECT_NE(out.find("copy: ADDED /p/b 1\n"), std::string::npos) << out;
  EXPECT_EQ(out.find("/p/z"), std::string::npos) << "it has not changed\n" << out;
}

TEST(Informer, AnInformerRetriesItsListUntilThereIsAQuorum) {
  Stepping stepping;
  stepping.run("put /p/a 1\ncrash n2\ncrash n3");

  stepping.run("as c2: informer /p/ --name copy &\nrun 12s");
  EXPECT_EQ(stepping.said("copy"), "");
  stepping.run("restart n2\nrun 12s");

  EXPECT_EQ(stepping.said("copy"), "ADDED /p/a 1\n");
}

TEST(Monkey, RandomOperationsAreReproducibleAndLeaveAllMembersWithTheSameHash) {
  const std::string operations = "monkey --operations=40 --restarts --name m";
  Stepping one;
  Stepping two;

  const std::string log = one.run(operations);
  EXPECT_EQ(two.run(operations), log);

  EXPECT_EQ(one.work<Monkey>("m").done, 40U);
  EXPECT_NE(log.find("restart n"), std::string::npos);
  EXPECT_NE(log.find("role grant-permission"), std::string::npos);
  one.run("run 2s\nsettle\nexpect violations == 0");
  one.run("expect hashkv(n1) == hashkv(n2) and hashkv(n2) == hashkv(n3)");
}

TEST(Program, APermanentErrorEndsIt) {
  Stepping stepping;

  stepping.run("lock m --ttl=9000000001 --name a &\nrun 1s");

  EXPECT_EQ(stepping.said("a"), "Error: etcdserver: too large lease TTL\n");
  EXPECT_EQ(stepping.program("a").status, 1);
}

TEST(Program, ALockWaiterStillAcquiresTheLockAfterItsMemberCrashes) {
  Stepping stepping;
  stepping.run("as c1: lock m --name a\nas c2: lock m --name b\ncrash n1\ncancel a");
  stepping.run("until holds(b) within 10s");
  EXPECT_EQ(stepping.run("print holds(b)"), "true\n");
}

}  // namespace
}  // namespace orrery::client
