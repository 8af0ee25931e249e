// Records what became of the calls, watches and programs that bear on a result, and what they waited for in vain.
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/obstacles.h"
#include "trace/request_text.h"
#include "trace/store_changes.h"
#include "trace/watch_obstacles.h"
#include "why/question/lock_wait.h"
#include "why/question/topics.h"
#include "why/run_events.h"

namespace orrery::explain {
namespace {

using trace::AttemptProgress;
using trace::TracedRequest;
using WorkKind = result::StartedWork::Kind;

// A healthy cluster answers much sooner.
constexpr Nanos kTimeBetweenLooks = millis(100);

bool is_renewal(const TracedRequest& request) {
  return trace::message_in<rpc::LeaseKeepAliveRequest, rpc::LeaseRequest>(request.request) !=
         nullptr;
}

// The clause for a call that has come this far and no further.
std::string stalled_clause(const TracedRequest& request, const trace::RpcAttempt& attempt,
                           AttemptProgress progress) {
  const std::string it = is_renewal(request) ? text("c{}'s renewal", request.client) : "it";
  const std::uint32_t no = attempt.member;
  if (progress == AttemptProgress::InFlight) return text("{} could not reach n{}", it, no);
  if (progress == AttemptProgress::Forwarded)
    return text("n{} forwarded {} to the leader, which did not get it", no, it);
  if (progress == AttemptProgress::Handling) return text("{} was stuck at n{}", it, no);
  return text("{} waited at n{} for {}", it, no, awaited_in(attempt, progress));
}

std::string event_text(const mvccpb::Event& event) {
  const std::string key = narration::shown_key(event.kv.key);
  return event.type == mvccpb::EventType::Delete
             ? "DELETE " + key
             : text("PUT {} = {}", key, narration::shown(event.kv.value));
}

}  // namespace

const client::Program* EventRecorder::subject_program() const {
  const client::Client* owner = sim::find_client(world_, subject_.client);
  const bool is_program = owner != nullptr && subject_.kind == WorkKind::Program;
  return is_program ? owner->find_program(subject_.name) : nullptr;
}

bool EventRecorder::is_subject(const TracedRequest& request) const {
  if (request.client != subject_.client || request.is_external) return false;
  if (subject_.kind == WorkKind::Call) return !request.is_watch && request.call == subject_.call;
  if (subject_.kind == WorkKind::Watch) {
    return request.is_watch && (subject_.name.empty() ? request.call == subject_.call
                                                      : request.watch_name == subject_.name);
  }
  const client::Client& owner = *sim::find_client(world_, request.client);
  const std::uint64_t program = request.is_watch ? owner.watches().find(request.call)->program
                                                 : owner.calls().find(request.call)->program;
  return program != 0 && owner.programs().find(program) == subject_program();
}

bool EventRecorder::bears_on_result(const TracedRequest& request) const {
  if (request.is_watch || request.client == 0) return false;
  if (holds_alternative<rpc::CompactionRequest>(request.request))
    return subject_.kind == WorkKind::Watch;
  return leases_.contains(lease_named_by(request.request)) ||
         std::ranges::any_of(keys_, [&](const trace::KeyRange& one) {
           return writes_into(request.request, one.key, one.range_end);
         });
}

void EventRecorder::follow(const TracedRequest& request) {
  Followed one{
      .no = request.no, .name = text("`{}`", request.text), .is_subject = is_subject(request)};
  if (!one.is_subject && !bears_on_result(request)) return;
  const LeaseId lease = lease_named_by(request.request);
  if (lease != LeaseId(0)) leases_.insert(lease);
  if (lease != LeaseId(0) && one.is_subject) own_lease_ = lease;
  // A program's keys have the IDs of its leases in them.
  const Digest alike = combine(
      request.client,
      digest_of(request.is_program ? std::string(server::name_of(request.request)) : request.text));
  one.thing = combine(alike, ++like_requests_[alike]);
  one.is_renewal = is_renewal(request) && request.is_program;
  if (one.is_renewal) {
    one.thing = thing_of(lease);
    one.name = text("c{}'s renewal of {}", request.client, log_.lease_names().name_of(lease));
  } else if (request.is_program && subject_.kind == WorkKind::Program) {
    one.name = text("c{}'s {}", request.client,
                    request.is_watch ? "watch" : server::name_of(request.request));
  } else if (one.is_subject) {
    one.name = name_;
  }
  constexpr std::size_t kMaxFollowed = 64;
  if (followed_.size() == kMaxFollowed)
    followed_.erase(std::ranges::min_element(followed_, {}, &Followed::is_subject));
  followed_.push_back(std::move(one));
}

StoryRecord& EventRecorder::add(const Followed& one, Kind kind, Digest detail, std::uint32_t member,
                                const std::string& sentence) {
  // The name of a watch keeps its case.
  const bool is_name = sentence.starts_with(name_) && subject_.kind == WorkKind::Watch;
  StoryRecord& out =
      add(kind, one.thing, detail, member, is_name ? sentence : as_sentence(sentence));
  out.is_of_subject = one.is_subject;
  out.is_of_compaction = holds_alternative<rpc::CompactionRequest>(log_.at(one.no).request);
  return out;
}

void EventRecorder::observe_milestone(const Followed& one, const trace::Milestone& milestone) {
  const TracedRequest& request = log_.at(one.no);
  const std::uint32_t no = milestone.member;
  if (no != request.attempts.back().member || request.has_ended(step_)) return;
  if (milestone.stage == trace::TraceStage::Crashed) {
    StoryRecord& event =
        add(one, Kind::Stuck, no, no,
            text("n{} stops while it handles {}, and so never responds.", no, one.name));
    event.clause = text("n{} stopped before it could respond", no);
  }
  const auto* read = get_if<rpc::RangeRequest>(&request.request);
  if (milestone.stage != trace::TraceStage::Checked || read == nullptr || !read->serializable)
    return;
  const std::int64_t own = world_.member(no).running().store.current_revision();
  const std::int64_t newest = sim::find_furthest(world_)->store.current_revision();
  if (own >= newest) return;
  StoryRecord& event = add(one, Kind::Served, no, no,
                           text("n{} serves {} from its own store, which is at revision {} of {}.",
                                no, one.name, own, newest));
  event.clause = text("n{} answered from its own store, which had fallen behind", no);
  event.blockers = trace::starvation_obstacle(world_, no).blockers;
}

void EventRecorder::observe_end(const Followed& one, const TracedRequest& request) {
  const std::uint32_t no = request.attempts.empty() ? 0 : request.attempts.back().member;
  if (request.is_watch && request.error && request.error->code == Errc::NoLeader &&
      sim::find_running(world_, no) != nullptr) {
    trace::Obstacle obstacle = trace::leader_obstacle(world_, no);
    StoryRecord& event =
        add(one, Kind::Stuck, no, no,
            trace::with_obstacle(text("{} requires a leader", one.name), obstacle).text);
    event.clause = text("its member n{} had no leader", no);
    event.blockers = std::move(obstacle.blockers);
  }
  if (request.error) {
    StoryRecord& event = add(
        one, Kind::Ended, digest_of(request.error->code) | 1U, no,
        text("{} {}: {}.", one.name, request.is_watch ? "is canceled" : "fails", request.result));
    event.clause = one.name + " failed";
    event.is_setback = true;
  } else if (!request.is_program && !request.is_watch) {
    add(one, Kind::Ended, 0, no, text("{} gets its response from n{}.", one.name, no));
  }
  // A lease is known only from the response to its grant.
  for (const trace::LeaseHistory& lease : log_.leases()) {
    if (lease.grant == request.no && one.is_subject) leases_.insert(own_lease_ = lease.id);
  }
}

void EventRecorder::observe_call(const Followed& one, const TracedRequest& request) {
  for (const trace::RpcAttempt& attempt : request.attempts) {
    if (attempt.step == step_ && &attempt == &request.attempts.front() && !request.is_program) {
      add(one, Kind::Sent, attempt.member, attempt.member,
          text("c{} sends {} to n{}.", request.client, one.name, attempt.member));
    }
    if (attempt.effect_step == step_ && !request.is_program) {
      // The member that happens to apply another request first is not the one that serves the subject.
      add(one, Kind::TookEffect, 0, acting_member_,
          one.is_subject ? text("{} is committed, and n{} applies it.", one.name, acting_member_)
                         : text("{} is committed and takes effect.", one.name));
    }
    if (!attempt.milestones.empty() && attempt.milestones.back().step == step_)
      observe_milestone(one, attempt.milestones.back());
  }
}

void EventRecorder::observe_watch(const Followed& one, const client::Watch& was,
                                  const client::Watch& is) {
  using State = client::Watch::State;
  if (was.state == State::Open && is.state == State::Resuming) {
    add(one, Kind::Disconnected, was.via, was.via,
        text("{} loses its connection to n{}.", one.name, was.via))
        .clause = text("it lost its connection to n{}", was.via);
  }
  if (was.state != State::Open && is.state == State::Open) {
    const bool resumes = !was.responses.empty();
    const std::string where = resumes ? text("at n{}, from revision {}", is.via, was.next_revision)
                                      : text("on n{}", is.via);
    add(one, resumes ? Kind::Resumed : Kind::Sent, is.via, is.via,
        text("{} {} {}.", one.name, resumes ? "resumes" : "is created", where))
        .clause = "resumed " + where;
  }
  for (std::size_t i = was.responses.size();
       i < is.responses.size() && subject_.kind == WorkKind::Watch; ++i) {
    for (const mvccpb::Event& event : is.responses[i].events) {
      const bool is_old = is.request.start_revision == 0 &&
                          event.kv.mod_revision <= is.responses.front().header.revision;
      StoryRecord& received = add(
          one, Kind::Received,
          combine(digest_of(event.type), combine(event.kv.key.digest(), event.kv.value.digest())),
          is.via,
          text("{} receives {}{}.", one.name, event_text(event),
               is_old ? ", a change from before it began" : ""));
      received.clause = event_text(event);
      received.is_setback = is_old;
    }
  }
}

void EventRecorder::observe_wait(Followed& one, const TracedRequest& request) {
  const trace::RpcAttempt& attempt = request.attempts.back();
  const AttemptProgress progress = attempt.progress_at(step_);
  const std::uint32_t no = attempt.member;
  if (no == 0 || no > world_.member_count() ||
      world_.now() < attempt.when + kTimeBetweenLooks.value())
    return;
  trace::Obstacle obstacle;
  std::string clause;
  if (request.is_watch) {
    const client::Watch* watch = find_watch(world_, request.client, request.call);
    if (watch->state != client::Watch::State::Open || !world_.member(no).up() ||
        !first_missing_event(world_, *watch))
      return;
    obstacle = trace::describe_synced_watcher(world_, no, request.client, watch->next_revision);
    if (obstacle.blockers.empty()) return;
    clause = text("its events were held up at n{}", no);
  } else {
    if (progress == AttemptProgress::Crashed || progress == AttemptProgress::Delivered) return;
    obstacle = trace::waits_for(request, attempt, world_, step_);
    clause = stalled_clause(request, attempt, progress);
  }
  Digest wait = combine(no, digest_of(progress));
  for (const trace::Blocker& blocker : obstacle.blockers)
    wait = combine(wait, combine(digest_of(blocker.kind), combine(blocker.at.no, blocker.to.no)));
  const bool is_lost = !request.is_watch && progress == AttemptProgress::Replicating &&
                       trace::superseded_on(attempt, world_, step_) != 0;
  if (std::exchange(one.last_wait, wait + is_lost) == wait + is_lost) return;
  if (is_lost) {
    add(one, Kind::Stuck, wait + 1, no, text("{} is lost. {}", one.name, obstacle.text)).clause =
        "a later leader replaced its entry";
    return;
  }
  StoryRecord& event =
      add(one, Kind::Stuck, wait, no,
          text("{} waits {} n{}. {}", one.name,
               progress == AttemptProgress::InFlight ? "for" : "at", no, obstacle.text));
  event.clause = std::move(clause);
  event.blockers = std::move(obstacle.blockers);
}

void EventRecorder::observe_decision(std::uint32_t client, const client::ClientDecision& decision) {
  using Decided = client::ClientDecision::Kind;
  const client::ClientDecision::Subject& about = decision.about;
  const trace::RequestNumber no =
      about.watch != 0 ? log_.of_watch(client, about.watch) : log_.of_call(client, about.call);
  const auto one = std::ranges::find(followed_, no, &Followed::no);
  const bool is_of_lease = about.lease != LeaseId(0);
  if (is_of_lease ? !leases_.contains(about.lease) : one == followed_.end()) return;
  // The member may well have responded, with a refusal.
  const bool is_overdue = decision.kind == Decided::GaveUpLease &&
                          decision.reason.kind == client::Setback::Kind::NoResponse;
  const std::string reason =
      is_overdue ? "no renewal was confirmed in time" : to_text(decision.reason);
  const Digest detail = combine(combine(digest_of(decision.kind), decision.to),
                                combine(digest_of(decision.reason.kind), decision.reason.member));
  StoryRecord& event =
      add(Kind::Decision, is_of_lease ? thing_of(about.lease) : one->thing, detail, decision.to,
          as_sentence(text("{}, so c{} {}", reason, client, to_text(decision))));
  event.is_of_subject = is_of_lease
                            ? about.lease == own_lease_ && subject_.kind == WorkKind::Program
                            : one->is_subject;
  event.is_setback = decision.kind == Decided::GaveUpLease;
  event.is_move = decision.kind == Decided::Moved;
  event.clause =
      event.is_move ? text("c{} moved to n{} after {}", client, decision.to, reason) : reason;
  // The direct answer knows the rule behind an error.
  if (!event.is_move && decision.reason.kind == client::Setback::Kind::ErrorResponse)
    event.clause.clear();
  if (event.is_setback) event.clause = text("c{} gave up renewing it", client);
}

// The contenders for the subject's lock, whose leases decide whose turn it is.
void EventRecorder::observe_programs(const Scene& scene) {
  const client::Program* own = subject_program();
  if (own == nullptr || scene.client_was == nullptr) return;
  const client::Program* before =
      scene.client == subject_.client ? scene.client_was->find_program(subject_.name) : nullptr;
  if (before != nullptr && !before->over && own->over)
    add(Kind::Ended, 0, 0, 0, name_ + " ends.").is_of_subject = true;
  if (const auto* renewer = get_if<client::KeepAlive>(&own->work))
    leases_.insert(own_lease_ = renewer->lease);
  const auto* hold = get_if<client::LockHold>(&own->work);
  if (hold == nullptr) return;
  for (const Contender& one : contenders_for(world_, hold->name)) {
    if (one.hold->lease != LeaseId(0)) leases_.insert(one.hold->lease);
    if (one.program == own) own_lease_ = one.hold->lease;
    const client::Program* was =
        one.client == scene.client ? scene.client_was->programs().find(one.number) : nullptr;
    if (was != nullptr && one.believes() &&
        get<client::LockHold>(was->work).phase != one.hold->phase) {
      add(Kind::Acquired, digest_of(one.program->name), 0, 0,
          text("{} takes {}.", one.name(), narration::shown_key(hold->name)))
          .is_of_subject = one.program == own;
    }
  }
}

void EventRecorder::observe_requests(const Scene& scene) {
  observe_programs(scene);
  while (known_requests_ < log_.all().size()) follow(log_.all()[known_requests_++]);
  // A fault's own step can make any client decide something.
  for (const auto& [no, client] : world_.clients()) {
    for (std::size_t& known = known_decisions_[no]; known < client->decisions().size(); ++known)
      observe_decision(no, client->decisions()[known]);
  }
  const bool looks = world_.now() >= next_look_;
  if (looks) next_look_ = world_.now() + kTimeBetweenLooks.value();
  for (Followed& one : followed_) {
    const TracedRequest& request = log_.at(one.no);
    const client::Watch* was =
        request.is_watch ? find_watch(scene.before, request.client, request.call) : nullptr;
    if (was != nullptr) observe_watch(one, *was, *find_watch(world_, request.client, request.call));
    if (!request.is_watch) observe_call(one, request);
    if (request.last_step == step_) observe_end(one, request);
    if (looks && !request.has_ended(step_) && !request.attempts.empty()) observe_wait(one, request);
  }
  // A write may still take effect after its error.
  std::erase_if(followed_, [&](const Followed& one) {
    const TracedRequest& request = log_.at(one.no);
    return request.has_ended(step_) && (request.outcome != trace::RequestOutcome::TimedOut ||
                                        !narration::is_write(request.request));
  });
}

}  // namespace orrery::explain
