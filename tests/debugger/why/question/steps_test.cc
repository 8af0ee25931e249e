// Tests that "Why?" explains every kind of narrated sentence, and lists the steps that led to it.
#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <set>
#include <utility>

#include <gtest/gtest.h>

#include "base/text.h"
#include "narration/sentence_template.h"
#include "script/console/show/describe.h"
#include "tests/debugger/narration/retell.h"
#include "tests/debugger/narration/special.h"
#include "tests/debugger/narration/wild.h"
#include "tests/debugger/script/console/console_fixture.h"
#include "tests/debugger/why/question/asked_step.h"
#include "tests/sim/cluster.h"
#include "why/answer_parts.h"

namespace orrery::narration::testing {
namespace {

constexpr std::size_t kQueriesPerAnswer = 3;  // times that each answer is asked for
constexpr std::size_t kMaxErrors = 30;        // complaints

using explain::UntestedAnswer;
using explain::WhyLink;
using explain::testing::all_words;
using explain::testing::why_step;

// The same for all answers of a kind.
std::string without_names(std::string text) {
  std::erase_if(text, [](char letter) { return letter >= '0' && letter <= '9'; });
  return text;
}

// All that can be compared, but for what the fault itself is.
std::vector<script::StateLine> moment_of(const sim::World& world) {
  std::vector<script::StateLine> out = script::state_lines(world);
  std::erase_if(out, [](const script::StateLine& line) {
    return line.first.starts_with("cut ") || line.first.starts_with("held ") ||
           line.first.ends_with("clock");
  });
  // A member that is down has no state but its disk.
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (world.member(no).up()) continue;
    out.emplace_back(text("n{} disk", no), text("{}", digest_of(world.member(no).disk())));
  }
  return out;
}

std::vector<explain::WhatIfOffer> offers_of(const sim::Timeline& run,
                                            const UntestedAnswer& answer) {
  return explain::what_if_offers(run, answer.links);
}

bool is_another_moment(const sim::Timeline& run, std::size_t step) {
  const auto other = explain::what_if_without(run, step);
  return other && moment_of(explain::with_branch(run, *other).world()) != moment_of(run.world());
}

// Asks for each answer a few times, wherever it is given.
class Asker {
 public:
  void on_step(const Step& step) {
    if (step.position == 1) run_ = sim::Timeline(step.before.config());
    ASSERT_TRUE(run_.perform(step.action));
    const StepScene scene(step.before, step.action, step.after);
    const auto matches = spoken_of(scene);
    for (const MatchedSentence& one : matches) on_secondary_sentence(one);
    if (matches.empty()) return;
    if (++query_counts_[matches.front().row] > kQueriesPerAnswer) return;
    const explain::WhyQuestion question =
        explain::question_about(run_, explain::StepTopic{step.position}).value();
    const UntestedAnswer& answer = question.found;
    const bool is_of_step = holds_alternative<explain::StepTopic>(question.topic);
    const std::string doubt = doubt_of(answer, step.position, is_of_step);
    if (!doubt.empty() && errors_.size() < kMaxErrors) {
      errors_.push_back(text("{} [{}] {}", doubt, matches.front().row->kind, answer_text(answer)));
    }
    if (std::getenv("ORRERY_READ") != nullptr) std::puts(answer_text(answer).c_str());
    // The faults of any other question are only suspects, which its replays test.
    if (!is_of_step) return;
    for (const explain::WhatIfOffer& one : offers_of(run_, answer)) {
      if (!tried_.insert(std::pair(matches.front().row, without_names(one.question))).second)
        continue;
      // Raft is built so that a duplicate changes nothing.
      if (holds_alternative<sim::Duplicate>(run_.action_before(one.step))) continue;
      // Of what has just been done nothing has come yet.
      if (one.step == run_.position() || is_another_moment(run_, one.step)) continue;
      errors_.push_back(text("{} changes nothing: {}", one.command, answer_text(answer)));
    }
  }

  const std::vector<std::string>& errors() const { return errors_; }
  bool has_queried(const SentenceTemplate* row) const { return answered_.contains(row); }

