// Tests the description of how members' data directories differ.
#include <map>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "backend/backend.h"
#include "base/text.h"
#include "mvcc/compaction_meta.h"
#include "mvcc/revision.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"
#include "proto/rpc/rpc.h"
#include "real_etcd/diagnose/diagnosis.h"
#include "real_etcd/diagnose/misplaced_files.h"

namespace orrery::diagnose {
namespace {

// The value of key "k" at each revision.
using History = std::map<std::int64_t, std::string>;

backend::Backend store_of(const History& history) {
  backend::Backend out = backend::Backend::create();
  for (const auto& [revision, value] : history) {
    mvccpb::KeyValue kv;
    kv.key = Blob("k");
    kv.value = Blob(value);
    kv.mod_revision = revision;
    out.put(backend::Bucket::Key, mvcc::BucketKeyBytes({.main = revision, .sub = 0}),
            Blob(encode(kv)));
  }
  return out;
}

DirectoryScan member(std::uint64_t id, backend::Backend store, std::int64_t revision,
                     std::uint64_t applied) {
  (void)store.begin_commit();
  store.finish_commit();
  DirectoryScan out;
  out.name = text("n{}", id);
  out.identity.node = NodeId(id);
  out.store.file = store.committed();
  out.store.is_readable = true;
  out.store.revision = revision;
  out.store.applied = Index(applied);
  return out;
}

DirectoryScan member(std::uint64_t id, const History& history, std::uint64_t applied = 9) {
  return member(id, store_of(history), history.empty() ? 1 : history.rbegin()->first, applied);
}

std::vector<std::string> describe_findings(const std::vector<DirectoryScan>& members) {
  std::vector<std::string> out;
  for (const ScanFinding& one : account_of(members).findings) out.push_back(one.summary);
  return out;
}

using Arguments = std::vector<std::string>;

const History kAll{{2, "a"}, {3, "b"}, {4, "c"}, {5, "d"}, {6, "e"}, {7, "f"}, {8, "g"}};

TEST(Differences, IdenticalMembersAreReportedAsHealthy) {
  const std::vector<DirectoryScan> members{member(1, kAll), member(2, kAll), member(3, kAll)};

  EXPECT_EQ(describe_findings(members), Arguments{});
  EXPECT_EQ(account_of(members).headline,
            "n1, n2 and n3 are sound and have the same data: revision 8, entries applied up to 9.");
}

TEST(Differences, AMemberThatAppliedLessIsBehind) {
  std::vector<DirectoryScan> members{member(1, kAll), member(2, kAll),
                                     member(3, {{2, "a"}, {3, "b"}}, 4)};
  members[2].log.last = Index(4);

  const auto found = account_of(members).findings;

  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].summary, "n3 is missing revisions 4 to 8");
  EXPECT_EQ(
      found[0].why,
      "It is only behind: it has entries up to 4, n1 has entries up to 9, and the entries that "
      "both have are identical. It will catch up when it reconnects to the other members.");
}

TEST(Differences, ACompactionHidesNeitherMissingRevisionsNorDivergence) {
  backend::Backend begun = store_of(kAll);
  mvcc::write_meta_revision(begun, mvcc::kScheduledCompactRev, 8);
  std::vector<DirectoryScan> members{member(1, {{8, "g"}}), member(2, std::move(begun), 8, 9),
                                     member(3, {{2, "a"}}, 3)};
  members[0].store.compacted = 8;

  EXPECT_EQ(describe_findings(members), Arguments{"n3 is missing revisions 3 to 8"});

  members.push_back(member(4, {{2, "x"}, {8, "h"}}));
  EXPECT_TRUE(describe_findings(members).front().starts_with("n4 has diverged from "))
      << describe_findings(members)[0];
}

TEST(Differences, AStoreWithoutAnAuthRevisionHasTheFirst) {
  std::vector<DirectoryScan> members{member(1, kAll), member(2, kAll)};
  members[1].store.auth_revision = 1;

  EXPECT_EQ(describe_findings(members), Arguments{});
}

