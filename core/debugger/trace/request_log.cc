#include "trace/request_log.h"

#include <algorithm>
#include <ranges>

#include "narration/key_and_entry_format.h"
#include "trace/request_text.h"
#include "trace/step_subject.h"

namespace orrery::trace {
namespace {

void rewind_lease(LeaseHistory& lease, std::size_t position) {
  std::erase_if(lease.renewals, [&](const auto& one) { return one.step > position; });
  if (lease.ended_step <= position) return;
  lease.ended_step = 0;
  lease.revocation = 0;
  lease.has_expired = false;
  lease.deleted_keys = 0;
  lease.revision = 0;
}

template <class Links>
RequestNumber request_in(const Links& links, const typename Links::key_type& key) {
  const auto found = links.find(key);
  return found == links.end() ? 0 : found->second.request;
}

}  // namespace

const LeaseHistory::Renewal* LeaseHistory::last_renewal(std::size_t position) const {
  const auto next = std::ranges::upper_bound(renewals, position, {}, &Renewal::step);
  return next == renewals.begin() ? nullptr : &*std::prev(next);
}

RequestNumber RequestLog::observe(const narration::StepScene& scene, std::size_t step) {
  step_ = step;
  now_ = scene.after.now();
  const StepSubject subject = subject_of(scene.before, scene.action);
  concerned_ = subject.has_entry() ? of_entry(subject.entry.index, subject.entry.term)
                                   : of_call(subject.client, subject.call);
  if (concerned_ == 0 && subject.watcher) {
    concerned_ = request_in(
        watchers_,
        key_on(scene.before, subject.member, subject.watcher->stream.value(), subject.watcher->id));
  }
  if (scene.client != 0) observe_client(scene);
  if (scene.was != nullptr) observe_member(scene);
  return concerned_;
}

void RequestLog::forget_after(std::size_t position, const sim::World& world) {
  requests_.resize(count(position));
  for (TracedRequest& request : requests_) request.forget_after(position);
  const auto forget = [&](auto&... links) {
    (std::erase_if(links, [&](const auto& row) { return row.second.step > position; }), ...);
  };
  forget(calls_, watches_, streams_, handlers_, watchers_, proposals_, entries_, revisions_);
  std::erase_if(leases_, [&](const LeaseHistory& one) { return one.granted_step > position; });
  lease_places_.clear();
  for (std::size_t i = 0; i < leases_.size(); ++i) {
    rewind_lease(leases_[i], position);
    lease_places_[leases_[i].id] = i;
  }
  lease_names_ = LeaseNames(world);
}

std::size_t RequestLog::count(std::size_t position) const {
  const auto next = std::ranges::upper_bound(requests_, position, {}, &TracedRequest::first_step);
  return static_cast<std::size_t>(next - requests_.begin());
}

RequestNumber RequestLog::of_call(std::uint32_t client, std::uint64_t call) const {
  return request_in(calls_, {client, call});
}

RequestNumber RequestLog::of_watch(std::uint32_t client, std::uint64_t watch) const {
  return request_in(watches_, {client, watch});
}

RequestNumber RequestLog::of_entry(Index index, Term term) const {
  return request_in(entries_, {index, term});
}

RequestNumber RequestLog::of_revision(std::int64_t revision) const {
  return request_in(revisions_, revision);
}

TracedRequest& RequestLog::begin_request(std::uint32_t client, std::uint64_t call,
                                         const rpc::Request& request) {
  TracedRequest& out = requests_.emplace_back();
  out.no = static_cast<RequestNumber>(requests_.size());
  out.client = client;
  out.call = call;
  out.request = request;
  out.keys = keys_in(request);
  out.first_step = step_;
  out.began = now_;
  if (concerned_ == 0) concerned_ = out.no;
  return out;
}

RequestLog::Link RequestLog::begin_attempt(RequestNumber no, std::uint32_t member,
                                           std::string aside) {
  std::vector<RpcAttempt>& attempts = edit(no).attempts;
  attempts.push_back(
      {.member = member, .step = step_, .when = now_, .aside = std::move(aside), .milestones = {}});
  if (concerned_ == 0) concerned_ = no;
  return {.request = no, .attempt = attempts.size() - 1, .step = step_};
}

void RequestLog::mark(const Link& link, TraceStage stage, std::uint32_t member, std::int64_t number,
                      std::uint64_t detail) {
  attempt_of(link).milestones.push_back({.stage = stage,
                                         .member = member,
                                         .step = step_,
                                         .when = now_,
                                         .number = number,
                                         .detail = detail,
                                         .handler = link.handler});
  if (concerned_ == 0) concerned_ = link.request;
}

void RequestLog::end_request(RequestNumber no, const std::optional<Error>& error,
                             const rpc::Response& response) {
  TracedRequest& request = edit(no);
  request.last_step = step_;
  request.ended = now_;
  request.error = error;
  if (concerned_ == 0) concerned_ = no;
  if (error) {
    request.outcome =
        leaves_outcome_open(error->code) ? RequestOutcome::TimedOut : RequestOutcome::Error;
    request.result = narration::describe_error(*error);
    return;
  }
  const auto* txn = get_if<rpc::TxnResponse>(&response);
  request.outcome =
      txn != nullptr && !txn->succeeded ? RequestOutcome::CompareFailed : RequestOutcome::Ok;
  request.result =
      request.is_watch ? "canceled" : result_text(request.request, response, lease_names_);
  const rpc::ResponseHeader* header = rpc::header_of(response);
  request.revision = header == nullptr ? 0 : header->revision;
}

// A member numbers its handlers and streams from 1 again whenever it starts.
RequestLog::MemberKey RequestLog::key_on(const sim::World& world, std::uint32_t member,
                                         std::uint64_t no, std::int64_t watcher) {
  return {member, world.member(member).restarts() + world.member(member).installs(), no, watcher};
}

std::int64_t RequestLog::code_of(const std::optional<Error>& error) {
  return error ? static_cast<std::int64_t>(error->code) : -1;
}

}  // namespace orrery::trace
