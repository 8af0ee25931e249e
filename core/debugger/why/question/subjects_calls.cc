// The subjects of questions about a call: that it waits, failed, was slow, or returned what it did.
#include "base/text.h"
#include "narration/compare_operand.h"
#include "narration/key_and_entry_format.h"
#include "sim/invariants/service_invariants.h"
#include "trace/request_text.h"
#include "why/question/subjects.h"

namespace orrery::explain {
namespace {

using trace::RequestOutcome;
using trace::TracedRequest;
using trace::TraceStage;

void ask_about_request(Slice& slice, const TracedRequest& request, std::string question) {
  slice.ask(std::move(question), "request " + request.text);
}

// The response goes from the endpoint to the client.
SlicedFact& add_response(Slice& slice, KindName kind, const TracedRequest& request,
                         narration::Operands operands = {}) {
  operands.push_back(call_operand(slice, request));
  operands.emplace_back("result", request.result);
  return slice.add(kind, request.last_step, {server::client_address(request.client)},
                   std::move(operands));
}

// The request as it would have ended without a retry, if a member rejected the token that its client had kept.
std::optional<TracedRequest> before_retry(TracedRequest request, const client::Call* call) {
  if (call == nullptr || !call->login.keeps_token || call->auth.rejections.empty())
    return std::nullopt;
  const Error& error = call->auth.rejections.front();
  for (std::size_t i = 0; i < request.attempts.size(); ++i) {
    const trace::Milestone* delivery =
        request.attempts[i].find(TraceStage::Delivered, request.last_step);
    if (delivery == nullptr || delivery->number != static_cast<std::int64_t>(error.code)) continue;
    request.last_step = delivery->step;
    request.ended = delivery->when;
    request.outcome = RequestOutcome::Error;
    request.error = error;
    request.result = narration::describe_error(error);
    request.attempts.resize(i + 1);
    return request;
  }
  return std::nullopt;
}

// The lease that the call was granted, if it is gone although no client has revoked it. Otherwise 0.
LeaseId lease_lost_by(const sim::World& world, const client::Call* call) {
  if (call == nullptr || !call->answer || call->answer->error) return {};
  const auto* grant =
      get_if<rpc::LeaseGrantResponse>(get_if<rpc::LeaseResponse>(&call->answer->response));
  const server::VolatileState* memory = sim::find_furthest(world);
  if (grant == nullptr || memory == nullptr || memory->lessor.find(grant->id) != nullptr) return {};
  return invariants::was_revoked_by_a_client(world, grant->id) ? LeaseId() : grant->id;
}

// The write that gave the first key of a false compare its state.
void follow_false_compare(Slice& slice, const FollowedRequest& followed) {
  const LoggedWrite applied = write_of_step(slice, followed.trace.deciding_step);
  if (SlicedFact* compare = add_compare(slice, applied.step)) compare->decides();
  const server::VolatileState* memory =
      sim::find_running(slice.world_at(applied.step - 1), applied.member);
  for (const rpc::Compare& compare : get<rpc::TxnRequest>(followed.request.request).compare) {
    const mvcc::KeyIndex* index =
        memory == nullptr ? nullptr : memory->store.index().find_key(compare.key);
    if (index == nullptr || narration::compares_hold(*memory, {compare})) continue;
    follow_revision(slice, index->modified().main).decides();
    return;
  }
}

// A renewal that succeeds is easily taken for a sign that the lease's keys still exist.
void follow_renewed_keys(Slice& slice, LeaseId id) {
  const server::VolatileState* memory = sim::find_furthest(slice.world());
  const FoundCall put = last_success(slice.world(), [&](const rpc::Request& request) {
    const auto* one = get_if<rpc::PutRequest>(&request);
    return one != nullptr && one->lease == id && memory != nullptr &&
           memory->lessor.lease_of(one->key) != id;
  });
  if (!put) return;
  const Blob& key = get<rpc::PutRequest>(put.call->request).key;
  slice
      .add_state("renewal-ignores-keys", 0, {},
                 {{"key", narration::shown_key(key)}, {"lease", lease_name(slice, id)}})
      .decides();
  follow_key(slice, furthest_member(slice.world()), key);
}

void follow_lease_call(Slice& slice, const rpc::Request& request, const client::Call* call) {
  const LeaseId id = lease_named_by(request);
  const bool is_gone = call != nullptr && has_found_no_lease(*call);
  if (is_gone ||
      trace::message_in<rpc::LeaseTimeToLiveRequest, rpc::LeaseRequest>(request) != nullptr) {
    if (!follow_lease(slice, id) && is_gone) slice.add_state("lease-unknown", 0, {}).decides();
  } else if (trace::message_in<rpc::LeaseKeepAliveRequest, rpc::LeaseRequest>(request) != nullptr) {
    follow_renewed_keys(slice, id);
  } else if (call != nullptr) {
    if (const auto* grant =
            get_if<rpc::LeaseGrantResponse>(get_if<rpc::LeaseResponse>(&call->answer->response)))
      follow_raised_ttl(slice, grant->id);
  }
}

// What the request did in the cluster.
void follow_success(Slice& slice, const FollowedRequest& followed, const client::Call* call) {
  const rpc::Request& request = followed.request.request;
  const trace::RpcAttempt& attempt = *followed.request.attempt_at(slice.position());
  const bool can_ask = member_to_ask(slice.world(), attempt.member).has_value();
  const auto* put = get_if<rpc::PutRequest>(&request);
  const auto* erase = get_if<rpc::DeleteRangeRequest>(&request);
  if (put != nullptr && follow_detachment(slice, put->key, followed.trace.revision)) return;
  if (SlicedFact* compare =
          followed.trace.txn ? add_compare(slice, followed.trace.txn->step) : nullptr)
    compare->decides();
  if (holds_alternative<rpc::LeaseRequest>(request)) follow_lease_call(slice, request, call);
  if (can_ask && trace::message_in<rpc::StatusRequest, rpc::MaintenanceRequest>(request) != nullptr)
    follow_file_size(slice, attempt.member);
  if (can_ask && erase != nullptr && followed.trace.revision == 0 && erase->range_end.empty())
    return follow_key(slice, attempt.member, erase->key);
  const narration::Operand name = call_operand(slice, followed.request);
  if (const trace::Milestone* written =
          attempt.find(TraceStage::Written, slice.position(), attempt.member)) {
    slice.add("call-wrote", written->step, {attempt.member}, {name, {"revision", written->number}})
        .decides();
  } else if (const trace::Milestone* applied =
                 attempt.find(TraceStage::Applied, slice.position(), attempt.member)) {
    slice.add("call-applied", applied->step, {attempt.member}, {name, {"entry", applied->number}})
        .decides();
  }
  if (erase != nullptr && followed.trace.revision != 0)
    slice.add_state("tombstones", 0, {}).remarks();
  if (const auto& check = followed.trace.permissions; check && !followed.request.user.empty()) {
    if (SlicedFact* fact = add_permission_check(slice, check->step)) fact->remarks();
  }
  if (const trace::Milestone* committed = attempt.find(TraceStage::Committed, slice.position()))
    slice.add_narrated(committed->step);
}

void ask_about_retry(Slice& slice, const TracedRequest& request, const TracedRequest& rejected) {
  ask_about_request(slice, request, text("Why did \"{}\" need a new token?", request.text));
  slice.expect(TokenRejectedOutcome{rejected.error->code}, seconds(1));
  slice.conclude(add_response(slice, "call-repeated", request, {{"error", rejected.result}}));
  follow_failure(slice,
                 {rejected, trace::trace_request(rejected, slice.run(), rejected.last_step)});
}

void ask_about_success(Slice& slice, const FollowedRequest& followed) {
  const TracedRequest& request = followed.request;
  const client::Call* call = find_call(slice.world(), request.client, request.call);
  const FoundCall missed = call == nullptr ? FoundCall() : write_missed_by(slice.world(), *call);
  if (request.outcome == RequestOutcome::CompareFailed && followed.trace.deciding_step != 0) {
    ask_about_request(slice, request, text("Why did the compare of \"{}\" fail?", request.text));
    slice.conclude(add_response(slice, "compare-failed", request));
    return follow_false_compare(slice, followed);
  }
  if (!missed && (call == nullptr || !has_found_no_lease(*call))) {
    if (const auto rejected = before_retry(request, call))
      return ask_about_retry(slice, request, *rejected);
    if (request.ended - request.began >= result::kNotableDelay.value())
      return ask_about_delay(slice, request);
  }
  ask_about_request(slice, request,
                    missed ? text("Why did \"{}\" return a stale value?", request.text)
                           : text(R"(Why did "{}" answer "{}"?)", request.text, request.result));
  slice.conclude(
      add_response(slice, missed ? KindName("call-stale") : KindName("call-answered"), request));
  if (holds_alternative<rpc::RangeRequest>(request.request))
    return follow_read(slice, request, missed);
  follow_success(slice, followed, call);
}

// What became of a write whose client has no response or got an error.
void add_effect(Slice& slice, const FollowedRequest& followed) {
  const TracedRequest& request = followed.request;
  const narration::Operand name = call_operand(slice, request);
  if (followed.trace.effect == trace::WriteEffect::Possible)
    slice.add_state("may-take-effect", 0, {}, {name}).remarks();
  if (followed.trace.effect == trace::WriteEffect::Never &&
      request.outcome == RequestOutcome::TimedOut)
    slice.add_state("no-effect", 0, {}, {name}).remarks();
  if (followed.trace.effect != trace::WriteEffect::Taken) return;
  const auto attempt = std::ranges::find_if(request.attempts, &trace::RpcAttempt::effect_step);
  const std::size_t step = attempt == request.attempts.end() ? 0 : attempt->effect_step;
  if (step != 0)
    slice.add("took-effect", step, {write_of_step(slice, step).member}, {name}).remarks();
  const auto* put = get_if<rpc::PutRequest>(&request.request);
  if (put == nullptr || followed.trace.outcome != RequestOutcome::TimedOut) return;
  const FoundCall later = last_call(slice.run().world(), [&](const client::Call& call) {
    const std::int64_t revision = acknowledged_revision(call);
    return call.invoked >= request.ended && revision != 0 && revision < followed.trace.revision &&
           writes_into(call.request, put->key, {});
  });
  if (!later) return;
  slice.note_cause(FoundCause::LateWrite);
  slice.add_state("overwrote-later", 0, {}, {name, add_sending(slice, later)}).remarks();
}

void ask_about_failure(Slice& slice, const FollowedRequest& followed) {
  const TracedRequest& request = followed.request;
  const FactPlaces client{server::client_address(request.client)};
  if (followed.trace.outcome == RequestOutcome::Waiting) {
    ask_about_request(slice, request, text("Why is \"{}\" still waiting?", request.text));
    slice.conclude(
        slice.add_state("call-open", slice.position(), client, {call_operand(slice, request)}));
  } else {
    ask_about_request(slice, request,
                      is_timeout_error(request.error->code)
                          ? text("Why did \"{}\" time out?", request.text)
                          : text(R"(Why did "{}" fail with "{}"?)", request.text, request.result));
    slice.conclude(add_response(slice, "call-failed", request, {{"error", request.result}}));
  }
  add_effect(slice, followed);
  follow_failure(slice, followed);
}

Result<void> ask_about_call(Slice& slice, const RequestTopic& topic, bool asks_for_time) {
  const auto followed = trace_topic(slice, topic, slice.position());
  if (!followed) {
    return fail(Errc::NotFound,
                text("c{} has made no call {} up to this step; `events request` lists the requests",
                     topic.client, topic.call));
  }
  slice.expect_result(topic);
  const RequestOutcome outcome = followed->trace.outcome;
  if (outcome != RequestOutcome::Waiting) slice.move_to(followed->request.last_step);
  add_sending(slice, followed->request);
  for (const trace::KeyRange& range : followed->request.keys) slice.involve(range.key);
  const bool has_succeeded =
      outcome == RequestOutcome::Ok || outcome == RequestOutcome::CompareFailed;
  if (asks_for_time && (has_succeeded || outcome == RequestOutcome::Error)) {
    ask_about_delay(slice, followed->request);
  } else if (has_succeeded) {
    ask_about_success(slice, *followed);
  } else {
    ask_about_failure(slice, *followed);
  }
  return {};
}

}  // namespace

void ask_about_delay(Slice& slice, const TracedRequest& request) {
  const Nanos took(request.ended - request.began);
  ask_about_request(slice, request,
                    text("Why did \"{}\" take {}?", request.text, narration::time_text(took)));
  // The comparison of results cannot see a shorter delay, so it would clear every fault.
  slice.expect(NoOutcome{});
  if (took >= result::kNotableDelay)
    slice.expect_result(RequestTopic{request.client, request.call});
  slice.conclude(add_response(slice, "call-took", request, {{"time", took}}));
  follow_waits(slice, request);
}

Result<void> ask_about(Slice& slice, const RequestTopic& topic) {
  // What became of a grant is what became of its lease.
  const LeaseTopic lost{
      lease_lost_by(slice.world(), find_call(slice.world(), topic.client, topic.call))};
  if (lost.id != LeaseId(0) && topic.expected == UserExpects::Unsaid && ask_about(slice, lost)) {
    slice.topic() = lost;
    slice.expect_result(topic);
    return {};
  }
  return ask_about_call(slice, topic, false);
}

Result<void> ask_about(Slice& slice, const SlowRequestTopic& topic) {
  if (ask_about_lock_wait(slice, topic.request)) return {};
  return ask_about_call(slice, topic.request, true);
}

Result<void> ask_about(Slice& slice, const AllowedRequestTopic& topic) {
  const auto followed = trace_topic(slice, topic.request, slice.position());
  if (!followed || followed->trace.outcome != RequestOutcome::Ok)
    return ask_about(slice, topic.request);
  const TracedRequest& request = followed->request;
  slice.move_to(request.last_step);
  ask_about_request(slice, request, text("Why did \"{}\" succeed?", request.text));
  slice.expect_result(RequestTopic{request.client, request.call});
  slice.conclude(add_response(slice, "call-allowed", request));
  add_sending(slice, request);
  follow_allowance(slice, *followed);
  if (const trace::Milestone* committed =
          request.attempt_at(request.last_step)->find(TraceStage::Committed, request.last_step))
    slice.add_narrated(committed->step);
  return {};
}

}  // namespace orrery::explain
