#include "replay/symptoms.h"

#include <algorithm>
#include <array>
#include <utility>

#include "sim/invariants/service_invariants.h"
#include "sim/world_lookups.h"
#include "why/question/lock_wait.h"
#include "why/question/world_facts.h"

namespace orrery::explain {
namespace {

constexpr auto kErrorSymptoms = std::to_array<std::pair<Errc, SymptomKind>>({
    {Errc::Compacted, SymptomKind::Compacted},
    {Errc::FutureRev, SymptomKind::StaleRead},
    {Errc::InvalidAuthToken, SymptomKind::RejectedToken},
    {Errc::NoSpace, SymptomKind::NoSpace},
    {Errc::RequestTooLarge, SymptomKind::RequestTooLarge},
    {Errc::TooManyOps, SymptomKind::TooManyOperations},
    {Errc::TooManyLearners, SymptomKind::TooManyLearners},
    {Errc::UnhealthyCluster, SymptomKind::UnhealthyCluster},
    {Errc::NotEnoughStarted, SymptomKind::UnhealthyCluster},
    {Errc::PermissionDenied, SymptomKind::DeniedKey},
    {Errc::NoLeader, SymptomKind::PassingError},
    {Errc::LeaderChanged, SymptomKind::PassingError},
    {Errc::ProposalDropped, SymptomKind::PassingError},
    {Errc::NoLeader, SymptomKind::LostLeader},
    {Errc::LeaderChanged, SymptomKind::LostLeader},
});

void add_lease_symptom(Symptoms& out, const sim::World& world, LeaseId id) {
  if (id == LeaseId(0) || !is_lease_gone(world, id)) return;
  out.add(SymptomKind::LostLease);
  out.lease = id;
}

void add_wait_symptoms(Symptoms& out) {
  out.add(SymptomKind::LostLeader);
  out.add(SymptomKind::SlowFailover);
  out.add(SymptomKind::NoQuorum);
}

void add_error_symptoms(Symptoms& out, const client::Call& call) {
  out.member = call.via;
  out.since = call.invoked;
  if (call.answer && is_unanswered(call)) out.add(SymptomKind::PassingError);
  if (is_unanswered(call)) return add_wait_symptoms(out);
  for (const auto& [code, symptom] : kErrorSymptoms) {
    if (call.answer->error && call.answer->error->code == code) out.add(symptom);
    if (std::ranges::count(call.auth.rejections, code, &Error::code) > 0) out.add(symptom);
  }
}

// A key is not as expected if its last write failed, or if its lease has ended.
void add_key_symptoms(Symptoms& out, const sim::World& world, const Blob& key, const Blob& end) {
  const FoundCall write = last_call(
      world, [&](const client::Call& call) { return writes_into(call.request, key, end); });
  if (!write) return;
  add_error_symptoms(out, *write.call);
  // A retry would repeat the request in the question, which is not the one that failed.
  out.remove(SymptomKind::PassingError);
  add_lease_symptom(out, world, lease_named_by(write.call->request));
  const client::Program* program =
      sim::find_client(world, write.client)->programs().find(write.call->program);
  if (const auto* hold = program == nullptr ? nullptr : get_if<client::LockHold>(&program->work))
    add_lease_symptom(out, world, hold->lease);
}

void add_call_symptoms(Symptoms& out, const result::ClientResult& got, const sim::World& world) {
  const client::Call* call = call_with(out, world);
  if (call == nullptr) return;
  add_error_symptoms(out, *call);
  if (got.kind == result::ClientResult::Kind::Stale) return out.add(SymptomKind::StaleRead);
  if (is_unanswered(*call) || got.latency >= result::kNotableDelay) {
    add_wait_symptoms(out);
    return out.add(SymptomKind::UnansweredCall);
  }
  const bool has_no_lease = call->answer->error ? call->answer->error->code == Errc::LeaseNotFound
                                                : has_found_no_lease(*call);
  if (has_no_lease) add_lease_symptom(out, world, lease_named_by(call->request));
  const auto* get = get_if<rpc::RangeRequest>(&call->request);
  const auto* found = get_if<rpc::RangeResponse>(&call->answer->response);
  if (get != nullptr && !call->answer->error && found != nullptr && found->count == 0)
    add_key_symptoms(out, world, get->key, get->range_end);
}

void add_watch_symptoms(Symptoms& out, const WhyQuestion& question, const sim::World& world) {
  const client::Watch* watch = watch_with(out, world);
  if (watch == nullptr) return;
  out.member = watch->via;
  if (holds_alternative<PreviousValueTopic>(question.topic))
    return out.add(watch->request.prev_kv ? SymptomKind::Compacted : SymptomKind::NoPreviousValue);
  if (watch->state != client::Watch::State::Canceled) {
    const auto missing = first_missing_event(world, *watch);
    if (missing && !is_on_its_way(world, out.client, out.watch, *missing))
      out.add(SymptomKind::SilentWatch);
    return;
  }
  if (watch->responses.empty()) return;
  const rpc::WatchResponse& last = watch->responses.back();
  if (last.compact_revision > 0) out.add(SymptomKind::Compacted);
  if (last.compact_revision > 0 && watch->resumed > 0) out.add(SymptomKind::ResumedTooLate);
  if (last.cancel_reason.ends_with(wire_text(Errc::InvalidAuthToken)))
    out.add(SymptomKind::RejectedToken);
}

// A condition can be about anything, so every recent trouble is suspect.
void add_run_symptoms(Symptoms& out, const sim::World& world) {
  const FoundCall failed =
      last_call(world, [](const client::Call& call) { return !call.answer || call.answer->error; });
  if (failed) add_error_symptoms(out, *failed.call);
  const FoundCall leased = last_call(world, [&](const client::Call& call) {
    const LeaseId id = lease_named_by(call.request);
    return id != LeaseId(0) && is_lease_gone(world, id);
  });
  if (leased) add_lease_symptom(out, world, lease_named_by(leased.call->request));
  out.since = Nanos(0);
  add_wait_symptoms(out);
}

// The leases in question are those that the untested answer has come across.
void add_symptoms_of_leases(Symptoms& out, const WhyQuestion& question,
                            const result::ClientResult& got, const sim::World& world) {
  // In a shorter wait, not even the shortest TTL would have ended.
  constexpr Nanos kLongWait = seconds(5);
  const std::vector<LeaseId>& leases = question.involved.leases;
  const auto contender = got.work.kind == result::StartedWork::Kind::Program
                             ? contender_named(world, got.work.name)
                             : std::nullopt;
  if (got.kind == result::ClientResult::Kind::LeaseLost && (contender || !leases.empty())) {
    out.add(SymptomKind::LostLease);
    out.lease = contender ? contender->hold->lease : leases.front();
    return;
  }
  for (const LeaseId id : leases) {
    if (out.lease == LeaseId(0) && !invariants::was_revoked_by_a_client(world, id))
      add_lease_symptom(out, world, id);
  }
  const auto wait = contender && contender->waits() ? contender->wait() : std::nullopt;
  if (wait && wait->length(world.now()) >= kLongWait && !leases.empty() &&
      out.lease == LeaseId(0)) {
    out.add(SymptomKind::LongLockWait);
    out.lease = leases.front();
  }
}

void add_cluster_symptoms(Symptoms& out, const WhyOutcome& outcome, const sim::World& world) {
  if (const auto* key = get_if<KeyStateOutcome>(&outcome))
    add_key_symptoms(out, world, Blob(key->key), {});
  // At that step, only the first member has revoked it.
  if (const auto* lease = get_if<LeaseGoneOutcome>(&outcome)) {
    out.add(SymptomKind::LostLease);
    out.lease = lease->id;
  }
  if (const auto* wait = get_if<LockWaitOutcome>(&outcome)) {
    out.add(SymptomKind::LongLockWait);
    out.lease = wait->holder;
  }
  if (holds_alternative<SnapshotSentOutcome>(outcome)) out.add(SymptomKind::SnapshotSent);
  if (holds_alternative<LeaderChangedOutcome>(outcome) ||
      holds_alternative<NotLeaderOutcome>(outcome))
    out.add(SymptomKind::LostLeader);
  if (holds_alternative<NoLeaderOutcome>(outcome)) add_wait_symptoms(out);
  if (holds_alternative<LeaderStayedOutcome>(outcome)) out.add(SymptomKind::SlowFailover);
  if (holds_alternative<ConditionFalseOutcome>(outcome)) add_run_symptoms(out, world);
}

}  // namespace

Symptoms symptoms_of(const WhyQuestion& question, const sim::World& world) {
  Symptoms out;
  if (holds_alternative<NoOutcome>(question.outcome) ||
      holds_alternative<AllowedRequestTopic>(question.topic))
    return out;
  const auto* outcome = get_if<ResultOutcome>(&question.outcome);
  const result::ClientResult got = outcome != nullptr ? outcome->result : result::ClientResult();
  if (const RequestTopic* request = request_in(question.topic)) {
    out = {.client = request->client, .call = request->call};
    add_call_symptoms(out, got, world);
  } else if (const WatchTopic* watch = watch_in(question.topic)) {
    out = {.client = watch->client, .watch = watch->watch};
    add_watch_symptoms(out, question, world);
  }
  if (outcome != nullptr) add_symptoms_of_leases(out, question, got, world);
  add_cluster_symptoms(out, question.outcome, world);
  return out;
}

const client::Call* call_with(const Symptoms& symptoms, const sim::World& world) {
  const client::Client* owner = sim::find_client(world, symptoms.client);
  return owner == nullptr ? nullptr : owner->calls().find(symptoms.call);
}

const client::Watch* watch_with(const Symptoms& symptoms, const sim::World& world) {
  const client::Client* owner = sim::find_client(world, symptoms.client);
  return owner == nullptr ? nullptr : owner->watches().find(symptoms.watch);
}

bool is_lease_gone(const sim::World& world, LeaseId id) {
  const server::VolatileState* memory = sim::find_furthest(world);
  return memory != nullptr && memory->lessor.find(id) == nullptr;
}

}  // namespace orrery::explain
