#include "explain/symptoms.h"

#include <algorithm>
#include <array>
#include <utility>

#include "explain/question/world_facts.h"
#include "sim/world_lookups.h"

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

LeaseId lease_needed_by(const rpc::Request& request) {
  if (const auto* put = get_if<rpc::PutRequest>(&request)) return put->lease;
  const auto* lease = get_if<rpc::LeaseRequest>(&request);
  if (const auto* one = get_if<rpc::LeaseKeepAliveRequest>(lease)) return one->id;
  if (const auto* one = get_if<rpc::LeaseRevokeRequest>(lease)) return one->id;
  const auto* one = get_if<rpc::LeaseTimeToLiveRequest>(lease);
  return one == nullptr ? LeaseId(0) : one->id;
}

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
    if (std::ranges::count(call.token_rejections, code, &Error::code) > 0) out.add(symptom);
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
  add_lease_symptom(out, world, lease_needed_by(write.call->request));
  const client::Program* program =
      sim::find_client(world, write.client)->programs().find(write.call->program);
  if (const auto* hold = program == nullptr ? nullptr : get_if<client::LockHold>(&program->work))
    add_lease_symptom(out, world, hold->lease);
}

void add_call_symptoms(Symptoms& out, const WhyOutcome& outcome, const sim::World& world) {
  const client::Call* call = call_with(out, world);
  if (call == nullptr) return;
  add_error_symptoms(out, *call);
  if (holds_alternative<StaleReadOutcome>(outcome)) return out.add(SymptomKind::StaleRead);
  if (is_unanswered(*call) || holds_alternative<CallSlowOutcome>(outcome)) {
    add_wait_symptoms(out);
    return out.add(SymptomKind::UnansweredCall);
  }
  const bool has_no_lease = call->answer->error
                                ? call->answer->error->code == Errc::LeaseNotFound
                                : result_summary(*call).kind == ResultSummary::Kind::LeaseGone;
  if (has_no_lease) add_lease_symptom(out, world, lease_needed_by(call->request));
  const auto* get = get_if<rpc::RangeRequest>(&call->request);
  const auto* found = get_if<rpc::RangeResponse>(&call->answer->response);
  if (get != nullptr && !call->answer->error && found != nullptr && found->count == 0)
    add_key_symptoms(out, world, get->key, get->range_end);
}

void add_watch_symptoms(Symptoms& out, const WhyOutcome& outcome, const sim::World& world) {
  const client::Watch* watch = watch_with(out, world);
  if (watch == nullptr) return;
  out.member = watch->via;
  if (holds_alternative<PreviousValueMissingOutcome>(outcome))
    return out.add(watch->request.prev_kv ? SymptomKind::Compacted : SymptomKind::NoPreviousValue);
  if (watch->state != client::Watch::State::Canceled) {
    if (holds_alternative<EventMissingOutcome>(outcome)) out.add(SymptomKind::SilentWatch);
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
    const LeaseId id = lease_needed_by(call.request);
    return id != LeaseId(0) && is_lease_gone(world, id);
  });
  if (leased) add_lease_symptom(out, world, lease_needed_by(leased.call->request));
  out.since = Nanos(0);
  add_wait_symptoms(out);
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
  if (const auto* holders = get_if<TwoHoldersOutcome>(&outcome)) {
    add_lease_symptom(out, world, holders->lease);
    out.second_holder = holders->second;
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
      holds_alternative<CallAllowedOutcome>(question.outcome))
    return out;
  if (const RequestTopic* request = request_in(question.topic)) {
    out = {.client = request->client, .call = request->call};
    add_call_symptoms(out, question.outcome, world);
  } else if (const WatchTopic* watch = watch_in(question.topic)) {
    out = {.client = watch->client, .watch = watch->watch};
    add_watch_symptoms(out, question.outcome, world);
  }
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
