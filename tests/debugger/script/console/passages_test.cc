// Tests matching each received message to its send, and what that implies about clocks.
#include <gtest/gtest.h>

#include "script/runs/message_matching.h"
#include "tests/debugger/script/console/processes.h"

namespace orrery::script {
namespace {

// A member's record with nothing in it but messages.
RecordedMember record_of(const Process& process, Nanos end) {
  return {.file = "a.orrery",
          .config = process.world().config(),
          .times = {end},
          .end = process.world()};
}

Passage passage(const Process& from, const Process& to, Nanos time, Digest payload_digest) {
  return {.step = 1, .time = time, .from = from.id(), .to = to.id(), .digest = payload_digest};
}

TEST(MatchedMessages, ClockOffsetsBetweenProcessesAreCorrected) {
  const Processes processes;
  const Process& a = processes.all[0];
  const Process& b = processes.all[1];
  RecordedMember first = record_of(a, seconds(3));
  RecordedMember second = record_of(b, seconds(13));
  // b's clock shows ten seconds more; each way takes a millisecond.
  first.sent = {passage(a, b, seconds(1), 7)};
  second.arrived = {passage(a, b, millis(11'001), 7)};
  second.sent = {passage(b, a, seconds(12), 8)};
  first.arrived = {passage(b, a, millis(2'001), 8)};

  const std::vector<Nanos> ahead = clock_differences({first, second});

  EXPECT_EQ(ahead, (std::vector<Nanos>{Nanos(0), Nanos(-seconds(10).value())}));
}

// a was started again, and its later record is named first. Heartbeats are all alike.
TEST(MatchedMessages, IdenticalMessagesAreMatchedToArrivalsInSendOrder) {
  const Processes processes;
  const Process& a = processes.all[0];
  const Process& b = processes.all[1];
  RecordedMember later = record_of(a, seconds(20));
  RecordedMember earlier = record_of(a, seconds(5));
  RecordedMember other = record_of(b, seconds(20));
  later.sent = {passage(a, b, seconds(10), 7)};
  earlier.sent = {passage(a, b, seconds(1), 7)};
  other.arrived = {passage(a, b, millis(1'001), 7), passage(a, b, millis(10'001), 7)};
  other.arrived.back().step = 2;

  const MatchedMessages matched = match({later, earlier, other}, std::vector<Nanos>(3));

  EXPECT_EQ(matched.sent_at.at({2, 1}).record, 1U);
  EXPECT_EQ(matched.sent_at.at({2, 2}).record, 0U);
  EXPECT_EQ(matched.from_nobody, 0U);
  EXPECT_TRUE(matched.lost.empty());
}

}  // namespace
}  // namespace orrery::script
