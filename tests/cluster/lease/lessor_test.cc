// Tests which member times leases, what a renewal does, and when a lease is reported as expired.
#include "lease/lessor.h"

#include <gtest/gtest.h>

#include "base/big_endian.h"
#include "base/switches/bugs.h"
#include "proto/codec.h"
#include "tests/cluster/error_of.h"

namespace orrery::lease {
namespace {

constexpr LeaseId kId(7);

class LessorTest : public testing::Test {
 protected:
  void grant(LeaseId id, std::int64_t ttl, Nanos now = Nanos(0)) {
    ASSERT_TRUE(lessor.may_grant(id, ttl));
    lessor.grant(backend, id, ttl, now);
    ASSERT_EQ(violated(), "");
  }

  std::string violated() const {
    const Violations all = violations(lessor);
    return all.empty() ? "" : all.front().invariant + ": " + all.front().sentence;
  }

  Backend backend = Backend::create();
  Lessor lessor;
};

TEST_F(LessorTest, ATtlBelowTheMinimumIsRaisedToIt) {
  EXPECT_EQ(lessor.grant(backend, kId, 1, Nanos(0)), 2);
  EXPECT_EQ(lessor.grant(backend, LeaseId(8), -5, Nanos(0)), 2);
  EXPECT_EQ(lessor.grant(backend, LeaseId(9), 3, Nanos(0)), 3);
}

TEST_F(LessorTest, InvalidGrantsAreRefusedWithEtcdsErrors) {
  grant(kId, 5);
  EXPECT_EQ(error_of(lessor.may_grant(kId, 5)), error_of(Errc::LeaseExist));
  EXPECT_EQ(error_of(lessor.may_grant(LeaseId(0), 5)), error_of(Errc::LeaseNotFound));
  EXPECT_EQ(error_of(lessor.may_grant(LeaseId(8), 9'000'000'001)),
            error_of(Errc::LeaseTtlTooLarge));
  EXPECT_TRUE(lessor.may_grant(LeaseId(8), 9'000'000'000));
}

TEST_F(LessorTest, AGrantWritesTheLeasesRecordAndEraseRemovesIt) {
  const auto record = [&] {
    return backend.find(backend::View::Batch, backend::Bucket::Lease, big_endian(7));
  };
  grant(kId, 5);
  lessor.attach(Blob("k"), kId);
  EXPECT_EQ(record(), rpc::encode(rpc::LeaseRow{.id = kId, .ttl = 5}));

  lessor.erase(backend, kId);

  EXPECT_FALSE(record());
  EXPECT_EQ(lessor.find(kId), nullptr);
  EXPECT_EQ(lessor.lease_of(Blob("k")), LeaseId(0));
  EXPECT_TRUE(lessor.keys_of(kId).empty());
}

TEST_F(LessorTest, ALeaseNeverExpiresOnANonPrimaryLessor) {
  grant(kId, 5);
  EXPECT_FALSE(lessor.is_expired(kId, seconds(1'000'000)));
  EXPECT_TRUE(lessor.take_expired(seconds(1'000'000)).empty());
  EXPECT_EQ(lessor.time_to_live(kId, seconds(1'000'000)), 5);
}

TEST_F(LessorTest, ThePrimaryReportsALeaseAsExpiredOnlyAfterItsTtl) {
  lessor.promote(Nanos(0), Nanos(0));
  grant(kId, 5);
  EXPECT_EQ(lessor.next_expiry(), seconds(5));
  EXPECT_TRUE(lessor.take_expired(seconds(5) - 1).empty());
  EXPECT_EQ(lessor.take_expired(seconds(5)), std::vector{kId});
}

TEST_F(LessorTest, AnExpiredLeaseIsReportedAgainUntilItIsRevoked) {
  lessor.promote(Nanos(0), Nanos(0));
  grant(kId, 5);
  ASSERT_EQ(lessor.take_expired(seconds(5)).size(), 1U);
  EXPECT_TRUE(lessor.is_expired(kId, seconds(6))) << "its revocation may be in the log already";
  EXPECT_TRUE(lessor.take_expired(seconds(8) - 1).empty());
  EXPECT_EQ(lessor.take_expired(seconds(8)).size(), 1U);
  lessor.erase(backend, kId);
  EXPECT_TRUE(lessor.take_expired(seconds(20)).empty());
  EXPECT_EQ(violated(), "");
}

// from: etcd issue 15247
TEST_F(LessorTest, AFormerPrimaryExpiresNothingAndStartsOverWhenItIsPromotedAgain) {
  lessor.promote(Nanos(0), Nanos(0));
  grant(kId, 5);
  EXPECT_EQ(lessor.time_to_live(kId, millis(1500)), 3);

  lessor.demote();
  EXPECT_TRUE(lessor.take_expired(seconds(6)).empty()) << "the new leader may have renewed it";
  lessor.promote(seconds(7), Nanos(0));

  EXPECT_TRUE(lessor.take_expired(seconds(11)).empty()) << "the countdown began again at 7 s";
  EXPECT_EQ(lessor.take_expired(seconds(12)), std::vector{kId});
}

TEST_F(LessorTest, RenewalRestoresTheFullTtl) {
  lessor.promote(Nanos(0), Nanos(0));
  grant(kId, 5);
  ASSERT_EQ(lessor.finish_renew(kId, seconds(4)), 5);
  EXPECT_TRUE(lessor.take_expired(seconds(5)).empty()) << "the renewal replaces the first expiry";
  EXPECT_EQ(lessor.next_expiry(), seconds(9));
  EXPECT_EQ(lessor.time_to_live(kId, seconds(5)), 4);
}

TEST_F(LessorTest, OnlyThePrimaryRenews) {
  grant(kId, 5);
  EXPECT_EQ(error_of(lessor.finish_renew(kId, Nanos(0))), error_of(Errc::NotLeader));
  lessor.promote(Nanos(0), Nanos(0));
  EXPECT_EQ(error_of(lessor.finish_renew(LeaseId(8), Nanos(0))), error_of(Errc::LeaseNotFound));
}

TEST_F(LessorTest, PromotionRestoresTheFullTtlWithAnExtension) {
  grant(kId, 5);
  lessor.promote(seconds(100), seconds(1));
  EXPECT_EQ(lessor.next_expiry(), seconds(106));
  EXPECT_EQ(violated(), "");
  lessor.demote();
  EXPECT_FALSE(lessor.next_expiry());
  EXPECT_EQ(violated(), "");
}

TEST_F(LessorTest, PromotionSpreadsExpiriesToThreeQuartersOfTheRevokeRate) {
  for (int i = 1; i <= 2000; ++i) grant(LeaseId(i), 10);
  lessor.promote(Nanos(0), Nanos(0));
  std::size_t all = 0;
  for (std::int64_t second = 10; second < 20; ++second) {
    std::size_t ended = 0;
    for (const auto& [id, lease] : lessor.leases()) {
      if (*lease.expiry >= seconds(second) && *lease.expiry < seconds(second + 1)) ++ended;
    }
    EXPECT_LE(ended, 751U) << second;
    all += ended;
  }
  EXPECT_EQ(all, 2000U);
  EXPECT_EQ(violated(), "");
}

// The example in the comment on Lessor::spread.
TEST_F(LessorTest, PromotionDelaysTheSecondHalfOf1500Leases) {
  for (int i = 1; i <= 1500; ++i) grant(LeaseId(i), 10);
  lessor.promote(Nanos(0), Nanos(0));
  EXPECT_EQ(lessor.find(LeaseId(750))->expiry, seconds(10));
  EXPECT_EQ(lessor.find(LeaseId(751))->expiry, Nanos(11'001'333'333));
  EXPECT_EQ(lessor.find(LeaseId(1500))->expiry, seconds(12));
}

// The table in countdown.h.
TEST_F(LessorTest, AnExpiredLeaseKeepsItsExpiryWhileItsNextCheckMovesOn) {
  const auto row = [](const LeaseTimes& lease, std::int64_t now) {
    return count_down(lease, seconds(now), Nanos(0), seconds(3));
  };
  EXPECT_EQ(row({.ttl = 10}, 0), (Countdown{seconds(10), seconds(10), false}));
  EXPECT_EQ(row({.ttl = 10}, 4), (Countdown{seconds(14), seconds(14), false}));
  EXPECT_EQ(row({10, 0, seconds(14), seconds(14)}, 14),
            (Countdown{seconds(14), seconds(17), true}));
  EXPECT_EQ(row({10, 0, seconds(14), seconds(17)}, 17),
            (Countdown{seconds(14), seconds(20), true}));
}

TEST_F(LessorTest, ExpiredLeasesAreReportedInBatchesOfHalfTheRevokeRate) {
  lessor = Lessor(LessorRules{.revoke_rate = 10});
  lessor.promote(Nanos(0), Nanos(0));
  for (int i = 1; i <= 12; ++i) grant(LeaseId(i), 5);
  EXPECT_EQ(lessor.take_expired(seconds(5)).size(), 5U);
  EXPECT_EQ(lessor.take_expired(seconds(5)).size(), 5U);
  EXPECT_EQ(lessor.take_expired(seconds(5)).size(), 2U);
}

TEST_F(LessorTest, AKeyIsAttachedToOneLeaseAtATime) {
  grant(kId, 5);
  grant(LeaseId(8), 5);
  lessor.attach(Blob("b"), kId);
  lessor.attach(Blob("a"), kId);
  EXPECT_EQ(lessor.keys_of(kId), (std::vector{Blob("a"), Blob("b")}));
  lessor.attach(Blob("a"), LeaseId(8));
  EXPECT_EQ(lessor.keys_of(kId), std::vector{Blob("b")});
  EXPECT_EQ(lessor.lease_of(Blob("a")), LeaseId(8));
  lessor.attach(Blob("a"), LeaseId(0));
  EXPECT_EQ(lessor.lease_of(Blob("a")), LeaseId(0));
  EXPECT_EQ(violated(), "");
}

TEST_F(LessorTest, ARestartRecoversLeasesWithoutExpiringThem) {
  lessor.promote(Nanos(0), Nanos(0));
  grant(kId, 600);
  grant(LeaseId(8), 5);
  lessor.attach(Blob("k"), kId);
  lessor.erase(backend, LeaseId(8));
  Lessor again;
  ASSERT_TRUE(again.restore(backend));
  ASSERT_EQ(again.leases().size(), 1U);
  EXPECT_EQ(again.find(kId)->ttl, 600);
  EXPECT_TRUE(again.keys_of(kId).empty()) << "a lease's record does not list its keys";
  EXPECT_FALSE(again.is_primary());
  EXPECT_TRUE(violations(again).empty());
}

TEST_F(LessorTest, ACorruptLeaseRecordIsReported) {
  backend.put(backend::Bucket::Lease, "12345678", Blob("\x08"));
  const auto restored = lessor.restore(backend);
  ASSERT_EQ(error_of(restored), error_of(Errc::Corrupt));
  EXPECT_EQ(restored.error().detail,
            "cannot read the record 3132333435363738 of the lease bucket: the data (1 bytes) "
            "cannot be decoded as a protobuf message");
}

TEST_F(LessorTest, WithCheckpointsANewPrimaryKnowsTheRemainingTtl) {
  lessor = Lessor(LessorRules{.checkpoints = true, .persist_checkpoints = true});
  lessor.promote(Nanos(0), Nanos(0));
  grant(kId, 1000);
  EXPECT_EQ(lessor.next_checkpoint(), seconds(300));
  const auto due = lessor.take_due_checkpoints(seconds(300));
  ASSERT_EQ(due.size(), 1U);
  EXPECT_EQ(due[0].remaining_ttl, 700);
  EXPECT_TRUE(lessor.set_checkpoint(backend, kId, 700, seconds(300)));

  Lessor again(lessor.rules());
  ASSERT_TRUE(again.restore(backend));
  again.promote(seconds(2000), Nanos(0));
  EXPECT_EQ(again.next_expiry(), seconds(2700));
  EXPECT_TRUE(again.must_clear_checkpoint(kId));
  ASSERT_TRUE(again.finish_renew(kId, seconds(2000)));
  EXPECT_EQ(again.next_expiry(), seconds(3000));
}

TEST_F(LessorTest, WithCheckpointsTheRemainingTtlIsRoundedUp) {
  lessor = Lessor(LessorRules{.checkpoints = true});
  lessor.promote(Nanos(0), Nanos(0));
  grant(kId, 1000);
  EXPECT_EQ(lessor.take_due_checkpoints(millis(300'500)).at(0).remaining_ttl, 700)
      << "a new leader must not expire the lease early";
}

TEST_F(LessorTest, AShortLeaseNeedsNoCheckpoint) {
  lessor = Lessor(LessorRules{.checkpoints = true});
  lessor.promote(Nanos(0), Nanos(0));
  grant(kId, 300);
  EXPECT_FALSE(lessor.next_checkpoint());
}

TEST_F(LessorTest, TheLongestTtlDoesNotOverflowTheClock) {
  lessor.promote(seconds(1000), seconds(1));
  grant(kId, kMaxTtl, seconds(1000));
  EXPECT_FALSE(lessor.is_expired(kId, seconds(1'000'000'000)));
}

TEST_F(LessorTest, ALeaseExpiresAtItsTtlOnlyOnThePrimary) {
  lessor.promote(Nanos(0), Nanos(0));
  grant(kId, 5);
  EXPECT_FALSE(lessor.is_expired(kId, seconds(5) - 1));
  EXPECT_TRUE(lessor.is_expired(kId, seconds(5)));
  EXPECT_FALSE(lessor.is_expired(LeaseId(8), seconds(5)));
  lessor.demote();
  EXPECT_FALSE(lessor.is_expired(kId, seconds(5)));
}

TEST_F(LessorTest, PromotionDelaysExpiriesThatExceedTheRate) {
  const Nanos third_more = Nanos(1'333'333'333);
  const auto ends = [&](const std::vector<std::int64_t>& ttls) {
    lessor = Lessor(LessorRules{.revoke_rate = 4});
    Backend fresh = Backend::create();
    for (const std::int64_t ttl : ttls) {
      lessor.grant(fresh, LeaseId(1 + static_cast<std::int64_t>(lessor.leases().size())), ttl, {});
    }
    lessor.promote(Nanos(0), Nanos(0));
    std::vector<Nanos> out;
    for (const auto& [id, lease] : lessor.leases()) out.push_back(*lease.expiry);
    return out;
  };

  EXPECT_EQ(ends({10, 10, 10}), (std::vector{seconds(10), seconds(10), seconds(10)}));
  EXPECT_EQ(
      ends({10, 10, 10, 10, 100, 100, 100, 100}),
      (std::vector{seconds(10), seconds(10), seconds(10), seconds(10) + third_more.value(),
                   seconds(100), seconds(100), seconds(100), seconds(100) + third_more.value()}));
  // A second after the first is still the same window.
  EXPECT_EQ(ends({10, 10, 10, 11}),
            (std::vector{seconds(10), seconds(10), seconds(10), seconds(10) + third_more.value()}));
}

TEST_F(LessorTest, ARestartKeepsOnlyWhatTheBackendHas) {
  grant(kId, 5);
  ASSERT_TRUE(lessor.restore(Backend::create()));
  EXPECT_TRUE(lessor.leases().empty());
}

TEST_F(LessorTest, ALeaseThatWasJustRenewedNeedsNoCheckpoint) {
  lessor = Lessor(LessorRules{.checkpoints = true});
  lessor.promote(Nanos(0), Nanos(0));
  grant(kId, 1000);
  ASSERT_TRUE(lessor.finish_renew(kId, seconds(300)));
  EXPECT_TRUE(lessor.take_due_checkpoints(seconds(300)).empty());
}

TEST_F(LessorTest, ALeaseThatExpiresNowNeedsNoCheckpoint) {
  lessor = Lessor(LessorRules{.checkpoints = true});
  lessor.promote(Nanos(0), Nanos(0));
  grant(kId, 600);
  EXPECT_TRUE(lessor.take_due_checkpoints(seconds(600)).empty());
  EXPECT_FALSE(lessor.next_checkpoint());
}

TEST_F(LessorTest, ApplyingACheckpointPostponesTheNextOne) {
  lessor = Lessor(LessorRules{.checkpoints = true});
  lessor.promote(Nanos(0), Nanos(0));
  grant(kId, 1000);
  ASSERT_TRUE(lessor.set_checkpoint(backend, kId, 900, seconds(100)));
  EXPECT_EQ(lessor.next_checkpoint(), seconds(400));
  EXPECT_FALSE(lessor.set_checkpoint(backend, LeaseId(8), 900, seconds(100)));
  lessor.erase(backend, kId);
  EXPECT_FALSE(lessor.next_checkpoint());
}

TEST_F(LessorTest, ALaterLeaderAlsoSchedulesCheckpoints) {
  lessor = Lessor(LessorRules{.checkpoints = true});
  grant(kId, 1000);
  lessor.promote(Nanos(0), Nanos(0));
  EXPECT_EQ(lessor.next_checkpoint(), seconds(300));
}

TEST_F(LessorTest, Bug13491SchedulesNoCheckpointsAtALaterLeader) {
  lessor = Lessor(LessorRules{.checkpoints = true, .bugs = {Bug::LeaseCheckpointFirstLeaderOnly}});
  grant(kId, 1000);
  lessor.promote(Nanos(0), Nanos(0));
  EXPECT_FALSE(lessor.next_checkpoint());
}

TEST(LeaseRules, ChangingAnyLessorSettingChangesTheDigest) {
  const Digest default_digest = digest_of(LessorRules{});
  EXPECT_NE(digest_of(LessorRules{.min_ttl = 3}), default_digest);
  EXPECT_NE(digest_of(LessorRules{.revoke_rate = 3}), default_digest);
  EXPECT_NE(digest_of(LessorRules{.retry = seconds(1)}), default_digest);
  EXPECT_NE(digest_of(LessorRules{.checkpoints = true}), default_digest);
  EXPECT_NE(digest_of(LessorRules{.checkpoint_interval = seconds(1)}), default_digest);
  EXPECT_NE(digest_of(LessorRules{.persist_checkpoints = true}), default_digest);
  EXPECT_NE(digest_of(LessorRules{.bugs = {Bug::LeaseCheckpointFirstLeaderOnly}}), default_digest);
}

}  // namespace
}  // namespace orrery::lease
