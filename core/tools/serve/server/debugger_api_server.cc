#include "serve/server/debugger_api_server.h"

#include <utility>

#include "base/overloaded.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"

namespace orrery::net {

namespace {

// Whether to show the action to the user. Flow-control credit is left out.
bool is_worth_a_line(const sim::Action& action) {
  const auto* external_client = sim::submitted<client::ExternalClientCommand>(action);
  return external_client != nullptr &&
         !holds_alternative<client::ExternalClientRead>(*external_client);
}

std::string describe_watch(const rpc::WatchRequest& request) {
  const auto* create = get_if<rpc::WatchCreateRequest>(&request);
  if (create == nullptr) return "sends a request on its watch stream";
  return "watch " + narration::describe_range(create->key, create->range_end);
}

// Describes an external client's command in one line, with its call ID, member and request.
std::string describe_external_client(const client::ExternalClientCommand& command) {
  return visit(Overloaded{[](const client::ExternalClientRequest& ask) {
                            return text("guest {} (external client) at n{}: {}", ask.ticket,
                                        ask.via, narration::describe_request(ask.request));
                          },
                          [](const client::ExternalClientWatch& watch) {
                            return text("guest {} (external client) at n{}: {}", watch.ticket,
                                        watch.via, describe_watch(watch.request));
                          },
                          [](const client::ExternalClientRead& read) {
                            return text("guest {} has read {} bytes", read.ticket, read.bytes);
                          },
                          [](const client::ExternalClientEnd& end) {
                            return text("guest {} cancels its request", end.ticket);
                          },
                          [](const client::ExternalClientLeft&) {
                            return std::string("has closed its connection");
                          }},
               command);
}

std::string line_of(const sim::Action& action) {
  const auto& submit = get<sim::Submit>(action);
  return text("door c{}: {}", submit.client,
              describe_external_client(get<client::ExternalClientCommand>(submit.command)));
}

void let_in(script::Interpreter& interpreter, const sim::Action& action,
            std::vector<std::string>& lines) {
  const std::string line = line_of(action);
  if (is_worth_a_line(action)) lines.push_back(line);
  const script::Outcome outcome = interpreter.let_in(action, line);
  if (outcome.error) lines.push_back(outcome.error->detail);
}

std::string describe_response(const client::ExternalClientResponse& client_response) {
  if (client_response.error) {
    return text("guest {} (external client) receives an error: {}", client_response.ticket,
                client_response.error->detail);
  }
  if (const auto* response = get_if<rpc::WatchResponse>(&client_response.what)) {
    return text("guest {} (external client) receives {} events", client_response.ticket,
                response->events.size());
  }
  const rpc::ResponseHeader* header = rpc::header_of(get<rpc::Response>(client_response.what));
  const std::int64_t revision = header == nullptr ? 0 : header->revision;
  return text("guest {} (external client) receives its response, revision {}",
              client_response.ticket, revision);
}

}  // namespace

Result<std::unique_ptr<SteppedServer>> SteppedServer::listen(
    const sim::WorldConfig& config, const std::vector<MemberAddresses>& addresses,
    std::shared_ptr<const TokenKey> token_key) {
  std::unique_ptr<SteppedServer> api_server(new SteppedServer());
  api_server->token_key_ = std::move(token_key);
  api_server->dispatcher_ = api_server->new_dispatcher();
  SteppedServer* self = api_server.get();
  api_server->endpoints_.mailbox().on_put([self] { self->wake_pipe_.wake(); });
  const auto listening = api_server->endpoints_.listen(config, addresses);
  if (!listening) return fail(listening.error());
  return api_server;
}

Result<void> SteppedServer::open(script::Interpreter& interpreter) {
  const auto begun = interpreter.begin_live_line();
  if (begun) {
    endpoints_.read_by_thread();
    endpoints_.open();
  }
  return begun;
}

Nanos SteppedServer::now() const {
  const auto passed = std::chrono::steady_clock::now() - began_;
  return Nanos(std::chrono::duration_cast<std::chrono::nanoseconds>(passed).count());
}

std::vector<std::string> SteppedServer::poll(script::Interpreter& interpreter) {
  std::vector<std::string> lines;
  wake_pipe_.clear();
  std::vector<Incoming> incoming = endpoints_.mailbox().take(Nanos(0));
  send_responses(interpreter, lines);
  const sim::World world = interpreter.live_world();
  for (const RpcEvent& event : dispatcher_.dispatch(std::move(incoming), world, now())) {
    submit(interpreter, event, lines);
  }
  for (const sim::Action& departure : calls_.departures(interpreter.live_world())) {
    let_in(interpreter, departure, lines);
  }
  send_responses(interpreter, lines);
  dispatcher_.end_leaderless_streams(interpreter.live_world());
  endpoints_.follow(interpreter.live_world());
  // Recipes may have their next calls ready.
  if (dispatcher_.has_more()) wake_pipe_.wake();
  return lines;
}

void SteppedServer::submit(script::Interpreter& interpreter, const RpcEvent& event,
                           std::vector<std::string>& lines) {
  const auto action = calls_.action_for(event, interpreter.live_world());
  if (!action) {
    const CallId call_id = visit([](const auto& held) { return held.call_id; }, event);
    dispatcher_.on_response({.ticket = call_id, .error = action.error()}, interpreter.live_world());
    return;
  }
  if (*action) let_in(interpreter, **action, lines);
}

void SteppedServer::send_responses(script::Interpreter& interpreter,
                                   std::vector<std::string>& lines) {
  const std::vector<client::ExternalClientResponse> responses = interpreter.live().take_responses();
  if (responses.empty()) return dispatcher_.send();
  const sim::World world = interpreter.live_world();
  for (const client::ExternalClientResponse& one : responses) {
    // A caller that has stopped waiting gets no response.
    const std::uint32_t asker = calls_.client_of(one.ticket);
    if (asker != 0) lines.push_back(text("c{}'s {}", asker, describe_response(one)));
    calls_.on_response(one);
    dispatcher_.on_response(one, world);
  }
  dispatcher_.send();
}

Dispatcher SteppedServer::new_dispatcher() {
  Dispatcher out(endpoints_);
  out.exchange_tokens(token_key_);
  return out;
}

void SteppedServer::drop_callers() {
  const Error moved{.code = Errc::Unavailable,
                    .detail = "the API server was moved to another step of the simulation"};
  endpoints_.fail_calls(moved);
  (void)endpoints_.mailbox().take(Nanos(0));
  dispatcher_ = new_dispatcher();
  calls_.forget_calls();
}

namespace {

Result<std::string> open_at(const script::Listen& command,
                            std::unique_ptr<SteppedServer>& api_server,
                            script::Interpreter& interpreter) {
  if (api_server) {
    return fail(Errc::InvalidState,
                "an earlier `listen` has already started the etcd API server. To let its clients "
                "see the cluster as it is at the current step, use `listen here`");
  }
  std::vector<MemberAddresses> addresses;
  for (std::uint32_t no = 0; no < interpreter.world().member_count(); ++no) {
    const auto port = static_cast<std::uint16_t>(command.port == 0 ? 0 : command.port + no);
    addresses.push_back({.clients = {{.port = port}}, .metrics = {}});
  }
  auto listening = SteppedServer::listen(interpreter.world().config(), addresses);
  if (!listening) return fail(listening.error());
  const auto opened = (*listening)->open(interpreter);
  if (!opened) return fail(opened.error());
  api_server = std::move(*listening);
  return "the API server is listening: " + environment_of(api_server->endpoints());
}

}  // namespace

std::string environment_of(const std::vector<std::string>& endpoints) {
  return "export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=" + joined(endpoints, ",");
}

Result<std::string> run_listen_command(const script::Listen& command,
                                       std::unique_ptr<SteppedServer>& api_server,
                                       script::Interpreter& interpreter) {
  if (command.kind == script::Listen::Kind::Open) return open_at(command, api_server, interpreter);
  if (!api_server)
    return fail(Errc::InvalidState, "the API server is not running: `listen` starts it");
  if (command.kind == script::Listen::Kind::Close) {
    api_server->end(interpreter);
    api_server.reset();
    return "the API server has stopped";
  }
  const auto moved = api_server->move_here(interpreter);
  if (!moved) return fail(moved.error());
  return "the API server now serves the cluster from the current step; requests that were in "
         "progress have failed";
}

std::vector<std::string> poll(std::unique_ptr<SteppedServer>& api_server,
                              script::Interpreter& interpreter) {
  if (!api_server) return {};
  if (interpreter.live().branch()) return api_server->poll(interpreter);
  api_server->end(interpreter);
  api_server.reset();
  return {"the API server has stopped, because the simulated cluster that it served was replaced"};
}

Result<void> SteppedServer::move_here(script::Interpreter& interpreter) {
  const auto begun = interpreter.begin_live_line();
  if (!begun) return begun;
  drop_callers();
  return {};
}

void SteppedServer::end(script::Interpreter& interpreter) {
  drop_callers();
  interpreter.end_live_line();
}

}  // namespace orrery::net
