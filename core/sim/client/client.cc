#include "sim/client/client.h"

#include <utility>

#include "base/assert.h"
#include "base/overloaded.h"
#include "base/text.h"
#include "sim/client/retry.h"

namespace orrery::client {
namespace {

using server::CallAnswer;
using server::Channel;
using server::Effects;
using server::Packet;

constexpr Nanos kNever{std::int64_t{1} << 62};  // a deadline that does not come

// Whether the error means that the auth token is invalid or stale, so that logging in again may help.
bool wants_new_token(const Call& call, const Error& error) {
  if (call.login.name.empty()) return false;
  const bool has_skipped_login = !call.plan.lists_members_at.empty();
  return error.code == Errc::InvalidAuthToken || error.code == Errc::AuthOldRevision ||
         (error.code == Errc::UserEmpty && (!call.token.empty() || has_skipped_login));
}

// etcdctl's deadline begins after its first login. Any other login is a part of the call.
bool deadline_covers_login(const Call& call) {
  return call.plan.has_chosen_timeout && (call.login.keeps_token || !call.token_rejections.empty());
}

// clientv3 keeps trying to reopen a watch's stream while its login fails for lack of a leader.
bool logs_in_again(const Call& login, const Watch& watch, const Error& error) {
  return !login.style.as_etcdctl && watch.state == Watch::State::Resuming &&
         (watch.style.as_etcdctl || !watch.among.empty()) &&
         grpc_code(error.code) == grpc_code(Errc::NoLeader);
}

// differs: a member ends a call at the client's own deadline, so timing decides whether etcdctl prints the member's
//          error or its own "context deadline exceeded". Orrery's prints its own, except "no leader" for
//          `member promote`.
Error error_at_deadline(const Effects& effects, const Call& call) {
  const bool promotes =
      get_if<rpc::MemberPromoteRequest>(get_if<rpc::ClusterRequest>(&call.request)) != nullptr;
  const server::EndpointStates& endpoints = effects.endpoints();
  const bool waits_for_leader =
      !call.logging_in && endpoints.leaderless.has(call.via) && !endpoints.silent.has(call.via);
  if (promotes && call.style.as_etcdctl && waits_for_leader) return fail(Errc::NoLeader).value();
  return deadline_exceeded(effects);
}

// Whether this is `alarm disarm`, for which the client lists the alarms and then deactivates each one.
bool disarms_all(const rpc::Request& request) {
  const auto* alarm = get_if<rpc::AlarmRequest>(get_if<rpc::MaintenanceRequest>(&request));
  return alarm != nullptr && alarm->action == rpc::AlarmAction::Deactivate &&
         alarm->member_id == NodeId(0) && alarm->alarm == rpc::AlarmType::None;
}

bool enables_auth(const rpc::Request& request) {
  return get_if<rpc::AuthEnableRequest>(get_if<rpc::AuthRequest>(&request)) != nullptr;
}

const std::vector<rpc::AlarmMember>& alarms_in(const rpc::Response& response) {
  return get<rpc::AlarmResponse>(get<rpc::MaintenanceResponse>(response)).alarms;
}

// If `auth enable` fails for lack of the root role, creates the role, grants it to the user root and tries again.
bool goes_on_enabling(Call& call, const CallAnswer& answer) {
  if (!call.asides.empty()) {
    const bool stands = answer.error && answer.error->code == Errc::RoleAlreadyExist;
    if (answer.error && !stands) return false;
    call.asides.erase(call.asides.begin());
    return true;
  }
  if (!answer.error || answer.error->code != Errc::RootRoleNotExist) return false;
  call.asides = {rpc::AuthRequest(rpc::AuthRoleAddRequest{"root"}),
                 rpc::AuthRequest(rpc::AuthUserGrantRoleRequest{"root", "root"})};
  return true;
}

bool goes_on_disarming(Call& call, const CallAnswer& answer) {
  if (answer.error) return false;
  const auto& request = get<rpc::AlarmRequest>(get<rpc::MaintenanceRequest>(call.asides.front()));
  const bool listed = request.action == rpc::AlarmAction::Get;
  call.asides.erase(call.asides.begin());
  for (const rpc::AlarmMember& alarm : alarms_in(answer.response)) {
    if (!listed) {
      call.alarms.push_back(alarm);
      continue;
    }
    call.asides.emplace_back(rpc::MaintenanceRequest(
        rpc::AlarmRequest{rpc::AlarmAction::Deactivate, alarm.member_id, alarm.alarm}));
  }
  return !call.asides.empty();
}

// Whether this is `user get --detail`, for which the client also gets each of the user's roles.
bool asks_for_roles(const Call& call) {
  return get_if<rpc::AuthUserGetRequest>(get_if<rpc::AuthRequest>(&call.request)) != nullptr &&
         call.line.find(" --detail") != std::string::npos;
}

bool goes_on_getting_roles(Call& call, const CallAnswer& answer) {
  if (answer.error) return false;
  call.parts.push_back({.via = call.via, .took = {}, .answer = answer});
  if (!call.asides.empty()) {
    call.asides.erase(call.asides.begin());
    return !call.asides.empty();
  }
  const auto& user = get<rpc::AuthUserGetResponse>(get<rpc::AuthResponse>(answer.response));
  for (const std::string& role : user.roles) {
    call.asides.emplace_back(rpc::AuthRequest(rpc::AuthRoleGetRequest{role}));
  }
  return !call.asides.empty();
}

// Reassembles a streamed snapshot. Its last chunk is the checksum of the others.
void join_chunks(Call& call, CallAnswer& last) {
  if (call.chunks.empty() || last.error) return;
  auto& snapshot = get<rpc::SnapshotResponse>(get<rpc::MaintenanceResponse>(last.response));
  Bytes whole;
  for (const Blob& chunk : call.chunks) whole += chunk.view();
  whole += snapshot.blob.view();
  snapshot.blob = Blob(whole);
}

}  // namespace

std::string line_of(const ClientCommand& command) {
  return visit(Overloaded{[](const ExternalClientCommand& external_client) {
                            return to_text(external_client);
                          },
                          [](const auto& held) { return held.line; }},
               command);
}

const std::string* new_watch_name(const ClientCommand& command) {
  if (const auto* watch = get_if<BeginWatch>(&command)) return &watch->name;
  if (const auto* poll = get_if<BeginPoll>(&command)) return &poll->name;
  if (const auto* program = get_if<BeginProgram>(&command)) return &program->name;
  return nullptr;
}

std::string_view to_text(TimerId::Kind kind) {
  switch (kind) {
    case TimerId::Kind::Program: return "program";
    case TimerId::Kind::Watch: return "watch";
    case TimerId::Kind::Call: return "call";
  }
  return "";
}

void Client::set_timer(TimerId id, std::optional<Nanos> due) {
  const Nanos* known = timers_.find(id);
  const std::optional<Nanos> was = known == nullptr ? std::nullopt : std::optional(*known);
  if (was == due) return;
  if (due) timers_.put(id, *due);
  if (!due) timers_.erase(id);
  errands_.timers.push_back({.id = id, .was = was, .is = due});
}

void Client::submit(Effects& effects, const ClientCommand& command) {
  visit([&](const auto& held) { begin(effects, held); }, command);
}

void Client::begin(Effects& effects, const ExternalClientCommand& command) {
  external_clients_.submit(effects, no_, command);
}

void Client::begin(Effects& effects, const BeginCall& command) {
  Call call;
  call.line = command.line;
  call.request = command.request;
  call.fixed_via = command.via != 0;
  call.among = command.among;
  call.each = command.each;
  call.via = command.via;
  if (!call.fixed_via) call.via = call.among.empty() ? 1 : call.among.front();
  call.login = command.login;
  call.token = kept_token(command.login);
  call.style = command.style;
  call.plan = command.plan;
  begin_search(call);
  if (disarms_all(call.request)) {
    call.asides = {rpc::MaintenanceRequest(rpc::AlarmRequest{})};
  }
  open_call(effects, std::move(call));
}

std::uint64_t Client::open_call(Effects& effects, Call call, bool for_ever) {
  const std::uint64_t number = next_call_++;
  call.invoked = effects.now();
  // etcdctl lists the members over a connection of its own, for which it logs in only if it must.
  const bool logs_in_later =
      !call.plan.lists_members_at.empty() && call.plan.logins != CallPlan::Logins::Once;
  call.logging_in = !call.login.name.empty() && call.token.empty() && !logs_in_later;
  const bool has_own_timeout =
      call.plan.timeout != Nanos(0) && (!call.logging_in || deadline_covers_login(call));
  const Nanos timeout =
      has_own_timeout ? call.plan.timeout : effects.settings().calls.client_timeout;
  call.deadline = for_ever ? kNever : effects.now() + timeout.value();
  calls_.put(number, std::move(call));
  open_.put(number, true);
  errands_.opened.push_back(number);
  send_call(effects, number);
  return number;
}

void Client::send_call(Effects& effects, std::uint64_t number) {
  Call& call = *calls_.edit(number);
  call.asked = effects.now();
  if (!call.fixed_via && !call.is_visiting() && !skip_silent(effects, call.among, call.via))
    return set_timer({TimerId::Kind::Call, number}, effects.now() + kRedial.value());
  const bool is_new_process = call.program == 0 && !call.login.keeps_token;
  call.is_connecting = is_new_process && effects.endpoints().silent.has(call.via);
  server::CallRequest request{.call = number,
                              .request = call.asides.empty() ? call.request : call.asides.front(),
                              .token = call.token};
  if (call.plan.has_chosen_timeout) request.timeout = Nanos(call.deadline - effects.now());
  if (call.logging_in) {
    request.request =
        rpc::AuthRequest(rpc::AuthenticateRequest{call.login.name, call.login.password});
    request.token.clear();
  }
  effects.send(Packet{server::client_address(no_), server::member_address(call.via), Channel::Calls,
                      std::move(request)});
}

std::string Client::kept_token(const Login& login) const {
  const std::string* token = login.keeps_token ? kept_tokens_.find(login.name) : nullptr;
  return token == nullptr ? "" : *token;
}

void Client::login_failed(Effects& effects, std::uint64_t number, CallAnswer answer) {
  Call& call = *calls_.edit(number);
  if (call.is_visiting() && call.plan.logins == CallPlan::Logins::EachOrReport)
    return take_part(effects, number, std::move(answer));
  call.logging_in = false;
  if (call.watches_on != 0 && logs_in_again(call, *watches_.find(call.watches_on), *answer.error)) {
    set_timer({TimerId::Kind::Watch, call.watches_on}, effects.now() + kRedial.value());
    return finish(effects, number, std::move(answer));
  }
  call.login_failed = true;
  // etcdctl exits if its first login fails. Later ones are clientv3's, which keeps trying.
  if (call.watches_on != 0 && call.style.as_etcdctl)
    watches_.edit(call.watches_on)->state = Watch::State::Canceled;
  finish(effects, number, std::move(answer));
}

// Handles the response to Authenticate. If auth is not enabled, the call proceeds without a token.
void Client::logged_in(Effects& effects, std::uint64_t number, const CallAnswer& answer) {
  if (answer.error && answer.error->code != Errc::AuthNotEnabled)
    return login_failed(effects, number, answer);
  Call* call = calls_.edit(number);
  call->logging_in = false;
  call->token.clear();
  if (!answer.error) {
    const auto& auth = get<rpc::AuthResponse>(answer.response);
    call->token = get<rpc::AuthenticateResponse>(auth).token;
  }
  if (call->login.keeps_token) kept_tokens_.put(call->login.name, call->token);
  if (call->is_visiting() && call->asides.empty()) call->via = call->among[call->parts.size()];
  if (call->plan.timeout != Nanos(0) && !deadline_covers_login(*call))
    restart_deadline(effects, number);
  if (call->watches_on == 0) return send_call(effects, number);
  if (watches_.find(call->watches_on)->state == Watch::State::Leaving) {
    watches_.edit(call->watches_on)->state = Watch::State::Canceled;
  } else {
    open_watch(effects, call->watches_on, call->token);
  }
  CallAnswer done = answer;
  done.error.reset();
  finish(effects, number, std::move(done));
}

// Returns true if the call needs another request before it completes: an auxiliary request, or the call itself again.
bool Client::goes_on(Call& call, const CallAnswer& answer) {
  if (enables_auth(call.request)) return goes_on_enabling(call, answer);
  if (asks_for_roles(call)) return goes_on_getting_roles(call, answer);
  return disarms_all(call.request) && goes_on_disarming(call, answer);
}

void Client::receive(Effects& effects, const Packet& packet) {
  if (!external_clients_.empty() && external_clients_.receive(effects, packet, errands_.responses))
    return;
  const std::uint32_t from = packet.from.no;
  if (const auto* answer = get_if<CallAnswer>(&packet.payload)) {
    on(effects, from, *answer);
  } else if (const auto* chunk = get_if<server::SnapshotChunk>(&packet.payload)) {
    Call* call = calls_.edit(chunk->call);
    if (call != nullptr) call->chunks.push_back(chunk->response.blob);
  } else if (const auto* event = get_if<server::WatchAnswer>(&packet.payload)) {
    on(effects, from, *event);
  } else if (const auto* frame = get_if<server::DataFrame>(&packet.payload)) {
    on(effects, from, *frame);
  } else if (const auto* old = get_if<v2watch::V2WatchResponse>(&packet.payload)) {
    on(effects, from, *old);
  } else if (const auto* reset = get_if<server::ConnectionReset>(&packet.payload)) {
    on(effects, from, *reset);
  }
}

void Client::on(Effects& effects, std::uint32_t from, const CallAnswer& answer) {
  const Call* call = calls_.find(answer.call);
  // Ignore a response that arrives after the deadline or from an abandoned endpoint.
  if (call == nullptr || call->returned || call->via != from) return;
  if (timers_.contains(TimerId{TimerId::Kind::Call, answer.call})) return;
  if (tries_again(effects, answer.call, answer)) return;
  if (call->logging_in) return logged_in(effects, answer.call, answer);
  Call* open = calls_.edit(answer.call);
  if (answer.error && wants_new_token(*open, *answer.error)) {
    if (!open->token.empty()) open->token_rejections.push_back(*answer.error);
    open->logging_in = true;
    return send_call(effects, answer.call);
  }
  if (searches_on(effects, answer.call, answer)) return;
  if (goes_on(*open, answer)) return send_call(effects, answer.call);
  CallAnswer last = answer;
  join_chunks(*open, last);
  if (!last.error && asks_for_roles(*open)) last = open->parts.front().answer;
  if (!open->alarms.empty()) {
    last.response = rpc::MaintenanceResponse(rpc::AlarmResponse{{}, open->alarms});
  }
  if (open->each) return take_part(effects, answer.call, std::move(last));
  finish(effects, answer.call, std::move(last));
}

void Client::finish(Effects& effects, std::uint64_t number, CallAnswer answer) {
  Call* call = calls_.edit(number);
  check(call != nullptr, "the call is known");
  call->returned = effects.now();
  if (effects.noting()) {
    effects.note(text("c{} has its answer to `{}`: {}", no_, call->line,
                      answer.error ? answer.error->detail : "ok"));
  }
  call->answer = std::move(answer);
  open_.erase(number);
  errands_.closed.push_back(number);
  set_timer({TimerId::Kind::Call, number}, std::nullopt);
  if (call->program == 0) return;
  PendingInput notice;
  notice.call = number;
  notice.answer = *call->answer;
  notify_program(effects, call->program, notice);
}

void Client::on(Effects& effects, std::uint32_t from, const server::ConnectionReset& reset) {
  std::vector<std::uint64_t> lost;
  for (const auto& [number, open] : open_) {
    const Call* call = calls_.find(number);
    if (call != nullptr && call->via == from) lost.push_back(number);
  }
  for (const std::uint64_t number : lost) connection_lost(effects, number, reset.refused);
  if (WatchConnection* connection = connections_.edit(from);
      connection != nullptr && connection->open) {
    connection->open = false;
    connection->taken = 0;
    --new_traffic_.connections;
  }
  watches_lost(effects, from);
  poll_connection_lost(effects, from);
}

void Client::time_out(Effects& effects, std::uint64_t number) {
  const Call& call = *calls_.find(number);
  CallAnswer answer{.call = number, .error = error_at_deadline(effects, call), .response = {}};
  if (call.logging_in && call.style.as_etcdctl)
    return login_failed(effects, number, std::move(answer));
  if (call.watches_on != 0) move_watch(effects, call.watches_on);
  if (call.is_visiting()) return time_out_part(effects, number, std::move(answer));
  finish(effects, number, std::move(answer));
}

void Client::wake(Effects& effects, TimerId timer) {
  set_timer(timer, std::nullopt);
  switch (timer.kind) {
    case TimerId::Kind::Call: return send_call(effects, timer.no);
    case TimerId::Kind::Watch:
      if (watches_.find(timer.no)->awaits_ping) return close_silent_connection(effects, timer.no);
      return begin_watch(effects, timer.no);
    case TimerId::Kind::Program: return notify_program(effects, timer.no, PendingInput{});
  }
}

}  // namespace orrery::client

template class orrery::CopyOnWrite<orrery::client::Client>;
