#include "trace/request_trace.h"

#include <algorithm>
#include <ranges>

#include "base/text.h"
#include "base/uncoded_errors.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/decision.h"
#include "trace/obstacles.h"
#include "trace/request_text.h"
#include "trace/watch_obstacles.h"
#include "watch/watcher.h"

namespace orrery::trace {
namespace {

bool is_timeout(Errc code) {
  return code == Errc::Timeout || code == Errc::TimeoutLeaderFail ||
         code == Errc::TimeoutConnectionLost;
}

DecidingFact blocked_fact(Obstacle obstacle, std::size_t position, std::size_t step = 0) {
  return {std::move(obstacle.text), step, std::move(obstacle.blockers), position};
}

// Prefers the endpoint's milestone, because the client's answer comes from there.
const Milestone* on_endpoint_or_first(const RpcAttempt& attempt, TraceStage stage,
                                      std::size_t position) {
  const Milestone* own = attempt.find(stage, position, attempt.member);
  return own != nullptr ? own : attempt.find(stage, position);
}

// The error with which a member's apply loop rejected the entry, or null. An entry over the quota is applied, and
// gets its error only afterward.
const Milestone* rejection_on(const RpcAttempt& attempt, const Milestone& checked,
                              std::size_t position) {
  for (const Milestone& one : attempt.milestones) {
    if (one.step > position) break;
    if (one.member != checked.member || one.step < checked.step) continue;
    if (one.stage == TraceStage::Applied || one.stage == TraceStage::Crashed) break;
    if (one.stage == TraceStage::Refused && !is_timeout(static_cast<Errc>(one.number))) return &one;
  }
  return nullptr;
}

WriteEffect effect_of(const TracedRequest& request, const RpcAttempt& attempt,
                      const sim::World& world, std::size_t position) {
  if (attempt.effect_step != 0 && attempt.effect_step <= position) return WriteEffect::Taken;
  const bool is_decided = std::ranges::any_of(attempt.milestones, [&](const Milestone& one) {
    return one.step <= position &&
           (one.stage == TraceStage::Applied ||
            (one.stage == TraceStage::Checked && rejection_on(attempt, one, position) != nullptr));
  });
  return !is_decided && may_still_apply(request, attempt, world, position) ? WriteEffect::Possible
                                                                           : WriteEffect::Never;
}

WriteEffect effect_of(const TracedRequest& request, const sim::World& world, std::size_t position) {
  if (request.is_watch || !narration::is_write(request.request)) return WriteEffect::None;
  const RequestOutcome outcome = request.outcome_at(position);
  bool is_possible = false;
  bool is_proposed = false;
  for (const RpcAttempt& attempt : request.attempts) {
    if (attempt.step > position || !attempt.aside.empty()) continue;
    is_proposed = is_proposed || attempt.find(TraceStage::Proposed, position) != nullptr;
    const WriteEffect effect = effect_of(request, attempt, world, position);
    if (effect == WriteEffect::Taken) return effect;
    is_possible = is_possible || effect == WriteEffect::Possible;
  }
  // Some requests, and all requests to an external node, take effect without an entry that a trace can follow.
  if (!is_proposed && (outcome == RequestOutcome::Ok || outcome == RequestOutcome::CompareFailed))
    return WriteEffect::Taken;
  const bool is_unseen =
      !world.config().program.empty() ||
      (!is_proposed && holds_alternative<rpc::MaintenanceRequest>(request.request));
  if (is_unseen && outcome == RequestOutcome::TimedOut) return WriteEffect::Possible;
  return is_possible || outcome == RequestOutcome::Waiting ? WriteEffect::Possible
                                                           : WriteEffect::Never;
}

std::vector<MemberVerdict> verdicts_of(const RpcAttempt& attempt, const sim::World& world,
                                       std::size_t position) {
  std::vector<MemberVerdict> out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (const Milestone* checked = attempt.find(TraceStage::Checked, position, no)) {
      out.push_back({.member = no,
                     .auth_revision = static_cast<std::uint64_t>(checked->number),
                     .step = checked->step});
      const Milestone* refused = rejection_on(attempt, *checked, position);
      const bool is_denied = refused != nullptr && is_denial(static_cast<Errc>(refused->number));
      if (is_denied) out.back().refusal = static_cast<Errc>(refused->number);
    } else if (const server::VolatileState* memory = sim::find_running(world, no)) {
      out.push_back({.member = no, .auth_revision = memory->auth.revision()});
    }
  }
  return out;
}

// -- watches

std::string fell_behind_text(const TracedRequest& request, const RpcAttempt& attempt,
                             std::size_t until) {
  const Milestone* pause = nullptr;
  bool was_victim = false;
  for (const Milestone& one : attempt.milestones) {
    if (one.step > until) break;
    if (one.stage == TraceStage::Paused && one.number == 1) pause = &one;
    was_victim = was_victim || (one.stage == TraceStage::Placed &&
                                static_cast<watch::Place>(one.number) == watch::Place::Victim);
  }
  if (was_victim) {
    return pause == nullptr
               ? text("its events did not reach c{} fast enough, so its watcher became a victim",
                      request.client)
               : text("c{} stopped reading at step {}, so its watcher became a victim",
                      request.client, pause->step);
  }
  const Milestone* first = attempt.find(TraceStage::Placed, until);
  if (first != nullptr && static_cast<watch::Place>(first->number) == watch::Place::Synced) {
    return text("n{} installed a snapshot, so the watcher had to catch up", attempt.member);
  }
  return &attempt == request.attempts.data() ? "it asked to start there"
                                             : "it resumed there after it lost its connection";
}

DecidingFact compacted_watch_fact(const TracedRequest& request, const RpcAttempt& attempt,
                                  std::size_t position) {
  const Milestone* placed = attempt.find_last(TraceStage::Placed, position);
  if (placed == nullptr) {
    return {text("The watch's start revision {} is negative.",
                 get<rpc::RangeRequest>(request.request).revision)};
  }
  return {text("The watch still needed revision {}, but n{} had compacted at revision {}: {}.",
               placed->detail, attempt.member, request.revision,
               fell_behind_text(request, attempt, placed->step)),
          placed->step};
}

// The reader of a paused watch is in the way wherever the watcher is.
std::vector<Blocker> unread_blockers(const TracedRequest& request, const RpcAttempt& attempt,
                                     std::size_t position) {
  const Milestone* paused = attempt.find_last(TraceStage::Paused, position);
  if (paused == nullptr || paused->number == 0) return {};
  return {{.kind = Blocker::Kind::UnreadWatch, .at = server::client_address(request.client)}};
}

Obstacle describe_open_watch(const TracedRequest& request, const RpcAttempt& attempt,
                             const sim::World& world, std::size_t position) {
  const std::uint32_t no = attempt.member;
  const Milestone* placed = attempt.find_last(TraceStage::Placed, position);
  if (const Milestone* crashed = attempt.find(TraceStage::Crashed, position)) {
    return {text("n{} stopped at step {}, so c{} must resume the watch on a new connection.", no,
                 crashed->step, request.client),
            process_obstacle(world, no).blockers};
  }
  if (placed == nullptr) {
    if (attempt.find(TraceStage::Received, position) == nullptr)
      return waits_for(request, attempt, world, position);
    return {text("n{} has refused the watch, and its response is on the way.", no)};
  }
  const std::vector<Blocker> unread = unread_blockers(request, attempt, position);
  switch (static_cast<watch::Place>(placed->number)) {
    case watch::Place::Synced:
      if (sim::find_running(world, no) == nullptr)
        return {text("n{} is down.", no), process_obstacle(world, no).blockers};
      if (!unread.empty()) {
        return {text("The watcher on n{} is synced, but c{} has stopped reading its events.", no,
                     request.client),
                unread};
      }
      return describe_synced_watcher(world, no, request.client,
                                     static_cast<std::int64_t>(placed->detail));
    case watch::Place::Unsynced:
      return with_obstacle(text("The watcher on n{} is unsynced: it catches up from revision {}",
                                no, placed->detail),
                           lane_obstacle(world, no, {.kind = server::LaneKind::SyncWatchers}));
    case watch::Place::Compacted:
      return {text("n{} has compacted revision {}, which the watcher needed, and c{} has not read "
                   "that error.",
                   no, placed->detail, request.client),
              unread};
    case watch::Place::Victim:
    case watch::Place::Moving: break;
  }
  return {text("The channel on n{} is full: {}.", no, fell_behind_text(request, attempt, position)),
          unread.empty() ? delivery_obstacle(world, no, request.client).blockers : unread};
}

// -- the whole trace

class TraceBuilder {
 public:
  TraceBuilder(const TracedRequest& request, sim::Timeline timeline, std::size_t position)
      : request_(request),
        attempt_(request.attempt_at(position)),
        run_(std::move(timeline)),
        position_(position),
        world_(position == run_.position() ? run_.world() : run_.world_at(position)) {}