 private:
  // Some are only told behind another one.
  void on_secondary_sentence(const MatchedSentence& one) {
    if (!answered_.insert(one.row).second) return;
    const std::string answer = one.values.fill(one.row->because);
    if (answer.empty() || answer.find('{') != std::string::npos) {
      errors_.push_back(text("no whole answer [{}] {}", one.row->kind, answer));
    }
  }

  static std::string answer_text(const UntestedAnswer& answer) {
    std::string out = answer.links.empty() ? "?" : answer.links.back().sentence;
    out += "\n    " + answer.sentence;
    for (const WhyLink& one : answer.links) out += text("\n      {:>5} {}", one.step, one.sentence);
    return out;
  }

  static std::string doubt_of(const UntestedAnswer& answer, std::size_t position, bool is_of_step) {
    if (answer.sentence.empty() || answer.links.empty()) return "no answer";
    if (is_of_step && answer.sentence.contains('{')) return "a name is missing";
    if (std::ranges::contains(answer.links, std::string(), &WhyLink::sentence))
      return "an empty fact";
    if (!is_of_step) return {};
    if (answer.links.back().step != position) return "not its step";
    return std::ranges::is_sorted(answer.links, {}, &WhyLink::step) ? ""
                                                                    : "the facts aren't in order";
  }

