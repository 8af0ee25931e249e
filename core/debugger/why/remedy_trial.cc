#include "why/remedy_trial.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "replay/client_difference.h"
#include "replay/trials.h"
#include "sim/world_lookups.h"
#include "why/question/world_facts.h"
#include "why/step_link.h"

namespace orrery::explain {
namespace {

using RemedyVerdict = Remedy::Verdict;

constexpr std::size_t kMaxStepsAfterQuestion = 150'000;
constexpr std::size_t kStepsBetweenLooks = 32;
constexpr const char* kOtherLeadership =
    "With it, the leadership differs, so the replay is not in the same situation.";

// The members that a fault hits: one, or the two ends of a link. 0 = none.
std::pair<std::uint32_t, std::uint32_t> members_hit_by(const sim::Action& fault) {
  using Ends = std::pair<std::uint32_t, std::uint32_t>;
  const auto ends = [](const auto& link) {
    const auto member = [](const server::Address& one) {
      return one.kind == server::Address::Kind::Member ? one.no : 0U;
    };
    return Ends(member(link.from), member(link.to));
  };
  if (const auto* hold = get_if<sim::Hold>(&fault)) {
    const auto* lane = get_if<sim::RunLane>(&hold->what);
    return lane != nullptr ? Ends(lane->member, 0) : ends(get<sim::ChannelId>(hold->what));
  }
  return visit(
      [&](const auto& one) {
        if constexpr (requires { one.message.from; }) return ends(one.message);
        if constexpr (requires { one.from.no; }) return ends(one);
        if constexpr (requires { one.member; }) return Ends(one.member, 0);
        return Ends(0, 0);
      },
      fault);
}

// How often the fault hits this member as a sender and as a receiver. A partition cuts one pair of the leader's links
// if it isolates a follower, and all of them if it isolates the leader.
std::pair<int, int> hits_on(const sim::Timeline& run, const Intervention& fault,
                            std::uint32_t member) {
  std::pair<int, int> out;
  for (const std::size_t step : fault.steps) {
    const auto [from, to] = members_hit_by(run.action_before(step));
    out.first += member != 0 && from == member ? 1 : 0;
    out.second += member != 0 && to == member ? 1 : 0;
  }
  return out;
}

// What a call was told stays so.
bool is_about_response(const WhyQuestion& question) {
  const auto* outcome = get_if<ResultOutcome>(&question.outcome);
  return outcome != nullptr && outcome->work.kind == result::StartedWork::Kind::Call &&
         outcome->result.kind != result::ClientResult::Kind::LeaseLost;
}

// The same wait for a lock, the same error, or the same late response in other words is no improvement.
bool is_relief(const ResultOutcome& outcome, const result::ClientResult& now) {
  const bool was_only_slow = outcome.result.kind == result::ClientResult::Kind::Ok &&
                             outcome.result.content == now.content;
  return now.kind == result::ClientResult::Kind::Ok &&
         (!was_only_slow || now.latency < outcome.result.latency);
}

// The outcome is the loss itself, whenever it comes. Having no leader is more: one who stays must also have a quorum.
bool is_loss(const WhyOutcome& outcome) {
  return holds_alternative<LeaderChangedOutcome>(outcome) ||
         holds_alternative<NotLeaderOutcome>(outcome) ||
         holds_alternative<LeaseGoneOutcome>(outcome);
}

Nanos election_timeout_at_end(const ReplaySource& source, const RemedyChange& change) {
  const server::Settings& recorded = source.at_end().world().settings_of(1);
  return server::with_flags(recorded, change.flags()).value_or(recorded).raft.election_timeout();
}

// A leader or a lease can still be lost later.
Nanos reprieve_of(const ReplaySource& source, const RemedyGoal& goal, const RemedyChange& change) {
  if (change.row == nullptr || is_about_response(goal.question)) return {};
  if (holds_alternative<ResultOutcome>(goal.question.outcome) &&
      change.row->bears_on != SymptomKind::LostLease)
    return {};
  // A randomized timeout is up to twice the setting. A new leader gives every lease as much again.
  const Nanos timers = seconds(1) + 2 * election_timeout_at_end(source, change).value();
  if (change.row->bears_on == SymptomKind::LostLease) return timers + seconds(change.value).value();
  return change.row->bears_on == SymptomKind::LostLeader ? timers : Nanos(0);
}

bool is_renewed_since(const sim::World& world, LeaseId id, Nanos time) {
  return static_cast<bool>(last_call(world, [&](const client::Call& call) {
    if (call.invoked < time || !call.answer || call.answer->error) return false;
    const auto* renewed =
        get_if<rpc::LeaseKeepAliveResponse>(get_if<rpc::LeaseResponse>(&call.answer->response));
    return renewed != nullptr && renewed->id == id && renewed->ttl > 0;
  }));
}

std::string deposed_clause(const sim::World& world, const Leadership& deposed) {
  if (sim::find_running(world, deposed.member) == nullptr)
    return text("n{} is down, so the cluster still needs another leader", deposed.member);
  return "the cluster still loses its leader";
}

// One fault can cause several elections. A remedy then keeps the leader from before all of them.
bool keeps_first_leader(const ReplaySource& source, const RemedyGoal& goal,
                        const RemedyChange& change, const Leadership& now) {
  const Leadership& first = source.leadership_at(change.step - 1);
  return first.member != 0 && first.since <= goal.deposed.since && now.is_same_as(first);
}

}  // namespace

RemedyTrial::RemedyTrial(const ReplaySource& source, const RemedyGoal& goal,
                         const RemedyChange& change, std::optional<std::uint64_t> seed)
    : source_(&source),
      goal_(&goal),
      change_(change),
      replay_(source, {.omitted = goal.later_steps, .remedy = change, .seed = seed}, source.end(),
              {}),
      question_time_(source.timing(goal.until).time),
      reprieve_(reprieve_of(source, goal, change)),
      checks_outcome_(reprieve_ == Nanos(0) || !is_loss(goal.question.outcome)),
      has_other_seed_(seed.has_value()) {
  if (!holds_alternative<ResultOutcome>(goal.question.outcome)) replay_.forget_results();
}

std::optional<RemedyResult> RemedyTrial::advance() {
  if (replay_.has_failed() || steps_after_ > kMaxStepsAfterQuestion)
    return result(RemedyVerdict::CannotTell, "the replay took too many steps to show how it ends");
  if (replay_.next_step() <= goal_->until) return follow_to_question();
  if (replay_.has_commands_to_run()) {
    replay_.follow();
    return std::nullopt;
  }
  ++steps_after_;
  if (so_far_ || !checks_outcome_) return look_for_recurrence();
  const bool wants_error = change_.row != nullptr && change_.row->replaces;
  std::optional<RemedyResult> now =
      wants_error && goal_->symptoms.watch != 0 ? look_for_cancellation() : look_for_outcome();
  if (!now || now->verdict != RemedyVerdict::Prevents || reprieve_ == Nanos(0)) return now;
  so_far_ = std::move(now);
  return std::nullopt;
}

std::optional<RemedyResult> RemedyTrial::follow_to_question() {
  const std::size_t step = replay_.next_step();
  const Leadership here = leadership_in(replay_.world());
  const Leadership& deposed = goal_->deposed;
  const bool is_about_leader =
      change_.row != nullptr && change_.row->bears_on == SymptomKind::LostLeader;
  if (is_about_leader && !checks_outcome_ && step > goal_->anchor && has_recurred())
    return result(RemedyVerdict::NoHelp, deposed_clause(replay_.world(), deposed));
  replay_.follow();
  if (has_other_seed_ && step <= change_.step && has_other_leader_by_seed())
    return result(RemedyVerdict::CannotTell, kOtherLeadership);
  if (replay_.next_step() == step || step <= change_.step) return std::nullopt;

  const std::vector<Intervention>& faults = goal_->faults;
  while (next_fault_ < faults.size() && faults[next_fault_].steps.front() < step) ++next_fault_;
  const bool is_fault = next_fault_ < faults.size() && faults[next_fault_].steps.front() == step;
  const Leadership& recorded = source_->leadership_at(step - 1);
  const auto hits = [&](const Leadership& one) {
    return hits_on(source_->timeline(), faults[next_fault_], one.member);
  };
  const bool has_other_leader = is_about_leader && step == goal_->anchor &&
                                !here.is_same_as(recorded) &&
                                !keeps_first_leader(*source_, *goal_, change_, here);
  if (!has_other_leader && (!is_fault || hits(here) == hits(recorded))) return std::nullopt;
  RemedyResult out = result(RemedyVerdict::CannotTell, kOtherLeadership);
  out.diverged_at = step;
  return out;
}

// Up to the remedy's step, only the members that lead in the run may lead, and at that step the same one must. Most
// seeds fail this at their first election, and so cost little.
bool RemedyTrial::has_other_leader_by_seed() const {
  const Leadership here = leadership_in(replay_.world());
  const auto is_it = [&](const Leadership& one) { return one.is_same_as(here); };
  if (here.member != 0 && std::ranges::none_of(source_->leaderships(), is_it)) return true;
  return replay_.next_step() > change_.step && !is_it(source_->leadership_at(change_.step));
}

// Goes on for a step, unless this much time has passed since the question.
bool RemedyTrial::goes_on_for(Nanos time) {
  const Nanos until = question_time_ + replay_.delay() + time.value();
  if (replay_.has_caught_up()) return replay_.run_on(until);
  if (replay_.world().now() >= until) return false;
  replay_.follow();
  return true;
}

std::optional<RemedyResult> RemedyTrial::look_for_outcome() {
  constexpr Nanos kLeastGrace = millis(2);
  const WhyQuestion& question = goal_->question;
  if (const auto* outcome = get_if<ResultOutcome>(&question.outcome)) {
    const std::optional<OutcomeCheck> check = wait_.advance(replay_, *outcome);
    return check ? std::optional(judged(*check)) : std::nullopt;
  }
  // That this has not happened yet proves nothing.
  const bool may_come_late = holds_alternative<SnapshotSentOutcome>(question.outcome);
  if (!may_come_late && steps_after_ % kStepsBetweenLooks == 0) {
    if (const OutcomeCheck check = check_in_replay(question, replay_); is_different(check))
      return judged(check);
  }
  if (goes_on_for(std::max(question.grace, may_come_late ? seconds(1) : kLeastGrace)))
    return std::nullopt;
  return judged(check_in_replay(question, replay_));
}

RemedyResult RemedyTrial::judged(const OutcomeCheck& check) const {
  if (check.kind == OutcomeCheck::Kind::Unknown) {
    return result(RemedyVerdict::CannotTell, "the replay is not in the same situation" +
                                                 (check.clause.empty() ? "" : ": " + check.clause));
  }
  // Such a clause begins with the user's own text.
  const bool is_about_state = holds_alternative<KeyStateOutcome>(goal_->question.outcome) ||
                              holds_alternative<ConditionFalseOutcome>(goal_->question.outcome);
  const std::string clause = (is_about_state ? "at that time, " : "") + check.clause;
  const auto* outcome = get_if<ResultOutcome>(&goal_->question.outcome);
  if (!is_same(check) && (outcome == nullptr || is_relief(*outcome, check.result)))
    return result(RemedyVerdict::Prevents, clause);
  if (const client::Call* failed = replay_.failed_command()) {
    return result(RemedyVerdict::NoHelp,
                  text("`{}` {}", short_line(failed->line), result_text(*failed)));
  }
  if (is_same(check)) return result(RemedyVerdict::NoHelp, clause);
  const bool is_wanted = change_.row != nullptr && change_.row->replaces;
  return result(is_wanted ? RemedyVerdict::Replaces : RemedyVerdict::NoHelp, clause);
}

// A member gives up its leader within two election timeouts, and ends such watches after three more.
std::optional<RemedyResult> RemedyTrial::look_for_cancellation() {
  const Symptoms& of = goal_->symptoms;
  const client::Watch* watch =
      find_watch(replay_.world(), of.client, replay_.watch_number(of.client, of.watch));
  if (watch == nullptr) return judged({});
  if (watch->state == client::Watch::State::Canceled && !watch->responses.empty() &&
      watch->responses.back().cancel_reason.ends_with(wire_text(Errc::NoLeader))) {
    return result(RemedyVerdict::Replaces,
                  "the event still does not arrive, but the watch is canceled with \"no leader\"");
  }
  if (goes_on_for(seconds(1) + 5 * election_timeout_at_end(*source_, change_).value()))
    return std::nullopt;
  return result(RemedyVerdict::NoHelp, text("n{} does not cancel the watch", watch->via));
}

bool RemedyTrial::has_recurred() const {
  if (change_.row->bears_on == SymptomKind::LostLease)
    return is_lease_gone(replay_.world(), goal_->symptoms.lease);
  const Leadership now = leadership_in(replay_.world());
  return !now.is_same_as(goal_->deposed) && !keeps_first_leader(*source_, *goal_, change_, now);
}

std::optional<RemedyResult> RemedyTrial::look_for_recurrence() {
  constexpr Nanos kSameMoment = millis(500);
  const bool is_lease = change_.row->bears_on == SymptomKind::LostLease;
  const sim::World& world = replay_.world();
  if (has_recurred()) {
    const std::string clause =
        is_lease ? "the lease still ends" : deposed_clause(world, goal_->deposed);
    const Nanos later(world.now() - question_time_);
    if (later < kSameMoment) return result(RemedyVerdict::NoHelp, clause);
    return result(RemedyVerdict::Postpones,
                  text("{}, {} later", clause, narration::time_text(later)));
  }
  const bool is_safe = is_lease && steps_after_ % (8 * kStepsBetweenLooks) == 1 &&
                       is_renewed_since(world, goal_->symptoms.lease, goal_->lease_ended);
  if (!is_safe && goes_on_for(reprieve_)) return std::nullopt;
  if (so_far_) return so_far_;
  const Leadership kept = leadership_in(world);
  RemedyResult out =
      result(RemedyVerdict::Prevents,
             is_lease ? "the lease lives until its client renews it"
                      : text("n{} stays the leader, in term {}", kept.member, kept.term.value()));
  out.seen_at = question_time_;
  return out;
}

RemedyResult RemedyTrial::result(Remedy::Verdict verdict, std::string clause) const {
  return {.verdict = verdict,
          .sentence = as_sentence(std::move(clause)),
          .seen_at = replay_.world().now()};
}

}  // namespace orrery::explain