  RequestTrace build() {
    out_.request = request_.no;
    out_.outcome = request_.outcome_at(position_);
    out_.effect = effect_of(request_, world_, position_);
    out_.entry = request_.entry_at(position_);
    out_.spans = spans_of(request_, position_, world_.now());
    if (attempt_ == nullptr) {
      out_.cause = request_.has_ended(position_) ? "The watch was canceled before it was sent."
                                                 : "The watch waits for its client to log in.";
      return std::move(out_);
    }
    const Milestone* written = on_endpoint_or_first(*attempt_, TraceStage::Written, position_);
    out_.revision = written == nullptr ? 0 : written->number;
    explain_check();
    DecidingFact fact = request_.is_watch ? watch_fact() : call_fact();
    out_.cause = std::move(fact.sentence);
    out_.deciding_step = fact.step;
    out_.blockers = std::move(fact.blockers);
    out_.blocked_at = fact.blocked_at;
    out_.note = note();
    return std::move(out_);
  }

 private:
  // A handler can deny a request before any Checked milestone.
  std::optional<Decision> check_decision() {
    const Milestone* checked = on_endpoint_or_first(*attempt_, TraceStage::Checked, position_);
    if (checked == nullptr) checked = attempt_->find(TraceStage::Refused, position_);
    if (checked == nullptr || !attempt_->aside.empty()) return std::nullopt;
    std::optional<Decision> out = decision_at(run_, checked->step);
    if (out && request_.is_watch && is_refused_watch()) out->error = request_.error;
    const bool is_check =
        checked->stage == TraceStage::Checked || (out && out->error && is_denial(out->error->code));
    return is_check ? out : std::nullopt;
  }

