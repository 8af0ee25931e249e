#include "explain/remedy_search.h"

#include <algorithm>
#include <utility>

#include "explain/question/world_facts.h"
#include "sim/world_lookups.h"

namespace orrery::explain {
namespace {

// The repair that ends a fault usually comes after the outcome, so the replays follow the run for this much longer.
constexpr std::size_t kMaxLaterSteps = 100'000;
constexpr std::size_t kMaxRestarts = 3;

bool renews_lease(const sim::Action& action) {
  if (const auto* program = sim::submitted<client::BeginProgram>(action))
    return holds_alternative<client::KeepAlive>(program->work);
  const auto* call = sim::submitted<client::BeginCall>(action);
  return call != nullptr &&
         get_if<rpc::LeaseKeepAliveRequest>(get_if<rpc::LeaseRequest>(&call->request)) != nullptr;
}

bool is_about_leadership(const RemedyRow& row) {
  return row.bears_on == SymptomKind::LostLeader || row.bears_on == SymptomKind::SlowFailover;
}

// An interval that fits into the quiet time between the last write and the break of a watch's connection. A watch that
// has just had an event skips one notification, and the timer has jitter. units: milliseconds
std::int64_t fitting_progress_interval(const sim::World& world, Nanos broke) {
  constexpr std::int64_t kShortest = 100;  // that etcd accepts
  const FoundCall write = last_call(world, [&](const client::Call& call) {
    return acknowledged_revision(call) != 0 && *call.returned <= broke;
  });
  const std::int64_t quiet = broke - (write ? *write.call->returned : Nanos(0));
  return std::max<std::int64_t>(1, quiet / 3 / millis(kShortest).value()) * kShortest;
}

bool is_helpful(const RemedyResult& result) {
  return Remedy{.verdict = result.verdict}.helps();
}

}  // namespace

RemedySearch::RemedySearch(const sim::Timeline& timeline, const WhyQuestion& question,
                           std::vector<std::size_t> suspects)
    : goal_{.question = question},
      suspects_(std::move(suspects)),
      asked_(sim::Timeline(timeline).world_at(question.position)) {
  goal_.question.found = {};
  goal_.symptoms = symptoms_of(question, asked_);
  if (goal_.symptoms.all == 0 || question.position == 0) return;
  source_.emplace(timeline, std::min(branch_length(timeline), question.position + kMaxLaterSteps),
                  false);
}

std::size_t RemedySearch::advance(std::size_t steps) {
  if (!source_) return 0;
  std::size_t done = source_->advance(steps);
  if (source_->is_done() && !std::exchange(is_planned_, true)) plan();
  for (; done < steps && trial_; ++done) {
    if (std::optional<RemedyResult> result = trial_->advance()) take(*std::move(result));
  }
  return done;
}

void RemedySearch::plan() {
  const sim::Timeline& run = source_->timeline();
  for (Intervention& one : interventions_of(run, source_->end())) {
    if (one.steps.front() <= goal_.question.position) {
      if (one.is_fault) goal_.faults.push_back(std::move(one));
    } else if (!renews_lease(run.action_before(one.steps.front()))) {
      goal_.later_steps.insert(goal_.later_steps.end(), one.steps.begin(), one.steps.end());
    }
  }
  std::ranges::sort(goal_.later_steps);
  find_deposed_leader();
  for (const RemedyRow& row : remedy_table()) {
    if (goal_.symptoms.has(row.bears_on)) add_candidate(row);
  }
  if (!candidates_.empty()) begin_trial(candidates_.front().change);
}

void RemedySearch::find_deposed_leader() {
  const std::size_t position = goal_.question.position;
  const WhyOutcome& outcome = goal_.question.outcome;
  const auto* changed = get_if<LeaderChangedOutcome>(&outcome);
  const auto* candidate = get_if<NotLeaderOutcome>(&outcome);
  const Leadership& now = source_->leadership_at(position);
  const bool stays = holds_alternative<LeaderStayedOutcome>(outcome);
  if (!stays && now.member != 0 && source_->timing(now.since).time < goal_.symptoms.since) return;
  for (const Leadership& one : source_->leaderships()) {
    if (one.member == 0 || one.since > now.since || (one.since == now.since && !stays)) continue;
    if (changed == nullptr || (one.member == changed->previous && one.term == changed->term))
      goal_.deposed = one;
  }
  if (candidate != nullptr && candidate->member != goal_.deposed.member) goal_.deposed = {};
  if (goal_.deposed.member == 0) return;
  // A leader can also fall to a fault from before its time, or to a command.
  goal_.anchor = std::min(goal_.deposed.since + 1, position);
  const auto first = std::ranges::find_if(goal_.faults, [&](const Intervention& one) {
    return one.steps.front() > goal_.deposed.since;
  });
  if (first != goal_.faults.end() &&
      source_->leadership_at(first->steps.front() - 1).is_same_as(goal_.deposed))
    goal_.anchor = first->steps.front();
}

// A setting of Raft changes as late as it can, because from the start it would elect other leaders. Returns 0 if the
// row does not apply.
std::size_t RemedySearch::first_step_for(const RemedyRow& row) const {
  if (row.edit != nullptr) return request_step_for(row);
  if (!is_about_leadership(row)) return 1;
  const auto origin = std::ranges::find_if(goal_.faults, [&](const Intervention& one) {
    return std::ranges::any_of(suspects_, [&](std::size_t step) { return one.has_step(step); });
  });
  return origin == goal_.faults.end() ? goal_.anchor
                                      : std::min(goal_.anchor, origin->steps.front());
}

std::size_t RemedySearch::request_step_for(const RemedyRow& row) const {
  Symptoms of = goal_.symptoms;
  if (row.bears_on == SymptomKind::LostLease) {
    const FoundCall grant = grant_of(asked_, of.lease);
    of = {.client = grant.client, .call = grant.number};
  }
  const client::Call* call = call_with(of, asked_);
  const client::Watch* watch = watch_with(of, asked_);
  if (call == nullptr && watch == nullptr) return 0;
  const client::Program* program = sim::find_client(asked_, of.client)
                                       ->programs()
                                       .find(call != nullptr ? call->program : watch->program);
  std::string name = watch != nullptr ? watch->name : "";
  if (program != nullptr) name = program->name;
  for (std::size_t step = goal_.question.position; step > 0; --step) {
    const sim::Action action = source_->timeline().action_before(step);
    const auto* submit = get_if<sim::Submit>(&action);
    if (submit == nullptr || submit->client != of.client) continue;
    const std::string* begun = client::new_watch_name(submit->command);
    const bool is_call = holds_alternative<client::BeginCall>(submit->command) &&
                         source_->object(step).next_call == of.call;
    if (name.empty() ? is_call : begun != nullptr && *begun == name) return step;
  }
  return 0;
}

void RemedySearch::add_candidate(const RemedyRow& row) {
  const std::size_t step = first_step_for(row);
  if (step == 0) return;
  const sim::Action action = source_->timeline().action_before(step);
  const std::uint32_t member =
      goal_.symptoms.member != 0 ? goal_.symptoms.member : sim::leader_number(asked_);
  const server::Settings& settings = asked_.settings_of(std::max(member, 1U));
  const std::optional<std::int64_t> current =
      row.current({.world = &asked_,
                   .settings = &settings,
                   .command = row.edit == nullptr ? nullptr : &get<sim::Submit>(action).command});
  // Beyond this, a multiple would not be a value that anyone could type.
  constexpr std::int64_t kMaxMultiplied = 10'000'000'000;
  if (!current || (row.multiplies && (*current <= 0 || *current > kMaxMultiplied))) return;
  Candidate out{.change = {.row = &row, .value = 0, .step = step}, .current = *current};
  for (const std::int64_t one : row.tries) {
    out.change.value = row.multiplies ? one * *current : one;
    if (server::with_flags(settings, out.change.flags())) out.values.push_back(out.change.value);
  }
  if (out.values.empty()) return;
  if (row.bears_on == SymptomKind::ResumedTooLate && !goal_.faults.empty()) {
    const std::int64_t fitting =
        fitting_progress_interval(asked_, source_->timing(goal_.faults.back().steps.front()).time);
    if (fitting < out.values.back()) out.values.push_back(fitting);
  }
  out.change.value = out.values.front();
  out.values.erase(out.values.begin());
  candidates_.push_back(std::move(out));
}

void RemedySearch::begin_trial(const RemedyChange& change) {
  is_control_ = change.row == nullptr;
  trial_.emplace(*source_, goal_, change);
  ++replays_;
}

void RemedySearch::take(RemedyResult result) {
  Candidate& one = candidates_[at_];
  if (is_control_) {
    ends_by_itself_ = is_helpful(result);
  } else {
    one.result = std::move(result);
  }
  const bool needs_control =
      one.result.verdict == Remedy::Verdict::Prevents && trial_->needs_control();
  if (needs_control && !ends_by_itself_) return begin_trial({.step = goal_.question.position});
  if (needs_control && ends_by_itself_ == true) {
    one.result = {.sentence = "A moment later, the run ends the same way without it."};
    return next_candidate();
  }
  if (one.result.parted_at != 0 && one.change.row->edit == nullptr && one.restarts < kMaxRestarts) {
    ++one.restarts;
    one.change.step = one.result.parted_at;
    return begin_trial(one.change);
  }
  // If a long lease outlasts the run and then ends, nothing renews it, and a longer one would take many steps to
  // say so.
  constexpr std::int64_t kLongTtl = 30;
  const bool is_hopeless = one.change.row->bears_on == SymptomKind::LostLease &&
                           one.change.value > kLongTtl &&
                           one.result.seen_at > source_->timing(source_->end()).time;
  if (is_helpful(one.result) || is_hopeless || one.values.empty()) return next_candidate();
  one.change = {one.change.row, one.values.front(), first_step_for(*one.change.row)};
  one.restarts = 0;
  one.values.erase(one.values.begin());
  begin_trial(one.change);
}

void RemedySearch::next_candidate() {
  Candidate& last = candidates_[at_++];
  // The setting came too late to be ruled out.
  if (last.restarts > 0 && !is_helpful(last.result)) {
    last.result = {
        .sentence = "With it, the leadership differs, so the replay is not in the same situation."};
  }
  trial_.reset();
  if (at_ < candidates_.size()) begin_trial(candidates_[at_].change);
}

std::vector<Remedy> RemedySearch::remedies() const {
  std::vector<Remedy> out;
  for (const Candidate& one : candidates_) {
    const RemedyRow& row = *one.change.row;
    const bool helps = is_helpful(one.result);
    // Nothing says that the others have to do with a condition.
    if (!helps && holds_alternative<ConditionFalseOutcome>(goal_.question.outcome)) continue;
    out.push_back({.name = std::string(row.name),
                   .value = one.change.value,
                   .setting = remedy_text(row, row.setting, one.change.value),
                   .verdict = one.result.verdict,
                   .current = remedy_text(row, row.as_recorded, one.current),
                   .instead = one.result.sentence,
                   .limit = remedy_text(row, helps ? row.limit : "", one.change.value),
                   .price = remedy_text(row, helps ? row.price : "", one.change.value),
                   .step = one.change.step,
                   .seen_at = one.result.seen_at,
                   .command = one.change.command()});
  }
  std::ranges::stable_partition(out, &Remedy::helps);
  return out;
}

}  // namespace orrery::explain
