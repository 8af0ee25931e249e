#include "sim/client/open_calls.h"

#include <utility>
#include <vector>

#include "base/text.h"

namespace orrery::client {
namespace {

// All that the unary call gets to see of the client.
CallContext context_for(ClientContext& context, const Call& call) {
  return {context, context.conn_of(call.process), call.pending_request()};
}

}  // namespace

std::uint64_t open_call(ClientContext& context, Call call) {
  ClientState& client = context.client;
  const std::uint64_t number = client.next_call++;
  call.about = {.call = number, .watch = call.login_for_watch, .program = call.program};
  call.hashes_all = context.hashes_all();
  call.invoked = call.asked = context.now();
  set_deadline(context, call);
  context.process(call.process).calls.push_back(number);
  client.calls.put(number, std::move(call));
  client.open_calls.put(number, true);
  client.pending_work.opened.push_back(number);
  send_next_request(context, number);
  return number;
}

void send_next_request(ClientContext& context, std::uint64_t number) {
  Call& call = context.call(number);
  CallContext own = context_for(context, call);
  send_call(own, call);
}

std::optional<CallResult> advance_call(ClientContext& context, std::uint64_t number,
                                       const CallEvent& event) {
  Call& call = context.call(number);
  CallContext own = context_for(context, call);
  return resume_call(own, call, event);
}

void end_call(ClientContext& context, std::uint64_t number, server::CallAnswer answer) {
  ClientState& client = context.client;
  Call& call = context.call(number);
  if (context.effects.noting()) {
    context.effects.note(text("c{} has its answer to `{}`: {}", client.no, call.line,
                              answer.error ? answer.error->detail : "ok"));
  }
  call.returned = context.now();
  call.answer = std::move(answer);
  client.open_calls.erase(number);
  client.lease_calls.add(number, call);
  client.pending_work.closed.push_back(number);
  context.set_timer({TimerId::Kind::Call, number}, std::nullopt);
  if (call.process != 0) std::erase(context.process(call.process).calls, number);
}

void abandon_call(ClientContext& context, std::uint64_t number) {
  end_call(context, number, {number, fail(Errc::Unavailable).error(), {}});
}

Call new_login(const std::string& line, const Login& login) {
  Call call;
  call.line = line;
  call.request = rpc::AuthRequest(rpc::AuthenticateRequest{login.name, {}});
  call.login = login;
  call.auth.is_pending = true;
  return call;
}

// Only etcdctl tells a deadline that passes during its login from one that passes later.
bool is_failed_login(const Call& call, const CallResult& result) {
  return call.auth.is_pending && (!result.has_timed_out || call.style.as_etcdctl);
}

void mark_login_failed(Call& call) {
  call.auth.is_pending = false;
  call.auth.has_failed = true;
}

}  // namespace orrery::client
