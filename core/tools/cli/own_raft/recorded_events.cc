#include "cli/own_raft/recorded_events.h"

#include "base/json.h"
#include "base/text.h"
#include "server/simulator/external_node_state.h"
#include "sim/external_node_interface.h"

namespace orrery::cli {

namespace {

// Later events of other kinds help to tell a handler from the code that all events run.
constexpr std::size_t kLaterEvents = 20;

// 0 if the step is not a reply.
std::uint32_t replying_member(const sim::Timeline& timeline, std::size_t step) {
  const sim::Action action = timeline.action_before(step);
  const auto* reply = get_if<sim::Reply>(&action);
  return reply == nullptr ? 0 : reply->member;
}

std::size_t last_reply_until(const sim::Timeline& timeline, std::size_t step) {
  while (step > 0 && replying_member(timeline, step) == 0) --step;
  return step;
}

Result<std::size_t> reply_step_for(const sim::Timeline& timeline, std::size_t step) {
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  if (step > length) {
    return fail(Errc::NotFound, text("there is no step {}; the run has {} steps", step, length));
  }
  if (step > 0 && replying_member(timeline, step) != 0) return step;
  if (step > 0 && step < length && replying_member(timeline, step + 1) != 0) return step + 1;
  const std::size_t earlier = last_reply_until(timeline, step == 0 ? length : step);
  if (earlier == 0) return fail(Errc::InvalidState, "no program has handled an event by that step");
  if (step == 0) return earlier;
  return fail(Errc::InvalidState,
              text("no program runs in step {} ({}); the last one that ran before it is n{}, in "
                   "step {}",
                   step, sim::to_text(timeline.action_before(step)),
                   replying_member(timeline, earlier), earlier));
}

// A member's last event is left out, because it may have crashed the program.
std::vector<std::string> events_of_others(const sim::World& world, std::uint32_t member) {
  std::vector<std::string> lines;
  for (std::uint32_t other = 1; other <= world.member_count(); ++other) {
    const server::ProgramState* program = world.member(other).program();
    if (other == member || program == nullptr) continue;
    for (std::size_t i = 0; i + 1 < program->answers.size() && i < kLaterEvents; ++i) {
      lines.push_back(sim::wire_event(world, other, i));
    }
  }
  return lines;
}

}  // namespace

Result<RecordedEvents> events_until(sim::Timeline timeline, std::size_t step) {
  if (timeline.config().program.empty()) {
    return fail(Errc::Unsupported,
                "this run's members are Orrery's own, so there is no program to debug; open it "
                "with orrery-gui and use the Source layout");
  }
  const auto reply_step = reply_step_for(timeline, step);
  if (!reply_step) return fail(reply_step.error());
  RecordedEvents events;
  events.member = replying_member(timeline, *reply_step);
  events.step = *reply_step;
  sim::World world = timeline.world_at(*reply_step - 1);
  events.target = world.member(events.member).program()->answers.size();

  const std::size_t length = timeline.branches()[timeline.branch()].length();
  for (std::size_t at = *reply_step; at <= length; ++at) {
    const server::ProgramState& program = *world.member(events.member).program();
    const bool has_restarted = program.events.size() < events.lines.size();
    if (has_restarted || events.lines.size() > events.target + kLaterEvents) break;
    while (events.lines.size() < program.events.size()) {
      events.lines.push_back(sim::wire_event(world, events.member, events.lines.size()));
    }
    if (!world.perform(timeline.action_before(at))) break;
  }
  events.of_others = events_of_others(timeline.world_at(length), events.member);
  return events;
}

std::string kind_of_event(const std::string& line) {
  const Json event = parse_json(line);
  const Json* body = json_member(event, "body");
  const std::string detail =
      body != nullptr ? json_string_field(*body, "type")
                      : json_string_field(event, "name") + json_string_field(event, "op");
  return json_string_field(event, "on") + (detail.empty() ? "" : " " + detail);
}

}  // namespace orrery::cli
