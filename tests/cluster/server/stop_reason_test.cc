// Tests that what follows from a member's end depends on its reason, and not on its message.
#include "server/startup/stop_reason.h"

#include <gtest/gtest.h>

#include "server/member.h"

namespace orrery::server {
namespace {

Member stopped_with(const std::string& message, StopReason reason) {
  Member member;
  panic(member, message, reason);
  return member;
}

TEST(StopReasons, DecideWhetherAStopIsAReactionToAFault) {
  EXPECT_TRUE(stopped_with("reworded", StopReason::Incompatible).faults().stopped_by_fault);
  EXPECT_FALSE(stopped_with("incompatible with current running cluster", StopReason::Other)
                   .faults()
                   .stopped_by_fault);
}

TEST(StopReasons, AreNotInTheDigest) {
  EXPECT_EQ(digest_of(stopped_with("a", StopReason::DiskFull)),
            digest_of(stopped_with("a", StopReason::DiskError)));
}

TEST(StopReasons, AreForgottenWithTheNextStatus) {
  Member member = stopped_with("a", StopReason::Removed);
  member.set_status(Status::Running);
  EXPECT_EQ(member.stop_reason(), StopReason::Other);
}

}  // namespace
}  // namespace orrery::server
