#include "gui/scene/actions/message_label.h"

#include "gui/scene/base/utf8_text.h"
#include "narration/narration.h"
#include "sim/heartbeats.h"

namespace orrery::scene {
namespace {

using raftpb::MessageType;
using Tone = MessageLabel::Tone;

Tone tone_of(const raftpb::Message& message) {
  if (sim::is_heartbeat(message)) return Tone::Beat;
  if (message.reject) return Tone::No;
  const bool agrees =
      message.type == MessageType::VoteResp || message.type == MessageType::PreVoteResp;
  return agrees ? Tone::Yes : Tone::Plain;
}

Tone tone_of(const server::Payload& payload) {
  if (const auto* message = get_if<raftpb::Message>(&payload)) return tone_of(*message);
  if (const auto* answer = get_if<server::CallAnswer>(&payload)) {
    return answer->error ? Tone::No : Tone::Yes;
  }
  if (holds_alternative<server::WindowUpdate>(payload)) return Tone::Beat;
  return holds_alternative<server::ConnectionReset>(payload) ? Tone::No : Tone::Plain;
}

}  // namespace

MessageLabel carried_by(const sim::World& world, const server::Payload& payload) {
  MessageLabel out{.text = narration::carries(world, payload), .tone = tone_of(payload)};
  const auto* message = get_if<raftpb::Message>(&payload);
  const bool brings_one =
      message != nullptr && message->type == MessageType::App && message->entries.size() == 1;
  if (!brings_one) return out;
  out.entry = message->entries.front().index.value();
  out.term = message->entries.front().term.value();
  return out;
}

}  // namespace orrery::scene
