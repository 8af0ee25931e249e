#include "real_etcd/confirm/real_calls.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "proto/codec.h"
#include "proto/rpc/methods.h"
#include "real_etcd/confirm/processes.h"
#include "script/console/show/world_terms.h"
#include "script/etcdctl/etcdctl.h"

namespace orrery::real_etcd {
namespace {

template <class Request, class Response>
bool decodes_as(const rpc::Request& request, BytesView bytes, rpc::Response& to) {
  if (!holds_alternative<Request>(request)) return false;
  auto response = rpc::decode<Response>(bytes);
  if (!response) return false;
  if (const auto* model = get_if<Response>(&to)) {
    const std::int64_t revision = response->header.revision;
    response->header = model->header;
    response->header.revision = revision;
  }
  to = std::move(*response);
  return true;
}

// Replaces the model's response in `to`, but keeps the IDs and the term of its header, which a script may expect.
bool decodes_kv_response(const rpc::Request& request, BytesView bytes, rpc::Response& to) {
  return decodes_as<rpc::RangeRequest, rpc::RangeResponse>(request, bytes, to) ||
         decodes_as<rpc::PutRequest, rpc::PutResponse>(request, bytes, to) ||
         decodes_as<rpc::DeleteRangeRequest, rpc::DeleteRangeResponse>(request, bytes, to) ||
         decodes_as<rpc::TxnRequest, rpc::TxnResponse>(request, bytes, to) ||
         decodes_as<rpc::CompactionRequest, rpc::CompactionResponse>(request, bytes, to);
}

}  // namespace

void RealCalls::start(const real::SendRequest& step, const rpc::Request& request,
                      const std::shared_ptr<RealClient>& sender, const NumberOfUrl& numbers) {
  // A Blob belongs to one thread, so the call's thread gets the request as bytes and returns bytes.
  const rpc::Method* method = rpc::method_of(request);
  const auto send = [&step, method, bytes = method->encode(request), sender,
                     stop = stop_.get_token()] {
    const Result<rpc::Request> own = method->decode(bytes);
    check(own.has_value(), "a script's request survives encoding");
    Exchanged out;
    out.invoked = steady_time();
    sender->cluster().begin_call_of(step.client);
    const rpc::Response* model = step.model_response ? &*step.model_response : nullptr;
    for (const std::uint32_t no : step.members) {
      out.replies.push_back(step.command.each
                                ? sender->call_member(no, *own, model, step.timeout)
                                : sender->call(*own, model, step.timeout, stop, step.is_stream));
    }
    out.returned = steady_time();
    out.token_rejections = sender->cluster().token_rejections();
    return out;
  };
  Sent sent{.step = &step,
            .number = sent_.size(),
            .numbers = numbers,
            .pending = std::async(std::launch::async, send)};
  sent.returned.call.request = request;
  sent_.emplace(step.label, std::move(sent));
}

void RealCalls::finish(Sent& sent) {
  const Exchanged exchanged = sent.pending.get();
  const real::SendRequest& step = *sent.step;
  Returned& out = sent.returned;
  const rpc::Request& request = out.call.request;
  out.call.line = step.command.line;
  out.call.style = step.command.style;
  out.call.invoked = exchanged.invoked;
  out.call.returned = exchanged.returned;
  LinesOfMembers responses;
  for (std::size_t i = 0; i < exchanged.replies.size(); ++i)
    responses.emplace(step.members[i], real_lines(request, exchanged.replies[i], sent.numbers));
  out.lines = lines_by_member(responses);
  const RealClient::Reply last =
      exchanged.replies.empty() ? RealClient::Reply() : exchanged.replies.back();
  server::CallAnswer answer;
  if (step.model_response) answer.response = *step.model_response;
  if (last.code != 0) {
    answer.error = Error{Errc::Unmapped, last.message};
  } else if (!decodes_kv_response(request, last.bytes, answer.response)) {
    // Other responses have IDs that differ. If all else is the same, the model's can stand for them.
    out.has_response =
        step.model_response && net::are_same(simulated_lines(request, answer), out.lines);
  }
  out.call.answer = std::move(answer);
  for (const std::string& message : exchanged.token_rejections)
    out.lines.push_back(token_rejection_line(message));
}

void RealCalls::collect() {
  for (auto& [label, sent] : sent_) {
    if (!sent.pending.valid()) continue;
    if (sent.pending.wait_for(std::chrono::seconds(0)) != std::future_status::ready) continue;
    finish(sent);
  }
}

bool RealCalls::has_returned(const std::string& label) {
  Sent& sent = sent_.at(label);
  if (!sent.pending.valid()) return true;
  if (sent.pending.wait_for(std::chrono::milliseconds(25)) != std::future_status::ready)
    return false;
  finish(sent);
  return true;
}

Observations RealCalls::observations() {
  collect();
  Observations out;
  for (const auto& [label, sent] : sent_) {
    out[label] = sent.pending.valid() ? net::Lines{net::kNoAnswerLine} : sent.returned.lines;
  }
  return out;
}

Result<std::string> RealCalls::output_of(const std::string& label) {
  if (!has_returned(label)) return fail(Errc::Unavailable, label + " has not been answered");
  const Returned& returned = sent_.at(label).returned;
  if (!returned.has_response) {
    return fail(
        Errc::Unavailable,
        text("the output of {} cannot be printed; check `c1.error` or the members instead", label));
  }
  const script::Printed printed = script::print_call(returned.call);
  return printed.out + printed.err;
}

script::Value RealCalls::term(std::string_view name, const std::vector<script::Value>& arguments) {
  collect();
  const std::uint32_t client = script::client_number(get<std::string>(arguments.front().held));
  script::CallHistory answered;
  std::int64_t pending = 0;
  for (const auto& [label, sent] : sent_) {
    if (sent.step->client != client) continue;
    if (sent.pending.valid()) ++pending;
    if (!sent.pending.valid()) answered.put(sent.number, sent.returned.call);
  }
  if (name == "calls") return {pending};
  if (name == "answers") return {static_cast<std::int64_t>(answered.size())};
  return script::response_term(answered, name, arguments);
}

std::vector<script::Value> RealCalls::client_names() const {
  std::set<std::uint32_t> numbers;
  for (const auto& [label, sent] : sent_) numbers.insert(sent.step->client);
  std::vector<script::Value> out;
  out.reserve(numbers.size());
  for (const std::uint32_t no : numbers) out.emplace_back(text("c{}", no));
  return out;
}

}  // namespace orrery::real_etcd
