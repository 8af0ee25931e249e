// Measures how often Why? names a planted cause, and how often it blames a harmless fault. It tries 10 runs, or 300
// with ORRERY_LONG=1. ORRERY_SEED sets the first seed.
#include <algorithm>
#include <cstdio>
#include <cstdlib>

#include <gtest/gtest.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "tests/debugger/why/question/planted_run.h"
#include "why/question/indexed_run.h"
#include "why/why_job.h"

namespace orrery::explain::testing {
namespace {

struct PlantedScore {
  std::uint64_t named = 0;   // a tested trigger is the planted cause
  std::uint64_t blamed = 0;  // a trigger, tested or not, is a harmless fault
};

bool score_answer(PlantedScore& score, const PlantedRun& run, const WhyAnswer& answer) {
  const bool is_named = std::ranges::any_of(answer.links, [&](const WhyLink& link) {
    return link.role == LinkRole::Trigger && link.is_tested() && run.cause.has_step(link.step);
  });
  const bool is_blamed = std::ranges::any_of(answer.links, [&](const WhyLink& link) {
    const auto is_its = [&](const InjectedLine& line) { return line.has_step(link.step); };
    return link.role == LinkRole::Trigger && std::ranges::any_of(run.harmless, is_its);
  });
  score.named += is_named ? 1 : 0;
  score.blamed += is_blamed ? 1 : 0;
  return is_named && !is_blamed;
}

TEST(PlantedCauses, TheCauseIsNamedAndNoHarmlessFaultIsBlamed) {
  const std::uint64_t count = std::getenv("ORRERY_LONG") != nullptr ? 300 : 10;
  const char* first_seed = std::getenv("ORRERY_SEED");
  const std::uint64_t first = first_seed == nullptr ? 1 : leading_number(first_seed);
  PlantedScore score;
  for (std::uint64_t seed = first; seed < first + count; ++seed) {
    const PlantedRun run = planted_run(seed);
    trace::EventIndex events;
    const auto question =
        parse_topic({run.timeline, events}, run.topic).and_then([&](const WhyTopic& topic) {
          return ask_why(run.timeline, topic);
        });
    ASSERT_TRUE(question) << question.error().detail << "\n" << run.script;
    const WhyAnswer answer = answer_why(run.timeline, *question);
    if (score_answer(score, run, answer)) continue;
    std::puts(text("MISSED seed {}: {}\n{}why {}\n{}", seed, run.cause.text, run.script, run.topic,
                   to_text(answer))
                  .c_str());
  }
  std::puts(text("{} runs: the cause is named in {}, a harmless fault is blamed in {}", count,
                 score.named, score.blamed)
                .c_str());
  EXPECT_GE(score.named * 100, count * 95);
  EXPECT_LE(score.blamed * 100, count * 2);
}

}  // namespace
}  // namespace orrery::explain::testing