  bool is_refused_watch() const {
    const Milestone* received = attempt_->find(TraceStage::Received, position_);
    return received != nullptr && received->number == watch::kInvalidWatchId && request_.error;
  }

  void explain_check() {
    check_ = check_decision();
    if (check_ && check_->run().auth.enabled()) {
      PermissionCheck permissions = explain_permissions(*check_);
      permissions.members = verdicts_of(*attempt_, world_, position_);
      if (permissions.refusal || !permissions.user.user.empty())
        out_.permissions = std::move(permissions);
    }
    const auto* txn = get_if<rpc::TxnRequest>(&request_.request);
    if (txn == nullptr) return;
    const bool is_evaluated = check_ && holds_alternative<rpc::TxnRequest>(check_->request);
    out_.txn = is_evaluated ? explain_txn(*check_) : pending_txn(*txn, LeaseNames(world_));
    if (!is_evaluated && out_.outcome == RequestOutcome::Error)
      out_.txn->branch = TxnExplanation::Branch::Rejected;
    out_.txn->entry = out_.entry;
    out_.txn->revision = out_.revision;
  }

  DecidingFact watch_fact() {
    if (!request_.has_ended(position_))
      return blocked_fact(describe_open_watch(request_, *attempt_, world_, position_), position_);
    if (!request_.error) return {text("c{} canceled the watch.", request_.client)};
    const std::uint32_t no = attempt_->member;
    const Errc code = request_.error->code;
    if (code == Errc::Compacted) return compacted_watch_fact(request_, *attempt_, position_);
    if (code == Errc::Stopped) return {text("n{} stopped, which ended the watch stream.", no)};
    if (code == Errc::NoLeader) {
      const sim::World then = run_.world_at(request_.last_step);
      Obstacle obstacle =
          sim::find_running(then, no) == nullptr ? Obstacle() : leader_obstacle(then, no);
      obstacle.text = text("n{} canceled the watch, which requires a leader: {}.", no,
                           obstacle.empty() ? text("n{} had none", no) : obstacle.text);
      return blocked_fact(std::move(obstacle), request_.last_step);
    }
    const KeyRange& keys = request_.keys.front();
    if (uncoded_kind(*request_.error) == UncodedError::EmptyWatchRange) {
      return {text("The watched range is empty: its end {} is not after its key {}.",
                   narration::shown_key(keys.range_end), narration::shown_key(keys.key))};
    }
    if (!check_ || !check_->error || check_->error->code == Errc::Unmapped) {
      return {text("n{} refused the watch: {}.", no, request_.error->detail)};
    }
    return {error_cause(*check_), check_->step};
  }

