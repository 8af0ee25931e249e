// Follows calls on the members: through a handler, the read lane, the Raft log and the apply lane.
#include <algorithm>
#include <ranges>

#include "base/text.h"
#include "narration/entry_durability.h"
#include "narration/sentence_conditions.h"
#include "trace/decision.h"
#include "trace/request_log.h"
#include "trace/request_text.h"
#include "trace/store_changes.h"

namespace orrery::trace {
namespace {

using server::HandlerLane;
using server::LaneKind;

std::int64_t as_number(Index index) {
  return static_cast<std::int64_t>(index.value());
}

std::int64_t leader_known_to(const narration::StepScene& scene) {
  return scene.after.number_of(scene.is->raft.leader());
}

// The number of the last message from a member to a caller.
std::uint64_t last_sent(const sim::World& world, std::uint32_t member, const server::Address& to) {
  const sim::ChannelState* channel = world.network().channels().find(
      sim::ChannelId{server::member_address(member), to, server::Channel::Calls});
  return channel == nullptr ? 0 : channel->sent;
}

}  // namespace

void RequestLog::observe_member(const Scene& scene) {
  const bool is_same_process = scene.is != nullptr && key_on(scene.before, scene.member, 0) ==
                                                          key_on(scene.after, scene.member, 0);
  if (!is_same_process) return observe_crash(scene);
  // The apply lane and the read lane come first, because they decide what they hand to a handler.
  observe_apply(scene);
  observe_read_lane(scene);
  difference(scene.was->handlers, scene.is->handlers,
             [&](std::uint64_t no, const HandlerLane* was, const HandlerLane* is) {
               if (was == nullptr) return observe_new_handler(scene, no, *is);
               const auto known = handlers_.find(key_on(scene.before, scene.member, no));
               if (known == handlers_.end()) return;
               if (is == nullptr) return observe_handler_end(scene, known->second, *was);
               observe_handler(scene, known->second, *was, *is);
             });
  observe_log(scene);
  observe_commit(scene);
  observe_leases(scene);
  observe_watchers(scene);
}

void RequestLog::observe_crash(const Scene& scene) {
  const auto crashed = [&](Link link) {
    link.handler = 0;  // one milestone ends all handlers
    const Milestone* known = attempt_of(link).find_last(TraceStage::Crashed, step_, scene.member);
    if (known == nullptr || known->step != step_) mark(link, TraceStage::Crashed, scene.member);
  };
  for (const auto& [no, handler] : scene.was->handlers) {
    const auto known = handlers_.find(key_on(scene.before, scene.member, no));
    if (known == handlers_.end()) continue;
    crashed(known->second);
    if (handler.is_own()) end_request(known->second.request, fail(Errc::Stopped).error(), {});
  }
  for (const auto& [watcher_key, watcher] : scene.was->watches.watchers()) {
    const auto known = watchers_.find(
        key_on(scene.before, scene.member, watcher_key.stream.value(), watcher_key.id));
    if (known != watchers_.end()) crashed(known->second);
  }
  // A follower may apply an entry before it has synced it.
  const raft::Log& log = scene.was->raft.log();
  const Index done = std::min(scene.was->applied, narration::end_on_disk(*scene.was));
  for (auto at = entries_.lower_bound({done + 1, Term(0)}); at != entries_.end(); ++at) {
    if (log.has({at->first.second, at->first.first})) crashed(at->second);
  }
}

void RequestLog::observe_new_handler(const Scene& scene, std::uint64_t no, const HandlerLane& is) {
  const MemberKey key = key_on(scene.after, scene.member, no);
  handlers_.erase(key);
  Link link;
  if (is.is_own()) {
    const auto* revoke = message_in<rpc::LeaseRevokeRequest, rpc::LeaseRequest>(is.request);
    if (revoke == nullptr) return;
    TracedRequest& begun = begin_request(0, no, is.request);
    begun.text = text("lease {} expires", lease_names_.name_of(revoke->id));
    link = begin_attempt(begun.no, scene.member);
  } else if (is.client.kind == server::Address::Kind::Member) {
    // A forwarded call has the number of the handler that forwards it.
    if (is.client.no > scene.before.member_count()) return;
    const auto origin = handlers_.find(key_on(scene.before, is.client.no, is.call));
    if (origin == handlers_.end()) return;
    link = origin->second;
  } else {
    link.request = of_call(is.client.no, is.call);
    if (link.request == 0) return;
    const TracedRequest& request = at(link.request);
    const auto newest_first = request.attempts | std::views::reverse;
    const auto sent = std::ranges::find_if(newest_first, [&](const RpcAttempt& one) {
      return one.member == scene.member && one.find(TraceStage::Received, step_) == nullptr;
    });
    if (sent != newest_first.end()) {
      link.attempt = static_cast<std::size_t>(newest_first.end() - sent) - 1;
    } else {  // the network has duplicated it
      const bool is_aside = is.request != request.request;
      link = begin_attempt(link.request, scene.member,
                           std::string(is_aside ? server::name_of(is.request) : ""));
    }
  }
  link.step = step_;
  link.handler = no;
  handlers_[key] = link;
  mark(link, TraceStage::Received, scene.member);
}

void RequestLog::observe_handler(const Scene& scene, const Link& link, const HandlerLane& was,
                                 const HandlerLane& is) {
  using Phase = server::CallPhase;
  TracedRequest& request = edit(link.request);
  if (request.is_external && request.user.empty() && !is.user.username.empty()) {
    request.user = is.user.username;
    request.user_step = step_;
  }
  const bool has_run =
      scene.on_lane(LaneKind::Handler) && scene.was->handlers.find(scene.lane->no) == &was;
  if (has_run && phase_of(was) == Phase::Serve && !request.keys.empty()) {
    mark(link, TraceStage::Checked, scene.member, auth_revision_of(*scene.was));
  }
  if (has_run && is.error && !was.error)
    mark(link, TraceStage::Refused, scene.member, code_of(is.error));
  if (is.request_id != was.request_id && !is.error) {
    proposals_[is.request_id] = {.request = link.request, .attempt = link.attempt, .step = step_};
    mark(link, TraceStage::Proposed, scene.member, leader_known_to(scene), is.request_id);
  }
  if (phase_of(is) != phase_of(was)) {
    mark(link, TraceStage::Phase, scene.member, static_cast<std::int64_t>(phase_of(is)));
  }
}

void RequestLog::observe_handler_end(const Scene& scene, const Link& link, const HandlerLane& was) {
  const std::uint64_t message = last_sent(scene.after, scene.member, was.client);
  const bool is_sent = message != last_sent(scene.before, scene.member, was.client);
  mark(link, TraceStage::Responded, scene.member, code_of(was.error), is_sent ? message : 0);
  if (was.is_own()) end_request(link.request, was.error, was.response);
}

void RequestLog::observe_read_lane(const Scene& scene) {
  using Phase = server::ReadLane::Phase;
  const server::ReadLane& is = scene.is->read;
  if (is.phase == scene.was->read.phase) return;
  for (const std::uint64_t no : is.round) {
    const auto known = handlers_.find(key_on(scene.before, scene.member, no));
    if (known == handlers_.end()) continue;
    if (is.error) {
      mark(known->second, TraceStage::Refused, scene.member, code_of(is.error));
    } else if (is.phase == Phase::WaitIndex) {
      mark(known->second, TraceStage::ReadIndexSent, scene.member, leader_known_to(scene));
    } else {
      const bool is_applied = is.phase == Phase::Release;
      mark(known->second, is_applied ? TraceStage::ReadIndexApplied : TraceStage::ReadIndexKnown,
           scene.member, as_number(is.index));
    }
  }
}

const RequestLog::Link* RequestLog::link_of(const raftpb::Entry& entry) {
  const std::pair key(entry.index, entry.term);
  if (const auto known = entries_.find(key); known != entries_.end()) return &known->second;
  const auto proposal =
      proposals_.empty() ? proposals_.end() : proposals_.find(request_id_of(entry));
  if (proposal == proposals_.end()) return nullptr;
  Link& out = entries_[key] = proposal->second;
  out.step = step_;
  return &out;
}

void RequestLog::observe_log(const Scene& scene) {
  const auto mark_entry = [&](const raftpb::Entry& entry, TraceStage stage) {
    if (const Link* link = link_of(entry)) mark(*link, stage, scene.member, as_number(entry.index));
  };
  if (narration::has_synced(scene)) {
    for (const raftpb::Entry& entry : narration::ready_of(scene).entries) {
      mark_entry(entry, TraceStage::Synced);
    }
  }
  const raft::Log& was = scene.was->raft.log();
  const raft::Log& is = scene.is->raft.log();
  if (was.last_entry() == is.last_entry()) return;
  const Index first = std::max(was.first_index(), is.first_index());
  Index shared = std::min(was.last_index(), is.last_index());
  while (shared >= first && was.term(shared) != is.term(shared)) --shared;
  for (Index at = std::max(shared + 1, first); at <= was.last_index(); ++at) {
    mark_entry(was.at(at), TraceStage::Overwritten);
  }
  for (Index at = std::max(shared + 1, first); at <= is.last_index(); ++at) {
    mark_entry(is.at(at), TraceStage::Appended);
  }
}

void RequestLog::observe_commit(const Scene& scene) {
  const raft::Raft& raft = scene.is->raft;
  const raft::Log& log = raft.log();
  const Index first = std::max(scene.was->raft.log().committed() + 1, log.first_index());
  for (Index at = first; at <= log.committed(); ++at) {
    const Link* link = link_of(log.at(at));
    if (link == nullptr) continue;
    const std::size_t disks =
        raft.is_leader() ? narration::confirmed_disks(scene.after, *scene.is, {log.at(at).term, at})
                         : 0;
    mark(*link, TraceStage::Committed, scene.member, static_cast<std::int64_t>(disks),
         raft.cluster().voters.ids().size());
  }
}

void RequestLog::observe_apply(const Scene& scene) {
  using Phase = server::ApplyLane::Phase;
  if (!scene.on_lane(LaneKind::Apply)) return;
  const server::ApplyLane& was = scene.was->apply;
  const server::ApplyLane& is = scene.is->apply;
  const raftpb::Entry* entry = narration::current_entry(was);
  // The request ID stays 0 for an entry that a restart replays and the backend already has.
  const bool is_executed = was.phase <= Phase::Applied && is.request_id != 0 &&
                           (was.phase != Phase::Begin || is.phase <= Phase::Applied);
  const Link* link = entry == nullptr ? nullptr : link_of(*entry);
  if (link == nullptr) return;
  if (was.phase == Phase::Applied)
    mark(*link, TraceStage::Applied, scene.member, as_number(entry->index));
  if (!is_executed) return;
  if (RpcAttempt& attempt = attempt_of(*link); attempt.effect_step == 0 && has_changed_state(is))
    attempt.effect_step = step_;
  if (was.phase == Phase::Begin)
    mark(*link, TraceStage::Checked, scene.member, auth_revision_of(*scene.was));
  if (is.error && (was.phase == Phase::Begin || !was.error)) {
    mark(*link, TraceStage::Refused, scene.member, code_of(is.error));
  }
  if (was.phase == Phase::Notify) {
    mark(*link, TraceStage::Notified, scene.member,
         static_cast<std::int64_t>(is.notify.sends.size()));
  }
  const std::int64_t revision = scene.is->store.current_revision();
  if (revision == scene.was->store.current_revision()) return;
  mark(*link, TraceStage::Written, scene.member, revision);
  revisions_.try_emplace(revision, Link{.request = link->request, .step = step_});
}

void RequestLog::observe_leases(const Scene& scene) {
  const bool installs = scene.on_lane(LaneKind::Apply) && scene.was->apply.install.has_value();
  if (installs) return;
  difference(scene.was->lessor.leases(), scene.is->lessor.leases(),
             [&](LeaseId id, const lease::Lease* was, const lease::Lease* is) {
               observe_lease(scene, id, was, is);
             });
}

// Every member grants and revokes each lease, and only the first to do so counts.
void RequestLog::observe_lease(const Scene& scene, LeaseId id, const lease::Lease* was,
                               const lease::Lease* is) {
  const auto place = lease_places_.find(id);
  LeaseHistory* known = place == lease_places_.end() ? nullptr : &leases_[place->second];
  if (was != nullptr && is != nullptr) {
    if (known == nullptr || !is->expiry || is->expiry == was->expiry) return;
    known->renewals.push_back(
        {.step = step_, .when = now_, .by_election = !scene.on_lane(LaneKind::Handler)});
    return;
  }
  const raftpb::Entry* entry = narration::current_entry(scene.was->apply);
  const RequestNumber request = entry == nullptr ? 0 : of_entry(entry->index, entry->term);
  if (is != nullptr) {
    if (known != nullptr && (known->ended_step == 0 || request <= known->grant)) return;
    lease_places_[id] = leases_.size();
    LeaseHistory& granted = leases_.emplace_back();
    granted.id = id;
    granted.ttl = is->ttl;
    granted.grant = request;
    granted.granted_step = step_;
    return;
  }
  if (known == nullptr || known->ended_step != 0) return;
  const mvcc::WriteTxn& deletions = scene.is->apply.cursor.txn;
  known->ended_step = step_;
  known->revocation = request;
  known->has_expired = request != 0 && at(request).client == 0;
  known->deleted_keys = deletions.changes.size();
  known->revision = deletions.changes.empty() ? 0 : deletions.revision();
}

}  // namespace orrery::trace
