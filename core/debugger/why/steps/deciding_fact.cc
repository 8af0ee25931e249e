// Answers "Why?" about a step that carries an error or a failed compare, by tracing the request that it belongs to.
#include <algorithm>

#include "narration/sentence_conditions.h"
#include "sim/replay.h"
#include "trace/decision.h"
#include "trace/request_log.h"
#include "why/steps/causal_chain.h"

namespace orrery::narration {
namespace {

// A call, a watch or a real client's watch stream, by its client's number for it.
struct Failure {
  enum class Kind : std::uint8_t { Call, Watch, Stream };
  Kind kind = Kind::Call;
  std::uint32_t client = 0;
  std::uint64_t number = 0;

  bool has_begun(const sim::World& world) const {
    const client::Client* owner = sim::find_client(world, client);
    if (owner == nullptr) return false;
    if (kind == Kind::Watch) return owner->watches().contains(number);
    if (kind == Kind::Stream) return owner->external_clients().streams().contains(number);
    return owner->calls().contains(number) || owner->external_clients().calls().contains(number);
  }
};

bool has_failed(const std::optional<Error>& error, const rpc::Response* response) {
  const auto* txn = get_if<rpc::TxnResponse>(response);
  return error || (txn != nullptr && !txn->succeeded);
}

bool ends_in_error(const rpc::WatchResponse& response) {
  return response.compact_revision > 0 || !response.cancel_reason.empty();
}

std::optional<Failure> failure_at_client(const StepScene& s) {
  std::optional<Failure> out;
  const auto found = [&](Failure::Kind kind, std::uint64_t number) {
    if (!out) out = Failure{.kind = kind, .client = s.client, .number = number};
  };
  const auto* answer = s.arrived<server::CallAnswer>();
  const bool is_awaited = answer != nullptr && s.client_was->open_calls().contains(answer->call);
  if (is_awaited && has_failed(answer->error, &answer->response))
    found(Failure::Kind::Call, answer->call);
  difference(s.client_was->open_calls(), s.client_is->open_calls(),
             [&](std::uint64_t number, const bool* /*was*/, const bool* is) {
               if (is == nullptr && s.client_is->calls().find(number)->answer->error) {
                 found(Failure::Kind::Call, number);
               }
             });
  difference(s.client_was->watches(), s.client_is->watches(),
             [&](std::uint64_t number, const client::Watch* was, const client::Watch* is) {
               const bool has_read = was != nullptr && is->responses.size() > was->responses.size();
               if (has_read && ends_in_error(is->responses.back()))
                 found(Failure::Kind::Watch, number);
             });
  for (const client::ExternalClientResponse& response : s.after.external_responses()) {
    const auto* watch = get_if<rpc::WatchResponse>(&response.what);
    if (has_failed(response.error, get_if<rpc::Response>(&response.what)) ||
        (watch != nullptr && ends_in_error(*watch))) {
      found(watch == nullptr ? Failure::Kind::Call : Failure::Kind::Stream, response.ticket);
    }
  }
  return out;
}

// The handler that ran and has an error, or null.
const server::HandlerLane* failed_handler(const StepScene& s) {
  if (!s.runs_on(server::LaneKind::Handler)) return nullptr;
  const server::HandlerLane* handler = s.is->handlers.find(s.lane->no);
  if (handler == nullptr) handler = s.was->handlers.find(s.lane->no);
  return handler != nullptr && handler->error ? handler : nullptr;
}

}  // namespace

std::optional<trace::DecidingFact> CausalChain::deciding_fact(std::size_t position) {
  const sim::Action taken = action(position);
  const StepScene scene(at(position - 1), taken, at(position));
  std::optional<Failure> failure;
  if (scene.client_was != nullptr && scene.client_is != nullptr) failure = failure_at_client(scene);
  const server::HandlerLane* handler = failed_handler(scene);
  if (handler != nullptr && handler->client.kind == server::Address::Kind::Client) {
    failure =
        Failure{.kind = Failure::Kind::Call, .client = handler->client.no, .number = handler->call};
  }
  if (!failure) return fact_on_member(scene, position);
  const std::size_t begun =
      past_.since(position - 1, [&](const sim::World& world) { return failure->has_begun(world); });
  return begun == 0 ? fact_on_member(scene, position) : fact_of_request(begun, position);
}

// Follows the requests that begin at `begun` or later, and explains the one that the step concerns.
std::optional<trace::DecidingFact> CausalChain::fact_of_request(std::size_t begun,
                                                                std::size_t position) {
  sim::World world = at(begun - 1);
  trace::RequestLog log(world);
  for (std::size_t step = begun; step <= position; ++step) {
    const sim::World before = world;
    sim::walk_on(past_.run(), step - 1, world);
    log.observe(StepScene(before, action(step), world), step);
  }
  for (const trace::TracedRequest& request : log.all()) {
    if (request.last_step == position && request.outcome != trace::RequestOutcome::Ok) {
      const trace::RequestTrace whole = trace::trace_request(request, past_.run(), position);
      const bool is_in_doubt =
          whole.outcome == trace::RequestOutcome::TimedOut && !whole.note.empty();
      return trace::DecidingFact{is_in_doubt ? whole.cause + " " + whole.note : whole.cause,
                                 whole.deciding_step};
    }
    for (const trace::RpcAttempt& attempt : request.attempts) {
      const bool is_concerned =
          !attempt.milestones.empty() && attempt.milestones.back().step == position;
      if (!is_concerned || request.is_watch) continue;
      if (auto fact = trace::refusal_of(request, attempt, past_.run(), position)) return fact;
    }
  }
  return std::nullopt;
}

// A member keeps an error for some steps, so this goes back to the step that set it.
std::optional<trace::DecidingFact> CausalChain::fact_on_member(const StepScene& scene,
                                                               std::size_t position) {
  using server::VolatileState;
  if (!scene.runs() || scene.lane == nullptr) return std::nullopt;
  const server::LaneId lane = *scene.lane;
  const raftpb::Entry* entry = current_entry(scene.was->apply);
  const auto has_error = of_member(scene.member, [&](const VolatileState& memory) {
    if (lane.kind == server::LaneKind::Read) {
      return memory.read.error && memory.read.phase == server::ReadLane::Phase::Release;
    }
    if (lane.kind == server::LaneKind::Apply) {
      const raftpb::Entry* then = current_entry(memory.apply);
      return memory.apply.error && entry != nullptr && then != nullptr &&
             then->index == entry->index && memory.apply.phase != server::ApplyLane::Phase::Begin &&
             memory.apply.phase <= server::ApplyLane::Phase::Wake;
    }
    const server::HandlerLane* handler = memory.handlers.find(lane.no);
    return lane.kind == server::LaneKind::Handler && handler != nullptr && handler->error;
  });
  const std::size_t step =
      past_.lately(has_error(scene.after) ? position : position - 1, has_error);
  if (step == 0) return std::nullopt;
  const sim::Action taken = action(step);
  const StepScene setter(at(step - 1), taken, at(step));
  // A handler may have got its error from another lane, or from a peer.
  if (lane.kind == server::LaneKind::Handler && !setter.on_lane(lane.kind))
    return fact_on_member(setter, step);
  const auto decision = trace::decision_at(past_.run(), step);
  if (!decision || !decision->error) return std::nullopt;
  return trace::DecidingFact{trace::error_cause(*decision), step};
}

}  // namespace orrery::narration
