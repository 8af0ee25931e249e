#include "sim/client/programs/program_api.h"

#include <utility>
#include <vector>

#include "base/text.h"
#include "sim/client/connections/connection.h"
#include "sim/client/connections/unary_call.h"
#include "sim/client/etcdctl/compound_calls.h"
#include "sim/client/streams/keep_alive.h"
#include "sim/client/streams/watch_stream.h"

namespace orrery::client {

void ProgramApi::ask(rpc::Request request) {
  Program& own = program();
  own.question = request;
  own.retry_at.reset();
  own.asked = context_.library.ask(*this, std::move(request));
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
  watch.via = context_.library.next_endpoint(context_, own);
  return add_watch(context_, std::move(watch));
}

void ProgramApi::unwatch(std::uint64_t watch) {
  if (context_.client.watches.contains(watch)) cancel_watch(context_, watch);
}

void ProgramApi::keep_alive(LeaseId lease, const Call* grant) {
  context_.library.keep_alive(*this, lease, grant);
}

void ProgramApi::stop_keep_alive() {
  context_.library.stop_keep_alive(*this);
}

void ProgramApi::say(std::string line) {
  if (step().noting()) step().note(text("{}: {}", program().name, line));
  program().lines.push_back({.is_error = false,
                             .text = std::move(line),
                             .hashes_prose = step().settings().hashes_prose()});
}

void ProgramApi::say(std::string line, rpc::Response response) {
  if (step().noting()) step().note(text("{}: {}", program().name, line));
  program().lines.push_back({.is_error = false,
                             .text = std::move(line),
                             .hashes_prose = step().settings().hashes_prose(),
                             .response = std::move(response)});
}

void ProgramApi::complain(std::string line) {
  if (step().noting()) step().note(text("{}: {}", program().name, line));
  program().lines.push_back({.is_error = true,
                             .text = std::move(line),
                             .hashes_prose = step().settings().hashes_prose()});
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
  if (own.process == 0) return;
  stop_keep_alive();
  // A call without a deadline would otherwise outlive its program for good.
  std::vector<std::uint64_t> endless = context_.process(own.process).calls;
  std::erase_if(endless, [&](std::uint64_t no) { return !call(no).plan.waits_forever; });
  for (const std::uint64_t no : endless) abandon(context_, no);
}

// ---- The same on clientv3

std::uint32_t next_endpoint(ClientContext& context, const Program& program) {
  return next_turn(context, context.process(program.process));
}

std::uint64_t open_program_call(ProgramApi& api, rpc::Request request) {
  const Program& own = api.program();
  Call call;
  call.line = own.line;
  call.request = std::move(request);
  call.login = own.login;
  call.auth.token = own.token;
  call.program = api.number();
  call.process = own.process;
  call.fixed_via = own.via != 0;
  call.endpoints = own.endpoints;
  call.via = next_endpoint(api.context(), own);
  call.style = own.style;
  plan_first_request(call);
  call.auth.is_first = call.auth.is_pending && own.has_dial_timeout() && own.asked == 0;
  const auto* listed = get_if<ListWatch>(&own.work);
  call.plan.waits_forever =
      follows_etcdctl(own) || (listed != nullptr && listed->faults.no_deadline);
  return open_call(api.context(), std::move(call));
}

void keep_program_lease(ProgramApi& api, LeaseId lease, const Call* grant) {
  start_keep_alive(api.context(), api.program().process, lease, grant);
}

void release_program_lease(ProgramApi& api) {
  stop_keep_alive(api.context(), api.program().process);
}

}  // namespace orrery::client
