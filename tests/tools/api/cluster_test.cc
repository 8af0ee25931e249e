// Tests each function of the public Cluster, and what it does with bad arguments.
#include <chrono>
#include <filesystem>
#include <fstream>
#include <orrery/gtest.h>
#include <string>
#include <tuple>
#include <vector>

#include <gmock/gmock.h>

namespace orrery {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using ::testing::Property;
using ::testing::StartsWith;
using ::testing::Throws;
using Api = ClusterTest;
using Field = Cluster::Field;
using Is = Cluster::Is;

template <class Call>
std::string error_of(const Call& call) {
  try {
    call();
  } catch (const Cluster::Error& error) {
    return error.what();
  }
  return "no error";
}

TEST_F(Api, ReadsCurrentAndOldRevisionsAndDelReportsWhetherTheKeyExisted) {
  const std::int64_t first = etcd.put("/a/1", "x");
  etcd.put("/a/1", "y");
  etcd.put("/a/2", "z");
  etcd.put("/b", "z");

  const Cluster::KeyValue kv = etcd.get("/a/1").value();
  EXPECT_EQ(kv.value, "y");
  EXPECT_EQ(kv.create_revision, first);
  EXPECT_EQ(kv.mod_revision, first + 1);
  EXPECT_EQ(kv.version, 2);
  EXPECT_EQ(etcd.get("/a/1", first).value().value, "x");
  EXPECT_EQ(etcd.get_prefix("/a/").size(), 2U);
  EXPECT_EQ(etcd.get_prefix("").size(), 3U);
  EXPECT_EQ(etcd.get_prefix("/a/", first).size(), 1U);
  EXPECT_TRUE(etcd.del("/b"));
  EXPECT_FALSE(etcd.del("/b"));
  EXPECT_FALSE(etcd.get("/b"));
}

TEST_F(Api, KeysAndValuesAreNeverReadAsCommands) {
  std::string every_byte;
  for (int byte = 0; byte < 256; ++byte) every_byte += static_cast<char>(byte);
  const std::vector<std::string> words{every_byte,   "a\ncrash n1", "--prefix", "&",   "#",
                                       "then",       ";",           "{leader}", "\"'", ")",
                                       ">/dev/null", "|",           "$HOME",    "“x”", "a\u00a0b",
                                       "—rev",       "%",           "compares:"};
  for (const std::string& word : words) {
    const std::string watch = etcd.watch(word);
    etcd.put(word, word);
    const Cluster::TxnResult result =
        etcd.txn({{word, Field::Value, Is::Equal, word}}, {Cluster::Get{word}, Cluster::Del{word}});
    etcd.settle();

    ASSERT_EQ(result.found.size(), 1U) << word;
    EXPECT_EQ(result.found[0].key, word);
    EXPECT_EQ(result.found[0].value, word);
    EXPECT_EQ(etcd.received(watch).events.size(), 2U) << word;
  }
  etcd.put("empty", "");
  EXPECT_EQ(etcd.get("empty").value().value, "");
}

TEST_F(Api, ATransactionCanCompareValueVersionRevisionsAndLease) {
  const std::int64_t lease = etcd.grant(60s);
  etcd.put("k", "a");
  etcd.put("k", "b", lease);
  const auto holds = [&](const Cluster::Compare& compare) {
    return etcd.txn({compare}, {}).succeeded;
  };

  EXPECT_TRUE(holds({"k", Field::Value, Is::Greater, "a"}));
  EXPECT_TRUE(holds({"k", Field::Version, Is::Equal, 2}));
  EXPECT_TRUE(holds({"k", Field::CreateRevision, Is::Less, 3}));
  EXPECT_FALSE(holds({"k", Field::ModRevision, Is::NotEqual, 3}));
  EXPECT_TRUE(holds({"k", Field::Lease, Is::Equal, lease}));
  EXPECT_EQ(error_of([&] { holds({"k", Field::Value, Is::Equal, 1}); }),
            "the comparison on key \"k\" needs a string as its operand");
}

TEST_F(Api, ATransactionRunsOneOfItsBranches) {
  const auto acquire = [&](const std::string& owner) {
    return etcd.txn({{"lock", Field::Version, Is::Equal, 0}}, {Cluster::Put{"lock", owner}},
                    {Cluster::Get{"lock"}});
  };

  EXPECT_EQ(acquire("a").revision, 2);
  const Cluster::TxnResult second = acquire("b");
  EXPECT_FALSE(second.succeeded);
  EXPECT_EQ(second.found.at(0).value, "a");
  EXPECT_EQ(etcd.txn({}, {Cluster::Del{"lock"}}).revision, 3);
}

TEST_F(Api, ALeaseLastsWhileRenewedAndExpiryOrRevocationDeletesItsKey) {
  const std::int64_t lease = etcd.grant(5s);
  etcd.put("k", "v", lease);
  etcd.advance(4s);
  EXPECT_TRUE(etcd.keep_alive(lease));
  etcd.advance(4s);
  EXPECT_EQ(etcd.get("k").value().lease, lease);
  etcd.advance(2s);
  EXPECT_FALSE(etcd.get("k"));
  EXPECT_FALSE(etcd.keep_alive(lease));

  const std::int64_t revoked = etcd.grant(5s);
  etcd.put("k", "v", revoked);
  etcd.revoke(revoked);
  EXPECT_FALSE(etcd.get("k"));
}

TEST_F(Api, AWatchResumesAfterACrashAndEndsWhenCanceled) {
  const std::string watch = etcd.watch_prefix("/a/");
  etcd.put("/a/1", "x");
  etcd.crash(1);
  etcd.settle();
  etcd.del("/a/1");
  etcd.settle();
  etcd.cancel(watch);
  etcd.put("/a/2", "x");
  etcd.settle();

  const Cluster::Received received = etcd.received(watch);
  ASSERT_EQ(received.events.size(), 2U);
  EXPECT_FALSE(received.events[0].is_delete);
  EXPECT_TRUE(received.events[1].is_delete);
  EXPECT_TRUE(received.canceled);
}

TEST_F(Api, AReadOrWatchAtACompactedRevisionFails) {
  etcd.put("k", "1");
  etcd.compact(etcd.put("k", "2"));
  const std::string watch = etcd.watch("k", 2);
  etcd.settle();

  EXPECT_EQ(etcd.received(watch).compact_revision, 3);
  EXPECT_TRUE(etcd.received(watch).canceled);
  EXPECT_THAT([&] { etcd.get("k", 2); },
              Throws<Cluster::Error>(Property(&Cluster::Error::code, 11)));
}

TEST_F(Api, ARequestWithoutAQuorumExceedsItsDeadline) {
  etcd.crash(2);
  etcd.crash(3);
  EXPECT_THAT([&] { etcd.put("k", "v"); },
              Throws<Cluster::Error>(Property(&Cluster::Error::code, 4)));
  EXPECT_THAT(error_of([&] { etcd.settle(); }), HasSubstr("there is no leader"));

  etcd.restart(2);
  etcd.settle();
  etcd.put("k", "w");
  EXPECT_EQ(etcd.get("k").value().value, "w");
}

TEST_F(Api, AwaitLeaderReturnsAMemberOfTheMajorityAfterAPartition) {
  const int isolated = etcd.leader();
  etcd.partition({isolated});

  const int leader = etcd.await_leader();

  EXPECT_NE(leader, isolated);
  etcd.connect(leader);
  EXPECT_EQ(etcd.put("a", "1"), 2);
}

TEST_F(Api, AdvanceMovesSimulatedTimeByExactlyTheGivenDuration) {
  const Cluster::Duration start = etcd.now();
  for (int i = 0; i < 10; ++i) etcd.advance(35ms);

  EXPECT_EQ(etcd.now() - start, 350ms);
}

TEST_F(Api, RunUntilStopsAtTheSameStepForALambdaAndAConditionString) {
  const int old = etcd.leader();
  etcd.crash(old);
  Cluster other = etcd;

  etcd.run_until([&] { return etcd.leader() != 0; });
  other.run_until("leader != none", Cluster::Duration::max());

  EXPECT_NE(etcd.leader(), old);
  EXPECT_EQ(etcd.run("print steps"), other.run("print steps"));
}

TEST_F(Api, RunUntilFailsIfItsConditionTimesOutOrChangesTheCluster) {
  const Cluster::Duration start = etcd.now();

  EXPECT_EQ(error_of([&] { etcd.run_until([] { return false; }, 2s); }),
            "the condition did not become true within 2s");
  EXPECT_EQ(etcd.now() - start, 2s);
  EXPECT_EQ(error_of([&] { etcd.run_until("leader == none", 1s); }),
            "leader == none did not become true within 1s");
  EXPECT_THAT(error_of([&] { etcd.run_until([&] { return etcd.get("k").has_value(); }); }),
              HasSubstr("must not change the cluster"));
  EXPECT_EQ(etcd.put("k", "v"), 2);
}

TEST_F(Api, ACopyOfAClusterChangesIndependentlyOfTheOriginal) {
  etcd.put("k", "before");
  Cluster branch = etcd;
  branch.put("k", "after");

  EXPECT_EQ(etcd.get("k").value().value, "before");
  etcd = branch;
  EXPECT_EQ(etcd.get("k").value().value, "after");
}

TEST_F(Api, TheJumpCommandInAScriptRewindsTheClusterToAMark) {
  etcd.run("put k 1\nmark one\nrepeat 40 put k 2\njump one");

  EXPECT_EQ(etcd.get("k").value().value, "1");
}

TEST(ApiOptions, TheSameSeedGivesTheSameStartupTimeAndAnotherSeedADifferentOne) {
  EXPECT_EQ(Cluster({.seed = 7}).now(), Cluster({.seed = 7}).now());
  EXPECT_NE(Cluster({.seed = 7}).now(), Cluster({.seed = 8}).now());
}

TEST(ApiOptions, SetTheMemberCountTheEtcdReleaseAndTheEnabledBugs) {
  Cluster etcd({.members = 5, .release = "v3.4.3", .bugs = {"auth_ops_skip_ci_save"}});

  EXPECT_EQ(etcd.run("print count(members)"), "5\n");
  EXPECT_THAT(etcd.run("version"), HasSubstr("API version: 3.4"));
  EXPECT_THAT(etcd.run("print n5.bugs"), HasSubstr("auth_ops_skip_ci_save"));
}

TEST(ApiOptions, ZeroMembersOrAnUnknownBugIsAnError) {
  EXPECT_EQ(error_of([] { Cluster({.members = 0}); }), "expected 1 to 9 members, found 0");
  EXPECT_THAT(error_of([] { Cluster({.bugs = {"nonsense"}}); }), HasSubstr("nonsense"));
}

TEST_F(Api, BadArgumentsAreErrors) {
  EXPECT_EQ(error_of([&] { etcd.crash(0); }), "there is no member 0; expected 1 to 3");
  EXPECT_EQ(error_of([&] { etcd.connect(4); }), "there is no member 4; expected 1 to 3");
  EXPECT_EQ(error_of([&] { etcd.put("", "v"); }), "etcdserver: key is not provided");
  EXPECT_EQ(error_of([&] { etcd.revoke(7); }), "etcdserver: requested lease not found");
  EXPECT_EQ(error_of([&] { (void)etcd.received("w9"); }), "there is no watch named \"w9\"");
  EXPECT_THAT(error_of([&] { etcd.advance(-1s); }), HasSubstr("not negative"));
  EXPECT_THAT(error_of([&] { etcd.advance(Cluster::Duration::max()); }), HasSubstr("250 years"));
  EXPECT_THAT(error_of([&] { etcd.partition({}); }), HasSubstr("at least one member"));
  EXPECT_THAT(error_of([&] { etcd.save("/dev/null/run"); }), HasSubstr("cannot write"));
}

TEST_F(Api, SavingReplacesARunButNeitherARecordingNorAnotherFile) {
  const auto holding = [](const std::string& name, const std::string& bytes) {
    const std::string file = ::testing::TempDir() + name;
    std::ofstream(file) << bytes;
    return file;
  };
  const std::string recording = "orrery 2\n> serve\n  c101 guest 1 n1 ask\n";
  for (const auto& [name, bytes, cause] :
       {std::tuple("api-real.orrery", recording, "a recording of real clients"),
        std::tuple("api-notes.txt", std::string("notes"), "does not end in .orrery")}) {
    const std::string file = holding(name, bytes);
    EXPECT_THAT(error_of([&] { etcd.save(file); }), HasSubstr(cause));
    EXPECT_EQ(std::filesystem::file_size(file), bytes.size());
  }
  const std::string run = holding("api-run.orrery", "old");
  etcd.save(run);
  EXPECT_GT(std::filesystem::file_size(run), 100U);
}

TEST_F(Api, ScriptLinesStopAtTheFirstFailure) {
  EXPECT_THAT(error_of([&] { etcd.run("put a 1\ncrsh n1"); }), StartsWith("script:2:1: "));
  EXPECT_FALSE(etcd.get("a")) << "nothing runs before every line has parsed";
  EXPECT_THAT(error_of([&] { etcd.run("put a 1\ncompact 99\nput b 1"); }),
              HasSubstr("future revision"));
  EXPECT_FALSE(etcd.get("b"));
  EXPECT_NO_THROW(etcd.run("compact 99\nexpect c1.error != \"\""));
  EXPECT_THAT(error_of([&] { etcd.run("get a\n----\na\n2\n"); }), StartsWith("script:4:"));
  EXPECT_THAT(error_of([&] { etcd.run("eject n1 folder"); }), HasSubstr("needs files"));
  EXPECT_THAT(error_of([&] { Cluster().run("cluster 1 --program true"); }), HasSubstr("program"));
}

}  // namespace
}  // namespace orrery
