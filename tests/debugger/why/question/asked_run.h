// AskedRun plays console lines on a cluster that n1 leads, and asks Why? about the things in it.
#pragma once

#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>

#include "script/console/debugger/question_reading.h"
#include "tests/debugger/trace/traced_run.h"
#include "why/question/question.h"

namespace orrery::explain::testing {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

// The links, one per line, with "Trigger: " before those that are one.
inline std::string chain_of(const WhyQuestion& question) {
  std::string out;
  for (const WhyLink& link : question.found.links)
    out += text("{}{}\n", link.role == LinkRole::Trigger ? "Trigger: " : "", link.sentence);
  return out;
}

class AskedRun : public trace::testing::TracedRun {
 public:
  explicit AskedRun(std::string_view lines, std::string_view cluster = "3") : TracedRun(cluster) {
    play(lines);
  }

  IndexedRun indexed() const { return script::indexed_run(interpreter()); }

  Result<WhyQuestion> try_ask(std::string_view words) const {
    return parse_topic(indexed(), words).and_then([&](const WhyTopic& topic) {
      return question_about(timeline(), topic);
    });
  }

  WhyQuestion ask(std::string_view words) const {
    const auto question = try_ask(words);
    if (!question) {
      ADD_FAILURE() << words << ": " << question.error().detail;
      return {};
    }
    return checked(words, *question);
  }

  // Checks what holds for every answer. ORRERY_READ=1 prints it.
  WhyQuestion checked(std::string_view words, const WhyQuestion& question) const {
    if (std::getenv("ORRERY_READ") != nullptr)
      std::puts(text("why {}: {}\n=> {}\n{}", words, question.text, question.found.sentence,
                     chain_of(question))
                    .c_str());
    EXPECT_THAT(question.text, StartsWith("Why "));
    EXPECT_FALSE(question.found.sentence.empty()) << words;

    std::size_t last = 1;
    for (const WhyLink& link : question.found.links) {
      if (link.weight == FactWeight::Detail) continue;
      EXPECT_GE(link.step, last) << chain_of(question);
      EXPECT_FALSE(link.sentence.empty()) << chain_of(question);
      last = link.step;
    }
    if (!holds_alternative<NoOutcome>(question.outcome) &&
        !holds_alternative<ResultOutcome>(question.outcome)) {
      const sim::World then = sim::Timeline(timeline()).world_at(question.position);
      EXPECT_EQ(check_outcome(question, then).kind, OutcomeCheck::Kind::Same)
          << words << ": " << question.text;
    }
    return question;
  }

  // What this run shows of another run's outcome: the clause if it differs, or else "same" or "unknown".
  std::string check(const WhyQuestion& question) const {
    const OutcomeCheck found = check_outcome(question, world());
    if (found.kind == OutcomeCheck::Kind::Different) return found.clause;
    return found.kind == OutcomeCheck::Kind::Same ? "same" : "unknown";
  }
};

}  // namespace orrery::explain::testing
