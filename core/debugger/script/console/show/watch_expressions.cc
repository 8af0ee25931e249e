#include "script/console/show/watch_expressions.h"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string>
#include <vector>

#include "base/text.h"
#include "script/console/show/world_terms.h"
#include "sim/world_lookups.h"
#include "trace/result/client_harm.h"

namespace orrery::script {

namespace {

// An event as a watching client received it.
struct ReceivedEvent {
  std::int64_t revision = 0;  // v2: its index
  std::string value;
};

std::vector<ReceivedEvent> received_by(const client::Watch& watch) {
  std::vector<ReceivedEvent> out;
  for (const rpc::WatchResponse& response : watch.responses) {
    for (const mvccpb::Event& event : response.events) {
      out.push_back({event.kv.mod_revision, std::string(event.kv.value.view())});
    }
  }
  return out;
}

std::vector<ReceivedEvent> received_by(const client::Poll& poll) {
  std::vector<ReceivedEvent> out;
  for (const v2watch::V2WatchResponse& answer : poll.answers) {
    if (answer.event) out.push_back({answer.event->index, std::string(answer.event->value.view())});
  }
  return out;
}

// A program creates a new watch when its connection breaks or its revision is compacted.
std::vector<ReceivedEvent> received_by(const client::Client& client, std::uint64_t program) {
  std::vector<ReceivedEvent> out;
  for (const auto& [number, watch] : client.watches()) {
    if (watch.program != program) continue;
    std::ranges::move(received_by(watch), std::back_inserter(out));
  }
  return out;
}

// `revision`, `revisions` or `values`.
Value received_term(std::string_view name, const std::vector<ReceivedEvent>& received) {
  std::vector<Value> out;
  std::int64_t highest = 0;
  for (const ReceivedEvent& one : received) {
    highest = std::max(highest, one.revision);
    out.push_back(name == "values" ? Value(one.value) : Value(one.revision));
  }
  return name == "revision" ? Value(highest) : Value(std::move(out));
}

std::int64_t notified_revision(const client::Watch& watch) {
  std::int64_t out = 0;
  for (const rpc::WatchResponse& one : watch.responses) {
    const bool is_progress =
        one.events.empty() && !one.created && !one.canceled && one.compact_revision == 0;
    if (is_progress) out = std::max(out, one.header.revision);
  }
  return out;
}

// The watch, poll or program that a name refers to.
struct Follower {
  std::vector<ReceivedEvent> received;
  bool over = false;
};

Result<Follower> find_follower(const sim::World& world, std::string_view name) {
  for (const auto& [no, client] : world.clients()) {
    if (const client::Watch* watch = client->find_watch(name)) {
      const bool is_over = watch->state == client::Watch::State::Canceled;
      return Follower{received_by(*watch), is_over && watch->buffered.empty()};
    }
    if (const client::Poll* poll = client->find_poll(name)) {
      return Follower{received_by(*poll), poll->state == client::Poll::State::Closed};
    }
    for (const auto& [number, program] : client->programs()) {
      if (program.name == name) return Follower{received_by(*client, number), program.over};
    }
  }
  return fail(Errc::NotFound, text("there is no watch {}", name));
}

// The key's value according to a response, or nothing if the response does not cover it.
std::optional<std::string> value_in_response(const rpc::RangeRequest& request,
                                             const rpc::RangeResponse& answer,
                                             std::string_view key) {
  if (request.keys_only || request.count_only) return std::nullopt;
  for (const rpc::KeyValue& one : answer.kvs) {
    if (one.key.view() == key) return std::string(one.value.view());
  }
  const bool is_missed = request.range_end.empty() && request.key.view() == key;
  return is_missed ? std::optional<std::string>("") : std::nullopt;
}

std::optional<std::string> value_in_response(const rpc::TxnRequest& request,
                                             const rpc::TxnResponse& answer, std::string_view key) {
  const auto& done = answer.succeeded ? request.success : request.failure;
  std::optional<std::string> out;
  for (std::size_t i = 0; i < std::min(done.size(), answer.responses.size()); ++i) {
    const auto* range = get_if<rpc::RangeRequest>(&done[i].request);
    const auto* found = get_if<rpc::RangeResponse>(&answer.responses[i].response);
    if (range == nullptr || found == nullptr) continue;
    if (auto description = value_in_response(*range, *found, key)) out = std::move(description);
  }
  return out;
}

std::optional<std::string> value_in_response(const client::Call& call, std::string_view key) {
  if (!call.returned || call.answer->error) return std::nullopt;
  const auto* range = get_if<rpc::RangeRequest>(&call.request);
  const auto* found = get_if<rpc::RangeResponse>(&call.answer->response);
  if (range != nullptr && found != nullptr) return value_in_response(*range, *found, key);
  const auto* txn = get_if<rpc::TxnRequest>(&call.request);
  const auto* done = get_if<rpc::TxnResponse>(&call.answer->response);
  if (txn == nullptr || done == nullptr) return std::nullopt;
  return value_in_response(*txn, *done, key);
}

Value counted(std::uint64_t count) {
  return Value(static_cast<std::int64_t>(count));
}

// The key's value in the client's latest response about it, among the requests sent from `since` on.
std::string latest_value_received(const CallHistory& calls, std::string_view key, Nanos since) {
  std::string out;
  Nanos latest;
  for (const auto& [number, call] : calls) {
    if (call.invoked < since || (call.returned && *call.returned < latest)) continue;
    auto description = value_in_response(call, key);
    if (!description) continue;
    latest = *call.returned;
    out = std::move(*description);
  }
  return out;
}

// The client's latest acknowledged put of the key, or null.
const client::Call* last_put_of(const CallHistory& calls, std::string_view key) {
  const client::Call* out = nullptr;
  for (const auto& [number, call] : calls) {
    const auto* put = get_if<rpc::PutRequest>(&call.request);
    if (put == nullptr || put->key.view() != key || !call.returned || call.answer->error) continue;
    if (out == nullptr || *call.returned >= *out->returned) out = &call;
  }
  return out;
}

Value latency_of_call(const client::Call* call) {
  return call == nullptr ? counted(0) : Value(call->returned->value() - call->invoked.value());
}

// Whether another client's write to the key would have sent the transaction into its other branch.
bool guards_key(const rpc::Compare& compare, std::string_view key, bool succeeded) {
  using enum rpc::CompareResult;
  const bool is_create = compare.target == rpc::CompareTarget::Create;
  if (compare.key.view() != key || compare.target == rpc::CompareTarget::Lease ||
      (is_create && compare.number != 0))
    return false;
  const bool grows = compare.target != rpc::CompareTarget::Value;
  return compare.result == (succeeded ? Equal : NotEqual) ||
         (grows && compare.result == (succeeded ? Less : Greater));
}

std::string last_swapped(const CallHistory& calls, std::string_view key) {
  std::string out;
  for (const auto& [number, call] : calls) {
    const auto* txn = get_if<rpc::TxnRequest>(&call.request);
    if (txn == nullptr || !call.returned || call.answer->error) continue;
    const bool succeeded = get<rpc::TxnResponse>(call.answer->response).succeeded;
    const auto is_guard = [&](const rpc::Compare& one) { return guards_key(one, key, succeeded); };
    if (succeeded ? std::ranges::none_of(txn->compare, is_guard)
                  : !std::ranges::all_of(txn->compare, is_guard))
      continue;
    for (const rpc::RequestOp& op : succeeded ? txn->success : txn->failure) {
      const auto* put = get_if<rpc::PutRequest>(&op.request);
      if (put != nullptr && put->key.view() == key) out = put->value.view();
    }
  }
  return out;
}

std::string client_key_term(const CallHistory& calls, std::string_view name, std::string_view key) {
  if (name == "swapped") return last_swapped(calls, key);
  if (name == "told") return latest_value_received(calls, key, Nanos(0));
  const client::Call* put = last_put_of(calls, key);
  if (put == nullptr) return {};
  if (name == "read_back") return latest_value_received(calls, key, *put->returned);
  return std::string(get<rpc::PutRequest>(put->request).value.view());
}

Result<Value> hold_term(const sim::World& world, std::string_view name, std::string_view which) {
  const client::Program* program = find_program(world, which).program;
  const auto* hold = program == nullptr ? nullptr : get_if<client::LockHold>(&program->work);
  if (hold == nullptr) {
    return fail(Errc::InvalidState,
                text("the client {} is not running a `lock` or `elect` command", which));
  }
  if (name == "token") return Value(hold->revision);
  return Value(!program->over && hold->phase == client::LockHold::Phase::Held);
}

}  // namespace

Result<Value> client_term(const sim::World& world, std::string_view name,
                          const std::vector<Value>& arguments) {
  const auto& client_name = get<std::string>(arguments.front().held);
  const std::uint32_t no = client_number(client_name);
  if (no == 0) return fail(Errc::NotFound, text("there is no client {}", client_name));
  const auto* found = sim::find_client(world, no);
  if (name == "stale") {
    return Value(found != nullptr && !found->calls().empty() &&
                 result::is_stale_read(world, found->calls().last()->second));
  }
  if (found == nullptr) {
    return name == "calls" || name == "answers" || name == "latency" ? counted(0) : Value("");
  }
  const client::Client& client = *found;
  if (name == "calls") return counted(client.open_calls().size());
  if (name == "answers") return counted(client.calls().size() - client.open_calls().size());
  return response_term(client.calls(), name, arguments);
}

Value response_term(const CallHistory& calls, std::string_view name,
                    const std::vector<Value>& arguments) {
  if (arguments.size() > 1) {
    const auto& key = get<std::string>(arguments.back().held);
    if (name == "latency") return latency_of_call(last_put_of(calls, key));
    return Value(client_key_term(calls, name, key));
  }
  const client::Call* last = nullptr;
  for (const auto& [call, state] : calls) {
    if (state.returned && (last == nullptr || *state.returned >= *last->returned)) last = &state;
  }
  if (name == "latency") return latency_of_call(last);
  if (last == nullptr || !last->answer->error) return Value("");
  return Value(last->answer->error->detail);
}

Result<Value> watch_term(const sim::World& world, std::string_view name, std::string_view which) {
  if (name == "holds" || name == "token") return hold_term(world, name, which);
  const client::Watch* watch = find_watch(world, which).watch;
  if (name == "pool" || name == "progress_revision" || name.starts_with("buffered")) {
    if (watch == nullptr) return fail(Errc::NotFound, text("there is no watch {}", which));
    if (name == "pool") return Value(pool_of(world, which));
    if (name == "progress_revision") return Value(notified_revision(*watch));
    return counted(name == "buffered" ? watch->buffered_events : watch->buffered_bytes);
  }
  // `until` evaluates this after every step, so avoid copying the events.
  if (name == "events" && watch != nullptr) return counted(watch->events);
  const auto follower = find_follower(world, which);
  if (!follower) return fail(follower.error());
  if (name == "events") return counted(follower->received.size());
  if (name == "canceled") return Value(follower->over);
  return received_term(name, follower->received);
}

}  // namespace orrery::script