TEST(Differences, AnInterruptedCompactionIsNoDivergence) {
  std::vector<DirectoryScan> members;
  for (const History& left : {kAll, History{{7, "f"}, {8, "g"}}}) {
    backend::Backend store = store_of(left);
    mvcc::write_meta_revision(store, mvcc::kScheduledCompactRev, 8);
    members.push_back(member(members.size() + 1, std::move(store), 8, 9));
  }

  EXPECT_EQ(describe_findings(members), Arguments{});
}

// Member N has the peer URL of host 10.0.0.N, and last published the client URL of the Nth of these hosts.
std::vector<DirectoryScan> published_from(const std::vector<int>& hosts) {
  std::vector<DirectoryScan> out;
  std::vector<datadir::MemberInfo> list;
  for (std::uint64_t id = 1; id <= hosts.size(); ++id) {
    out.push_back(member(id, kAll));
    list.push_back({.id = NodeId(id),
                    .name = "default",
                    .peer_urls = {text("https://10.0.0.{}:2380", id)},
                    .client_urls = {text("https://10.0.0.{}:2379", hosts[id - 1])}});
  }
  for (DirectoryScan& one : out) one.identity.members = list;
  return out;
}

TEST(Differences, SwappedVolumesShowInWhatMembersPublishedOrInTheirHostsFolders) {
  const Arguments swapped{"the directories of n1 and n2 appear to be swapped"};
  EXPECT_EQ(describe_findings(published_from({2, 1, 3})), swapped);
  EXPECT_EQ(describe_findings(published_from({2, 2, 3})), swapped);
  EXPECT_EQ(describe_findings(published_from({1, 1, 1})), Arguments{});

  std::vector<DirectoryScan> members = published_from({1, 2, 3});
  EXPECT_EQ(describe_findings(members), Arguments{});
  members[0].path = "backup/10.0.0.2/var/lib/etcd";
  members[1].path = "backup/10.0.0.1/var/lib/etcd";
  EXPECT_EQ(describe_findings(members), swapped);
}

TEST(Differences, AMemberOfAnotherClusterDoesNotHideWhatIsWrongWithTheRest) {
  std::vector<DirectoryScan> members{member(1, kAll), member(2, kAll), member(3, kAll)};
  members[2].identity.cluster = 0xc;
  EXPECT_EQ(account_of(members).forecast.back(),
            "n3 will start and serve requests (in the separate cluster c).");

  members[1] = member(2, {{2, "other"}});
  EXPECT_EQ(account_of(members).forecast.front(), "n1 and n2 must not be started.");
}

TEST(Differences, ACopyThatHasPublishedItsHostsNameIsStillKnownAsTheCopy) {
  std::vector<DirectoryScan> members = published_from({1, 2, 3});
  for (DirectoryScan& one : members) {
    one.identity.members[1].name = one.identity.members[2].name = "infra2";
  }
  members[2].identity.node = NodeId(2);
  members[2].path = "infra2";

  EXPECT_TRUE(account_of(members).advice.what.starts_with("Replace n3"));
}

TEST(Differences, AV2BackupIsNamedAsOneAndItsV3KeysAreUsed) {
  DirectoryScan of_3_4 = member(70, kAll);
  of_3_4.identity.cluster = 71;
  DirectoryScan of_3_5 = member(1, kAll);
  of_3_5.identity.members.emplace_back().name = "etcdctl-v2-backup";
  for (DirectoryScan one : {of_3_4, of_3_5}) {
    one.store.members = {NodeId(5)};
    const Diagnosis account = account_of(std::vector{one});
    EXPECT_EQ(account.headline, one.name + " was written by the v2 command `etcdctl backup`.");
    EXPECT_NE(account.advice.what.find("Rebuild the cluster from"), std::string::npos);
  }
}

