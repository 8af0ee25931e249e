// Story: the plain sentence for a step: what a person would be told of it.
//   used by: console (step story, show story), gui (story line, stage, timeline), lab    uses: sim, client, server
//   ideas:   from the world before, the action and the world after; nothing is said that these do not prove. What
//            became true speaks first; only where nothing did the step's own sentence is told. What it costs depends
//            on what the step touched.
//   for a window:
//     tell(before, action, after).said      the story line: text, below it `why` (the first times that a kind is seen),
//                                           a sign by `tone`; `about` says what to ring on the stage
//     tell(...).more                        at most two small lines beside it
//     carries(world, payload)               what stands on a message's pill
//     step_granularity.h                               how far one press of Step goes
//     branch_summary.h                           the timeline: landmarks, calls as bars, faults as marks
//   files:   see/*.cc (the sentences by subject, and when each is true), sentence_rule.h (their order), naming.h (how things are
//            called)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/strong_types.h"
#include "server/packet.h"
#include "sim/action.h"
#include "sim/world.h"

namespace orrery::narration {

// How much a step matters. Whoever stops at one rank stops at those before it too.
enum class Rank : std::uint8_t {
  Landmark,  // on the timeline
  Story,     // Step stops here
  Storage,   // a step of its own where the view is about storage
  Detail,    // runs along
  Quiet,     // heartbeats and ticks
};
std::string_view to_text(Rank rank);

enum class Tone : std::uint8_t { Neutral, Safe, Lost };  // Lost: refused, too

// What a sentence names, for a window to point at.
struct About {
  std::vector<std::uint32_t> members;  // who acts first
  std::uint32_t client = 0;            // 0 = none
  Index first_entry;                   // 0 = none; otherwise up to last_entry
  Index last_entry;
  std::optional<sim::MessageId> message;  // that arrived, or was acted on

  friend bool operator==(const About&, const About&) = default;
};

struct Sentence {
  std::string_view kind;  // "leads": a name for all sentences of its row; stays valid for ever
  Rank rank = Rank::Detail;
  Tone tone = Tone::Neutral;
  std::string text;   // at most 15 words
  std::string why;    // why it matters; often empty
  std::string label;  // a landmark's, at most 18 characters
  About about;

  friend bool operator==(const Sentence&, const Sentence&) = default;
};

struct Telling {
  Sentence said;
  std::vector<Sentence> more;  // what became true besides, at most two

  friend bool operator==(const Telling&, const Telling&) = default;
};

// requires: `action` led from `before` to `after`
Telling tell(const sim::World& before, const sim::Action& action, const sim::World& after);

// Nothing in the world leads to it: somebody wants it.
bool is_act_of_people(const sim::Action& action);

// What a message carries, in at most 18 characters: "vote for n3?", "hello = world2", "has 6".
std::string carries(const sim::World& world, const server::Payload& payload);

}  // namespace orrery::narration
