#include "sim/client/programs/program_api.h"

#include <utility>
#include <vector>

#include "base/text.h"
#include "sim/client/open_calls.h"
#include "sim/client/programs/programs.h"
#include "sim/client/simple/simple_client.h"
#include "sim/client/streams/watch_stream.h"

namespace orrery::client {
namespace {

std::uint32_t next_endpoint(ClientContext& context, const Program& program) {
  if (context.is_simple()) return simple::next_endpoint(context, program);
  return next_turn(context, context.conn_of(program.process));
}

bool sets_deadlines(const Program& program) {
  const auto* agent = get_if<ListWatch>(&program.work);
  return !follows_etcdctl(program) && (agent == nullptr || !agent->faults.no_deadline);
}

std::uint64_t open_program_call(ProgramApi& api, rpc::Request request) {
  ClientContext& context = api.context();
  if (context.is_simple()) return simple::ask(api, std::move(request));
  const Program& program = api.program();
  Call call;
  call.line = program.line;
  call.request = std::move(request);
  call.style = program.style;
  call.endpoints = program.endpoints;
  call.fixed_via = program.via != 0;
  call.process = program.process;
  call.program = api.number();

  call.via = next_endpoint(context, program);
  call.options.only_at = program.via;
  if (sets_deadlines(program)) call.options.timeout = context.settings().calls.client_timeout;
  call.login = program.login;
  call.auth.token = program.token;
  call.auth.is_pending = !program.login.name.empty() && program.token.empty();
  call.auth.is_first = call.auth.is_pending && program.has_dial_timeout() && program.asked == 0;
  return open_call(context, std::move(call));
}

void print_line(ProgramApi& api, ProgramLine line) {
  if (api.step().noting()) api.step().note(text("{}: {}", api.program().name, line.text));
  line.hashes_prose = api.step().settings().hashes_prose();
  api.program().lines.push_back(std::move(line));
}

}  // namespace

// A contender that ignores its session's expiry stands for a direct call of clientv3's Lock or Campaign.
bool follows_etcdctl(const Program& program) {
  const auto* hold = get_if<LockHold>(&program.work);
  return program.style.as_etcdctl && (hold == nullptr || !hold->ignores_expiry);
}

// ---- What it asks of clientv3

void ProgramApi::ask(rpc::Request request) {
  Program& own = program();
  own.question = request;
  own.retry_at.reset();
  own.asked = open_program_call(*this, std::move(request));
}

std::uint64_t ProgramApi::watch(rpc::WatchCreateRequest request) {
  const Program& own = program();
  Watch watch;
  watch.line = own.line;
  watch.request = std::move(request);
  watch.login = own.login;
  watch.program = no_;
  watch.process = own.process;
  watch.fixed_via = own.via != 0;
  watch.endpoints = own.endpoints;
  watch.via = next_endpoint(context_, own);
  return add_watch(context_, std::move(watch));
}

void ProgramApi::unwatch(std::uint64_t watch) {
  if (context_.client.watches.contains(watch)) cancel_watch(context_, watch);
}

void ProgramApi::keep_alive(LeaseId lease, const Call* grant) {
  if (context_.is_simple()) return simple::keep_alive(*this, grant);
  start_keep_alive(context_, as_lease_holder(), lease, grant);
}

void ProgramApi::stop_keep_alive() {
  if (context_.is_simple()) return simple::stop_keep_alive(*this);
  const LeaseNews news = client::stop_keep_alive(context_, as_lease_holder());
  if (news.dropped_call != 0) notify_of_call(context_, news.dropped_call);
}

LeaseHolder ProgramApi::as_lease_holder() {
  const Program& own = program();
  return {.program = no_,
          .process = own.process,
          .line = own.line,
          .login = own.login,
          .token = own.token,
          .style = own.style,
          .has_dial_timeout = own.has_dial_timeout()};
}

// ---- What it asks of its machine

void ProgramApi::say(std::string line) {
  print_line(*this, {.text = std::move(line)});
}

void ProgramApi::say(std::string line, rpc::Response response) {
  print_line(*this, {.text = std::move(line), .response = std::move(response)});
}

void ProgramApi::complain(std::string line) {
  print_line(*this, {.is_error = true, .text = std::move(line)});
}

void ProgramApi::fail_with(const std::string& message) {
  complain("Error: " + message);
  end(1);
}

void ProgramApi::end(int status) {
  Program& own = program();
  own.over = true;
  own.status = status;
  own.asked = 0;
  own.question.reset();
  own.retry_at.reset();
  if (context_.is_simple()) return;
  stop_keep_alive();
  // A call without a deadline would otherwise outlive its program for good.
  std::vector<std::uint64_t> endless = context_.process(own.process).calls;
  std::erase_if(endless, [&](std::uint64_t no) { return call(no).options.timeout.has_value(); });
  for (const std::uint64_t no : endless) abandon_call(context_, no);
}

}  // namespace orrery::client
