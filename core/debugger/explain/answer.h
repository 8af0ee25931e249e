// WhyAnswer is the answer to Why?: at most seven links from the trigger to the harm, and what the replays showed.
//   in: answer_format.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "explain/counterfactual.h"
#include "explain/question/link.h"
#include "explain/question/question.h"
#include "explain/remedy.h"

namespace orrery::explain {

inline constexpr std::size_t kMaxLinks = 7;

// The first state that differs from the same run with the fix.
struct StateDifference {
  std::size_t step = 0;
  std::uint32_t member = 0;  // 0 = it is not in a member
  std::string path;          // "store.index[k1]"
  std::string here;          // "missing"
  std::string with_fix;
  std::string panel;
  std::string sentence;

  friend bool operator==(const StateDifference&, const StateDifference&) = default;
};

// A fault or command without which the outcome is the same.
struct NonCause {
  std::size_t step = 0;
  std::string name;  // "the crash of n2"

  friend bool operator==(const NonCause&, const NonCause&) = default;
};

// A button of What if?. Its command builds the branch; what_if_without(timeline, step) previews it.
struct WhatIfOffer {
  std::size_t step = 0;
  std::string question;  // "What if n1 hadn't crashed?"
  std::string command;   // "without 213"

  friend bool operator==(const WhatIfOffer&, const WhatIfOffer&) = default;
};

struct WhyAnswer {
  WhyQuestion question;
  std::string sentence;        // the short answer; the tests may replace it
  std::vector<WhyLink> links;  // in the order of their steps
  std::vector<NonCause> non_causes;
  // Whole sentences below the links: "Not a cause: ...", "Either of these is enough: ...", what was left untested.
  std::vector<std::string> notes;
  std::vector<WhatIfOffer> what_if;
  std::vector<Remedy> remedies;  // "What would have prevented it"; those that help come first
  std::string bug;               // the name of the bug on the faulty line, if any
  std::string rule;              // or of the safety rule that is off
  std::optional<StateDifference> first_difference;
  std::optional<Counterfactual> with_fix;
  bool is_complete = false;  // false while the tests run, and after they were canceled
  std::size_t replays = 0;

  friend bool operator==(const WhyAnswer&, const WhyAnswer&) = default;
};

// "Setup", "Faulty line"
std::string_view to_text(LinkRole role);
// What the console prints.
std::string to_text(const WhyAnswer& answer);
// One JSON object; docs/why.md lists its keys.
std::string to_json(const WhyAnswer& answer);
// A report for an issue or a chat. `script` reproduces the run.
std::string to_markdown(const WhyAnswer& answer, std::string_view script);

}  // namespace orrery::explain
