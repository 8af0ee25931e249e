#include "trace/step_event.h"

#include "base/overloaded.h"
#include "base/text.h"
#include "narration/narration.h"
#include "sim/external_node/value_text.h"

namespace orrery::trace {
namespace {

std::string message_about(const sim::World& world, const sim::MessageId& id) {
  const sim::InFlight* message = world.network().find(id);
  return message == nullptr ? "gone" : external_node::payload_text(message->payload);
}

std::string lane_about(const sim::World& world, const sim::RunLane& run) {
  if (run.member < 1 || run.member > world.member_count()) return "no such member";
  const server::Member& member = world.member(run.member);
  return member.up() ? server::position_of(member, run.lane) : "down";
}

bool is_periodic(server::LaneKind kind) {
  using enum server::LaneKind;
  return kind == Node || kind == Lease || kind == Tokens || kind == Compactor || kind == Versions ||
         kind == Timer;
}

EventKind kind_of_step(const sim::World& before, const sim::Action& action,
                       const sim::World& after) {
  if (holds_alternative<sim::Deliver>(action)) return EventKind::Message;
  if (const auto* run = get_if<sim::RunLane>(&action)) {
    const bool writes = run->lane.kind == server::LaneKind::Disk ||
                        before.member(run->member).disk() != after.member(run->member).disk();
    if (writes) return EventKind::Disk;
    return is_periodic(run->lane.kind) ? EventKind::Timer : EventKind::Step;
  }
  if (holds_alternative<sim::ClientTimeout>(action) || holds_alternative<sim::ClientWake>(action)) {
    return EventKind::Timer;
  }
  const bool is_injected =
      narration::is_act_of_people(action) && !holds_alternative<sim::Submit>(action) &&
      !holds_alternative<sim::Wait>(action) && !holds_alternative<sim::FixBug>(action) &&
      !holds_alternative<sim::SetFlags>(action);
  return is_injected ? EventKind::Fault : EventKind::Step;
}

}  // namespace

std::string_view to_text(EventKind kind) {
  switch (kind) {
    case EventKind::Request: return "request";
    case EventKind::Message: return "message";
    case EventKind::Disk: return "disk";
    case EventKind::Timer: return "timer";
    case EventKind::Fault: return "fault";
    case EventKind::Step: return "step";
  }
  return {};
}

TraceEvent event_of_step(const narration::StepScene& scene, std::size_t step,
                         const std::vector<std::string>& notes) {
  TraceEvent out{.step = step,
                 .when = scene.after.now(),
                 .kind = kind_of_step(scene.before, scene.action, scene.after),
                 .at = place_of_action(scene.action),
                 .text = describe(scene.before, scene.action)};
  if (out.at.no == 0 && scene.member != 0) out.at = server::member_address(scene.member);
  if (scene.is_arrival()) out.from = scene.message->from;
  for (const std::string& note : notes) out.text.append("; ").append(note);
  return out;
}

std::string describe(const sim::World& world, const sim::Action& action) {
  if (const auto* install = get_if<sim::Install>(&action)) {
    return install->is_restored
               ? text("install n{} (a restored snapshot)", install->member)
               : text("install n{} (a disk of {} bytes)", install->member, install->archive.size());
  }
  const std::string about =
      visit(Overloaded{[&](const sim::Deliver& a) { return message_about(world, a.message); },
                       [&](const sim::Drop& a) { return message_about(world, a.message); },
                       [&](const sim::Duplicate& a) { return message_about(world, a.message); },
                       [&](const sim::Delay& a) { return message_about(world, a.message); },
                       [&](const sim::RunLane& a) { return lane_about(world, a); },
                       [](const auto&) { return std::string(); }},
            action);
  return about.empty() ? sim::to_text(action) : sim::to_text(action) + " (" + about + ")";
}

server::Address place_of_action(const sim::Action& action) {
  if (const auto* lane = get_if<sim::RunLane>(&action)) {
    return server::member_address(lane->member);
  }
  if (const auto* deliver = get_if<sim::Deliver>(&action)) return deliver->message.to;
  if (const auto* timeout = get_if<sim::ClientTimeout>(&action)) {
    return server::client_address(timeout->client);
  }
  if (const auto* wake = get_if<sim::ClientWake>(&action)) {
    return server::client_address(wake->client);
  }
  if (const auto* submit = get_if<sim::Submit>(&action)) {
    return server::client_address(submit->client);
  }
  return {};
}

}  // namespace orrery::trace
