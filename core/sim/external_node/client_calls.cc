// Translates etcd client requests into events for an external node, and its replies into etcd responses.
#include "base/json.h"
#include "base/json_string.h"
#include "base/overloaded.h"
#include "base/text.h"
#include "sim/external_node/node.h"

namespace orrery::external_node {

using server::CallAnswer;
using server::CallRequest;
using server::Channel;
using server::client_address;
using server::Effects;
using server::Member;
using server::member_address;
using server::Packet;
using server::ProgramCall;
using server::ProgramOperation;
using server::ProgramState;
using server::WatchAnswer;
using server::WatchCall;

namespace {

// A request for a program, or the reason why it cannot be passed on.
struct Question {
  std::string op;
  std::vector<std::pair<std::string_view, std::optional<BytesView>>> fields;
  std::string why_not;
};

Question unsupported_request(std::string why) {
  return {.op = {}, .fields = {}, .why_not = std::move(why)};
}

Question question_of(const rpc::PutRequest& put) {
  const bool is_plain =
      put.lease == LeaseId(0) && !put.prev_kv && !put.ignore_value && !put.ignore_lease;
  if (!is_plain) {
    return unsupported_request(
        "a program of your own is asked to put a value, and nothing besides");
  }
  return {
      .op = "put", .fields = {{"key", put.key.view()}, {"value", put.value.view()}}, .why_not = {}};
}

Question question_of(const rpc::RangeRequest& get) {
  const bool is_plain =
      get.range_end.empty() && get.revision <= 0 && !get.count_only && !get.keys_only;
  if (!is_plain)
    return unsupported_request("a program of your own is asked for one key, as it is now");
  return {.op = "get", .fields = {{"key", get.key.view()}}, .why_not = {}};
}

Question question_of(const rpc::DeleteRangeRequest& erase) {
  const bool is_plain = erase.range_end.empty() && !erase.prev_kv;
  if (!is_plain) return unsupported_request("a program of your own is asked to delete one key");
  return {.op = "delete", .fields = {{"key", erase.key.view()}}, .why_not = {}};
}

// Returns the value that the comparison requires, or nothing for another kind of comparison.
std::optional<std::optional<BytesView>> expected_by(const rpc::Compare& compare) {
  if (compare.result != rpc::CompareResult::Equal || !compare.range_end.empty())
    return std::nullopt;
  if (compare.target == rpc::CompareTarget::Value) return std::optional(compare.value.view());
  const bool is_absence = compare.target != rpc::CompareTarget::Lease && compare.number == 0;
  return is_absence ? std::optional(std::optional<BytesView>()) : std::nullopt;
}

Question question_of(const rpc::TxnRequest& txn) {
  constexpr std::string_view kForm =
      "a program of your own is asked for transactions of one form: if the key's value is this, or "
      "there is none, put "
      "that, otherwise nothing";
  if (txn.compare.size() != 1 || txn.success.size() != 1 || !txn.failure.empty())
    return unsupported_request(std::string(kForm));
  const auto* put = get_if<rpc::PutRequest>(&txn.success.front().request);
  const auto expected = expected_by(txn.compare.front());
  if (put == nullptr || !expected || put->key != txn.compare.front().key)
    return unsupported_request(std::string(kForm));
  Question out = question_of(*put);
  out.op = "swap";
  out.fields.emplace_back("expect", *expected);
  return out;
}

Question question_of(const rpc::Request& request) {
  return visit(
      Overloaded{[](const rpc::PutRequest& r) { return question_of(r); },
                 [](const rpc::RangeRequest& r) { return question_of(r); },
                 [](const rpc::DeleteRangeRequest& r) { return question_of(r); },
                 [](const rpc::TxnRequest& r) { return question_of(r); },
                 [&](const auto&) {
                   return unsupported_request(
                       text("a program of your own isn't asked for this ({}): it has put, get, del "
                            "and swap",
                            server::name_of(request)));
                 }},
      request);
}

bool is_text(const Question& question) {
  for (const auto& [name, value] : question.fields) {
    if (value && valid_utf8(*value) != *value) return false;
  }
  return true;
}

void reply(Effects& effects, const Member& member, std::uint32_t client, CallAnswer answer) {
  effects.send(
      {member_address(member.no()), client_address(client), Channel::Calls, std::move(answer)});
}

CallAnswer refusal(std::uint64_t call, std::string why) {
  return {.call = call,
          .error = Error{.code = Errc::Unmapped, .detail = std::move(why)},
          .response = {}};
}

rpc::Response response_of(const ProgramCall& call, const std::string& value) {
  if (call.op == "put") return rpc::PutResponse{};
  if (call.op == "delete") {
    rpc::DeleteRangeResponse out;
    out.deleted = value == "false" || value == "0" ? 0 : 1;
    return out;
  }
  if (call.op == "swap") {
    rpc::TxnResponse out;
    out.succeeded = value == "true";
    if (out.succeeded) out.responses.push_back({rpc::PutResponse{}});
    return out;
  }
  rpc::RangeResponse out;
  if (value == "null") return out;
  rpc::KeyValue found;
  found.key = Blob(call.key);
  found.value = Blob(parse_json(value).get<std::string>());
  out.kvs.push_back(std::move(found));
  out.count = 1;
  return out;
}

}  // namespace

void ask_program(Effects& effects, Member& member, const Packet& packet,
                 const CallRequest& request) {
  Question question = question_of(request.request);
  if (question.why_not.empty() && !is_text(question)) {
    question.why_not = "a program of your own is told words in UTF-8, and this isn't";
  }
  if (!question.why_not.empty()) {
    return reply(effects, member, packet.from.no, refusal(request.call, question.why_not));
  }
  const std::string id = text("c{}.{}", packet.from.no, request.call);
  member.edit_program().calls.put(id, {.client = packet.from.no,
                                       .call = request.call,
                                       .op = question.op,
                                       .key = std::string(*question.fields.front().second)});
  notify_program(member, ask_event(effects, id, question.op, question.fields));
}

std::string call_error(const ProgramState& program, const ProgramOperation& operation) {
  if (!operation.name.starts_with('c') || !operation.name.contains('.')) {
    return text("no client request has the ID {}; expected the `id` field of an `ask` event",
                quoted(operation.name));
  }
  const ProgramCall* call = program.calls.find(operation.name);
  if (call == nullptr || operation.kind == ProgramOperation::Kind::Refuse) return {};
  const bool is_string = operation.value.starts_with('"') || operation.value == "null";
  if (call->op == "get" && !is_string) {
    return text(
        "the program answers a `get` with {}, but the answer must be the stored string or null",
        operation.value);
  }
  if (call->op == "swap" && operation.value != "true" && operation.value != "false") {
    return text("the program answers a `swap` with {}, but the answer must be true or false",
                operation.value);
  }
  return {};
}

// A call no longer waits if it was answered already or was made before the program's restart.
void answer_call(Effects& effects, Member& member, const ProgramOperation& operation) {
  const ProgramCall* found = member.program()->calls.find(operation.name);
  if (found == nullptr) return;
  const ProgramCall call = *found;
  member.edit_program().calls.erase(operation.name);
  CallAnswer answer{.call = call.call, .error = {}, .response = response_of(call, operation.value)};
  if (rpc::ResponseHeader* header = rpc::edit_header(answer.response)) {
    header->cluster_id = member.plan().cluster_id;
    header->member_id = member.id().value();
    header->raft_term = member.running().raft.term().value();
  }
  reply(effects, member, call.client, std::move(answer));
}

void refuse_call(Effects& effects, Member& member, const ProgramOperation& operation) {
  const ProgramCall* found = member.program()->calls.find(operation.name);
  if (found == nullptr) return;
  const ProgramCall call = *found;
  member.edit_program().calls.erase(operation.name);
  CallAnswer answer = refusal(call.call, operation.value.empty() ? "refused" : operation.value);
  if (!operation.to.empty() && operation.to.front() != member.no())
    answer.elsewhere = operation.to.front();
  reply(effects, member, call.client, std::move(answer));
}

void refuse_watch(Effects& effects, const Member& member, const Packet& packet,
                  const WatchCall& call) {
  if (!holds_alternative<rpc::WatchCreateRequest>(call.request)) return;
  rpc::WatchResponse response;
  response.watch_id = -1;
  response.created = true;
  response.canceled = true;
  response.cancel_reason = "a program of your own has no watches";
  effects.send({member_address(member.no()), packet.from, Channel::Calls,
                WatchAnswer{.stream = call.stream, .response = std::move(response), .bytes = 0}});
}

}  // namespace orrery::external_node
