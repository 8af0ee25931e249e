#include "sim/client/program_api.h"

#include <utility>
#include <vector>

#include "base/text.h"
#include "sim/client/compound_calls.h"
#include "sim/client/connection.h"
#include "sim/client/keep_alive.h"
#include "sim/client/old_client.h"
#include "sim/client/unary_call.h"
#include "sim/client/watch_stream.h"

namespace orrery::client {
namespace {

// The endpoint whose turn it is.
std::uint32_t next_endpoint(ClientContext& context, const Program& program) {
  if (context.client.is_legacy) return legacy::next_endpoint(context, program, false);
  return next_turn(context, context.process(program.process));
}

}  // namespace

void ProgramApi::ask(rpc::Request request) {
  Program& own = program();
  own.question = request;
  own.retry_at.reset();
  if (context_.client.is_legacy) {
    own.asked = legacy::ask(*this, std::move(request));
    return;
  }
  Call call;
  call.line = own.line;
  call.request = std::move(request);
  call.login = own.login;
  call.token = own.token;
  call.program = no_;
  call.process = own.process;
  call.fixed_via = own.via != 0;
  call.among = own.among;
  call.via = next_endpoint(context_, own);
  call.style = own.style;
  plan_first_request(call);
  call.is_first_login = call.logging_in && own.style.as_etcdctl && own.asked == 0;
  const auto* listed = get_if<ListWatch>(&own.work);
  call.plan.waits_forever =
      follows_etcdctl(own) || (listed != nullptr && listed->faults.no_deadline);
  own.asked = open_call(context_, std::move(call));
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
  watch.among = own.among;
  watch.via = next_endpoint(context_, own);
  return add_watch(context_, std::move(watch));
}

void ProgramApi::unwatch(std::uint64_t watch) {
  if (context_.client.watches.contains(watch)) cancel_watch(context_, watch);
}

void ProgramApi::keep_alive(LeaseId lease, const Call* grant) {
  if (context_.client.is_legacy) return legacy::keep_alive(*this, grant);
  start_keep_alive(context_, program().process, lease, grant);
}

void ProgramApi::stop_keep_alive() {
  if (context_.client.is_legacy) return legacy::stop_keep_alive(*this);
  client::stop_keep_alive(context_, program().process);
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

}  // namespace orrery::client