TEST(Differences, AMemberThatLacksMoreRevisionsThanEntriesHasDiverged) {
  EXPECT_EQ(describe_findings({member(1, kAll), member(2, {{2, "a"}}, 4)}),
            Arguments{"n1 and n2 have diverged at revision 3"});
}

TEST(Differences, WithTwoMembersNeitherIsBlamed) {
  History other = kAll;
  other[8] = "x";
  const Diagnosis account = account_of(std::vector{member(1, kAll), member(2, other)});

  ASSERT_EQ(account.findings.size(), 1U);
  EXPECT_EQ(account.findings[0].summary, "n1 and n2 have diverged at revision 8");
  EXPECT_TRUE(account.advice.what.starts_with("Keep all copies")) << account.advice.what;
  for (const std::string& command : account.advice.commands) {
    EXPECT_EQ(command.find("member remove"), command.npos) << command;
  }
}

TEST(Differences, ADivergedMembersKeysAreShownAndTheMajorityIsAdvisedToKeepRunning) {
  History other = kAll;
  other[8] = "x";
  std::vector<DirectoryScan> members{member(1, kAll), member(2, kAll), member(3, other)};
  const Diagnosis account = account_of(members);

  EXPECT_EQ(account.headline, "n3 has diverged from n1 and n2 at revision 8.");
  ASSERT_EQ(account.keys.rows.size(), 1U);
  EXPECT_EQ(account.keys.rows[0].key, "k");
  EXPECT_EQ(account.keys.rows[0].cells, (Arguments{"\"g\" at 8", "\"g\" at 8", "\"x\" at 8"}));
  EXPECT_TRUE(account.advice.what.starts_with("n1 and n2 can keep running")) << account.advice.what;
}

void add_entry(DirectoryScan& one, std::uint64_t term, std::uint64_t digest) {
  if (one.log.first == Index(0)) one.log.first = Index(1);
  one.log.entries.push_back({.term = Term(term), .digest = digest});
  ++one.log.last;
  one.log.commit = one.log.last;
}

TEST(Differences, DifferentEntriesInOneTermMeanTwoLeaders) {
  std::vector<DirectoryScan> members{member(1, {}, 1), member(2, {}, 1), member(3, {}, 1)};
  for (DirectoryScan& one : members) add_entry(one, 2, 7);
  add_entry(members[0], 3, 8);
  add_entry(members[1], 3, 9);

  const Diagnosis account = account_of(members);

  EXPECT_TRUE(account.headline.starts_with("n1 and n2 have diverged at entry 2; n3 is only behind"))
      << account.headline;
  EXPECT_NE(account.findings[0].why.find("two leaders in one term"), std::string::npos);
}

// What was never agreed on is replaced by the next leader's.
TEST(Differences, AnOldLeadersUncommittedEntryIsNotDivergence) {
  std::vector<DirectoryScan> members{member(1, {}, 2), member(2, {}, 1)};
  for (DirectoryScan& one : members) add_entry(one, 2, 7);
  add_entry(members[0], 3, 8);
  add_entry(members[1], 2, 9);
  members[1].log.commit = Index(1);

  EXPECT_EQ(describe_findings(members), Arguments{"n2 is behind"});
}

TEST(Differences, ALogThatEndsBeforeTheStoresAppliedIndexIsReportedAsMissingEntries) {
  std::vector<DirectoryScan> members{member(1, kAll), member(2, kAll), member(3, kAll)};
  for (DirectoryScan& one : members) {
    while (one.log.last < Index(9)) add_entry(one, 2, 7);
  }
  members[1].log.entries.resize(5);
  members[1].log.last = Index(5);

  const Diagnosis account = account_of(members);

  EXPECT_EQ(account.headline, "n2's log is missing its last entries.");
  EXPECT_TRUE(account.advice.what.starts_with("Replace n2")) << account.advice.what;
}

