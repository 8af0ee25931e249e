#include "sim/external_node/lost_calls.h"

#include <string_view>
#include <utility>

#include "base/json.h"
#include "base/json_string.h"
#include "base/seeded_random.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::external_node {
namespace {

constexpr std::uint64_t kLostMessageDelay = 27;
constexpr std::uint64_t kKilledServerDelay = 100;
constexpr std::uint64_t kUnreachableDelay = 7'000;

// The bridge finds the call's ID after this part of a timer's name.
constexpr std::string_view kFailureMark = " fails (call ";

bool has_replied(const server::ProgramState& program, std::size_t event, const std::string& id) {
  const std::string reply = text(R"("call":{},"rpc":"reply")", json_string(id));
  for (std::size_t i = event; i < program.answers.size(); ++i) {
    if (program.answers[i].contains(reply)) return true;
  }
  return false;
}

// Reuses the lane of an earlier failure, so that a long partition does not add a lane for each call.
std::uint64_t free_timer_number(server::ProgramState& program) {
  for (const auto& [name, timer] : program.timers) {
    if (timer.due || !name.contains(kFailureMark)) continue;
    const std::uint64_t number = timer.no;
    program.timers.erase(std::string(name));
    return number;
  }
  return program.timers.size() + 1;
}

}  // namespace

// In runs that Orrery 0.3 saved, messages lack the field `rpc`, and the caller has its own timeouts.
std::optional<LostCall> call_lost_with(const server::Packet& packet, bool is_unreachable) {
  const auto* message = get_if<server::ProgramMessage>(&packet.payload);
  if (message == nullptr) return std::nullopt;
  const Json body = parse_json(message->body);
  const std::string direction = json_string_field(body, "rpc");
  const std::string id = json_string_field(body, "call");
  if (direction == "request") {
    return LostCall{packet.from.no, packet.to.no, message->type, id,
                    is_unreachable ? kUnreachableDelay : kLostMessageDelay};
  }
  if (direction != "reply") return std::nullopt;
  return LostCall{packet.to.no, packet.from.no,
                  message->type.substr(0, message->type.rfind("Reply")), id, kLostMessageDelay};
}

std::vector<LostCall> unanswered_calls(const server::Member& callee) {
  std::vector<LostCall> out;
  const server::ProgramState& program = *callee.program();
  for (std::size_t i = 0; i < program.events.size(); ++i) {
    if (!program.events[i].contains(R"("rpc":"request")")) continue;
    const Json event = parse_json(program.events[i]);
    const Json* body = json_member(event, "body");
    if (body == nullptr) continue;
    std::string id = json_string_field(*body, "call");
    const auto caller = whole_number<std::uint32_t>(json_string_field(event, "sender").substr(1));
    if (!caller || has_replied(program, i, id)) continue;
    out.push_back({*caller, callee.no(), json_string_field(*body, "type"), std::move(id),
                   kKilledServerDelay});
  }
  return out;
}

void set_failure_timer(server::Member& caller, const LostCall& call, Nanos now) {
  server::ProgramState& program = caller.edit_program();
  const std::string name = text("{} to n{}{}{})", call.method, call.callee, kFailureMark, call.id);
  if (program.timers.contains(name)) return;
  // The ID contains the caller's seed. Some time must pass, or a Raft that retries at once would stop the clock.
  const std::uint64_t delay =
      1 + below(draw(digest_of(call.id), Purpose::Fault, call.callee, 0), call.max_delay);
  const server::ProgramTimer timer{.no = free_timer_number(program),
                                   .due = now + millis(static_cast<std::int64_t>(delay)).value()};
  program.timers.put(name, timer);
  caller.touch({.kind = server::LaneKind::Timer, .no = timer.no, .choice = 0});
}

}  // namespace orrery::external_node
