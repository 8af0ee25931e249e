// Follows a change of the replicated state back to its log entry and its request.
#include "base/text.h"
#include "datadir/entry_payload.h"
#include "narration/sentence_conditions.h"
#include "trace/decision.h"
#include "trace/request_text.h"
#include "why/question/follow.h"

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
const server::HandlerLane* proposer_of(Slice& slice, std::uint64_t request_id, std::size_t until) {
  constexpr unsigned kCounterBits = 48;
  const auto has_issued = [&](const server::VolatileState* memory) {
    return memory->next_request_id >= request_id &&
           memory->next_request_id >> kCounterBits == request_id >> kCounterBits;
  };
  const std::size_t step = slice.first_time(until, [&](const sim::World& world) {
    return std::ranges::any_of(sim::all_running(world), has_issued);
  });
  return handler_waiting_for(slice.world_at(step), request_id);
}

// A retry has the same request as its first attempt, so the request alone identifies a call only as a last resort.
void find_sender(Slice& slice, LoggedWrite& write, std::uint64_t request_id) {
  const sim::World& before = slice.world_at(write.step - 1);
  FoundCall sender;
  const server::HandlerLane* handler = handler_waiting_for(before, request_id);
  // A handler that proposes in this very step begins to wait only after it.
  if (handler == nullptr) handler = handler_waiting_for(slice.world_at(write.step), request_id);
  if (handler == nullptr) handler = proposer_of(slice, request_id, write.step);
  if (handler != nullptr) {
    write.is_internal = handler->is_own();
    if (handler->client.kind == server::Address::Kind::Client)
      sender = {.client = handler->client.no, .number = handler->call};
    if (!write.request) write.request = handler->request;
  } else if (write.request) {
    sender =
        last_call(before, [&](const client::Call& call) { return call.request == *write.request; });
    write.is_internal = !sender && revoked_lease(write) != LeaseId(0);
  }
  write.client = sender.client;
  write.call = sender.number;
  if (sender.client != 0) write.sent = slice.step_of_call(sender.client, sender.number, write.step);
}

// A transaction is named only by its keys, so several attempts of one client would all have the same name.
std::string attempt_text(Slice& slice, const LoggedWrite& write) {
  const client::Client* owner = sim::find_client(slice.run().world(), write.client);
  if (owner == nullptr || !holds_alternative<rpc::TxnRequest>(*write.request)) return {};
  std::size_t own = 0;
  std::size_t all = 0;
  for (const auto& [number, call] : owner->calls()) {
    if (!holds_alternative<rpc::TxnRequest>(call.request) ||
        trace::keys_in(call.request) != trace::keys_in(*write.request))
      continue;
    ++all;
    if (number == write.call) own = all;
  }
  return own == 0 || all < 2 ? "" : text(" (number {} of {})", own, all);
}

std::string typed_request(Slice& slice, const rpc::Request& request) {
  return trace::request_text(request, trace::LeaseNames(slice.world()), slice.world());
}

}  // namespace

LoggedWrite write_of_entry(Slice& slice, std::size_t step, const raftpb::Entry& entry) {
  LoggedWrite out{.step = step, .entry = entry.index};
  if (entry.type == raftpb::EntryType::Normal) {
    if (const auto logged = datadir::decode_payload(entry.data.view()))
      out.request = logged->request;
  }
  if (const std::uint64_t id = trace::request_id_of(entry); id != 0 && step != 0)
    find_sender(slice, out, id);
  return out;
}

LoggedWrite write_of_step(Slice& slice, std::size_t step) {
  if (step == 0) return {};
  const sim::Action action = slice.run().action_before(step);
  const narration::StepScene scene(slice.world_at(step - 1), action, slice.world_at(step));
  const bool applies = scene.runs_on(server::LaneKind::Apply) && !scene.was->apply.install;
  const raftpb::Entry* entry = applies ? narration::current_entry(scene.was->apply) : nullptr;
  LoggedWrite out = entry == nullptr ? LoggedWrite{.step = step, .entry = {}}
                                     : write_of_entry(slice, step, *entry);
  out.member = scene.member;
  return out;
}

