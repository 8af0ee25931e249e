#include "trace/result/client_result.h"

#include <algorithm>
#include <set>

#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/plain_names.h"
#include "sim/invariants/quiescence_check.h"
#include "sim/invariants/watch_guarantees.h"
#include "sim/world_lookups.h"
#include "trace/request_text.h"
#include "trace/result/client_harm.h"

namespace orrery::result {
namespace {

using ResultKind = ClientResult::Kind;

bool has_expired(const CallIndex& calls, LeaseId lease) {
  const server::VolatileState* memory = sim::find_furthest(calls.world());
  return memory != nullptr && memory->lessor.find(lease) == nullptr && !calls.was_revoked(lease);
}

// A proposal that no member has applied may still wait in a log or on a link.
trace::WriteEffect effect_of(const StartedWork& work, const client::Call& call,
                             const sim::World& world, const RunWitness& witness) {
  const std::optional<bool> has_effect = witness.has_taken_effect(work.client, work.call);
  if (has_effect == true) return trace::WriteEffect::Taken;
  // The witness cannot see an external node's proposals, and MoveLeader proposes nothing.
  const bool is_unseen =
      !world.config().program.empty() || holds_alternative<rpc::MaintenanceRequest>(call.request);
  if (is_unseen || !narration::is_write(call.request)) return trace::WriteEffect::None;
  const bool is_refused =
      call.answer && call.answer->error && !trace::leaves_outcome_open(call.answer->error->code);
  const bool is_over = call.answer && !witness.is_under_way(world, work.client, work.call);
  return has_effect || is_refused || is_over ? trace::WriteEffect::Never
                                             : trace::WriteEffect::Possible;
}

// Without revisions, which every earlier write moves.
std::string read_text(const rpc::RangeResponse& response) {
  constexpr std::size_t kMaxPairs = 3;
  if (response.kvs.empty())
    return response.count == 0 ? "nothing" : text("a count of {}", response.count);
  std::vector<std::string> pairs;
  for (std::size_t i = 0; i < std::min(kMaxPairs, response.kvs.size()); ++i) {
    pairs.push_back(text("{} = {}", narration::shown_key(response.kvs[i].key),
                         narration::shown(response.kvs[i].value)));
  }
  if (response.kvs.size() > kMaxPairs)
    pairs.push_back(text("and {} more", response.kvs.size() - kMaxPairs));
  return joined(pairs, ", ");
}

// The key of a lock's contender ends with a slash and the ID of its lease, which is left out.
Digest content_of_pair(const mvccpb::KeyValue& kv) {
  constexpr std::size_t kShortestId = 14;
  constexpr std::size_t kLongestId = 16;
  std::string_view key = kv.key.view();
  const std::size_t slash = key.find_last_not_of("0123456789abcdef");
  const std::size_t digits = key.size() - slash - 1;
  if (slash != std::string_view::npos && key[slash] == '/' && digits >= kShortestId &&
      digits <= kLongestId)
    key = key.substr(0, slash);
  return combine(digest_of(std::string(key)), kv.value.digest());
}

// It takes a whole response, or that of a transaction's operation.
template <class Response>
Digest content_of(const Response& response) {
  if (const auto* erased = get_if<rpc::DeleteRangeResponse>(&response))
    return digest_of(erased->deleted);
  Digest out = 0;
  if (const auto* found = get_if<rpc::RangeResponse>(&response)) {
    out = digest_of(found->count);
    for (const mvccpb::KeyValue& kv : found->kvs) out = combine(out, content_of_pair(kv));
  }
  if (const auto* txn = get_if<rpc::TxnResponse>(&response)) {
    out = digest_of(txn->succeeded);
    for (const rpc::ResponseOp& op : txn->responses) out = combine(out, content_of(op.response));
  }
  return out;
}

bool is_negative(const rpc::Response& response) {
  if (const auto* found = get_if<rpc::RangeResponse>(&response)) return found->count == 0;
  if (const auto* txn = get_if<rpc::TxnResponse>(&response)) return !txn->succeeded;
  const auto* lease = get_if<rpc::LeaseResponse>(&response);
  if (const auto* kept = get_if<rpc::LeaseKeepAliveResponse>(lease)) return kept->ttl <= 0;
  const auto* left = get_if<rpc::LeaseTimeToLiveResponse>(lease);
  return left != nullptr && left->granted_ttl <= 0;
}

// The time that a lease has left depends on when the client asks, so it is left out. What counts is whether a renewal
// or a new leader has restarted the TTL.
Digest content_of_lease(const rpc::LeaseResponse& response, Nanos now, const CallIndex& calls) {
  if (const auto* all = get_if<rpc::LeaseLeasesResponse>(&response))
    return digest_of(all->leases.size());
  const auto* left = get_if<rpc::LeaseTimeToLiveResponse>(&response);
  if (left == nullptr) return 0;
  const Nanos granted = calls.time_of_grant(left->id).value_or(now);
  const std::int64_t seconds_since_grant = (now - granted.value()).value() / seconds(1).value();
  const bool is_restarted =
      left->granted_ttl > 0 && left->granted_ttl - left->ttl < seconds_since_grant;
  return combine(digest_of(is_restarted), digest_of(left->keys.size()));
}

void add_answer(const client::Call& call, const CallIndex& calls, ClientResult& out) {
  const rpc::Response& response = call.answer->response;
  const auto* found = get_if<rpc::RangeResponse>(&response);
  const auto* lease = get_if<rpc::LeaseResponse>(&response);
  const auto* granted = get_if<rpc::LeaseGrantResponse>(lease);
  out.kind = ResultKind::Ok;
  out.is_negative = is_negative(response);
  out.content = combine(content_of(response), digest_of(out.is_negative));
  if (found != nullptr) {
    out.text = read_text(*found);
    out.is_read = true;
    if (calls.is_stale(call)) out.kind = ResultKind::Stale;
    return;
  }
  const trace::LeaseNames none;
  out.text =
      trace::result_detail(call.request, response, lease == nullptr ? none : calls.lease_names());
  if (out.text.empty()) out.text = "OK";
  out.content =
      combine(out.content, lease == nullptr ? digest_of(out.text)
                                            : content_of_lease(*lease, call.invoked, calls));
  if (granted != nullptr && has_expired(calls, granted->id)) out.kind = ResultKind::LeaseLost;
}

void add_call(const client::Call& call, const CallIndex& calls, ClientResult& out) {
  out.kind = ResultKind::Waiting;
  out.text = "no answer yet";
  if (!call.answer) return;
  out.latency = Nanos(call.returned->value() - call.invoked.value());
  const auto failed_part = std::ranges::find_if(
      call.parts, [](const client::CallPart& part) { return part.answer.error.has_value(); });
  const auto& error =
      failed_part == call.parts.end() ? call.answer->error : failed_part->answer.error;
  if (!error) return add_answer(call, calls, out);
  out.kind = ResultKind::Failed;
  out.text = narration::describe_error(*error);
  out.error = error->detail;
  out.content = digest_of(out.text);
}

std::string event_name(const mvccpb::Event& event) {
  return text("{} {}", event.type == mvccpb::EventType::Delete ? "DELETE" : "PUT",
              narration::shown_key(event.kv.key));
}

// The revision up to which the watch should have every event.
std::int64_t horizon_of(const client::Watch& watch, const sim::World& world) {
  std::int64_t out = 0;
  for (const rpc::WatchResponse& response : watch.responses) {
    if (!response.events.empty()) out = std::max(out, response.events.back().kv.mod_revision - 1);
  }
  const server::VolatileState* memory = sim::find_running(world, watch.via);
  const bool is_caught_up = memory != nullptr && watch.state == client::Watch::State::Open &&
                            watch.is_read() && !watch.canceling && cancel_reason(watch).empty() &&
                            world.network().cuts().empty() && world.held().empty() &&
                            RunWitness::can_judge_run(world);
  return is_caught_up ? memory->store.current_revision() : out;
}

using ReceivedEvents = std::set<std::pair<std::int64_t, Blob>>;

std::optional<mvccpb::Event> first_missed(const client::Watch& watch,
                                          const ReceivedEvents& received, std::int64_t last,
                                          const RunWitness& witness) {
  const std::int64_t first = watch.request.start_revision > 0
                                 ? watch.request.start_revision
                                 : watch.responses.front().header.revision + 1;
  for (const mvccpb::Event& event : witness.history()) {
    if (event.kv.mod_revision > last) break;
    if (event.kv.mod_revision < first || !invariants::wants(watch.request, event)) continue;
    if (!received.contains({event.kv.mod_revision, event.kv.key})) return event;
  }
  return std::nullopt;
}

// A client that cannot log in ends its watch without a word from the member.
void add_failed_login(const client::Call* login, const client::Watch& watch, ClientResult& out) {
  const bool has_no_error = out.kind == ResultKind::Ok || out.kind == ResultKind::Waiting;
  if (login == nullptr || watch.state != client::Watch::State::Canceled || !has_no_error) return;
  out.kind = ResultKind::Canceled;
  out.error = login->answer->error->detail;
  out.text = "canceled: " + out.error;
  out.content = digest_of(out.text);
}

void add_watch(const client::Watch& watch, const sim::World& world, const RunWitness& witness,
               ClientResult& out) {
  out.kind = watch.responses.empty() ? ResultKind::Waiting : ResultKind::Ok;
  out.text = watch.responses.empty() ? "not created yet" : "receives nothing";
  if (watch.responses.empty()) return;
  ReceivedEvents received;
  for (const rpc::WatchResponse& response : watch.responses) {
    for (const mvccpb::Event& event : response.events) {
      if (!received.emplace(event.kv.mod_revision, event.kv.key).second) {
        out.kind = ResultKind::RepeatedEvent;
        out.text = text("receives {} twice", event_name(event));
        return;
      }
      out.content = combine(combine(out.content, content_of_pair(event.kv)),
                            combine(digest_of(event.type), digest_of(event.prev_kv.has_value())));
      if (received.size() == 1) out.text = "receives " + event_name(event);
    }
  }
  if (received.size() > 1) out.text = "receives " + count_text(received.size(), "event");
  // A put returns before its event has reached the watch's client.
  const bool may_arrive = watch.state == client::Watch::State::Open && watch.is_read() &&
                          world.network().cuts().empty();
  if (received.empty() && may_arrive && first_missed(watch, received, INT64_MAX, witness))
    out.text += " yet";
  out.error = cancel_reason(watch);
  if (!out.error.empty()) {
    out.kind = ResultKind::Canceled;
    out.text = "canceled: " + out.error;
    out.content = digest_of(out.text);
  }
  const std::int64_t horizon = world.recovery() ? 0 : horizon_of(watch, world);
  if (const auto missed = first_missed(watch, received, horizon, witness)) {
    out.kind = ResultKind::MissedEvent;
    out.text = "misses " + event_name(*missed);
  }
}

void add_lock(const client::Program& program, const client::LockHold& lock, const CallIndex& calls,
              ClientResult& out) {
  const bool is_held = lock.phase == client::LockHold::Phase::Held && !program.over;
  const bool is_lock = lock.kind == client::LockHold::Kind::Lock;
  if (is_held) out.text = is_lock ? "holds the lock" : "wins the election";
  if (!is_held && !program.over) out.text = is_lock ? "waits for the lock" : "waits to be elected";
  out.is_negative = !is_held && !program.over;
  const bool had_lease = lock.lease != LeaseId(0) && lock.revision != 0;
  if (had_lease && has_expired(calls, lock.lease)) out.kind = ResultKind::LeaseLost;
}

void add_program(const client::Program& program, const CallIndex& calls, const RunWitness& witness,
                 ClientResult& out) {
  out.kind = ResultKind::Ok;
  out.text = program.over ? "has ended" : "is running";
  // A shell reports a signal as a status above this. The program's last line is then no error.
  constexpr int kLastExitStatus = 128;
  if (program.over && program.status > kLastExitStatus) {
    out.text = "was killed";
  } else if (program.over && program.status != 0 && !program.lines.empty()) {
    out.kind = ResultKind::Failed;
    out.error = program.lines.back().text;
    out.text = narration::describe_error({.code = Errc::Unavailable, .detail = out.error});
    // What etcdctl writes to standard error before the error at which it exits.
    constexpr std::string_view kFatal = "Error: ";
    if (out.error.starts_with(kFatal)) out.fatal_error = out.text.substr(kFatal.size());
  }
  if (const auto* lock = get_if<client::LockHold>(&program.work))
    add_lock(program, *lock, calls, out);
  const auto* renewal = get_if<client::KeepAlive>(&program.work);
  if (renewal != nullptr && !program.stopping && has_expired(calls, renewal->lease))
    out.kind = ResultKind::LeaseLost;
  if (const std::string* other = witness.other_holder(program.name)) {
    out.kind = ResultKind::TwoHolders;
    out.other_holder = *other;
    out.text = text("holds it at the same time as {}", *other);
  }
  out.content = digest_of(out.text);
}

std::string failure_predicate(const ClientResult& result) {
  const std::string fails = text("fails ({})", result.text);
  switch (result.effect) {
    case trace::WriteEffect::None: return fails;
    case trace::WriteEffect::Taken: return fails + " but takes effect";
    case trace::WriteEffect::Possible: return fails + " and may still take effect";
    case trace::WriteEffect::Never: return fails + " and has no effect";
  }
  return fails;
}

std::string success_predicate(const ClientResult& result) {
  if (result.work.kind != StartedWork::Kind::Call) return result.text;
  if (result.is_read) return "returns " + result.text;
  return result.text == "OK" ? "succeeds" : text("answers \"{}\"", result.text);
}

}  // namespace

ClientResult result_of(const StartedWork& work, const sim::World& world,
                       const RunWitness& witness) {
  return result_of(work, CallIndex(world), witness);
}

ClientResult result_of(const StartedWork& work, const CallIndex& calls, const RunWitness& witness) {
  const sim::World& world = calls.world();
  ClientResult out{.work = work};
  const client::Client* client = sim::find_client(world, work.client);
  if (client == nullptr) return out;
  if (work.kind == StartedWork::Kind::Call) {
    const client::Call* call = client->calls().find(work.call);
    if (call != nullptr) add_call(*call, calls, out);
    if (call != nullptr) out.effect = effect_of(work, *call, world, witness);
  } else if (const client::Watch* watch = work.name.empty() ? client->watches().find(work.call)
                                                            : client->find_watch(work.name)) {
    add_watch(*watch, world, witness, out);
    const std::uint64_t number = calls.number_of(*watch);
    add_failed_login(calls.failed_login(work.client, number), *watch, out);
    if (out.kind == ResultKind::Ok) out.latency = witness.longest_delay(work.client, number);
  } else if (const client::Program* program = client->find_program(work.name)) {
    add_program(*program, calls, witness, out);
  }
  return out;
}

std::string to_text(const ClientResult& result) {
  if (result.kind == ResultKind::Stale) return result.text + "; stale";
  if (result.kind == ResultKind::LeaseLost) return result.text + "; its lease has expired";
  if (result.kind != ResultKind::Failed) return result.text;
  switch (result.effect) {
    case trace::WriteEffect::None: return result.text;
    case trace::WriteEffect::Taken: return result.text + "; takes effect";
    case trace::WriteEffect::Possible: return result.text + "; no effect so far";
    case trace::WriteEffect::Never: return result.text + "; no effect";
  }
  return result.text;
}

std::string predicate_of(const ClientResult& result) {
  const bool is_call = result.work.kind == StartedWork::Kind::Call;
  const std::string success = success_predicate(result) + delay_text(result);
  switch (result.kind) {
    case ResultKind::None: return "cannot run";
    case ResultKind::Waiting: return is_call ? "gets no response" : "is not created";
    case ResultKind::Failed: return failure_predicate(result);
    case ResultKind::Canceled: return text("is canceled ({})", result.error);
    case ResultKind::Stale: return success + ", which is stale";
    case ResultKind::LeaseLost:
      if (!result.fatal_error.empty())
        return text("fails ({}), and its lease has expired", result.fatal_error);
      return success + ", and its lease has expired";
    case ResultKind::TwoHolders: return "holds the lock at the same time as " + result.other_holder;
    case ResultKind::Ok:
    case ResultKind::RepeatedEvent:
    case ResultKind::MissedEvent: break;
  }
  return success;
}

std::string delay_text(const ClientResult& result) {
  const bool is_late = result.kind != ResultKind::Failed && result.latency >= kNotableDelay;
  return is_late ? " after " + narration::time_text(result.latency) : "";
}

}  // namespace orrery::result
