// What a program does with each input, then how inputs get to it, and last how it is paused and ended.
#include "sim/client/programs/programs.h"

#include <algorithm>
#include <utility>

#include "base/overloaded.h"
#include "sim/client/connections/retry.h"
#include "sim/client/open_calls.h"
#include "sim/client/programs/handlers.h"
#include "sim/client/simple/simple_client.h"
#include "sim/client/streams/keep_alive.h"
#include "sim/client/streams/watch_stream.h"

namespace orrery::client {
namespace {

// Returns 0 if there is no such program.
std::uint64_t program_named(const ClientState& client, std::string_view name) {
  for (const auto& [number, program] : client.programs) {
    if (program.name == name) return number;
  }
  return 0;
}

std::uint64_t start_program_process(ClientContext& context, std::uint64_t number) {
  Program& program = context.program(number);
  program.hashes_all = context.hashes_all();
  ClientConn conn = conn_for(context, program.via, program.endpoints);
  conn.takes_turns = true;
  // These programs lose their lease if they stay with a silent member, so they ping it and move on to another.
  if (holds_alternative<LockHold>(program.work) || holds_alternative<KeepAlive>(program.work))
    conn.avoids_silent_members = conn.pings = true;
  if (program.style.as_etcdctl) conn.pings = true;
  return start_process(context, std::move(conn), number);
}

// ---- Its keep-alive stream

void take_lease_news(ProgramApi& api, const LeaseNews& news) {
  if (news.dropped_call != 0) notify_of_call(api.context(), news.dropped_call);
  if (news.is_given_up) dispatch_session_end(api);
}

void on_renewal(ProgramApi& api, const PendingInput& input) {
  Program& program = api.program();
  auto* renewer = get_if<KeepAlive>(&program.work);
  const std::optional<Error>& error = input.answer.error;
  // clientv3 hides a lasting error, such as a denied permission, until the lease's TTL has passed. A keep-alive that
  // does not stand for etcdctl reports it at once.
  if (renewer != nullptr && !program.style.as_etcdctl && error && !is_transient(*error))
    return api.fail_with(error->detail);
  const LeaseNews news =
      on_keep_alive_response(api.context(), api.as_lease_holder(), api.call(input.call));
  take_lease_news(api, news);
  if (news.is_renewed && renewer != nullptr) renewed(api, *renewer, input.answer.response);
}

// ---- Its own calls

// A failed Resign makes clientv3 forget its key, so repeating it would send nothing (etcd #22123).
bool is_resigning(const Work& work) {
  const auto* hold = get_if<LockHold>(&work);
  return hold != nullptr && hold->kind == LockHold::Kind::Election &&
         hold->phase == LockHold::Phase::Resign;
}

// Early releases give up on a lease grant that no leader has taken with a bare Go error, which clientv3 does not retry.
bool has_ended_unproposed(const Call& call, const Error& error) {
  const auto* grant = get_if<rpc::LeaseGrantRequest>(get_if<rpc::LeaseRequest>(&call.request));
  return grant != nullptr && error.code == Errc::Unmapped && error.detail == kContextDeadline;
}

bool repeats_request(const Program& program, const Error& error) {
  return is_transient(error) && !follows_etcdctl(program) && asks_again(program.work) &&
         !is_resigning(program.work);
}

void repeat_later(ProgramApi& api, const Call& call, const Error& error) {
  constexpr Nanos kProgramPause = millis(100);
  api.context().record({.kind = ClientDecision::Kind::Waits,
                        .about = call.about,
                        .reason = failure_of(call, error),
                        .wait = kProgramPause});
  api.sleep_until(api.now() + kProgramPause.value());
}

void on_response(ProgramApi& api, const PendingInput& input) {
  constexpr int kBadConnection = 2;  // etcdctl's exit status if it cannot make its client
  Program& program = api.program();
  const Call& call = api.call(input.call);
  const std::optional<Error>& error = input.answer.error;
  if (call.auth.is_first && call.auth.has_failed) {
    api.complain("Error: " + error->detail);
    return api.end(kBadConnection);
  }
  if (call.is_keep_alive) return on_renewal(api, input);
  if (input.call != program.asked) return;  // it has asked something else since
  if (error && has_ended_unproposed(call, *error))
    return api.fail_with("rpc error: code = Unknown desc = context deadline exceeded");
  if (error && repeats_request(program, *error)) return repeat_later(api, call, *error);
  program.question.reset();
  dispatch_response(api, input);
}

// ---- Its timer

void on_timer(ProgramApi& api) {
  take_lease_news(api, on_keep_alive_timer(api.context(), api.as_lease_holder()));
  Program& program = api.program();
  if (!program.retry_at || *program.retry_at > api.now()) return;
  program.retry_at.reset();
  if (program.question) return api.ask(*program.question);
  if (auto* monkey = get_if<Monkey>(&program.work)) woken(api, *monkey);
}

// ---- Any input

void on_input(ProgramApi& api, const PendingInput& input) {
  if (api.context().is_simple()) return simple::on_input(api, input);
  if (input.call != 0) return on_response(api, input);
  if (input.watch != 0) return dispatch_watch_response(api, input);
  on_timer(api);
}

void notify_program(ClientContext& context, std::uint64_t number, const PendingInput& input) {
  Program& program = context.program(number);
  if (program.over) return;
  // The call may have logged in, and the next one needs the token.
  if (input.call != 0) program.token = context.client.calls.find(input.call)->auth.token;
  if (program.paused) return program.inbox.push_back(input);
  ProgramApi api(context, number);
  on_input(api, input);
  schedule_program(context, number);
}

}  // namespace

void begin_program(ClientContext& context, const BeginProgram& command) {
  const std::uint64_t number = context.client.programs.size() + 1;
  Program program;
  program.line = command.line;
  program.name = command.name;
  program.via = command.via;
  if (context.has_correction(Correction::StreamsKnowTheirEndpoints))
    program.endpoints = command.endpoints;
  program.login = command.login;
  program.style = command.style;
  program.token = kept_token(context, command.login);
  program.work = command.work;
  context.client.programs.put(number, std::move(program));
  ProgramApi api(context, number);
  if (!context.is_simple()) api.program().process = start_program_process(context, number);
  visit([&](auto& work) { start(api, work); }, api.program().work);
  schedule_program(context, number);
}

// ---- Its inputs

void on_program_result(ClientContext& context, std::uint64_t call, CallResult result) {
  if (is_failed_login(context.call(call), result)) mark_login_failed(context.call(call));
  end_call(context, call, std::move(result.answer));
  notify_of_call(context, call);
}

void notify_of_call(ClientContext& context, std::uint64_t call) {
  const Call& ended = *context.client.calls.find(call);
  if (ended.program == 0) return;
  notify_program(context, ended.program, {.call = call, .answer = *ended.answer, .response = {}});
}

void notify_of_watch(ClientContext& context, std::uint64_t watch,
                     const rpc::WatchResponse& response) {
  const std::uint64_t program = context.client.watches.find(watch)->program;
  if (program == 0) return;
  notify_program(context, program, {.watch = watch, .answer = {}, .response = response});
}

void wake_program(ClientContext& context, std::uint64_t program) {
  notify_program(context, program, PendingInput{});
}

void schedule_program(ClientContext& context, std::uint64_t program) {
  if (context.is_simple()) return simple::schedule_program(context, program);
  const Program& own = *context.client.programs.find(program);
  std::optional<Nanos> due;
  if (!own.over && !own.paused) {
    due = keep_alive_due(context.process(own.process));
    if (own.retry_at) due = std::min(due.value_or(*own.retry_at), *own.retry_at);
  }
  context.set_timer({TimerId::Kind::Program, program}, due);
}

// ---- Its connections

void program_connection_lost(ClientContext& context, std::uint64_t program,
                             const Setback& setback) {
  ProgramApi api(context, program);
  take_lease_news(api, keep_alive_connection_lost(context, api.as_lease_holder(), setback));
}

void program_endpoints_changed(ClientContext& context, std::uint64_t program) {
  keep_alive_endpoints_changed(context, ProgramApi(context, program).as_lease_holder());
  schedule_program(context, program);
}

bool starts_over(ClientContext& context, std::uint64_t watch) {
  Watch& lost = context.watch(watch);
  if (lost.program == 0 || lost.state != Watch::State::Open) return false;
  ProgramApi api(context, lost.program);
  auto* work = get_if<ListWatch>(&api.program().work);
  if (work == nullptr || !forgets_its_place(*work, watch)) return false;
  lost.state = Watch::State::Canceled;
  watch_lost(api, *work);
  return true;
}

// ---- Pausing and ending

// A paused program's timers fire as soon as it resumes, however late that is.
void pause_program(ClientContext& context, std::string_view name, bool paused) {
  const std::uint64_t number = program_named(context.client, name);
  if (number == 0 || context.program(number).paused == paused) return;
  Program& program = context.program(number);
  program.paused = paused;
  if (paused) return schedule_program(context, number);
  if (context.is_simple()) simple::spare_session(context, program);
  for (const PendingInput& input : std::exchange(program.inbox, {}))
    notify_program(context, number, input);
  wake_program(context, number);
}

void stop_program(ClientContext& context, std::string_view name) {
  const std::uint64_t number = program_named(context.client, name);
  if (number == 0 || context.program(number).over) return;
  ProgramApi api(context, number);
  api.program().stopping = true;
  visit(
      Overloaded{[&](LockHold& work) { stop(api, work); }, [&](Observe& work) { stop(api, work); },
                 [&](ListWatch& work) { stop(api, work); }, [&](auto&) { api.end(0); }},
      api.program().work);
  schedule_program(context, number);
}

// The operating system closes the connections of a killed process. Its lease and its keys stay until the lease expires,
// and a request that it has sent may still take effect.
void kill_program(ClientContext& context, std::string_view name) {
  constexpr int kKilledStatus = 137;  // what a shell reports after SIGKILL
  const ClientState& client = context.client;
  const std::uint64_t number = program_named(client, name);
  if (number == 0 || context.program(number).over) return;
  ProgramApi api(context, number);
  api.end(kKilledStatus);
  api.program().inbox.clear();
  if (auto* hold = get_if<LockHold>(&api.program().work)) hold->phase = LockHold::Phase::Over;
  schedule_program(context, number);

  std::vector<std::uint64_t> own_watches;
  for (const auto& [no, watch] : client.watches) {
    if (watch.program == number) own_watches.push_back(no);
  }
  for (const std::uint64_t no : own_watches) drop_stream(context, no);
  std::vector<std::uint64_t> own_calls;
  for (const auto& [no, is_open] : client.open_calls) {
    if (client.calls.find(no)->program == number) own_calls.push_back(no);
  }
  for (const std::uint64_t no : own_calls) abandon_call(context, no);
}

// ---- The kinds of work

void dispatch_response(ProgramApi& api, const PendingInput& input) {
  visit(Overloaded{[](KeepAlive&) {}, [&](auto& work) { answered(api, work, input); }},
        api.program().work);
}

void dispatch_watch_response(ProgramApi& api, const PendingInput& input) {
  visit(Overloaded{[&](LockHold& work) { on_notification(api, work, input); },
                   [&](Observe& work) { on_notification(api, work, input); },
                   [&](ListWatch& work) { on_notification(api, work, input); }, [](auto&) {}},
        api.program().work);
}

void dispatch_session_end(ProgramApi& api) {
  visit(Overloaded{[&](LockHold& work) { session_ended(api, work); },
                   [&](KeepAlive& work) { session_ended(api, work); }, [](auto&) {}},
        api.program().work);
}

bool is_transient(const Error& error) {
  constexpr int kGrpcDeadlineExceeded = 4;
  return is_unavailable(error) || error.code == Errc::Canceled ||
         grpc_code(error.code) == kGrpcDeadlineExceeded;
}

// Whether the program repeats a request that has failed. A transfer must not, because its commit may have succeeded.
// The chaos monkey picks its next operation instead.
bool asks_again(const Work& work) {
  const auto* listed = get_if<ListWatch>(&work);
  if (listed != nullptr && listed->faults.no_retry) return false;
  return !holds_alternative<Transfer>(work) && !holds_alternative<Monkey>(work);
}

}  // namespace orrery::client
