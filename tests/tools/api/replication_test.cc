// Tests elections and replication as a client sees them, through the public API.
#include <orrery/gtest.h>
#include <string>

#include <gmock/gmock.h>

namespace orrery {
namespace {

using Replication = ClusterTest;

TEST_F(Replication, ElectsOneLeader) {
  EXPECT_EQ(etcd.run("print count(m.role == leader)\nprint leader.term"), "1\n2\n");
}

TEST_F(Replication, APutReachesEveryMember) {
  EXPECT_EQ(etcd.put("hello", "world1"), 2);
  etcd.settle();

  EXPECT_EQ(etcd.run("print [n1.rev, n2.rev, n3.rev]"), "[2, 2, 2]\n");
}

TEST_F(Replication, AFollowerForwardsAProposal) {
  const std::string via = " --endpoints=n" + std::to_string(etcd.leader() % 3 + 1);
  const auto member_id_in = [](const std::string& fields) {
    const std::size_t at = fields.find("\"MemberID\"");
    return fields.substr(at, fields.find('\n', at) - at);
  };

  EXPECT_EQ(member_id_in(etcd.run("put a 1 -w fields" + via)),
            member_id_in(etcd.run("endpoint status -w fields" + via)));
  EXPECT_EQ(etcd.get("a").value().value, "1");
}

TEST_F(Replication, ALinearizableReadSeesTheLastPut) {
  etcd.put("a", "1");
  etcd.connect(etcd.leader() % 3 + 1);

  EXPECT_EQ(etcd.get("a").value().value, "1");
}

TEST_F(Replication, ACrashedMemberRecoversFromItsDisk) {
  etcd.run("repeat 20 put k% v --background");
  etcd.settle();
  const int victim = etcd.leader();

  etcd.crash(victim);
  etcd.run_until([&] { return etcd.leader() != 0; });
  etcd.restart(victim);
  etcd.settle();

  EXPECT_EQ(etcd.run("print all m: m.rev == 21 and hashkv(m) == hashkv(leader)"), "true\n");
}

TEST_F(Replication, APartitionedLeaderCommitsNothing) {
  const int old = etcd.leader();
  etcd.partition({old});
  etcd.connect(old);

  EXPECT_THAT([&] { etcd.put("a", "1"); },
              ::testing::ThrowsMessage<Cluster::Error>("context deadline exceeded"));
  EXPECT_EQ(etcd.run("print n" + std::to_string(old) + ".rev"), "1\n");
}

}  // namespace
}  // namespace orrery
