#include "narration/step_context.h"

#include "base/overloaded.h"
#include "base/text.h"
#include "sim/world_lookups.h"

namespace orrery::narration {
namespace {

// Finds the member that the step started. A client program can restart one without naming it in the action.
std::uint32_t started_member(const sim::World& before, const sim::World& after) {
  for (std::uint32_t no = 1; no <= before.member_count(); ++no) {
    if (after.shares_member(before, no)) continue;
    if (after.member(no).restarts() != before.member(no).restarts()) return no;
  }
  return 0;
}

}  // namespace

StepScene::StepScene(const sim::World& world_before, const sim::Action& what,
                     const sim::World& world_after)
    : before(world_before), action(what), after(world_after) {
  const auto of_message = [&](const sim::MessageId& id) {
    message = id;
    const sim::InFlight* in_flight = before.network().find(id);
    payload = in_flight == nullptr ? nullptr : &in_flight->payload;
  };
  visit(
      Overloaded{[&](const sim::Deliver& a) {
                   of_message(a.message);
                   const server::Address& to = a.message.to;
                   (to.kind == server::Address::Kind::Member ? member : client) = to.no;
                 },
                 [&](const sim::RunLane& a) { member = a.member, lane = &a.lane; },
                 [&](const sim::Drop& a) { of_message(a.message); },
                 [&](const sim::Duplicate& a) { of_message(a.message); },
                 [&](const sim::Delay& a) { of_message(a.message); },
                 [&](const sim::Submit& a) { client = a.client; },
                 [&](const sim::ClientTimeout& a) { client = a.client; },
                 [&](const sim::ClientWake& a) {
                   client = a.client;
                   member = started_member(before, after);
                 },
                 [&](const sim::Crash& a) { member = a.member; },
                 [&](const sim::Restart& a) { member = a.member; },
                 [&](const sim::SetSelect& a) { member = a.member; },
                 [&](const sim::Join& a) { member = a.member; },
                 [&](const sim::Install& a) { member = a.member; },
                 [&](const sim::MemberFault& a) { member = a.member; },
                 [&](const sim::SetClock& a) { member = a.member; },
                 [&](const sim::SetRule& a) { member = a.member; },
                 [&](const sim::Arrive& a) { member = a.member; },
                 [&](const sim::Reply& a) { member = a.member; }, [](const auto& /*of nobody*/) {}},
      action);
  was = sim::find_running(before, member);
  is = sim::find_running(after, member);
  client_was = sim::find_client(before, client);
  client_is = sim::find_client(after, client);
  raft_message = get_if<raftpb::Message>(payload);
}

const raftpb::Message* StepScene::arrived(raftpb::MessageType type) const {
  if (raft_message == nullptr || !is_arrival() || !runs()) return nullptr;
  return raft_message->type == type ? raft_message : nullptr;
}

std::string StepScene::name(NodeId id) const {
  const std::uint32_t no = after.number_of(id);
  return no == 0 ? "an unknown member" : text("n{}", no);
}

}  // namespace orrery::narration
