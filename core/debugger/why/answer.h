// WhyAnswer is the answer to Why?: the outcome, the few facts that led to it, and the verdicts of the replays with one
// remedy. Further facts, the notes and the other remedies are its details.
//   in: answer_format.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "replay/intervention.h"
#include "replay/margin.h"
#include "why/counterfactual.h"
#include "why/question/link.h"
#include "why/question/question.h"
#include "why/remedy.h"

namespace orrery::explain {

inline constexpr std::size_t kMaxLinks = 8;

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

enum class FaultRole : std::uint8_t {
  Needed,      // the result is different without it
  Substitute,  // the result is different only without all the substitutes
  Irrelevant,
  Untested,
};

// What a replay without one fault did to the result in question.
struct TestedFault {
  std::size_t step = 0;
  std::string name;  // "the crash of n2"
  LineOfFault line;
  FaultRole role = FaultRole::Untested;
  std::string result;  // without it, as Scenario shows it

  friend bool operator==(const TestedFault&, const TestedFault&) = default;
};

struct StoryEvent {
  using Kind = FactGroup;

  Kind kind = Kind::Result;
  std::size_t step = 0;  // of its own run
  Nanos time = {};
  std::uint32_t member = 0;  // 0 = none
  std::string sentence = {};
  bool is_bad = false;  // only for a result

  friend bool operator==(const StoryEvent&, const StoryEvent&) = default;
};

// A row has an event of one run, or one of each.
struct StoryRow {
  std::optional<StoryEvent> here = {};
  std::optional<StoryEvent> there = {};
  bool is_shared = false;  // they are the same event
  WhyLink link = {};       // shows the row in this run

  friend bool operator==(const StoryRow&, const StoryRow&) = default;
};

// A member's role from a step on.
struct MemberRole {
  std::uint32_t member = 0;
  std::size_t step = 0;
  Nanos time = {};
  std::string_view role = {};  // a literal: "leader", "down"

  friend bool operator==(const MemberRole&, const MemberRole&) = default;
};

// The difference between the run and one replay. The last row has the two results.
struct Story {
  std::vector<StoryRow> rows = {};
  Counterfactual other = {};              // its command is empty if it lacks several faults
  std::vector<WhyLink> other_facts = {};  // that led to its result; their steps are its own
  std::vector<MemberRole> other_roles = {};

  friend bool operator==(const Story&, const Story&) = default;
};

struct WhyAnswer {
  WhyQuestion question;
  std::string sentence;  // the short answer; the tests may replace it
  // -- only for the result of a call, a watch or a program
  std::string result;  // as Scenario shows it
  std::vector<TestedFault> faults;
  std::optional<std::string> result_without_faults;  // set if there are several
  std::vector<std::string> verdicts;  // what the replays showed, beyond what `sentence` says
  std::vector<Story> stories;         // one for each cause, the latest first

  std::vector<WhyLink> links;     // in the order of their steps
  std::vector<WhyLink> details;   // the facts for which the links have no room
  std::vector<MemberRole> roles;  // during those facts
  std::vector<NonCause> non_causes;
  // Whole sentences below the links: "Not a cause: ...", "Either of these is enough: ...", what was left untested.
  std::vector<std::string> notes;
  std::vector<WhatIfOffer> what_if;
  std::vector<Remedy> remedies;  // "What would have prevented it"; those that help come first
  std::string bug;               // the name of the bug on the faulty line, if any
  std::string rule;              // or of the safety rule that is off
  std::optional<StateDifference> first_difference;
  std::optional<Counterfactual> with_fix;
  std::vector<Margin> margins;  // they are added after the answer is complete
  bool is_complete = false;     // false while the tests run, and after they were canceled
  std::size_t replays = 0;

  friend bool operator==(const WhyAnswer&, const WhyAnswer&) = default;
};

// "Setup", "Faulty line"
std::string_view to_text(LinkRole role);
// The remedy of the first view, or null.
const Remedy* best_remedy(const WhyAnswer& answer);
// "4.2 s". It has more digits if the story is over within a second.
std::string time_in(const Story& story, Nanos time);
// The same for a row's event of the other run. It is empty if the row's own time is that of the other run too.
std::string other_run_time(const Story& story, const StoryRow& row);
// Whether the opening has said all that the row of this fact would.
bool repeats_opening(const WhyLink& link);
// The links and the details together, in the order of their steps.
std::vector<WhyLink> all_facts(const WhyAnswer& answer);
// The first view, as the console prints it.
std::string to_brief_text(const WhyAnswer& answer);
// The same with all details.
std::string to_text(const WhyAnswer& answer);
// The lines that follow either of those.
std::string margins_text(const WhyAnswer& answer);
// For a report in an issue or a chat.
std::string to_markdown(const WhyAnswer& answer);

}  // namespace orrery::explain
