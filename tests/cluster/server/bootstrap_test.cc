// Tests what a member writes at bootstrap and recovers at restart.
#include <gtest/gtest.h>

#include "proto/codec.h"
#include "proto/raftpb.h"
#include "proto/walpb.h"
#include "tests/cluster/server/kit.h"
#include "wal/wal.h"

namespace orrery::server {
namespace {

using namespace testing;

wal::Opened log_of(const Member& member) {
  disk::Disk disk = member.disk();
  return *wal::Wal::open(disk, "member/wal", {});
}

TEST(Bootstrap, TheLogBeginsWithOneConfChangePerMember) {
  const World world;

  for (std::uint32_t no = 1; no <= 3; ++no) {
    const wal::Opened log = log_of(world.member(no));

    ASSERT_EQ(log.entries.size(), 3U);
    NodeId previous;
    for (std::size_t i = 0; i < 3; ++i) {
      const raftpb::Entry& entry = log.entries[i];
      EXPECT_EQ(entry.type, raftpb::EntryType::ConfChange);
      EXPECT_EQ(entry.term, Term(1));
      EXPECT_EQ(entry.index, Index(i + 1));
      const auto change = raftpb::decode<raftpb::ConfChange>(entry.data);
      ASSERT_TRUE(change);
      EXPECT_GT(change->node_id, previous) << "sorted by id";
      EXPECT_NE(world.number_of(change->node_id), 0U);
      previous = change->node_id;
    }
    EXPECT_EQ(log.hard_state.commit, Index(3));
    EXPECT_EQ(log.hard_state.term, Term(1));
  }
}

TEST(Bootstrap, TheWalMetadataHoldsTheMemberIdAndClusterId) {
  const World world;

  const auto metadata = walpb::decode<walpb::Metadata>(log_of(world.member(2)).metadata);

  ASSERT_TRUE(metadata);
  EXPECT_EQ(metadata->node_id, world.member(2).id());
  EXPECT_EQ(metadata->cluster_id, world.member(2).plan().cluster_id);
}

TEST(Bootstrap, EveryMemberStartsFromTheSameLog) {
  const World world;

  EXPECT_EQ(log_of(world.member(1)).entries, log_of(world.member(3)).entries);
}

TEST(Bootstrap, TheInitialLogEntriesSurviveACrash) {
  World world;
  const auto entries = log_of(world.member(1)).entries;
  ASSERT_FALSE(entries.empty());

  ASSERT_TRUE(world.perform(sim::Crash{.member = 1, .survivors = {}}));
  EXPECT_EQ(log_of(world.member(1)).entries, entries);
  ASSERT_TRUE(world.perform(sim::Restart{.member = 1}));

  EXPECT_TRUE(world.member(1).up());
  EXPECT_EQ(memory(world, 1).store.current_revision(), 1);
}

TEST(Bootstrap, AMemberWithoutItsLogCannotStart) {
  sim::WorldConfig config;
  const ClusterPlan plan = plan_cluster(1, Version::V3_6);
  Member member(1, plan);
  Effects effects(Nanos(0), 1, config.settings, nullptr);
  boot(effects, member);
  crash(member, {});
  for (const std::string& name : member.disk().list("member/wal")) {
    ASSERT_TRUE(member.edit_disk().remove("member/wal/" + name));
  }

  try {
    restart(effects, member);
    FAIL() << "it started";
  } catch (const MemberPanic& panic) {
    EXPECT_NE(panic.text.find("open WAL"), std::string::npos) << panic.text;
  }
}

TEST(Bootstrap, RequestIdsDoNotRepeatOverARestart) {
  World world = alone();
  ASSERT_TRUE(world.perform(put("a", "1")));
  ASSERT_TRUE(run_until(world, [](const World& w) { return answered(w); }));
  const std::uint64_t before = memory(world, 1).next_request_id;

  ASSERT_TRUE(world.perform(sim::Crash{.member = 1, .survivors = {}}));
  ASSERT_TRUE(world.perform(sim::Restart{.member = 1}));

  EXPECT_GT(memory(world, 1).next_request_id, before);
}

}  // namespace
}  // namespace orrery::server