LoggedWrite write_of_revision(Slice& slice, std::int64_t revision) {
  // A restart makes a revision appear a second time, so the search starts as early as it can.
  const FoundCall acknowledged = last_call(slice.world(), [&](const client::Call& call) {
    return acknowledged_revision(call) == revision;
  });
  const std::size_t until =
      acknowledged ? slice.position_at(*acknowledged.call->returned) : slice.position();
  return write_of_state(slice, until, [&](const server::VolatileState& memory) {
    return memory.store.current_revision() >= revision;
  });
}

LeaseId revoked_lease(const LoggedWrite& write) {
  if (!write.request) return {};
  const auto* revoke =
      trace::message_in<rpc::LeaseRevokeRequest, rpc::LeaseRequest>(*write.request);
  return revoke == nullptr ? LeaseId() : revoke->id;
}

SlicedFact& add_request(Slice& slice, std::size_t step, FactPlaces places,
                        const rpc::Request& request) {
  SlicedFact& out = slice.add("sent", step, places, {{"request", typed_request(slice, request)}});
  out.link.label = narration::request_label(slice.world(), request);
  return out;
}

narration::Operand add_sending(Slice& slice, const LoggedWrite& write, LinkRole role) {
  if (!write.request) return {"write", "an earlier write"};
  const std::string request = typed_request(slice, *write.request);
  if (write.client == 0) {
    return {"write",
            text("{} \"{}\"", write.is_internal ? "the leader's own" : "the request", request)};
  }
  const client::Call* call = find_call(slice.world_at(write.sent), write.client, write.call);
  add_request(slice, write.sent,
              {server::client_address(write.client),
               server::member_address(call == nullptr ? 0 : call->via)},
              *write.request)
      .as(role);
  return {"write", text("c{}'s \"{}\"{}", write.client, request, attempt_text(slice, write))};
}

narration::Operand add_sending(Slice& slice, const FoundCall& call, LinkRole role) {
  return add_sending(
      slice,
      LoggedWrite{.request = call.call->request,
                  .client = call.client,
                  .call = call.number,
                  .sent = slice.step_of_call(call.client, call.number, slice.position())},
      role);
}

SlicedFact& follow_write(Slice& slice, const LoggedWrite& write, LinkRole role) {
  if (!write.request) return slice.add_state("wrote-before", write.step, {});
  return slice.add("applied", write.step, {write.member}, {add_sending(slice, write, role)});
}

namespace {

SlicedFact& add_revision(Slice& slice, const LoggedWrite& write, std::int64_t revision,
                         LinkRole role) {
  if (!write.request) return follow_write(slice, write, role);
  const narration::Operand name = add_sending(slice, write, role);
  SlicedFact& out = slice.add("wrote", write.step, {write.member}, {name, {"revision", revision}});
  const client::Call* call = find_call(slice.world(), write.client, write.call);
  if (call != nullptr && call->answer && call->answer->error)
    slice.add_state("wrote-unanswered", 0, {}, {name}).remarks();
  return out;
}

}  // namespace

SlicedFact& follow_revision(Slice& slice, std::int64_t revision, LinkRole role) {
  return add_revision(slice, write_of_revision(slice, revision), revision, role);
}

SlicedFact& follow_revision_on(Slice& slice, std::uint32_t member, std::int64_t revision,
                               std::size_t until) {
  LoggedWrite write = write_of_revision(slice, revision);
  const LoggedWrite own =
      write_of_step(slice, slice.since_on(member, until, [&](const server::VolatileState& memory) {
        return memory.store.current_revision() >= revision;
      }));
  if (own.request && own.entry == write.entry) {
    write.step = own.step;
    write.member = own.member;
  }
  return add_revision(slice, write, revision, LinkRole::Setup);
}

}  // namespace orrery::explain