TEST(Differences, AMemberWithDifferentLeasesIsReported) {
  backend::Backend leased = store_of(kAll);
  leased.put(backend::Bucket::Lease, "12345678", Blob("row"));
  const std::vector<DirectoryScan> members{member(1, kAll), member(2, kAll),
                                           member(3, leased, 8, 9)};

  EXPECT_EQ(describe_findings(members),
            Arguments{"n3 has different leases than n1 (3132333435363738)"});
}

TEST(Differences, ARoleThatDiffersBetweenMembersIsReportedWithBothPermissionsAndAdvice) {
  const auto with_role = [](std::uint64_t id, const char* key) {
    backend::Backend store = store_of(kAll);
    const rpc::RoleRow role{.name = Blob("payroll"),
                            .permissions = {{.key = Blob(key), .range_end = {}}}};
    store.put(backend::Bucket::AuthRoles, "payroll", Blob(rpc::encode(role)));
    return member(id, store, 8, 9);
  };

  const Diagnosis account =
      account_of(std::vector{with_role(1, "/y"), with_role(2, "/x"), with_role(3, "/x")});

  ASSERT_EQ(account.findings.size(), 1U);
  EXPECT_EQ(account.findings[0].summary, "n1 has different roles than n2 (\"payroll\")");
  EXPECT_TRUE(account.findings[0].why.ends_with("n1 has read \"/y\", and n2 has read \"/x\"."))
      << account.findings[0].why;
  EXPECT_TRUE(account.advice.what.starts_with("Check that n2 and n3 have the intended records"));
  const Diagnosis of_two = account_of(std::vector{with_role(1, "/y"), with_role(2, "/x")});
  EXPECT_TRUE(of_two.advice.what.starts_with("Find out which version")) << of_two.advice.what;
}

TEST(Differences, AnAlarmStoredOnAllMembersIsReportedOnce) {
  std::vector<DirectoryScan> members{member(1, kAll), member(2, kAll), member(3, kAll)};
  for (DirectoryScan& one : members) one.store.alarms = {{.member = NodeId(2), .kind = "NOSPACE"}};

  EXPECT_EQ(describe_findings(members),
            Arguments{"n2 has run out of space, and the cluster rejects writes (alarm NOSPACE)"});
}

TEST(Differences, AnUnreadableStoreIsReportedBeforeOtherFindings) {
  std::vector<DirectoryScan> members{member(1, kAll), member(2, kAll), member(3, {{2, "a"}}, 2)};
  members[0].store.is_readable = false;
  members[0].store.fault = "page 3: torn";

  const Diagnosis account = account_of(members);

  ASSERT_EQ(account.findings.size(), 2U);
  EXPECT_EQ(account.findings[0].summary, "n1's store is damaged (page 3: torn)");
  EXPECT_EQ(account.headline,
            "n1's store is damaged (page 3: torn); n3 is missing revisions 3 to 8.");
}

TEST(IdentityCheck, TwoCopiesOfOneMemberAreRefusedAndTheOlderCopyIsIdentified) {
  std::vector<DirectoryScan> members{member(1, kAll), member(1, {{2, "a"}, {3, "b"}}, 4)};
  members[1].name = "n2";

  const Diagnosis account = account_of(members);

  ASSERT_TRUE(account.refusal);
  EXPECT_EQ(account.refusal->summary, "n1 and n2 are the same member");
  EXPECT_NE(account.refusal->why.find("n2 is the older copy"), std::string::npos);
  EXPECT_TRUE(account.advice.what.starts_with("Start only one of them")) << account.advice.what;
}

TEST(IdentityCheck, ClustersRestoredFromOneSnapshotReportWhereTheyDiffer) {
  History other = kAll;
  other[8] = "x";
  std::vector<DirectoryScan> members{member(1, kAll), member(2, other)};
  members[0].identity.cluster = 7;
  members[1].identity.cluster = 8;

  const Diagnosis account = account_of(members);

  ASSERT_TRUE(account.refusal);
  EXPECT_NE(account.refusal->why.find("the same keys up to revision 7"), std::string::npos)
      << account.refusal->why;
  EXPECT_EQ(account.keys.differing, 1U);

  members[1] = member(2, {{2, "other"}, {3, "keys"}});
  members[1].identity.cluster = 8;
  EXPECT_EQ(account_of(members).refusal->why.find("the same keys"), std::string::npos);
}

