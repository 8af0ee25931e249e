#include "serve/server/dispatcher.h"

#include <utility>

#include "proto/codec.h"
#include "proto/rpc/methods.h"
#include "proto/rpc/rpc.h"
#include "serve/api/debug_vars.h"
#include "serve/transport/json_messages.h"

namespace orrery::net {

namespace {

// Returns the event's caller and token, or null if it has none.
Caller* caller_in(RpcEvent& event) {
  if (auto* request = get_if<RpcRequest>(&event)) return &request->caller;
  auto* watch = get_if<RpcWatchRequest>(&event);
  return watch == nullptr ? nullptr : &watch->caller;
}

Caller* caller_in(Incoming& item) {
  if (auto* recipe = get_if<RecipeRequest>(&item)) return &recipe->caller;
  auto* event = get_if<RpcEvent>(&item);
  return event == nullptr ? nullptr : caller_in(*event);
}

}  // namespace

std::vector<RpcEvent> Dispatcher::dispatch(std::vector<Incoming> incoming, const sim::World& world,
                                           Nanos now) {
  std::vector<RpcEvent> events = std::exchange(follow_ups_, {});
  for (Incoming& item : incoming) {
    if (Caller* caller = caller_in(item)) tokens_.to_world(caller->token, world);
    if (const auto* request = get_if<HttpRequest>(&item)) {
      serve_page(*request, world, now, events);
    } else if (const auto* recipe = get_if<RecipeRequest>(&item)) {
      recipes_.begin({.events = events, .responses = responses_}, *recipe);
    } else {
      forward(std::move(get<RpcEvent>(item)), events);
    }
  }
  for (const auto& [request, response] : probes_.end_late(world, now, events)) {
    endpoints_->respond(request, response);
  }
  return events;
}

// If the cancelled call is a recipe's, the recipe cancels what it has called itself.
void Dispatcher::forward(RpcEvent event, std::vector<RpcEvent>& events) {
  const auto* cancelled = get_if<RpcCancelled>(&event);
  const LockElectionServices::Output output{.events = events, .responses = responses_};
  if (cancelled != nullptr && recipes_.cancel(output, cancelled->call_id)) return;
  events.push_back(std::move(event));
}

void Dispatcher::serve_page(const HttpRequest& request, const sim::World& world, Nanos now,
                            std::vector<RpcEvent>& events) {
  const bool is_probe =
      Probes::is_probe(request.path, world.member(request.member).plan().release());
  const bool is_version = request.path == "/version" && !request.is_about_health;
  if ((is_probe || is_version) && request.method != "GET") {
    endpoints_->respond(request, method_not_allowed_page("GET"));
  } else if (is_probe) {
    const auto response = probes_.begin(request, world, now, events);
    if (response) endpoints_->respond(request, *response);
  } else if (is_version) {
    endpoints_->respond(request, version_page(world, request.member));
  } else if (request.path == "/metrics") {
    ServerMetrics metrics = endpoints_->metrics(request.member);
    metrics.leader_changes = leaders_[request.member].changes;
    metrics.operations = operations_.of(request.member);
    const Probes::Counts health = probes_.counts_of(request.member);
    metrics.healthy_answers = health.successes;
    metrics.unhealthy_answers = health.failures;
    metrics.checks = health.checks;
    if (others_) metrics.others = others_();
    if (syncs_ != nullptr) {
      metrics.log_syncs = syncs_->log_times();
      metrics.store_syncs = syncs_->store_times();
    }
    endpoints_->respond(request, metrics_page(world, request.member, metrics));
  } else if (request.path == "/debug/vars" && !request.is_about_health) {
    const ProcessFacts process = endpoints_->metrics(request.member).process;
    endpoints_->respond(request, debug_vars_page(world, request.member, process));
  } else if (!request.is_about_health) {
    endpoints_->respond(
        request, no_call_page(endpoints_->http_access(), request.path, world.config().version));
  } else {
    endpoints_->respond(request, not_found_page());
  }
}

RpcResponse Dispatcher::response_to(const client::ExternalClientResponse& client_response) {
  RpcResponse out{.call_id = client_response.ticket,
                  .message = {},
                  .error = client_response.error,
                  .is_last = client_response.is_last};
  if (client_response.error) return out;
  if (const auto* response = get_if<rpc::WatchResponse>(&client_response.what)) {
    if (*response != last_watch_response_) {
      last_watch_response_ = *response;
      last_watch_message_ = rpc::encode(*response);
    }
    out.message = last_watch_message_;
    out.may_wait = !response->events.empty();
  } else {
    out.message = rpc::encode_response(get<rpc::Response>(client_response.what));
  }
  return out;
}

// A recipe's next calls go out with the next dispatch().
void Dispatcher::on_response(const client::ExternalClientResponse& response,
                             const sim::World& world) {
  if (probes_.owns(response.ticket)) {
    const auto ended = probes_.on_response(response, world);
    if (ended) endpoints_->respond(ended->first, ended->second);
  } else if (!recipes_.on_response({.events = follow_ups_, .responses = responses_}, response)) {
    const auto changed = tokens_.to_client(response);
    responses_.push_back(response_to(changed ? *changed : response));
  }
}

void Dispatcher::end_leaderless_streams(const sim::World& world) {
  constexpr std::int64_t kLooks = 3;
  const std::int64_t every = world.config().settings.raft.election_timeout().value();
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    if (member.up()) leaders_[no].see(member.running().seen_leader);
    if (!member.up() || member.running().seen_leader != NodeId(0)) {
      ends_.erase(no);
      continue;
    }
    const std::int64_t first = (world.now().value() / every + 1) * every;
    const Nanos end = ends_.try_emplace(no, Nanos(first + (kLooks - 1) * every)).first->second;
    if (world.now() >= end) endpoints_->grpc().end_leaderless(no);
  }
}

void Dispatcher::send() {
  send_answers();
  endpoints_->grpc().flush();
}

void Dispatcher::send_answers() {
  for (const RpcResponse& response : std::exchange(responses_, {}))
    (void)endpoints_->grpc().deliver(response);
  endpoints_->grpc().flush_answers();
}

}  // namespace orrery::net
