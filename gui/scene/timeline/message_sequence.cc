#include "gui/scene/timeline/message_sequence.h"

#include <algorithm>

#include "base/text.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "narration/narration.h"
#include "script/console/show/describe.h"
#include "sim/external_node/value_text.h"
#include "sim/replay.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kLongestWalk = 32;  // steps, beyond which a checkpoint is likely to be nearer
constexpr std::size_t kMaxKeptEvents = 4'096;

narration::Tone tone_of_label(const MessageLabel& label) {
  if (label.tone == MessageLabel::Tone::Yes) return narration::Tone::Safe;
  return label.tone == MessageLabel::Tone::No ? narration::Tone::Lost : narration::Tone::Neutral;
}

SequenceEvent message_event(const sim::World& world, const sim::MessageId& id,
                            const server::Payload& payload) {
  const MessageLabel label = carried_by(world, payload);
  if (const auto* own = get_if<server::ProgramMessage>(&payload)) {
    constexpr std::size_t kLongestLabel = 80;
    const std::string description = external_node::message_text(*own);
    return {.kind = SequenceEvent::Kind::InFlight,
            .message = id,
            .label = truncate_text(description, kLongestLabel),
            .description = text("{} to {}: {}", to_text(id.from), to_text(id.to), description)};
  }
  return {.kind = label.tone == MessageLabel::Tone::Beat ? SequenceEvent::Kind::Hidden
                                                         : SequenceEvent::Kind::InFlight,
          .message = id,
          .label = label.text,
          .description = text("{} to {}: {} ({})", to_text(id.from), to_text(id.to), label.text,
                              describe_payload(world, payload)),
          .tone = tone_of_label(label)};
}

SequenceEvent event_of_step(const sim::World& before, const sim::Action& action,
                            const sim::World& after) {
  const auto* deliver = get_if<sim::Deliver>(&action);
  const auto* drop = get_if<sim::Drop>(&action);
  if (deliver != nullptr || drop != nullptr) {
    const sim::MessageId& id = deliver != nullptr ? deliver->message : drop->message;
    SequenceEvent out = flight_event(before, id);
    const bool is_down = id.to.kind == server::Address::Kind::Member &&
                         sim::find_running(before, id.to.no) == nullptr;
    if (drop != nullptr || is_down || before.network().is_cut(id.from, id.to)) {
      if (drop != nullptr || out.kind != SequenceEvent::Kind::Hidden) {
        out.kind = SequenceEvent::Kind::Loss;
      }
      return out;
    }
    out.at = id.to;
    out.outcome = narration::narrate(before, action, after).sentence;
    if (out.kind != SequenceEvent::Kind::Hidden) out.kind = SequenceEvent::Kind::Delivery;
    return out;
  }
  const narration::Sentence sentence = narration::narrate(before, action, after).sentence;
  SequenceEvent out{.at = script::place_of_action(action),
                    .label = sentence.label,
                    .description = sentence.text,
                    .tone = sentence.tone};
  if (sentence.rank != narration::Rank::Landmark) return out;
  const StepMark mark = mark_of(action);
  out.kind =
      mark.kind == StepKind::Fault ? SequenceEvent::Kind::Fault : SequenceEvent::Kind::Landmark;
  if (holds_alternative<sim::Crash>(action) || holds_alternative<sim::Restart>(action)) {
    out.at = server::member_address(mark.owner);
  }
  return out;
}

}  // namespace

std::vector<std::size_t> sequence_positions(const narration::BranchSummary& branch_summary,
                                            const StepIndex& steps) {
  const std::vector<narration::Rank>& ranks = branch_summary.ranks();
  const std::vector<StepMark>& marks = steps.marks();
  std::vector<std::size_t> out;
  for (std::size_t i = 0; i < std::min(ranks.size(), marks.size()); ++i) {
    const bool is_message =
        marks[i].kind == StepKind::Message && ranks[i] != narration::Rank::Quiet;
    const bool is_fault = marks[i].kind == StepKind::Fault && ranks[i] <= narration::Rank::Story;
    const bool loses = std::ranges::binary_search(branch_summary.losses_at_cuts(), i + 1);
    if (is_message || is_fault || loses || ranks[i] == narration::Rank::Landmark)
      out.push_back(i + 1);
  }
  return out;
}

SequenceEvent flight_event(const sim::World& world, const sim::MessageId& id) {
  const sim::InFlight* message = world.network().find(id);
  if (message == nullptr) return {};
  return message_event(world, id, message->payload);
}

bool directly_precedes(const SequenceEvent& earlier, const SequenceEvent& later) {
  if (earlier.at.no == 0) return false;
  if (earlier.at == later.at) return true;
  const sim::MessageId& id = later.message;
  if (id.from != earlier.at) return false;
  const auto sent = earlier.sent_before.find({id.from, id.to, id.channel});
  return sent == earlier.sent_before.end() || sent->second < id.number;
}

void SequenceReader::follow(const StepIndex& steps) {
  if (epoch_ != steps.epoch() || events_.size() > kMaxKeptEvents) *this = {};
  epoch_ = steps.epoch();
  scratch_.reset();
  world_.reset();
}

const SequenceEvent& SequenceReader::read(const sim::Timeline& timeline, std::size_t position) {
  if (const auto known = events_.find(position); known != events_.end()) return known->second;
  if (!world_ || world_position_ >= position || position - world_position_ > kLongestWalk) {
    if (!scratch_) scratch_ = timeline;
    world_position_ = position - 1;
    world_ = scratch_->world_at(world_position_);
  }
  while (world_position_ + 1 < position) sim::walk_on(timeline, world_position_++, *world_);
  const sim::World before = *world_;
  sim::walk_on(timeline, world_position_++, *world_);
  SequenceEvent event = event_of_step(before, timeline.action_before(position), *world_);
  event.position = position;
  for (const server::Packet& one :
       narration::sent_into_cuts(before, timeline.action_before(position))) {
    SequenceEvent lost = message_event(*world_, {one.from, one.to, one.channel, 0}, one.payload);
    lost.kind = SequenceEvent::Kind::Loss;
    lost.position = position;
    event.lost_at_cuts.push_back(std::move(lost));
  }
  for (const auto& [channel, state] : before.network().channels()) {
    if (channel.from == event.at) event.sent_before[channel] = state.sent;
  }
  return events_[position] = std::move(event);
}

}  // namespace orrery::scene
