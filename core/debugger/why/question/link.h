// WhyLink is one link of an answer to Why?: a sentence, its step, its source line and the panel that shows it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "narration/fact.h"
#include "narration/narration.h"
#include "narration/worded_fact.h"

namespace orrery::explain {

enum class LinkRole : std::uint8_t {
  Setup,       // a client's command that prepares the outcome
  Trigger,     // a fault or command
  FaultyLine,  // the execution of a bug's line, or of a rule that is off, that did the damage
  Rule,        // the condition that decided, in correct code
  Spread,      // a step between the cause and the outcome
  Violation,   // an invariant fails, before any client notices
  Harm,        // what a client saw
  Outcome,     // the end of a chain that is about no harm
  Mistake,     // the first handler of a student's Raft that broke a rule
};

// The groups of facts, by which a story colors its rows and `why --json` names them.
enum class FactGroup : std::uint8_t {
  Fault,
  Repair,
  FaultyLine,
  Elected,
  Deposed,
  Sent,
  Stuck,     // something waits, or is lost
  Decision,  // of a client or a member
  Served,    // a member serves a read
  TookEffect,
  Ended,
  Disconnected,
  Resumed,
  Received,
  Renewed,
  Extended,  // a new leader restarts a lease's TTL
  Expired,
  Acquired,
  Result,
};

// An answer with too many facts moves the lightest to its details.
enum class FactWeight : std::uint8_t { Detail, Plain, Deciding, InOpening };

struct WhyLink {
  LinkRole role = LinkRole::Spread;
  std::size_t step = 0;
  std::string sentence = {};
  std::string label = {};  // for the timeline; at most 18 characters
  std::string file =
      {};  // from core/ on, or a program's own; empty if the step ran no member's code
  unsigned line = 0;
  std::string values = {};  // of that line: "key = k1, revision = 7"
  std::string panel = {};   // a view's name, such as "revisions"
  // What to highlight. The panel shows the first member.
  narration::About about = {};
  // What a replay showed: "Without the crash, the event arrives." Empty if the link was not tested.
  std::string test = {};
  Nanos time = {};
  bool is_of_state =
      false;  // it describes how things stand, so the code of its step has nothing to do with it

  narration::Fact fact = {};
  FactGroup group = FactGroup::Decision;
  FactWeight weight = FactWeight::Plain;

  bool is_tested() const { return !test.empty(); }
  friend bool operator==(const WhyLink&, const WhyLink&) = default;
};

using narration::as_sentence;

}  // namespace orrery::explain