  sim::Timeline run_;
  std::map<const SentenceTemplate*, std::size_t> query_counts_;
  std::set<const SentenceTemplate*> answered_;
  std::set<std::pair<const SentenceTemplate*, std::string>> tried_;  // "What if?"
  std::vector<std::string> errors_;
};

TEST(Why, EveryNarrationTemplateHasAnExplanation) {
  std::vector<const SentenceTemplate*> rows = all_rows();
  for (const SentenceTemplate& row : kPrograms) rows.push_back(&row);
  for (const SentenceTemplate* row : rows)
    EXPECT_FALSE(row->because.empty()) << row->kind << " | " << row->text;
}

TEST(Why, EachKindOfSentenceNotMarkedAsRareIsExplainedWhereItOccurs) {
  Asker asker;
  const Look look = [&](const Step& step) { asker.on_step(step); };
  for (const std::string& file : default_scripts(std::getenv("ORRERY_LONG") != nullptr)) {
    EXPECT_EQ(replay_script(file, look), "") << file;
  }
  narrate_special_worlds(look, false);
  for (const std::uint64_t seed : {1ULL, 2ULL, 3ULL, 4ULL, 5ULL, 6ULL, 7ULL, 8ULL, 31ULL}) {
    narrate_random_world(seed, 2'000, look);
  }
  EXPECT_EQ(joined(asker.errors(), "\n"), "");
  std::set<std::string> rare;
  for (const Reading& one : readings()) {
    if (one.is_rare) rare.insert(one.pattern);
  }
  for (const SentenceTemplate* row : all_rows()) {
    EXPECT_TRUE(asker.has_queried(row) || rare.contains(std::string(row->text))) << row->text;
  }
}

std::uint32_t leader_in(const script::TestConsole& console) {
  return sim::testing::leader_of(console.interpreter.world());
}

// One step after the other, until one of these is told.
UntestedAnswer why_at_next(script::TestConsole& console, const std::set<std::string_view>& kinds) {
  const sim::Timeline& run = console.interpreter.timeline();
  for (int steps = 0; steps < 5'000; ++steps) {
    const sim::World before = run.world();
    console.run("step");
    const StepNarration step_narration =
        narrate(before, run.action_before(run.position()), run.world());
    if (kinds.contains(step_narration.sentence.kind)) return why_step(run, run.position());
  }
  ADD_FAILURE() << "none of these was told";
  return {};
}

// A leader whose clock is very slow sends heartbeats too rarely, although no link is cut and no member is down.
TEST(Why, AnElectionIsAttributedToTheLeadersVerySlowClock) {
  script::TestConsole console = script::elected();
  const std::uint32_t leader = leader_in(console);
  console.run(text("clock n{} 5", leader));

  const UntestedAnswer answer = why_at_next(console, {"asks-first", "stands"});

  EXPECT_TRUE(answer.sentence.contains(text("heard nothing from the leader n{}", leader)))
      << answer.sentence;
  EXPECT_TRUE(
      all_words(answer).contains(text("n{}'s clock runs at 5 percent of normal speed.", leader)))
      << all_words(answer);
  const auto offers = offers_of(console.interpreter.timeline(), answer);
  ASSERT_EQ(offers.size(), 1U);
  EXPECT_EQ(offers.front().question, text("What if n{}'s clock had run normally?", leader));
}

// Half as fast as the others, a leader is still heard in time: its clock is no reason.
TEST(Why, AnElectionIsAttributedToTheLeadersCrashAndNotItsSlightlySlowClock) {
  script::TestConsole console = script::elected();
  const std::uint32_t leader = leader_in(console);
  console.run(text("clock n{} 50\ncrash n{}", leader, leader));

  const UntestedAnswer answer = why_at_next(console, {"asks-first", "stands"});

  EXPECT_TRUE(answer.sentence.starts_with(text("The leader n{} stopped running.", leader)))
      << answer.sentence;
  EXPECT_FALSE(all_words(answer).contains("clock")) << all_words(answer);
}

// The leader dies before its disk has written what a client wants.
TEST(Why, ALostWriteIsAttributedToTheLeadersCrash) {
  script::TestConsole console;
  console.run("cluster 3 --seed 7\nuntil leader != none within 5s\nsettle\nput hello world1");
  const std::uint32_t leader = leader_in(console);
  console.run(text("as c1: put hello world2 --endpoints=n{} &", leader));
  console.run("until leader.last > leader.commit within 1s");
  console.run(text("crash n{}", leader));
  const sim::Timeline& run = console.interpreter.timeline();

  const UntestedAnswer answer = why_step(run, run.position());

  EXPECT_TRUE(answer.sentence.contains(text("Only n{} had entry", leader))) << answer.sentence;
  ASSERT_GE(answer.links.size(), 3U);
  EXPECT_TRUE(answer.links.front().sentence.contains("put hello world2"));
  const auto offers = offers_of(console.interpreter.timeline(), answer);
  ASSERT_EQ(offers.size(), 1U);
  EXPECT_EQ(offers.front().question, text("What if n{} hadn't crashed?", leader));

  const std::size_t crashed = run.position();
  console.run(offers.front().command + "\nsettle");
  EXPECT_EQ(console.interpreter.timeline().branch(), 1U);
  EXPECT_GT(console.interpreter.timeline().position(), crashed);
  console.run("expect leader.value(\"hello\") == \"world2\"");
}

// A partitioned leader accepts a write, and the leader that replaces it overwrites the entry.
TEST(Why, AnOverwrittenEntryIsAttributedToThePartitionAndTheNewElection) {
  script::TestConsole console = script::elected();
  const std::uint32_t old = leader_in(console);
  console.run(text("settle\npartition n{}\nas c1: put hello world --endpoints=n{} &", old, old));
  console.run("run 4s\nheal");

  const UntestedAnswer answer = why_at_next(console, {"vanishes"});

  const std::string causes = all_words(answer);
  for (const char* part :
       {"on a cut link", "appends c1's \"put hello world\"", "becomes the leader of term"}) {
    EXPECT_NE(causes.find(part), std::string::npos) << part << "\n" << causes;
  }
}

// Figure 8 of the Raft paper: the old entries are on a quorum long before they commit.
TEST(Why, ExplainsThatEntriesOfAnEarlierTermCommitThroughACurrentTermEntry) {
  script::TestConsole console = script::elected();
  const std::uint32_t old = leader_in(console);
  console.run("settle");
  for (std::uint32_t no = 1; no <= 3; ++no) {
    if (no != old) console.run(text("cut n{}->n{}", no, old));
  }
  console.run(text("as c1: put hello world --endpoints=n{} &\nrun 50ms", old));
  const std::uint64_t index =
      console.interpreter.world().member(old).running().raft.log().last_index().value();
  console.run(text("crash n{}", old));

  const UntestedAnswer answer = why_at_next(console, {"committed"});

  ASSERT_FALSE(answer.links.empty());
  EXPECT_EQ(answer.links.back().sentence,
            text("Current-term entry {} is confirmed on 2 of 3 disks, committing entry {}.",
                 index + 1, index));
}

}  // namespace
}  // namespace orrery::narration::testing
