// Tests that upstream etcd starts from Orrery's disks and agrees with their members.
#include <memory>

#include <gtest/gtest.h>

#include "base/text.h"
#include "platform/data_dir.h"
#include "tests/stock/ours.h"
#include "tests/stock/stock.h"

namespace orrery::upstream {
namespace {

class Eject : public BesideStock {};

TEST_F(Eject, UpstreamEtcdBootsFromOurExportedDataDirAfterTwentyThousandOperations) {
  const TempDirectory scratch("eject");
  sim::World world = world_of(1, server::Version::V3_4);
  ASSERT_TRUE(quiet(world));
  ASSERT_TRUE(work(world, 1, 20'000));
  const auto ejected = platform::write_data_dir(world.member(1).disk(), scratch / "n1");
  ASSERT_TRUE(ejected) << ejected.error().detail;

  const Upstream upstream({.name = "n1", .data_dir = scratch / "n1", .peer_url = "", .more = {}});

  ASSERT_TRUE(upstream.healthy()) << upstream.log();
  EXPECT_EQ(upstream.revision(), revision(world));
  EXPECT_EQ(upstream.hash_kv(), hash_kv(world));
  EXPECT_EQ(upstream.all_keys(), all_keys(world));
  const std::string status = upstream.etcdctl("endpoint status -w json").out;
  const std::string id = text("\"member_id\":{}", world.member(1).id().value());
  const std::string cluster = text("\"cluster_id\":{}", world.member(1).plan().cluster_id);
  EXPECT_NE(status.find(id), std::string::npos) << status;
  EXPECT_NE(status.find(cluster), std::string::npos) << status;
  RecordProperty("revision", std::to_string(upstream.revision()));
}

TEST_F(Eject, ThreeExportedDataDirsBootAsAnUpstreamEtcdCluster) {
  ASSERT_TRUE(reserve_default_ports());
  const TempDirectory scratch("eject3");
  sim::World world = world_of(3, server::Version::V3_4);
  ASSERT_TRUE(quiet(world));
  ASSERT_TRUE(work(world, 2, 500));
  std::vector<std::unique_ptr<Upstream>> members;
  for (std::uint32_t no = 1; no <= 3; ++no) {
    const std::string folder = scratch / text("n{}", no);
    ASSERT_TRUE(platform::write_data_dir(world.member(no).disk(), folder));
    members.push_back(std::make_unique<Upstream>(
        Options{.name = text("n{}", no),
                .data_dir = folder,
                .peer_url = world.member(no).plan().peers[no - 1].peer_url,
                .listens_there = true,
                .more = {}}));
  }

  for (const auto& one : members) {
    ASSERT_TRUE(one->healthy()) << one->log();
    EXPECT_EQ(one->revision(), revision(world));
    EXPECT_EQ(one->hash_kv(), hash_kv(world));
    EXPECT_EQ(one->all_keys(), all_keys(world));
  }
  EXPECT_EQ(members[0]->etcdctl("put after boot").out, "OK\n");
  EXPECT_EQ(members[2]->etcdctl("get after").out, "after\nboot\n");
}

TEST_F(Eject, UpstreamEtcdBootsFromDisksExportedInTheMiddleOfAPut) {
  const TempDirectory scratch("eject-steps");
  sim::World world = world_of(1, server::Version::V3_4);
  ASSERT_TRUE(quiet(world));
  ASSERT_TRUE(work(world, 3, 50));
  for (int step = 0; step < 6; ++step) {
    begin_put(world, "stepped", text("{}", step));
    for (int i = 0; i < 4 + step; ++i) ASSERT_TRUE(world.perform(*world.next()));
    const std::string folder = scratch / text("at{}", step);
    ASSERT_TRUE(platform::write_data_dir(world.member(1).disk(), folder));
    const Upstream upstream({.name = "n1", .data_dir = folder, .peer_url = "", .more = {}});
    ASSERT_TRUE(upstream.healthy()) << upstream.log();
    EXPECT_GE(upstream.revision(), revision(world));
  }
}

}  // namespace
}  // namespace orrery::upstream
