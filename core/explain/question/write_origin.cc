#include "explain/question/write_origin.h"

#include <algorithm>

#include "base/text.h"
#include "datadir/entry_payload.h"
#include "explain/narration/sentence_conditions.h"
#include "explain/trace/request_text.h"
#include "sim/world_lookups.h"

namespace orrery::explain {
namespace {

const server::HandlerLane* handler_waiting_for(const sim::World& world, std::uint64_t request_id) {
  for (const server::VolatileState* memory : sim::all_running(world)) {
    if (const std::uint64_t* no = memory->waiters.find(request_id))
      return memory->handlers.find(*no);
  }
  return nullptr;
}

// A handler that has timed out or crashed no longer says whose request it was.
void find_sender(Inquiry& inquiry, WriteOrigin& origin, std::uint64_t request_id) {
  const sim::World& before = inquiry.world_at(origin.step - 1);
  FoundCall sender;
  if (const server::HandlerLane* handler = handler_waiting_for(before, request_id)) {
    origin.is_internal = handler->is_own();
    if (handler->client.kind == server::Address::Kind::Client)
      sender = {.client = handler->client.no, .number = handler->call};
  } else {
    sender = last_call(before,
                       [&](const client::Call& call) { return call.request == *origin.request; });
    origin.is_internal = !sender && revoked_lease(origin) != LeaseId(0);
  }
  origin.client = sender.client;
  if (sender.client != 0)
    origin.sent = step_of_call(inquiry, sender.client, sender.number, origin.step);
}

}  // namespace

std::size_t step_of_call(Inquiry& inquiry, std::uint32_t client, std::uint64_t call,
                         std::size_t until) {
  if (find_call(inquiry.world_at(until), client, static_cast<std::int64_t>(call)) != nullptr) {
    return inquiry.since(until, [&](const sim::World& world) {
      return find_call(world, client, static_cast<std::int64_t>(call)) != nullptr;
    });
  }
  // The world forgets the calls of real clients.
  return trace::last_action(inquiry.run(), until, [&](const sim::Action& action) {
    const auto* sent = sim::external_client_submitted<client::ExternalClientRequest>(action);
    return sent != nullptr && sent->ticket == call && get<sim::Submit>(action).client == client;
  });
}

WriteOrigin origin_of_step(Inquiry& inquiry, std::size_t step) {
  WriteOrigin out{.step = step, .entry = {}};
  if (step == 0) return out;
  const sim::Action action = inquiry.run().action_before(step);
  const narration::StepScene scene(inquiry.world_at(step - 1), action, inquiry.world_at(step));
  out.member = scene.member;
  if (!scene.runs_on(server::LaneKind::Apply) || scene.was->apply.install) return out;
  const raftpb::Entry* entry = narration::current_entry(scene.was->apply);
  if (entry == nullptr) return out;
  out.entry = entry->index;
  if (const auto logged = datadir::decode_payload(entry->data.view())) {
    out.request = logged->request;
    find_sender(inquiry, out, logged->id);
  }
  return out;
}

WriteOrigin origin_of_revision(Inquiry& inquiry, std::int64_t revision) {
  const auto is_written = [&](const sim::World& world) {
    return std::ranges::any_of(sim::all_running(world), [&](const server::VolatileState* memory) {
      return memory->store.current_revision() >= revision;
    });
  };
  // A restart makes a revision appear a second time, so the search starts as early as it can.
  const FoundCall acknowledged = last_call(inquiry.world(), [&](const client::Call& call) {
    return acknowledged_revision(call) == revision;
  });
  std::size_t until = inquiry.position();
  if (acknowledged) until = inquiry.position_at(*acknowledged.call->returned);

  WriteOrigin out = origin_of_step(inquiry, inquiry.since(until, is_written));
  for (std::size_t from = out.step == 0 ? until : out.step; out.entry == Index(0);) {
    from = trace::last_stop(inquiry.run(), from);
    if (from == 0) break;
    const std::size_t earlier = inquiry.since(--from, is_written);
    if (earlier != 0) out = origin_of_step(inquiry, earlier);
  }
  return out;
}

std::string origin_text(Inquiry& inquiry, const WriteOrigin& origin) {
  if (!origin.request) return "a write from before this run, or one inside a snapshot";
  const trace::LeaseNames names(inquiry.world());
  const std::string request = trace::request_text(*origin.request, names, inquiry.world());
  if (origin.client != 0) return text("c{}'s \"{}\"", origin.client, request);
  return text("{} \"{}\"", origin.is_internal ? "the leader's own" : "the request", request);
}

void add_request_link(Inquiry& inquiry, const WriteOrigin& origin) {
  if (origin.sent == 0) return;
  const trace::LeaseNames names(inquiry.world());
  inquiry.add(LinkRole::Setup, origin.sent,
              text("c{} sends \"{}\".", origin.client,
                   trace::request_text(*origin.request, names, inquiry.world())),
              {"request-trace"});
}

LeaseId revoked_lease(const WriteOrigin& origin) {
  if (!origin.request) return {};
  const auto* revoke =
      trace::message_in<rpc::LeaseRevokeRequest, rpc::LeaseRequest>(*origin.request);
  return revoke == nullptr ? LeaseId() : revoke->id;
}

}  // namespace orrery::explain