  // etcdctl makes some errors itself, such as that of a `move-leader` whose endpoints include no leader.
  DecidingFact etcdctl_error_fact(std::size_t step) {
    const sim::World then = run_.world_at(step);
    const server::VolatileState* memory = sim::find_running(then, attempt_->member);
    if (!request_.error || request_.error->code != Errc::NotLeader || memory == nullptr) {
      return {"etcdctl can also fail on a response that is no error."};
    }
    const NodeId leader = memory->raft.leader();
    return {text("Only the leader serves `move-leader`, and n{} {}.", attempt_->member,
                 leader == NodeId(0) ? "knows of none" : "follows " + member_name(then, leader))};
  }

  DecidingFact call_fact() {
    if (out_.outcome == RequestOutcome::CompareFailed && out_.txn && !out_.txn->sentence.empty()) {
      return {out_.txn->sentence, out_.txn->step};
    }
    if (out_.outcome == RequestOutcome::Ok || out_.outcome == RequestOutcome::CompareFailed)
      return {success_text()};
    const bool has_ended = request_.has_ended(position_);
    const std::size_t until = has_ended ? request_.last_step : position_;
    const bool is_delivered =
        attempt_->find(TraceStage::Delivered, until) != nullptr || request_.client == 0;
    if (auto refusal = is_delivered ? refusal_of(request_, *attempt_, run_, until) : std::nullopt) {
      if (!has_ended && request_.client != 0) {
        refusal->sentence += " " + waits_for(request_, *attempt_, world_, position_).text;
        refusal->step = position_;
      }
      return *refusal;
    }
    if (!has_ended)
      return blocked_fact(waits_for(request_, *attempt_, world_, position_), position_);
    if (out_.outcome == RequestOutcome::Error) {
      const Milestone* delivered = attempt_->find(TraceStage::Delivered, until);
      if (delivered != nullptr && delivered->number < 0) return etcdctl_error_fact(delivered->step);
      return {text("n{} returned this error itself: {}.", attempt_->member, request_.result)};
    }
    return blocked_fact(waits_for(request_, *attempt_, run_.world_at(until - 1), until - 1),
                        until - 1);
  }

  std::string success_text() const {
    const std::uint32_t no = attempt_->member;
    if (out_.entry != Index(0) && attempt_->find(TraceStage::Applied, position_, no) != nullptr) {
      return text("n{} applied entry {}{}.", no, out_.entry.value(),
                  out_.revision == 0 ? "" : text(", which made revision {}", out_.revision));
    }
    if (const Milestone* index = attempt_->find(TraceStage::ReadIndexKnown, position_)) {
      return text("n{} served the read once it had applied the log up to the read index {}.", no,
                  index->number);
    }
    const auto* get = get_if<rpc::RangeRequest>(&request_.request);
    if (get == nullptr || !get->serializable || !check_)
      return text("n{} responded: {}.", no, request_.result);
    const std::int64_t newest = sim::find_furthest(check_->world)->store.current_revision();
    return text(
        "n{} served the serializable read from its own store at revision {}{}.", no,
        request_.revision,
        newest > request_.revision ? text(", while another member was already at {}", newest) : "");
  }

