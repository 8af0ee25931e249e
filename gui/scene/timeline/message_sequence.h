// Reads the steps that the sequence diagram shows: messages other than heartbeats, faults and landmarks. Only the
// steps on screen are replayed, each once, so the cost does not grow with the length of the run.
//
// Causality is the happened-before relation: two events are ordered if they occur at the same member or client, or if
// a message leads from one to the other.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "gui/scene/actions/message_label.h"
#include "gui/scene/queries/step_index.h"
#include "narration/branch_summary.h"
#include "sim/timeline.h"

namespace orrery::scene {

struct SequenceEvent {
  enum class Kind : std::uint8_t {
    Hidden,  // a step that turned out to be routine
    Delivery,
    Loss,      // the message was dropped, its link was cut, or its receiver was down
    InFlight,  // the message has not arrived at the cursor
    Landmark,
    Fault,
  };
  Kind kind = Kind::Hidden;
  std::size_t position = 0;
  server::Address at = {};  // where it happened; no = 0 if at no single party
  sim::MessageId message = {};
  std::string label = {};
  std::string description = {};
  narration::Tone tone = narration::Tone::Neutral;
  narration::Sentence outcome =
      {};  // of a delivery, such as an election; a landmark if it has a label
  // How many messages the party had sent on each of its channels before this step.
  std::map<sim::ChannelId, std::uint64_t> sent_before = {};
  std::vector<SequenceEvent> lost_at_cuts = {};  // of the messages that this step sent

  bool has_message() const { return message.from.no != 0; }
};

// The positions of the steps that may get a row, ascending. They are found without replaying anything.
std::vector<std::size_t> sequence_positions(const narration::BranchSummary& branch_summary,
                                            const StepIndex& steps);

// The event for a message that is in flight in this world.
SequenceEvent flight_event(const sim::World& world, const sim::MessageId& id);

// Whether `earlier` directly happened before `later`.
// requires: `earlier` is not the later step
bool directly_precedes(const SequenceEvent& earlier, const SequenceEvent& later);

class SequenceReader {
 public:
  // Forgets everything if `steps` now describes another branch or run.
  void follow(const StepIndex& steps);
  // The result stays valid until the next follow(). Reading is cheapest in ascending order.
  // requires: 1 <= position <= the branch's length
  const SequenceEvent& read(const sim::Timeline& timeline, std::size_t position);

 private:
  std::uint64_t epoch_ = 0;
  std::map<std::size_t, SequenceEvent> events_;
  // For one picture: a copy of the timeline, which keeps checkpoints near the rows, and a world that walks over them.
  std::optional<sim::Timeline> scratch_;
  std::optional<sim::World> world_;  // after the step that was read last
  std::size_t world_position_ = 0;
};

}  // namespace orrery::scene
