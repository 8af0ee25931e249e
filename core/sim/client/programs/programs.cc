// Starts, notifies, pauses and stops a client's programs.
// from: etcd clientv3/concurrency; etcdctl/ctlv3/command (lock_command.go, elect_command.go)
#include <algorithm>
#include <utility>

#include "base/overloaded.h"
#include "sim/client/client.h"
#include "sim/client/connections/connection.h"
#include "sim/client/connections/retry.h"
#include "sim/client/connections/unary_call.h"
#include "sim/client/programs/program_api.h"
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

// A failed Resign makes clientv3 forget its key, so repeating it would send nothing (etcd #22123).
bool is_resigning(const Work& work) {
  const auto* hold = get_if<LockHold>(&work);
  return hold != nullptr && hold->kind == LockHold::Kind::Election &&
         hold->phase == LockHold::Phase::Resign;
}

void on_renewal(ProgramApi& api, const PendingInput& notice) {
  Program& program = api.program();
  auto* renewer = get_if<KeepAlive>(&program.work);
  const std::optional<Error>& error = notice.answer.error;
  // clientv3 hides a lasting error, such as a denied permission, until the lease's TTL has passed. A keep-alive that
  // does not stand for etcdctl reports it at once.
  if (renewer != nullptr && !program.style.as_etcdctl && error && !is_transient(*error))
    return api.fail_with(error->detail);
  const LeaseEvent event = on_keep_alive_response(api.context(), program.process, notice.call);
  if (event == LeaseEvent::GivenUp) return dispatch_session_end(api);
  if (event == LeaseEvent::Renewed && renewer != nullptr)
    renewed(api, *renewer, notice.answer.response);
}

void on_response(ProgramApi& api, const PendingInput& notice) {
  constexpr int kBadConnection = 2;
  constexpr Nanos kProgramPause = millis(100);
  Program& program = api.program();
  const Call& call = api.call(notice.call);
  const std::optional<Error>& error = notice.answer.error;
  if (call.auth.is_first && call.auth.has_failed) {
    api.complain("Error: " + error->detail);
    return api.end(kBadConnection);
  }
  if (call.is_keep_alive) return on_renewal(api, notice);
  if (notice.call != program.asked) return;
  if (error && has_ended_unproposed(call, *error))
    return api.fail_with("rpc error: code = Unknown desc = context deadline exceeded");

  const bool may_repeat =
      !follows_etcdctl(program) && asks_again(program.work) && !is_resigning(program.work);
  if (error && is_transient(*error) && may_repeat) {
    api.context().decide({.kind = ClientDecision::Kind::Waits,
                          .about = {.call = notice.call, .program = api.number()},
                          .reason = failure_of(call, *error),
                          .wait = kProgramPause});
    return api.sleep_until(api.now() + kProgramPause.value());
  }
  program.question.reset();
  dispatch_response(api, notice);
}

void on_timer(ProgramApi& api) {
  Program& program = api.program();
  if (on_keep_alive_timer(api.context(), program.process) == LeaseEvent::GivenUp)
    dispatch_session_end(api);
  if (!program.retry_at || *program.retry_at > api.now()) return;
  program.retry_at.reset();
  if (program.question) return api.ask(*program.question);
  if (auto* monkey = get_if<Monkey>(&program.work)) woken(api, *monkey);
}

}  // namespace

// ---- Running

void Client::begin(ClientContext& context, const BeginProgram& command) {
  const std::uint64_t number = context.client.programs.size() + 1;
  Program program;
  program.line = command.line;
  program.name = command.name;
  program.via = command.via;
  program.login = command.login;
  program.token = kept_token(context, command.login);
  program.work = command.work;
  program.style = command.style;
  if (!server::clients_ignore_silence(context.settings().model()))
    program.endpoints = command.endpoints;
  context.client.programs.put(number, std::move(program));
  ProgramApi api(context, number);
  api.program().process = context.library.start_process(context, number);
  visit([&](auto& work) { start(api, work); }, api.program().work);
  schedule_program(context, number);
}

std::uint64_t start_program_process(ClientContext& context, std::uint64_t number) {
  Program& program = context.program(number);
  program.hashes_all = context.hashes_all();
  Process process = process_for(context, program.via, program.endpoints);
  process.program = number;
  // These programs lose their lease if they stay with a silent member, so they ping it and move on to another.
  if (holds_alternative<LockHold>(program.work) || holds_alternative<KeepAlive>(program.work))
    process.avoids_silent_members = process.pings = true;
  if (program.style.as_etcdctl) process.pings = true;
  return start_process(context, std::move(process));
}

void on_input(ProgramApi& api, const PendingInput& notice) {
  if (notice.call != 0) return on_response(api, notice);
  if (notice.watch != 0) return dispatch_watch_response(api, notice);
  on_timer(api);
}

void notify_program(ClientContext& context, std::uint64_t number, const PendingInput& notice) {
  Program& program = context.program(number);
  if (program.over) return;
  if (notice.call != 0) program.token = context.client.calls.find(notice.call)->auth.token;
  if (program.paused) return program.inbox.push_back(notice);
  ProgramApi api(context, number);
  context.library.on_input(api, notice);
  schedule_program(context, number);
}

void schedule_program(ClientContext& context, std::uint64_t number) {
  if (number != 0) context.library.schedule_program(context, number);
}

void set_program_timer(ClientContext& context, std::uint64_t number) {
  const Program& program = *context.client.programs.find(number);
  std::optional<Nanos> due;
  if (!program.over && !program.paused) {
    due = keep_alive_due(context.process(program.process));
    if (program.retry_at) due = std::min(due.value_or(*program.retry_at), *program.retry_at);
  }
  context.set_timer({TimerId::Kind::Program, number}, due);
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
  context.library.program_resumed(context, program);
  for (const PendingInput& notice : std::exchange(program.inbox, {}))
    notify_program(context, number, notice);
  notify_program(context, number, PendingInput{});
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
  for (const std::uint64_t no : own_calls) abandon(context, no);
}

// ---- The kinds of work

void dispatch_response(ProgramApi& api, const PendingInput& notice) {
  visit(Overloaded{[](KeepAlive&) {}, [&](auto& work) { answered(api, work, notice); }},
        api.program().work);
}

void dispatch_watch_response(ProgramApi& api, const PendingInput& notice) {
  visit(Overloaded{[&](LockHold& work) { on_notification(api, work, notice); },
                   [&](Observe& work) { on_notification(api, work, notice); },
                   [&](ListWatch& work) { on_notification(api, work, notice); }, [](auto&) {}},
        api.program().work);
}

void dispatch_session_end(ProgramApi& api) {
  visit(Overloaded{[&](LockHold& work) { session_ended(api, work); },
                   [&](KeepAlive& work) { session_ended(api, work); }, [](auto&) {}},
        api.program().work);
}

// A candidate that ignores its session's expiry models a direct call of clientv3's Campaign, and not `etcdctl elect`.
bool follows_etcdctl(const Program& program) {
  const auto* hold = get_if<LockHold>(&program.work);
  return program.style.as_etcdctl && (hold == nullptr || !hold->ignores_expiry);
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
