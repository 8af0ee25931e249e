#include "why/question/write_origin.h"

#include <algorithm>

#include "base/text.h"
#include "datadir/entry_payload.h"
#include "narration/sentence_conditions.h"
#include "sim/world_lookups.h"
#include "trace/decision.h"
#include "trace/request_text.h"

namespace orrery::explain {
namespace {

const server::HandlerLane* handler_waiting_for(const sim::World& world, std::uint64_t request_id) {
  for (const server::VolatileState* memory : sim::all_running(world)) {
    if (const std::uint64_t* no = memory->waiters.find(request_id))
      return memory->handlers.find(*no);
  }
  return nullptr;
}

// The handler as it was when it proposed. A member counts its IDs up, under a prefix of its own.
const server::HandlerLane* proposer_of(Inquiry& inquiry, std::uint64_t request_id,
                                       std::size_t until) {
  constexpr unsigned kCounterBits = 48;
  const auto has_issued = [&](const server::VolatileState* memory) {
    return memory->next_request_id >= request_id &&
           memory->next_request_id >> kCounterBits == request_id >> kCounterBits;
  };
  const std::size_t step = inquiry.first_time(until, [&](const sim::World& world) {
    return std::ranges::any_of(sim::all_running(world), has_issued);
  });
  return handler_waiting_for(inquiry.world_at(step), request_id);
}

// A retry has the same request as its first attempt, so the request alone identifies a call only as a last resort.
void find_sender(Inquiry& inquiry, WriteOrigin& origin, std::uint64_t request_id) {
  const sim::World& before = inquiry.world_at(origin.step - 1);
  FoundCall sender;
  const server::HandlerLane* handler = handler_waiting_for(before, request_id);
  // A handler that proposes in this very step begins to wait only after it.
  if (handler == nullptr) handler = handler_waiting_for(inquiry.world_at(origin.step), request_id);
  if (handler == nullptr) handler = proposer_of(inquiry, request_id, origin.step);
  if (handler != nullptr) {
    origin.is_internal = handler->is_own();
    if (handler->client.kind == server::Address::Kind::Client)
      sender = {.client = handler->client.no, .number = handler->call};
    if (!origin.request) origin.request = handler->request;
  } else if (origin.request) {
    sender = last_call(before,
                       [&](const client::Call& call) { return call.request == *origin.request; });
    origin.is_internal = !sender && revoked_lease(origin) != LeaseId(0);
  }
  origin.client = sender.client;
  origin.call = sender.number;
  if (sender.client != 0)
    origin.sent = inquiry.step_of_call(sender.client, sender.number, origin.step);
}

// A transaction is named only by its keys, so several attempts of one client would all have the same name.
std::string attempt_text(Inquiry& inquiry, const WriteOrigin& origin) {
  const client::Client* owner = sim::find_client(inquiry.run().world(), origin.client);
  if (owner == nullptr || !holds_alternative<rpc::TxnRequest>(*origin.request)) return {};
  std::size_t own = 0;
  std::size_t all = 0;
  for (const auto& [number, call] : owner->calls()) {
    if (!holds_alternative<rpc::TxnRequest>(call.request) ||
        trace::keys_in(call.request) != trace::keys_in(*origin.request))
      continue;
    ++all;
    if (number == origin.call) own = all;
  }
  return own == 0 || all < 2 ? "" : text(" (number {} of {})", own, all);
}

}  // namespace

WriteOrigin origin_of_entry(Inquiry& inquiry, std::size_t step, const raftpb::Entry& entry) {
  WriteOrigin out{.step = step, .entry = entry.index};
  if (entry.type == raftpb::EntryType::Normal) {
    if (const auto logged = datadir::decode_payload(entry.data.view()))
      out.request = logged->request;
  }
  if (const std::uint64_t id = trace::request_id_of(entry); id != 0 && step != 0)
    find_sender(inquiry, out, id);
  return out;
}

WriteOrigin origin_of_step(Inquiry& inquiry, std::size_t step) {
  if (step == 0) return {};
  const sim::Action action = inquiry.run().action_before(step);
  const narration::StepScene scene(inquiry.world_at(step - 1), action, inquiry.world_at(step));
  const bool applies = scene.runs_on(server::LaneKind::Apply) && !scene.was->apply.install;
  const raftpb::Entry* entry = applies ? narration::current_entry(scene.was->apply) : nullptr;
  WriteOrigin out = entry == nullptr ? WriteOrigin{.step = step, .entry = {}}
                                     : origin_of_entry(inquiry, step, *entry);
  out.member = scene.member;
  return out;
}

WriteOrigin origin_of_revision(Inquiry& inquiry, std::int64_t revision) {
  // A restart makes a revision appear a second time, so the search starts as early as it can.
  const FoundCall acknowledged = last_call(inquiry.world(), [&](const client::Call& call) {
    return acknowledged_revision(call) == revision;
  });
  const std::size_t until =
      acknowledged ? inquiry.position_at(*acknowledged.call->returned) : inquiry.position();
  return origin_of_state(inquiry, until, [&](const server::VolatileState& memory) {
    return memory.store.current_revision() >= revision;
  });
}

std::string origin_text(Inquiry& inquiry, const WriteOrigin& origin) {
  if (!origin.request) return "a write from before this run, or one inside a snapshot";
  const trace::LeaseNames names(inquiry.world());
  const std::string request = trace::request_text(*origin.request, names, inquiry.world());
  if (origin.client != 0)
    return text("c{}'s \"{}\"{}", origin.client, request, attempt_text(inquiry, origin));
  return text("{} \"{}\"", origin.is_internal ? "the leader's own" : "the request", request);
}

void add_request_link(Inquiry& inquiry, const WriteOrigin& origin, LinkRole role) {
  if (origin.sent == 0) return;
  const trace::LeaseNames names(inquiry.world());
  inquiry.add(role, origin.sent,
              text("c{} sends \"{}\".", origin.client,
                   trace::request_text(*origin.request, names, inquiry.world())),
              {"request-trace"});
}

std::string add_call_link(Inquiry& inquiry, const FoundCall& call, LinkRole role) {
  const WriteOrigin origin{
      .entry = {},
      .request = call.call->request,
      .client = call.client,
      .call = call.number,
      .sent = inquiry.step_of_call(call.client, call.number, inquiry.position())};
  add_request_link(inquiry, origin, role);
  return origin_text(inquiry, origin);
}

LeaseId revoked_lease(const WriteOrigin& origin) {
  if (!origin.request) return {};
  const auto* revoke =
      trace::message_in<rpc::LeaseRevokeRequest, rpc::LeaseRequest>(*origin.request);
  return revoke == nullptr ? LeaseId() : revoke->id;
}

}  // namespace orrery::explain
