// Tests the rules about leases that the pages of labs/projects/leases-auth state and that the other files leave open. A
// stage's tests call no function of a later stage.
#include <gtest/gtest.h>

#include "lease/countdown.h"
#include "lease/lessor.h"
#include "tests/cluster/error_of.h"

namespace orrery::lease {
namespace {

constexpr LeaseId kLong(7);

// A lessor with a lease of 1,000 s that was granted at time 0.
struct LongLease {
  explicit LongLease(LessorRules rules, bool is_primary = true) : lessor(rules) {
    if (is_primary) lessor.promote(Nanos(0), Nanos(0));
    lessor.grant(backend, kLong, 1'000, Nanos(0));
  }

  const Lease& lease() const { return *lessor.find(kLong); }

  // Before stage 3, nothing else gives a lease a checkpoint.
  void set_remaining(std::int64_t left) const {
    const_cast<Lease&>(lease()).remaining = left;  // NOLINT
  }

  Lessor restarted(LessorRules rules) const {
    Lessor out(rules);
    EXPECT_TRUE(out.restore(backend));
    return out;
  }

  Backend backend = Backend::create();
  Lessor lessor;
};

TEST(LeaseStage1, AGrantWithSeveralFaultsIsRefusedForTheFirst) {
  const LongLease one({}, /*is_primary=*/false);

  EXPECT_EQ(error_of(one.lessor.may_grant(LeaseId(0), kMaxTtl + 1)), error_of(Errc::LeaseNotFound));
  EXPECT_EQ(error_of(one.lessor.may_grant(kLong, kMaxTtl + 1)), error_of(Errc::LeaseTtlTooLarge));
}

TEST(LeaseStage2, ACountdownFollowsTheTable) {
  const auto at = [](const LeaseTimes& lease, std::int64_t now) {
    return count_down(lease, seconds(now), seconds(1), seconds(3));
  };
  const LeaseTimes running{.ttl = 10, .expiry = seconds(20), .next_check = seconds(23)};

  EXPECT_EQ(at({.ttl = 10, .remaining = 4}, 5), (Countdown{seconds(10), seconds(10), false}));
  EXPECT_EQ(at(running, 22), (Countdown{seconds(20), seconds(23), false}));
  EXPECT_EQ(at(running, 25), (Countdown{seconds(20), seconds(28), true}));
}

TEST(LeaseStage2, ALeaseWithACheckpointHasOnlyItsRemainingTtl) {
  LongLease one({}, /*is_primary=*/false);
  one.set_remaining(40);
  EXPECT_EQ(one.lessor.time_to_live(kLong, seconds(5)), 40);

  one.lessor.promote(seconds(5), Nanos(0));

  EXPECT_EQ(one.lessor.next_expiry(), seconds(45));
}

TEST(LeaseStage2, AGrantAndAPromotionScheduleACheckpointAndADemotionForgetsIt) {
  LongLease one({.checkpoints = true});
  EXPECT_EQ(one.lease().checkpoint, seconds(300));

  one.lessor.demote();
  EXPECT_EQ(one.lessor, LongLease({.checkpoints = true}, /*is_primary=*/false).lessor);

  one.lessor.promote(seconds(10), Nanos(0));
  EXPECT_EQ(one.lease().checkpoint, seconds(310));
}

TEST(LeaseStage2, AnErasedLeaseLeavesBothQueues) {
  LongLease one({.checkpoints = true});
  Lessor empty(one.lessor.rules());
  empty.promote(Nanos(0), Nanos(0));

  one.lessor.erase(one.backend, kLong);

  EXPECT_EQ(one.lessor, empty);
  EXPECT_FALSE(one.lessor.next_expiry());
}

TEST(LeaseStage3, OffThePrimaryEvenAnUnknownLeaseIsNotRenewedForThatReason) {
  EXPECT_EQ(error_of(Lessor().begin_renew(kLong)), error_of(Errc::NotLeader));
}

TEST(LeaseStage3, ACheckpointMustBeClearedOnlyIfThereIsOneAndTheyAreOn) {
  LongLease on({.checkpoints = true});
  LongLease off({});
  EXPECT_FALSE(on.lessor.must_clear_checkpoint(kLong));
  EXPECT_FALSE(on.lessor.must_clear_checkpoint(LeaseId(9)));
  on.set_remaining(40);
  off.set_remaining(40);

  EXPECT_TRUE(on.lessor.must_clear_checkpoint(kLong));
  EXPECT_FALSE(off.lessor.must_clear_checkpoint(kLong));
  ASSERT_TRUE(off.lessor.finish_renew(kLong, Nanos(0)));
  EXPECT_EQ(off.lease().remaining, 40);
}

TEST(LeaseStage3, DueCheckpointsAreTakenInBatchesAndNotScheduledAgain) {
  LongLease one({.checkpoints = true});
  for (std::size_t i = 0; i < kCheckpointBatch; ++i) {
    one.lessor.grant(one.backend, LeaseId(static_cast<std::int64_t>(100 + i)), 1'000, Nanos(0));
  }
  EXPECT_TRUE(one.lessor.take_due_checkpoints(seconds(299)).empty());

  const auto batch = one.lessor.take_due_checkpoints(seconds(300));

  ASSERT_EQ(batch.size(), kCheckpointBatch);
  EXPECT_EQ(batch.front().id, kLong);
  EXPECT_FALSE(one.lease().checkpoint);
  EXPECT_EQ(one.lessor.take_due_checkpoints(seconds(300)).size(), 1U);
  EXPECT_FALSE(one.lessor.next_checkpoint());
}

TEST(LeaseStage3, AFollowerStoresACheckpointOnlyIfAskedAndSchedulesNone) {
  LongLease one({.checkpoints = true}, /*is_primary=*/false);
  const auto stored = [&] {
    return one.restarted({.reads_checkpoints = true}).find(kLong)->remaining;
  };

  one.lessor.set_checkpoint(one.backend, kLong, 700, Nanos(0));
  EXPECT_EQ(stored(), 0);
  EXPECT_FALSE(one.lease().checkpoint);
  one.lessor.set_checkpoint(one.backend, kLong, 600, Nanos(0), /*keeps=*/true);
  EXPECT_EQ(stored(), 600);
  EXPECT_EQ(one.restarted({}).find(kLong)->remaining, 0);
}

TEST(LeaseStage3, ARestartRaisesATtlToTheMinimum) {
  EXPECT_EQ(LongLease({}).restarted({.min_ttl = 2'000}).find(kLong)->ttl, 2'000);
}

}  // namespace
}  // namespace orrery::lease
