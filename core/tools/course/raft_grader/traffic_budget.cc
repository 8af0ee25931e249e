#include "course/raft_grader/traffic_budget.h"

#include "base/text.h"

namespace orrery::course::raft_grader {

sim::ExternalNodeInterface TrafficBudget::programs() {
  return {.answer = [this](const sim::World& world, std::uint32_t member) {
    return answer(world, member);
  }};
}

std::string TrafficBudget::excess(const sim::World& world, std::uint32_t member,
                                  const Used& used) const {
  const auto millis = static_cast<std::uint64_t>(world.now().value() / 1'000'000);
  const std::uint64_t events = limits_.events + limits_.events_per_second * millis / 1'000;
  if (used.event > events) {
    return text("n{} has handled more than {} events in {} ms", member, events, millis);
  }
  if (used.bytes > limits_.bytes) {
    return text("n{} has read and written more than {} bytes", member, limits_.bytes);
  }
  if (world.network().in_flight() > limits_.messages_in_flight) {
    return text("more than {} messages are in flight", limits_.messages_in_flight);
  }
  return {};
}

Result<sim::Reply> TrafficBudget::answer(const sim::World& world, std::uint32_t member) {
  const server::ProgramState& state = *world.member(member).program();
  Used& used = used_[member];
  if (state.next_number() <= used.event) used.bytes = 0;
  used.event = state.next_number();
  if (const std::string why = excess(world, member, used); !why.empty()) {
    ++stops_;
    return sim::Reply{.member = member,
                      .trouble = text("The grader stopped a message storm: {}. Check whether a "
                                      "reply always triggers another request",
                                      why)};
  }
  auto reply = programs_.ask(world, member);
  if (reply) used.bytes += state.next_event().size() + reply->said.size() + reply->beside.size();
  return reply;
}

}  // namespace orrery::course::raft_grader
