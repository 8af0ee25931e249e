// Tests the narration of steps that repeat an earlier event or contain several events.
#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "tests/debugger/narration/tale.h"
#include "tests/sim/cluster.h"

namespace orrery::narration::testing {
namespace {

using Lines = std::vector<std::string>;

// All that is told of a tale.
struct Audience {
  std::vector<Sentence> received;
  const Look look = [this](const Step& step) {
    const StepNarration telling = narrate(step.before, step.action, step.after);
    received.push_back(telling.sentence);
    received.insert(received.end(), telling.more.begin(), telling.more.end());
  };

  // Of the kinds that begin so.
  Lines kinds(std::string_view begin) const {
    Lines out;
    for (const Sentence& one : received) {
      if (one.kind.starts_with(begin)) out.emplace_back(one.kind);
    }
    return out;
  }

  Lines texts(std::string_view kind) const {
    Lines out;
    for (const Sentence& one : received) {
      if (one.kind == kind) out.push_back(one.text);
    }
    return out;
  }
};

TEST(StepNarration, OnlyTheFirstMemberToApplyAnEntryGetsTheMainSentence) {
  Audience audience;
  NarratedRun scenario({}, audience.look);
  scenario.run(seconds(3));

  scenario.say("c1 lease grant 600");
  const LeaseId lease = scenario.world().member(1).running().lessor.leases().first()->first;
  scenario.say(text("c1 lease revoke {:x}", lease.value()));
  scenario.say("c1 put a 1");
  scenario.say("c1 put a 2");
  scenario.say("c1 compaction 2");

  EXPECT_EQ(audience.kinds("lease-"),
            (Lines{"lease-begins", "lease-over", "lease-over-too", "lease-over-too"}));
  EXPECT_EQ(audience.kinds("compacted"), (Lines{"compacted-first", "compacted", "compacted"}));
}

TEST(StepNarration, AnEntryThatFailsToApplyIsNarratedWithItsErrorForEveryMember) {
  Audience audience;
  NarratedRun scenario({}, audience.look);
  scenario.run(seconds(3));

  scenario.say("c1 put a 1 --lease=99");

  const Lines sentences = audience.texts("skips-entry");
  EXPECT_EQ(sentences.size(), 3U);
  for (const std::string& one : sentences) {
    EXPECT_TRUE(one.ends_with(": requested lease not found.")) << one;
  }
}

// The followers' answers are lost for a moment; the next one is about all that they have.
TEST(StepNarration, EntriesCommittedTogetherAreNarratedInOneSentence) {
  Audience audience;
  NarratedRun scenario({}, audience.look);
  scenario.run(seconds(3));
  const std::uint32_t leader = sim::testing::leader_of(scenario.world());
  const auto links = [&](std::string_view what) {
    for (std::uint32_t no = 1; no <= 3; ++no) {
      const auto line = text("{} n{}->n{}", what, no, leader);
      if (no != leader) scenario.perform(*script::parse_any_action(line, scenario.world()));
    }
  };
  links("cut");
  for (const char* key : {"a", "b", "c"}) {
    scenario.perform(sim::testing::put(key, "v", 1, leader));
  }
  scenario.run(millis(50));
  links("mend");
  scenario.run(seconds(1));

  const auto sentence = std::ranges::find(audience.received, "committed", &Sentence::kind);
  ASSERT_NE(sentence, audience.received.end());
  EXPECT_EQ(sentence->about.first_entry + 2, sentence->about.last_entry);
  EXPECT_TRUE(sentence->text.starts_with("Committed: entries ")) << sentence->text;
}

TEST(StepNarration, ASentenceListsTheMembersThatItNames) {
  Audience audience;
  NarratedRun scenario({}, audience.look);
  scenario.run(seconds(3));

  const auto sentence = std::ranges::find(audience.received, "votes", &Sentence::kind);

  ASSERT_NE(sentence, audience.received.end());
  ASSERT_EQ(sentence->about.members.size(), 2U);
  EXPECT_EQ(sentence->text, text("n{} votes for n{} in term 2.", sentence->about.members[0],
                                 sentence->about.members[1]));
}

TEST(StepNarration, AV2WatcherGetsSetsAndDeletes) {
  Audience audience;
  NarratedRun scenario({}, audience.look);
  scenario.run(seconds(3));

  for (const char* line : {"c2 poll a --name=p1", "c1 put a 1", "c1 del a"}) scenario.say(line);

  EXPECT_EQ(audience.texts("old-watch-event"),
            (Lines{"c2's v2 watch delivers the event at index 2: a = 1.",
                   "c2's v2 watch delivers the event at index 3: a is deleted."}));
}

}  // namespace
}  // namespace orrery::narration::testing
