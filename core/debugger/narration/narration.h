// Narrates one simulator step in a sentence, in the terms of Raft and etcd.
// A sentence is derived only from the action and the worlds before and after it, so it cannot state what they do not
// show. An outcome (an election, a commit) takes precedence over the mechanics of the step. The sentences are in
// sentences/*.cc, and sentence_template.h defines their order.
// A front end shows tell(...).said.text, with the gloss `why` below it the first few times that a kind appears, and
// highlights what `about` names. See also step_granularity.h (how far Step goes) and branch_summary.h (the timeline).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/strong_types.h"
#include "server/simulator/packet.h"
#include "sim/action.h"
#include "sim/world.h"

namespace orrery::narration {

// How important a step is, in decreasing order. Stopping at one rank includes all ranks above it.
enum class Rank : std::uint8_t {
  Landmark,  // marked on the timeline
  Story,     // Step stops here
  Storage,   // Step stops here only in the Storage view
  Detail,    // Step runs through it
  Quiet,     // heartbeats and ticks
};
std::string_view to_text(Rank rank);

enum class Tone : std::uint8_t { Neutral, Safe, Lost };  // Lost includes rejections

// The objects that a sentence names, so that a view can highlight them.
struct About {
  std::vector<std::uint32_t> members;  // the acting member comes first
  std::uint32_t client = 0;            // 0 = none
  Index first_entry;                   // 0 = none; otherwise the range ends at last_entry
  Index last_entry;
  std::optional<sim::MessageId> message;  // the message that was delivered or manipulated

  friend bool operator==(const About&, const About&) = default;
};

struct Sentence {
  std::string_view kind;  // identifies the row, such as "leads"; has static lifetime
  Rank rank = Rank::Detail;
  Tone tone = Tone::Neutral;
  std::string text;   // at most 15 words
  std::string why;    // a short gloss of the term or rule; may be empty
  std::string label;  // set only for a landmark; a few words
  About about;

  friend bool operator==(const Sentence&, const Sentence&) = default;
};

struct StepNarration {
  Sentence sentence;
  std::vector<Sentence> more;  // up to two further outcomes of the step

  friend bool operator==(const StepNarration&, const StepNarration&) = default;
};

// requires: `action` led from `before` to `after`
StepNarration narrate(const sim::World& before, const sim::Action& action, const sim::World& after);
// The same with only each sentence's kind, rank and tone, for a caller that passes over most steps.
StepNarration classify(const sim::World& before, const sim::Action& action,
                       const sim::World& after);

// Whether the action comes from outside the simulation (a user, a script, the fuzzer) and not from the event queue.
bool is_act_of_people(const sim::Action& action);

// Labels a message in at most 18 characters: "RequestVote", "AppendEntries 6", "matchIndex 6".
std::string carries(const sim::World& world, const server::Payload& payload);

}  // namespace orrery::narration
