// Tests the narration of steps that repeat an earlier event or contain several events.
#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "tests/sim/cluster.h"
#include "tests/sim/narration/tale.h"

namespace orrery::narration::testing {
namespace {

using Lines = std::vector<std::string>;

// All that is told of a tale.
struct Audience {
  std::vector<Sentence> heard;
  const Look look = [this](const Step& step) {
    const StepNarration telling = tell(step.before, step.action, step.after);
    heard.push_back(telling.said);
    heard.insert(heard.end(), telling.more.begin(), telling.more.end());
  };

  // Of the kinds that begin so.
  Lines kinds(std::string_view begin) const {
    Lines out;
    for (const Sentence& one : heard) {
      if (one.kind.starts_with(begin)) out.emplace_back(one.kind);
    }
    return out;
  }

  Lines texts(std::string_view kind) const {
    Lines out;
    for (const Sentence& one : heard) {
      if (one.kind == kind) out.push_back(one.text);
    }
    return out;
  }
};

TEST(StepNarration, OnlyTheFirstMemberToApplyAnEntryGetsTheMainSentence) {
  Audience audience;
  Tale tale({}, audience.look);
  tale.run(seconds(3));

  tale.say("c1 lease grant 600");
  const LeaseId lease = tale.world().member(1).running().lessor.leases().first()->first;
  tale.say(text("c1 lease revoke {:x}", lease.value()));
  tale.say("c1 put a 1");
  tale.say("c1 put a 2");
  tale.say("c1 compaction 2");

  EXPECT_EQ(audience.kinds("lease-"),
            (Lines{"lease-begins", "lease-over", "lease-over-too", "lease-over-too"}));
  EXPECT_EQ(audience.kinds("compacted"), (Lines{"compacted-first", "compacted", "compacted"}));
}

TEST(StepNarration, AnEntryThatFailsToApplyIsNarratedWithItsErrorForEveryMember) {
  Audience audience;
  Tale tale({}, audience.look);
  tale.run(seconds(3));

  tale.say("c1 put a 1 --lease=99");

  const Lines told = audience.texts("skips-entry");
  EXPECT_EQ(told.size(), 3U);
  for (const std::string& one : told) {
    EXPECT_TRUE(one.ends_with(": requested lease not found.")) << one;
  }
}

// The followers' answers are lost for a moment; the next one is about all that they have.
TEST(StepNarration, EntriesCommittedTogetherAreNarratedInOneSentence) {
  Audience audience;
  Tale tale({}, audience.look);
  tale.run(seconds(3));
  const std::uint32_t leader = sim::testing::leader_of(tale.world());
  const auto links = [&](std::string_view what) {
    for (std::uint32_t no = 1; no <= 3; ++no) {
      const auto line = text("{} n{}->n{}", what, no, leader);
      if (no != leader) tale.perform(*script::parse_any_action(line, tale.world()));
    }
  };
  links("cut");
  for (const char* key : {"a", "b", "c"}) {
    tale.perform(sim::testing::put(key, "v", 1, leader));
  }
  tale.run(millis(50));
  links("mend");
  tale.run(seconds(1));

  const auto told = std::ranges::find(audience.heard, "committed", &Sentence::kind);
  ASSERT_NE(told, audience.heard.end());
  EXPECT_EQ(told->about.first_entry + 2, told->about.last_entry);
  EXPECT_TRUE(told->text.starts_with("Committed: entries ")) << told->text;
}

TEST(StepNarration, ASentenceListsTheMembersThatItNames) {
  Audience audience;
  Tale tale({}, audience.look);
  tale.run(seconds(3));

  const auto told = std::ranges::find(audience.heard, "votes", &Sentence::kind);

  ASSERT_NE(told, audience.heard.end());
  ASSERT_EQ(told->about.members.size(), 2U);
  EXPECT_EQ(told->text,
            text("n{} votes for n{} in term 2.", told->about.members[0], told->about.members[1]));
}

TEST(StepNarration, AV2WatcherGetsSetsAndDeletes) {
  Audience audience;
  Tale tale({}, audience.look);
  tale.run(seconds(3));

  for (const char* line : {"c2 poll a --name=p1", "c1 put a 1", "c1 del a"}) tale.say(line);

  EXPECT_EQ(audience.texts("old-watch-event"),
            (Lines{"c2's v2 watch delivers the event at index 2: a = 1.",
                   "c2's v2 watch delivers the event at index 3: a is deleted."}));
}

}  // namespace
}  // namespace orrery::narration::testing