datadir::MemberInfo known_as(std::uint64_t id) {
  datadir::MemberInfo out;
  out.id = NodeId(id);
  out.name = text("infra{}", id);
  return out;
}

TEST(IdentityCheck, AWalFromAnotherClusterMeansReplacingOnlyThatMember) {
  std::vector<DirectoryScan> members{member(1, kAll), member(2, kAll), member(3, kAll)};
  for (DirectoryScan& one : members) {
    one.store.members = {NodeId(1), NodeId(2), NodeId(3)};
    for (const std::uint64_t id : {1ULL, 2ULL, 3ULL}) {
      one.identity.members.push_back(known_as(id));
    }
  }
  members[1].identity = {.node = NodeId(77), .cluster = 9, .members = {known_as(77)}};

  const Diagnosis account = account_of(members);

  ASSERT_TRUE(account.refusal);
  EXPECT_EQ(account.headline, "n2's log belongs to another cluster.");
  EXPECT_TRUE(account.advice.what.starts_with("Replace n2")) << account.advice.what;
  EXPECT_NE(to_text(account.advice).find("member remove 2\n"), std::string::npos)
      << to_text(account.advice);
}

TEST(IdentityCheck, AFreshlyRestoredStoreIsNotMistakenForAForeignWal) {
  DirectoryScan one = member(1, kAll, 1);
  one.identity.members.emplace_back().id = NodeId(1);
  one.store.members = {NodeId(7), NodeId(8)};
  one.log.last = Index(1);
  one.log.last_term = Term(1);
  EXPECT_FALSE(mixes_clusters(one));

  one.log.last_term = Term(2);
  EXPECT_TRUE(mixes_clusters(one));
}

TEST(IdentityCheck, AForcedMemberIsKeptOnlyIfTheOthersHaveNoWritesOfTheirOwn) {
  const History older{{2, "a"}, {3, "b"}};
  std::vector<DirectoryScan> members{member(1, kAll), member(2, older, 5), member(3, older, 5)};
  members[0].log.forced = Index(5);
  for (const std::uint64_t id : {2ULL, 3ULL}) {
    members[0].log.removals.push_back({.member = NodeId(id), .entry = Index(5), .is_forced = true});
  }
  const Arguments forecast{"n1 will start and serve requests.",
                           "n2 and n3 will exit as a removed member."};

  EXPECT_EQ(account_of(members).forecast, forecast);
  EXPECT_TRUE(account_of(members).advice.what.starts_with("Leave n2 and n3 out"));

  members[1] = member(2, {{2, "a"}, {3, "b"}, {4, "own"}}, 6);
  members[2] = member(3, {{2, "a"}, {3, "b"}, {4, "own"}}, 6);
  EXPECT_EQ(account_of(members).forecast, forecast);
  EXPECT_TRUE(account_of(members).advice.what.starts_with("n2 and n3 can keep running"));
}

// An operator may follow the advice under pressure, so every step must be reversible.
TEST(Advice, SuggestsMovingADataDirAsideInsteadOfDeletingIt) {
  History other = kAll;
  other[8] = "x";
  std::vector<DirectoryScan> members{member(1, kAll), member(2, kAll), member(3, other)};
  members[2].path = "infra3.etcd/";
  const std::string advice = to_text(account_of(members).advice);

  EXPECT_EQ(advice.find("rm "), std::string::npos) << advice;
  EXPECT_NE(advice.find("mv -T infra3.etcd infra3.etcd.old"), std::string::npos) << advice;
}

}  // namespace
}  // namespace orrery::diagnose