  std::string divergence_note() const {
    const Milestone* accepted = nullptr;
    const Milestone* rejected = nullptr;
    for (const Milestone& one : attempt_->milestones) {
      if (one.stage != TraceStage::Checked || one.step > position_) continue;
      if (rejection_on(*attempt_, one, position_) != nullptr) rejected = &one;
      if (attempt_->find(TraceStage::Written, position_, one.member) != nullptr) accepted = &one;
    }
    if (accepted == nullptr || rejected == nullptr) return {};
    const std::string revisions =
        accepted->number == rejected->number
            ? ""
            : text(": their auth revisions are {} and {}", accepted->number, rejected->number);
    return text("n{} applied the entry and n{} rejected it{}. Their stores now differ.",
                accepted->member, rejected->member, revisions);
  }

  std::string note() const {
    if (std::string diverged = divergence_note(); !diverged.empty()) return diverged;
    const bool is_denied = out_.permissions && out_.permissions->refusal;
    if (is_denied && out_.entry != Index(0)) {
      return "A denied write is still replicated: etcd checks it when it applies the entry.";
    }
    if (out_.outcome == RequestOutcome::CompareFailed)
      return "A failed compare is no error: the else branch runs.";
    if (out_.outcome == RequestOutcome::Ok) return {};
    if (out_.effect == WriteEffect::Taken) {
      if (out_.outcome == RequestOutcome::Waiting) return "It has taken effect.";
      // The cause describes the moment of the error, when the write may not have been in any log.
      const Milestone* appended = attempt_->find(TraceStage::Appended, position_);
      return appended != nullptr && appended->step > request_.last_step
                 ? "It reached the log after the error, and has taken effect."
                 : "It has taken effect despite the error.";
    }
    if (!attempt_->aside.empty()) {
      return text("That is a preparatory RPC ({}), not the request itself.", attempt_->aside);
    }
    if (out_.outcome == RequestOutcome::Error || out_.effect == WriteEffect::None) return {};
    const Milestone* applied = attempt_->find(TraceStage::Applied, position_);
    if (applied != nullptr &&
        attempt_->find(TraceStage::Refused, applied->step, applied->member) == nullptr)
      return "It was applied, but had nothing to change.";
    return out_.effect == WriteEffect::Possible ? "It may still take effect."
                                                : "It can no longer take effect.";
  }

  const TracedRequest& request_;
  const RpcAttempt* attempt_;
  sim::Timeline run_;  // a copy, because looking at the past adds checkpoints
  std::size_t position_;
  sim::World world_;
  std::optional<Decision> check_;
  RequestTrace out_;
};

}  // namespace

RequestTrace trace_request(const TracedRequest& request, const sim::Timeline& timeline,
                           std::size_t position) {
  return TraceBuilder(request, timeline, position).build();
}

std::optional<DecidingFact> refusal_of(const TracedRequest& request, const RpcAttempt& attempt,
                                       sim::Timeline& timeline, std::size_t position) {
  const Milestone* responded = attempt.find(TraceStage::Responded, position, attempt.member);
  const Milestone* delivered = attempt.find(TraceStage::Delivered, position);
  const Milestone* outcome = delivered != nullptr ? delivered : responded;
  const std::size_t until = responded != nullptr ? responded->step : position;
  const Milestone* refused = nullptr;
  for (const Milestone& one : attempt.milestones) {
    if (one.stage != TraceStage::Refused || one.step > until) continue;
    const bool is_passed_on = outcome == nullptr || outcome->number == one.number;
    const bool is_nearer = refused == nullptr || one.member == attempt.member;
    if (is_passed_on && is_nearer) refused = &one;
  }
  if (refused == nullptr) {
    if (responded == nullptr || outcome->number < 0 ||
        !is_timeout(static_cast<Errc>(outcome->number)))
      return std::nullopt;
    return DecidingFact{
        text("n{} had the result and its timeout at once, and Go's select took the timeout.",
             attempt.member),
        responded->step};
  }
  const std::size_t before = refused->step - 1;
  if (is_timeout(static_cast<Errc>(refused->number)) && refused->member == attempt.member) {
    return blocked_fact(waits_for(request, attempt, timeline.world_at(before), before), before,
                        refused->step);
  }
  const std::optional<Decision> decision = decision_at(timeline, refused->step);
  if (!decision || !decision->error) return std::nullopt;
  return DecidingFact{error_cause(*decision), refused->step};
}

}  // namespace orrery::trace
