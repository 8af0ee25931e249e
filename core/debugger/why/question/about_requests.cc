// Answers Why? about a call: why it waits, why it failed, or why it returned what it did. The short answer about a
// wait begins with the cause that `trace` prints.
#include <algorithm>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/compare_operand.h"
#include "narration/key_and_entry_format.h"
#include "sim/invariants/service_invariants.h"
#include "sim/replay.h"
#include "sim/world_lookups.h"
#include "trace/obstacles.h"
#include "trace/request_log.h"
#include "trace/request_text.h"
#include "why/question/topics.h"
#include "why/question/write_origin.h"

namespace orrery::explain {
namespace {

using trace::RequestOutcome;
using trace::TracedRequest;
using trace::TraceStage;

// Whether later steps can add nothing to the request's trace.
bool is_settled(const TracedRequest& request, const sim::World& world, std::size_t step) {
  constexpr std::size_t kStepsPerCheck = 256;
  if (!request.has_ended(step)) return false;
  if (request.outcome != RequestOutcome::TimedOut || !narration::is_write(request.request))
    return true;
  if ((step - request.last_step) % kStepsPerCheck != 0) return false;
  return std::ranges::all_of(request.attempts, [&](const trace::RpcAttempt& attempt) {
    return attempt.find(TraceStage::Applied, step) != nullptr ||
           !trace::may_still_apply(request, attempt, world, step);
  });
}

// `step` is the one in which the client's call or watch of this number began, or 0.
std::optional<FollowedRequest> follow_from(Inquiry& inquiry, std::size_t step,
                                           const RequestTopic& topic, bool is_watch,
                                           std::size_t until) {
  if (step == 0) return std::nullopt;
  sim::World world = inquiry.world_at(step - 1);
  trace::RequestLog log(world);
  trace::RequestNumber no = 0;
  for (;; ++step) {
    const sim::World before = world;
    sim::walk_on(inquiry.run(), step - 1, world);
    log.observe(narration::StepScene(before, inquiry.run().action_before(step), world), step);
    for (std::size_t i = 0; no == 0 && i < log.all().size(); ++i) {
      const TracedRequest& one = log.all()[i];
      if (one.client == topic.client && one.call == topic.call && one.is_watch == is_watch)
        no = one.no;
    }
    if (no == 0 || inquiry.is_canceled()) return std::nullopt;
    if (step == until || is_settled(log.at(no), world, step)) break;
  }
  return FollowedRequest{log.at(no), trace::trace_request(log.at(no), inquiry.run(), step)};
}

// A message is lost in a fault that may have ended since, so this looks at the last point that the request passed.
std::string explain_earlier_obstacle(Inquiry& inquiry, const TracedRequest& request,
                                     std::size_t until) {
  const trace::RpcAttempt* attempt = request.attempt_at(until);
  if (attempt == nullptr) return {};
  if (const trace::Milestone* crashed = attempt->find(TraceStage::Crashed, until)) {
    inquiry.add_faults(
        trace::process_obstacle(inquiry.world_at(crashed->step), crashed->member).blockers,
        crashed->step);
    return {};
  }
  std::size_t last = attempt->step;
  for (const trace::Milestone& one : attempt->milestones) {
    const bool ends_it = one.stage == TraceStage::Refused || one.stage == TraceStage::Delivered;
    if (ends_it || one.step >= until) break;
    last = one.step;
  }
  const Nanos soon = inquiry.world_at(last).now() + millis(10).value();
  const std::size_t then = std::clamp(inquiry.position_at(soon), last, std::max(last, until - 1));
  const trace::Obstacle obstacle =
      trace::waits_for(request, *attempt, inquiry.world_at(then), then);
  if (obstacle.blockers.empty()) return {};
  inquiry.add(LinkRole::Spread, then, obstacle.text, {"request-trace", attempt->member});
  return text("At that time, {}.", inquiry.blame(obstacle.blockers, then));
}

// A sentence after a space, if a fault that the trace tells in the present tense has ended by the cursor.
std::string date_of_cause(Inquiry& inquiry, const trace::RequestTrace& trace) {
  const std::size_t cursor = inquiry.run().position();
  for (const trace::Blocker& blocker : trace.blockers) {
    if (const std::size_t ended =
            trace::step_ending(blocker, inquiry.run(), trace.blocked_at, cursor)) {
      return text(" That was the state at step {}; the fault ended at step {}.", trace.blocked_at,
                  ended);
    }
  }
  return {};
}

// The furthest point that a write reached.
void add_progress(Inquiry& inquiry, const TracedRequest& request, std::size_t until) {
  const trace::RpcAttempt* attempt = request.attempt_at(until);
  if (attempt == nullptr) return;
  for (const TraceStage stage :
       {TraceStage::Overwritten, TraceStage::Committed, TraceStage::Appended}) {
    if (const trace::Milestone* reached = attempt->find(stage, until))
      return inquiry.add_narrated(LinkRole::Spread, reached->step);
  }
}

std::string explain_no_response(Inquiry& inquiry, const FollowedRequest& followed,
                                bool with_effect) {
  const TracedRequest& request = followed.request;
  const trace::RequestTrace& trace = followed.trace;
  const bool has_ended = trace.outcome != RequestOutcome::Waiting;
  const std::size_t until =
      has_ended ? request.last_step : std::max(trace.blocked_at, request.first_step);
  const trace::RpcAttempt* attempt = request.attempt_at(until);
  inquiry.add_faults(trace.blockers, trace.blocked_at);
  add_progress(inquiry, request, until);
  std::string more =
      trace.blockers.empty() ? explain_earlier_obstacle(inquiry, request, until) : "";
  inquiry.add_wait(trace.deciding_step != 0 ? trace.deciding_step : trace.blocked_at, trace.cause,
                   {"request-trace", attempt == nullptr ? 0 : attempt->member});
  if (with_effect && (more.empty() || trace.effect == trace::WriteEffect::Taken)) more = trace.note;
  return trace.cause + date_of_cause(inquiry, trace) + (more.empty() ? "" : " " + more);
}

// -- successes

// The write that gave the first key of a false compare its state, as a sentence after a space.
std::string explain_compared_keys(Inquiry& inquiry, const rpc::TxnRequest& txn,
                                  const WriteOrigin& applied) {
  const server::VolatileState* memory =
      sim::find_running(inquiry.world_at(applied.step - 1), applied.member);
  if (memory == nullptr) return {};
  for (const rpc::Compare& compare : txn.compare) {
    const mvcc::KeyIndex* index = memory->store.index().find_key(compare.key);
    if (index == nullptr || narration::compares_hold(*memory, {compare})) continue;
    const WriteOrigin origin = origin_of_revision(inquiry, index->modified().main);
    add_request_link(inquiry, origin);
    inquiry.add_narrated(LinkRole::Spread, origin.step);
    return text(" {} was last changed by {}.", narration::shown_key(compare.key),
                origin_text(inquiry, origin));
  }
  return {};
}

bool has_revision_filter(const rpc::RangeRequest& get) {
  return get.min_mod_revision != 0 || get.max_mod_revision != 0 || get.min_create_revision != 0 ||
         get.max_create_revision != 0;
}

// What a get of a range or of an old revision leaves out.
std::string explain_selection(const rpc::RangeRequest& get, const server::VolatileState& memory) {
  const std::int64_t revision = get.revision > 0 ? get.revision : memory.store.current_revision();
  const std::string name = narration::shown_key(get.key);
  if (get.range_end.empty() && !has_revision_filter(get)) {
    const auto kv = key_on(memory, get.key, revision);
    const std::string fact = kv ? text("its last change by then was revision {}", kv->mod_revision)
                                : "it did not exist then";
    return text("The get reads {} as of revision {}, and {}.", name, revision, fact);
  }
  std::uint64_t count = 0;
  for (const auto& [key, index] : memory.store.index().keys()) {
    count +=
        range_covers(get.key, get.range_end, Blob(key.view())) && index.find(revision) ? 1U : 0U;
  }
  const std::string fact =
      text("At revision {}, the range {} has {}", revision,
           narration::describe_range(get.key, get.range_end), count_text(count, "key"));
  if (has_revision_filter(get))
    return fact + ". A revision filter leaves keys out of the response, but not out of its count.";
  if (get.limit > 0 && std::cmp_less(get.limit, count))
    return text("{}, and --limit returns only {} of them.", fact, get.limit);
  if (!key_on(memory, get.range_end, revision)) return fact + ".";
  return text("{}. A range excludes its end, {}.", fact, narration::shown_key(get.range_end));
}

// If deletions have left the range of a get empty, the key that went last. Otherwise it is empty.
Blob last_deleted_in(const rpc::RangeRequest& get, const server::VolatileState& memory) {
  Blob out;
  std::int64_t latest = 0;
  for (const auto& [key, index] : memory.store.index().keys()) {
    if (!range_covers(get.key, get.range_end, Blob(key.view()))) continue;
    if (index.is_alive() || get.revision > 0) return {};
    if (index.modified().main > latest) out = Blob(key.view());
    latest = std::max(latest, index.modified().main);
  }
  return out;
}

std::string explain_read(Inquiry& inquiry, const FollowedRequest& followed,
                         const FoundCall& missed) {
  const TracedRequest& request = followed.request;
  const trace::RpcAttempt& attempt = *request.attempt_at(request.last_step);
  const trace::Milestone* served = attempt.find(TraceStage::Checked, request.last_step);
  if (served == nullptr) return followed.trace.cause;
  inquiry.add_rule(served->step, followed.trace.cause, {"revisions", served->member});
  const auto& range = get<rpc::RangeRequest>(request.request);
  if (!missed) {
    std::string sentence;
    Blob key = range.key;
    if (range.revision > 0 || !range.range_end.empty() || has_revision_filter(range)) {
      const server::VolatileState& memory =
          inquiry.world_at(served->step - 1).member(served->member).running();
      key = last_deleted_in(range, memory);
      sentence = explain_selection(range, memory);
      if (key.empty()) return sentence;
      sentence += " ";
    }
    // The user asks about the value, which the read only reported.
    inquiry.move_to(served->step - 1);
    sentence += explain_key(inquiry, served->member, key, UserExpects::Unsaid);
    inquiry.move_to(request.last_step);
    return sentence;
  }
  add_request_link(inquiry, origin_of_revision(inquiry, acknowledged_revision(*missed.call)));
  const std::optional<sim::Recovery>& recovery = inquiry.world().recovery();
  if (recovery && recovery->time >= *missed.call->returned && !range.serializable) {
    return recovery->forced_member == 0
               ? "The cluster was restored from a snapshot that is older than the last write."
               : text("The cluster was recreated from n{}, which did not have the last write.",
                      recovery->forced_member);
  }
  const std::string lag = explain_lag(inquiry, served->member, served->step - 1);
  return lag.empty() ? text("{} {}", followed.trace.cause, kRacingRead)
                     : text("{} n{} was behind: {}.", followed.trace.cause, served->member, lag);
}

// A renewal that succeeds is easily taken for a sign that the lease's keys still exist.
std::string explain_renewal(Inquiry& inquiry, LeaseId id) {
  const server::VolatileState* memory = sim::find_furthest(inquiry.world());
  const FoundCall put = last_success(inquiry.world(), [&](const rpc::Request& request) {
    const auto* one = get_if<rpc::PutRequest>(&request);
    return one != nullptr && one->lease == id && memory != nullptr &&
           memory->lessor.lease_of(one->key) != id;
  });
  if (!put) return {};
  return "A renewal only restarts the TTL of a lease that exists, and does not look at its keys. " +
         explain_key(inquiry, furthest_member(inquiry.world()),
                     get<rpc::PutRequest>(put.call->request).key, UserExpects::Unsaid);
}

std::string explain_granted_ttl(Inquiry& inquiry, const client::Call* call) {
  if (call == nullptr) return {};
  const auto* grant =
      get_if<rpc::LeaseGrantResponse>(get_if<rpc::LeaseResponse>(&call->answer->response));
  return grant == nullptr ? "" : explain_raised_ttl(inquiry, grant->id);
}

// The reason for a result that surprises, or nothing.
std::string explain_surprise(Inquiry& inquiry, const FollowedRequest& followed,
                             const client::Call* call) {
  const rpc::Request& request = followed.request.request;
  const std::uint32_t member = followed.request.attempt_at(inquiry.position())->member;
  if (const auto* put = get_if<rpc::PutRequest>(&request))
    return explain_detachment(inquiry, put->key, followed.trace.revision);
  if (followed.trace.txn && !followed.trace.txn->sentence.empty())
    return followed.trace.txn->sentence + " " + followed.trace.cause;
  if (trace::message_in<rpc::LeaseGrantRequest, rpc::LeaseRequest>(request) != nullptr)
    return explain_granted_ttl(inquiry, call);
  if (trace::message_in<rpc::LeaseTimeToLiveRequest, rpc::LeaseRequest>(request) != nullptr ||
      (call != nullptr && has_found_no_lease(*call))) {
    const std::string sentence = explain_lease(inquiry, lease_named_by(request));
    const bool is_unknown = sentence.empty() && call != nullptr && has_found_no_lease(*call);
    return is_unknown ? "etcd answers the same for an ID that it never granted as for a lease that "
                        "has ended. `lease list` prints the IDs."
                      : sentence;
  }
  if (trace::message_in<rpc::LeaseKeepAliveRequest, rpc::LeaseRequest>(request) != nullptr)
    return explain_renewal(inquiry, lease_named_by(request));
  const bool is_about_size =
      trace::message_in<rpc::StatusRequest, rpc::MaintenanceRequest>(request) != nullptr;
  if (is_about_size && member_to_ask(inquiry.world(), member))
    return explain_file_size(inquiry, member);
  if (const auto* erase = get_if<rpc::DeleteRangeRequest>(&request)) {
    if (followed.trace.revision != 0) {
      return followed.trace.cause +
             " A deletion adds tombstones, and frees no space until a compaction.";
    }
    const bool is_single = erase->range_end.empty() && member_to_ask(inquiry.world(), member);
    return is_single ? explain_key(inquiry, member, erase->key, UserExpects::Unsaid) : "";
  }
  if (!holds_alternative<rpc::CompactionRequest>(request)) return {};
  return followed.trace.cause +
         " The members now delete the old records; that frees pages, but never shrinks a file.";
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

void conclude_retry(Inquiry& inquiry, const TracedRequest& request, const TracedRequest& rejected) {
  inquiry.ask(text("Why did \"{}\" need a new token?", request.text), "request " + request.text);
  const std::string sentence = explain_refusal(
      inquiry, {rejected, trace::trace_request(rejected, inquiry.run(), rejected.last_step)});
  inquiry.expect(TokenRejectedOutcome{rejected.error->code}, seconds(1));
  inquiry.conclude(sentence, LinkRole::Outcome, request.last_step,
                   text("After \"{}\" and a new login, c{} receives: {}.", rejected.result,
                        request.client, request.result),
                   {"request-trace"});
}

void conclude_success(Inquiry& inquiry, const FollowedRequest& followed) {
  const TracedRequest& request = followed.request;
  const client::Call* call = find_call(inquiry.world(), request.client, request.call);
  const FoundCall missed = call == nullptr ? FoundCall() : write_missed_by(inquiry.world(), *call);
  const std::string about = "request " + request.text;
  inquiry.ask(text(R"(Why did "{}" answer "{}"?)", request.text, request.result), about);
  if (missed) inquiry.ask(text("Why did \"{}\" return a stale value?", request.text), about);
  const bool has_failed = request.outcome == RequestOutcome::CompareFailed;
  const bool is_gone = call != nullptr && has_found_no_lease(*call);
  if (!missed && !has_failed && !is_gone) {
    if (const auto rejected = before_retry(request, call))
      return conclude_retry(inquiry, request, *rejected);
    if (request.ended - request.began >= result::kNotableDelay.value())
      return conclude_delay(inquiry, request);
  }
  std::string sentence;
  if (holds_alternative<rpc::RangeRequest>(request.request)) {
    sentence = explain_read(inquiry, followed, missed);
  } else if (has_failed && followed.trace.deciding_step != 0) {
    inquiry.ask(text("Why did the compare of \"{}\" fail?", request.text), about);
    const WriteOrigin applied = origin_of_step(inquiry, followed.trace.deciding_step);
    inquiry.add_rule(applied.step, followed.trace.cause, {"transaction", applied.member});
    sentence = followed.trace.cause +
               explain_compared_keys(inquiry, get<rpc::TxnRequest>(request.request), applied);
  } else {
    sentence = explain_surprise(inquiry, followed, call);
    if (sentence.empty() && followed.trace.permissions && !request.user.empty())
      sentence = followed.trace.cause + " " + followed.trace.permissions->sentence;
    add_progress(inquiry, request, request.last_step);
  }
  inquiry.conclude(sentence.empty() ? followed.trace.cause : sentence,
                   missed ? LinkRole::Harm : LinkRole::Outcome, request.last_step,
                   text("c{} receives: {}.", request.client, request.result), {"request-trace"});
}

bool is_timeout_error(Errc code) {
  return code == Errc::Timeout || code == Errc::TimeoutLeaderFail ||
         code == Errc::TimeoutConnectionLost || code == Errc::TimeoutWaitApplied ||
         code == Errc::LeaderTransferTimeout;
}

// A sentence before a space, if the call ended at a deadline that the user chose.
std::string deadline_text(const TracedRequest& request, const client::Call* call) {
  if (call == nullptr || !call->returned || *call->returned < call->deadline ||
      !call->line.contains(" --command-timeout"))
    return {};
  return text("c{} gave up at its own deadline of {}. ", request.client,
              narration::time_text(Nanos(call->deadline - call->invoked)));
}

// Says so if a put took effect only after a later write of its key had.
void note_late_write(Inquiry& inquiry, const FollowedRequest& followed) {
  const auto* put = get_if<rpc::PutRequest>(&followed.request.request);
  if (put == nullptr || followed.trace.outcome != RequestOutcome::TimedOut) return;
  const FoundCall later = last_call(inquiry.run().world(), [&](const client::Call& call) {
    const std::int64_t revision = acknowledged_revision(call);
    return call.invoked >= followed.request.ended && revision != 0 &&
           revision < followed.trace.revision && writes_into(call.request, put->key, {});
  });
  if (!later) return;
  inquiry.note_cause(FoundCause::LateWrite);
  inquiry.add_consequence(text(
      "It overwrote {}, which was sent later. Only a transaction with a compare rules that out.",
      add_call_link(inquiry, later, LinkRole::Setup)));
}

void conclude_failure(Inquiry& inquiry, const FollowedRequest& followed) {
  const TracedRequest& request = followed.request;
  const bool is_waiting = followed.trace.outcome == RequestOutcome::Waiting;
  const bool is_error = followed.trace.outcome == RequestOutcome::Error;
  std::string question = text("Why is \"{}\" still waiting?", request.text);
  if (!is_waiting) {
    question = is_timeout_error(request.error->code)
                   ? text("Why did \"{}\" time out?", request.text)
                   : text(R"(Why did "{}" fail with "{}"?)", request.text, request.result);
  }
  inquiry.ask(question, "request " + request.text);
  const client::Call* call = find_call(inquiry.world(), request.client, request.call);
  const std::string sentence = deadline_text(request, call) + explain_failure(inquiry, followed);
  // The short answer may have had no room for the write's fate.
  const std::string& note = followed.trace.note;
  const std::string fate = is_error || note.empty() || sentence.ends_with(note) ? "" : " " + note;
  note_late_write(inquiry, followed);
  inquiry.conclude(sentence, is_waiting ? LinkRole::Outcome : LinkRole::Harm,
                   is_waiting ? inquiry.position() : request.last_step,
                   is_waiting
                       ? text("c{} has no response yet.", request.client)
                       : text("c{}'s request fails: {}.{}", request.client, request.result, fate),
                   {"request-trace"});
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

Result<void> answer_request(Inquiry& inquiry, const RequestTopic& topic, bool asks_for_time) {
  const auto followed = follow_request(inquiry, topic, inquiry.position());
  if (!followed) {
    return fail(Errc::NotFound,
                text("c{} has made no call {} up to this step; `events request` lists the requests",
                     topic.client, topic.call));
  }
  inquiry.expect_result(topic);
  const RequestOutcome outcome = followed->trace.outcome;
  if (outcome != RequestOutcome::Waiting) inquiry.move_to(followed->request.last_step);
  add_sending(inquiry, followed->request);
  for (const trace::KeyRange& range : followed->request.keys) inquiry.involve(range.key);
  const bool has_succeeded =
      outcome == RequestOutcome::Ok || outcome == RequestOutcome::CompareFailed;
  if (asks_for_time && (has_succeeded || outcome == RequestOutcome::Error)) {
    conclude_delay(inquiry, followed->request);
  } else if (has_succeeded) {
    if (outcome == RequestOutcome::Ok && topic.expected == UserExpects::Present)
      inquiry.correct_user("The request succeeded.");
    conclude_success(inquiry, *followed);
  } else {
    conclude_failure(inquiry, *followed);
  }
  return {};
}

}  // namespace

std::optional<FollowedRequest> follow_request(Inquiry& inquiry, const RequestTopic& topic,
                                              std::size_t until) {
  return follow_from(inquiry, inquiry.step_of_call(topic.client, topic.call, until), topic, false,
                     until);
}

std::optional<FollowedRequest> follow_request(Inquiry& inquiry, const WatchTopic& topic,
                                              std::size_t until) {
  const auto exists = [&](const sim::World& world) {
    return find_watch(world, topic.client, topic.watch) != nullptr;
  };
  std::size_t step = topic.created <= until ? topic.created : 0;
  if (exists(inquiry.world_at(until))) step = inquiry.since(until, exists);
  return follow_from(inquiry, step, {topic.client, topic.watch}, true, until);
}

std::optional<FollowedRequest> follow_failure(Inquiry& inquiry, const FoundCall& call) {
  if (!call || (call.call->answer && !call.call->answer->error)) return std::nullopt;
  auto out = follow_request(inquiry, RequestTopic{call.client, call.number}, inquiry.position());
  if (out && out->trace.effect == trace::WriteEffect::Taken) return std::nullopt;
  return out;
}

void add_sending(Inquiry& inquiry, const TracedRequest& request) {
  inquiry.add(LinkRole::Setup, request.first_step,
              text("c{} sends \"{}\".", request.client, request.text), {"request-trace"});
}

std::string explain_failure(Inquiry& inquiry, const FollowedRequest& followed, bool with_effect) {
  add_sending(inquiry, followed.request);
  const trace::RequestTrace& trace = followed.trace;
  if (trace.outcome != RequestOutcome::Error || !trace.blockers.empty())
    return explain_no_response(inquiry, followed, with_effect);
  const std::string refusal = explain_refusal(inquiry, followed);
  // A member can refuse what the others apply, and a put that overruns the quota is still applied.
  return trace.effect == trace::WriteEffect::Taken && !trace.note.empty()
             ? refusal + " " + trace.note
             : refusal;
}

Result<void> ask_about(Inquiry& inquiry, const RequestTopic& topic) {
  // What became of a grant is what became of its lease.
  const LeaseTopic lost{
      lease_lost_by(inquiry.world(), find_call(inquiry.world(), topic.client, topic.call))};
  if (lost.id != LeaseId(0) && topic.expected == UserExpects::Unsaid && ask_about(inquiry, lost)) {
    inquiry.topic() = lost;
    inquiry.expect_result(topic);
    return {};
  }
  return answer_request(inquiry, topic, false);
}

Result<void> ask_about(Inquiry& inquiry, const SlowRequestTopic& topic) {
  if (ask_about_lock_wait(inquiry, topic.request)) return {};
  return answer_request(inquiry, topic.request, true);
}

}  // namespace orrery::explain
