// Tests stepping back, jumping and branching, and that every route to a position gives the same world.
#include "sim/timeline.h"

#include <vector>

#include <gtest/gtest.h>

#include "base/seeded_random.h"
#include "base/text.h"
#include "datadir/disk_archive.h"
#include "sim/checkpoint_spacing.h"
#include "sim/replay.h"
#include "tests/sim/cluster.h"

namespace orrery::sim {
namespace {

using namespace testing;

// A timeline of `steps` default steps with a put now and then, and the digest at every position.
struct Recorded {
  Timeline timeline;
  std::vector<Digest> digests{timeline.world().digest()};

  explicit Recorded(std::size_t steps) {
    while (timeline.position() < steps) {
      const bool puts = timeline.position() % 97 == 50;
      const Action action =
          puts ? Action(put(text("k{}", timeline.position()), "v")) : *timeline.world().next();
      EXPECT_TRUE(timeline.perform(action));
      digests.push_back(timeline.world().digest());
    }
  }
};

TEST(Timeline, SteppingBackRestoresEachEarlierState) {
  Recorded run(400);

  for (std::size_t position = 400; position-- > 0;) {
    ASSERT_TRUE(run.timeline.jump(position));
    ASSERT_EQ(run.timeline.world().digest(), run.digests[position]) << position;
  }
}

TEST(Timeline, JumpingToAnyStepRestoresTheStateRecordedThere) {
  Recorded run(5'000);

  for (std::uint64_t i = 0; i < 300; ++i) {
    const std::size_t position = below(draw(1, Purpose::TestData, 0, i), 5'001);
    ASSERT_TRUE(run.timeline.jump(position));
    ASSERT_EQ(run.timeline.world().digest(), run.digests[position]) << position;
  }
}

TEST(Timeline, ABranchTakenFromAnotherTimelineHasItsStatesUnderItsNewParent) {
  Recorded old(300);
  ASSERT_TRUE(old.timeline.jump(100));
  ASSERT_TRUE(old.timeline.start_branch("side"));
  ASSERT_TRUE(old.timeline.perform(Crash{2, {}}));
  for (int i = 0; i < 100; ++i) ASSERT_TRUE(old.timeline.perform(*old.timeline.world().next()));
  Recorded other(200);
  ASSERT_TRUE(other.timeline.jump(150));
  ASSERT_TRUE(other.timeline.start_branch("later"));

  other.timeline.take_branch(old.timeline, 1, 1);

  EXPECT_EQ(other.timeline.branch(), 1U);
  EXPECT_EQ(other.timeline.branches()[2].parent, 0U);
  ASSERT_TRUE(other.timeline.switch_to("side"));
  for (const std::size_t position : {201U, 150U, 101U, 100U, 40U}) {
    EXPECT_EQ(other.timeline.world_at(position).digest(), old.timeline.world_at(position).digest())
        << position;
  }
}

TEST(Timeline, AJumpBeyondTheEndIsRefused) {
  Recorded run(10);

  const auto jumped = run.timeline.jump(11);

  ASSERT_FALSE(jumped);
  EXPECT_EQ(jumped.error().detail,
            "step 11 is beyond the end of this timeline branch, whose last step is 10");
  EXPECT_EQ(run.timeline.position(), 10U);
}

TEST(Timeline, ActingInThePastStartsABranchAndKeepsTheOldFuture) {
  Recorded run(300);
  ASSERT_TRUE(run.timeline.jump(120));

  ASSERT_TRUE(run.timeline.perform(put("other", "future")));

  ASSERT_EQ(run.timeline.branches().size(), 2U);
  EXPECT_EQ(run.timeline.branches()[1].name, "at-120");
  EXPECT_EQ(run.timeline.position(), 121U);
  ASSERT_TRUE(run.timeline.switch_to("main"));
  EXPECT_EQ(run.timeline.world().digest(), run.digests[300]);
}

TEST(Timeline, BranchingBeforeTheCurrentBranchsForkPointForksFromItsParent) {
  Recorded run(200);
  ASSERT_TRUE(run.timeline.jump(100));
  ASSERT_TRUE(run.timeline.start_branch("one"));
  for (int i = 0; i < 50; ++i) ASSERT_TRUE(run.timeline.perform(*run.timeline.world().next()));
  ASSERT_TRUE(run.timeline.jump(60));
  ASSERT_TRUE(run.timeline.perform(put("x", "y")));

  EXPECT_EQ(run.timeline.branches().back().parent, 0U);
  ASSERT_TRUE(run.timeline.jump(30));
  EXPECT_EQ(run.timeline.world().digest(), run.digests[30]);
  ASSERT_TRUE(run.timeline.switch_to("one"));
  EXPECT_EQ(run.timeline.position(), 150U);
}

TEST(Timeline, JumpingToABranchsForkPointAndForwardAgainRestoresBothStates) {
  Recorded run(100);
  ASSERT_TRUE(run.timeline.start_branch("one"));
  ASSERT_TRUE(run.timeline.perform(put("x", "y")));
  const Digest after = run.timeline.world().digest();

  ASSERT_TRUE(run.timeline.jump(100));
  EXPECT_EQ(run.timeline.world().digest(), run.digests[100]);
  ASSERT_TRUE(run.timeline.jump(101));
  EXPECT_EQ(run.timeline.world().digest(), after);
}

TEST(Timeline, AnImpossibleActionInThePastStartsNoBranch) {
  Recorded run(50);
  ASSERT_TRUE(run.timeline.jump(20));

  EXPECT_FALSE(run.timeline.perform(Restart{.member = 1}));

  EXPECT_EQ(run.timeline.branches().size(), 1U);
  EXPECT_EQ(run.timeline.position(), 20U);
}

TEST(Timeline, ADuplicateOrUnknownBranchNameIsRejected) {
  Recorded run(50);
  ASSERT_TRUE(run.timeline.start_branch("mine"));

  EXPECT_FALSE(run.timeline.start_branch("mine"));
  EXPECT_FALSE(run.timeline.switch_to("yours"));
}

// Such a start takes seconds, and would otherwise be replayed for each later step back.
TEST(Timeline, AStartFromALargeDiskGetsACheckpoint) {
  Timeline timeline;
  disk::Disk disk = timeline.world().member(1).disk();
  ASSERT_TRUE(disk.truncate("member/snap/db", 20'000'000));
  ASSERT_TRUE(disk.fsync("member/snap/db"));
  ASSERT_TRUE(timeline.perform(Crash{1, {}}));
  const std::size_t before = timeline.checkpoint_count();
  ASSERT_TRUE(timeline.perform(Install{.member = 1, .archive = datadir::Archive(disk)}));
  ASSERT_TRUE(timeline.perform(Restart{1}));
  EXPECT_EQ(timeline.checkpoint_count(), before + 2);
  const Digest digest = timeline.world().digest();

  ASSERT_TRUE(timeline.perform(*timeline.world().next()));
  World walked = timeline.world_at(0);
  for (std::size_t at = 0; at < 3; ++at) walk_on(timeline, at, walked);

  EXPECT_EQ(walked.digest(), digest);
  EXPECT_EQ(timeline.checkpoint_count(), before + 2);
}

TEST(ActionLog, ReturnsEachAppendedActionEvenIfItIsTooLargeForThePackedEncoding) {
  using server::client_address;
  using server::member_address;
  const std::vector<Action> actions{
      Deliver{{member_address(3), client_address(7), server::Channel::Calls, UINT32_MAX}},
      Deliver{{client_address(70'000), member_address(1), server::Channel::Calls, 1}},
      Deliver{{member_address(1), member_address(2), server::Channel::Append, 1ULL << 32U}},
      RunLane{2, {.kind = server::LaneKind::Handler, .no = 9, .choice = 3}},
      RunLane{2, {.kind = server::LaneKind::Handler, .no = 1ULL << 32U}},
      Crash{1, {}}};
  ActionLog log;
  for (const Action& action : actions) log.push_back(action);

  ASSERT_EQ(log.size(), actions.size());
  for (std::size_t i = 0; i < actions.size(); ++i) EXPECT_TRUE(log[i] == actions[i]) << i;
}

// 100,000 puts take 6.4 million steps.
TEST(CheckpointSpacing, AVeryLongRunKeepsFewerCheckpointsThanAShorterOne) {
  const auto kept = [](std::size_t length) {
    std::size_t count = 0;
    for (std::size_t at = 0; at < length; at += 1024) {
      count += at % checkpoint_interval(length - at, length, 1024) == 0 ? 1U : 0U;
    }
    return count;
  };

  EXPECT_EQ(kept(std::size_t{512} * 1024), 512U);
  EXPECT_LT(kept(6'400'000), 70U);
  EXPECT_EQ(checkpoint_interval(5'000, 6'400'000, 1024), 1024U);
}

TEST(Timeline, CheckpointsStayFewOnALongRun) {
  Recorded run(30'000);

  EXPECT_LT(run.timeline.checkpoint_count(), 200U);
}

// The lane's messages pile up in the member, and each checkpoint has them for itself.
TEST(Timeline, FewerCheckpointsAreKeptWhileAHeldLaneAccumulatesState) {
  Timeline timeline;
  const auto go_on = [&](std::size_t until) {
    while (timeline.position() < until) ASSERT_TRUE(timeline.perform(*timeline.world().next()));
  };
  go_on(500);
  ASSERT_TRUE(timeline.perform(Hold{.what = RunLane{2, {.kind = server::LaneKind::Raft}}}));
  go_on(20'000);
  const Digest middle = timeline.world().digest();
  go_on(60'000);
  const std::size_t unsent = timeline.world().member(2).running().raft.state().messages.size();

  EXPECT_GT(unsent, 4'000U);
  EXPECT_LT(timeline.checkpoint_count(), 20U);
  ASSERT_TRUE(timeline.jump(20'000));
  EXPECT_EQ(timeline.world().digest(), middle);
}

}  // namespace
}  // namespace orrery::sim
