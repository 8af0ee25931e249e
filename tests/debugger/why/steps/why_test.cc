// Tests that "Why?" explains every kind of narrated sentence, and lists the steps that led to it.
#include "why/steps/why.h"

#include <algorithm>
#include <cctype>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <set>
#include <utility>

#include <gtest/gtest.h>

#include "base/text.h"
#include "script/console/show/describe.h"
#include "tests/debugger/narration/retell.h"
#include "tests/debugger/narration/special.h"
#include "tests/debugger/narration/wild.h"
#include "tests/debugger/script/console/console_fixture.h"
#include "tests/sim/cluster.h"
#include "why/answer_chain.h"
#include "why/steps/direct_cause.h"

namespace orrery::narration::testing {
namespace {

constexpr std::size_t kQueriesPerAnswer = 3;  // times that each answer is asked for
constexpr std::size_t kMaxAnswerLength = 40;  // of an answer
constexpr std::size_t kMaxErrors = 30;        // complaints

// "n1", "c2", "entry 6" in a text: what it speaks of.
std::set<std::string> named_in(std::string_view text) {
  std::set<std::string> out;
  std::string before;
  std::string word;
  for (const char letter : std::string(text) + " ") {
    if (std::isalnum(static_cast<unsigned char>(letter)) != 0) {
      word += letter;
      continue;
    }
    const bool is_number = word.find_first_not_of("0123456789") == std::string::npos;
    const bool is_party = word.size() > 1 && (word[0] == 'n' || word[0] == 'c') &&
                          word.find_first_not_of("0123456789", 1) == std::string::npos;
    if (is_party) out.insert(word);
    if (!word.empty() && is_number && (before == "entry" || before == "term")) {
      out.insert(orrery::text("{} {}", before, word));
    }
    if (!word.empty()) before = word;
    word.clear();
  }
  return out;
}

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

std::vector<explain::WhatIfOffer> offers_of(const sim::Timeline& run, const Answer& answer) {
  std::vector<std::size_t> steps;
  steps.reserve(answer.causes.size());
  for (const Cause& one : answer.causes) steps.push_back(one.position);
  return explain::what_if_offers(run, steps);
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
    for (const MatchedSentence& one : matches) on_secondary_sentence(scene, one);
    if (matches.empty()) return;
    const std::string kind = without_names(because(scene, matches.front()).text);
    if (++query_counts_[std::pair(matches.front().row, kind)] > kQueriesPerAnswer) return;
    const Answer answer = why(run_, step.position);
    const std::string doubt = doubt_of(answer, step.position);
    if (!doubt.empty() && errors_.size() < kMaxErrors) {
      errors_.push_back(text("{} [{}] {}", doubt, matches.front().row->kind, answer_text(answer)));
    }
    if (std::getenv("ORRERY_READ") != nullptr) std::puts(answer_text(answer).c_str());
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
  void on_secondary_sentence(const StepScene& scene, const MatchedSentence& one) {
    if (!answered_.insert(one.row).second) return;
    const std::string answer = because(scene, one).text;
    if (answer.empty() || answer.find('{') != std::string::npos) {
      errors_.push_back(text("no whole answer [{}] {}", one.row->kind, answer));
    }
  }

  static std::string answer_text(const Answer& answer) {
    std::string out = answer.causes.empty() ? "?" : answer.causes.back().text;
    out += "\n    " + answer.text;
    for (const Cause& one : answer.causes) out += text("\n      {:>5} {}", one.position, one.text);

    return out;
  }

  std::string doubt_of(const Answer& answer, std::size_t position) const {
    if (answer.text.empty()) return "no answer";
    if (answer.text.find('{') != std::string::npos) return "a name is missing";
    if (count_words(answer.text) > kMaxAnswerLength) return "it is long";
    if (answer.causes.empty() || answer.causes.back().position != position) return "not its step";
    std::set<std::string> known;
    std::size_t last = 0;
    for (const Cause& one : answer.causes) {
      if (one.position <= last) return "the causes aren't in order";
      last = one.position;
      if (one.text.empty()) return "an empty cause";
      known.merge(named_in(one.text));
      for (const std::uint32_t no : one.about.members) known.insert(text("n{}", no));
      known.insert(text("c{}", one.about.client));
    }
    // The fact behind an error names members that no step of the chain ran on, such as a later leader.
    if (answer.names_fact) return {};
    for (const std::string& one : named_in(answer.text)) {
      if (!known.contains(one) && !is_crash(position)) return "about something else: " + one;
    }
    return {};
  }

  // It says who else has what was lost.
  bool is_crash(std::size_t position) const {
    return holds_alternative<sim::Crash>(run_.action_before(position));
  }

  sim::Timeline run_;
  std::map<std::pair<const SentenceTemplate*, std::string>, std::size_t> query_counts_;
  std::set<const SentenceTemplate*> answered_;
  std::set<std::pair<const SentenceTemplate*, std::string>> tried_;  // "What if?"
  std::vector<std::string> errors_;
};

TEST(Why, EveryNarrationTemplateHasAnExplanation) {
  std::vector<const SentenceTemplate*> rows = all_rows();
  for (const SentenceTemplate& row : kPrograms) rows.push_back(&row);
  std::set<std::string_view> kinds;
  for (const SentenceTemplate* row : rows) {
    EXPECT_FALSE(row->because.empty()) << row->kind << " | " << row->text;
    kinds.insert(row->kind);
  }
  for (const CauseTemplate& one : better_answers())
    EXPECT_TRUE(kinds.contains(one.kind)) << one.kind;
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
Answer why_at_next(script::TestConsole& console, const std::set<std::string_view>& kinds) {
  const sim::Timeline& run = console.interpreter.timeline();
  for (int steps = 0; steps < 5'000; ++steps) {
    const sim::World before = run.world();
    console.run("step");
    const StepNarration step_narration =
        narrate(before, run.action_before(run.position()), run.world());
    if (kinds.contains(step_narration.sentence.kind)) return why(run, run.position());
  }
  ADD_FAILURE() << "none of these was told";
  return {};
}

// A leader whose clock is very slow sends heartbeats too rarely, although no link is cut and no member is down.
TEST(Why, AnElectionIsAttributedToTheLeadersVerySlowClock) {
  script::TestConsole console = script::elected();
  const std::uint32_t leader = leader_in(console);
  console.run(text("clock n{} 5", leader));

  const Answer answer = why_at_next(console, {"asks-first", "stands"});

  EXPECT_TRUE(answer.text.starts_with(
      text("The leader n{} sends heartbeats too rarely: its clock is slow. ", leader)))
      << answer.text;
  ASSERT_GE(answer.causes.size(), 2U);
  EXPECT_EQ(answer.causes.front().text,
            text("n{}'s clock runs at 5 percent of normal speed.", leader));
  const auto offers = offers_of(console.interpreter.timeline(), answer);
  ASSERT_EQ(offers.size(), 1U);
  EXPECT_EQ(offers.front().question, text("What if n{}'s clock had run normally?", leader));
}

// Half as fast as the others, a leader is still heard in time: its clock is no reason.
TEST(Why, AnElectionIsAttributedToTheLeadersCrashAndNotItsSlightlySlowClock) {
  script::TestConsole console = script::elected();
  const std::uint32_t leader = leader_in(console);
  console.run(text("clock n{} 50\ncrash n{}", leader, leader));

  const Answer answer = why_at_next(console, {"asks-first", "stands"});

  EXPECT_TRUE(answer.text.starts_with(text("The leader n{} is down. ", leader))) << answer.text;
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

  const Answer answer = why(run, run.position());

  EXPECT_NE(
      answer.text.find(text("is lost: only n{} had it, and n{} crashed before", leader, leader)),
      std::string::npos)
      << answer.text;
  ASSERT_GE(answer.causes.size(), 3U);
  EXPECT_NE(answer.causes.front().text.find("put hello world2"), std::string::npos);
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

  const Answer answer = why_at_next(console, {"vanishes"});

  std::string causes;
  for (const Cause& one : answer.causes) causes += one.text + "\n";
  for (const char* part :
       {"is partitioned", "appends \"hello = world\"", "becomes leader of term"}) {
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

  const Answer answer = why_at_next(console, {"committed"});

  ASSERT_FALSE(answer.causes.empty());
  EXPECT_EQ(answer.causes.back().text,
            text("Current-term entry {} is confirmed on 2 of 3 disks, committing entry {}.",
                 index + 1, index));
}

}  // namespace
}  // namespace orrery::narration::testing
