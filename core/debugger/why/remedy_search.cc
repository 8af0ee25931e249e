#include "why/remedy_search.h"

#include <algorithm>
#include <utility>

#include "narration/key_and_entry_format.h"
#include "replay/flag_spelling.h"
#include "replay/scenario_edit.h"
#include "sim/world_lookups.h"
#include "trace/backward_search.h"
#include "why/question/world_facts.h"

namespace orrery::explain {
namespace {

// The repair that ends a fault usually comes after the outcome, so the replays follow the run for this much longer.
constexpr std::size_t kMaxLaterSteps = 100'000;
constexpr std::size_t kMaxRestarts = 3;
// Most seeds elect another first leader, whom the run's faults do not hit.
constexpr std::size_t kWantedSeeds = 6;
constexpr std::uint64_t kMaxSeedsTried = 80;
constexpr std::size_t kMaxSeedSteps = 120'000;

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

// A member raises a shorter TTL to this one. units: seconds
std::int64_t shortest_ttl(const sim::World& world) {
  const server::VolatileState* memory = sim::find_furthest(world);
  return memory == nullptr ? 1 : memory->lessor.rules().min_ttl;
}

std::int64_t tried_value(const RemedyRow& row, std::int64_t current, std::int64_t tried,
                         const sim::World& world) {
  if (row.scale == RemedyRow::Tries::Divisors)
    return std::min(current, std::max(shortest_ttl(world), current / tried));
  return row.scale == RemedyRow::Tries::Factors ? tried * current : tried;
}

}  // namespace

RemedySearch::RemedySearch(const ReplaySource& known, const WhyQuestion& question,
                           std::vector<std::size_t> suspects)
    : goal_{.question = question},
      suspects_(std::move(suspects)),
      world_(known.state_at(question.position).world()) {
  goal_.question.found = {};
  goal_.symptoms = symptoms_of(question, world_);
  if (goal_.symptoms.all == 0 || question.position == 0) return;
  const sim::Timeline& run = known.timeline();
  const auto* outcome = get_if<ResultOutcome>(&question.outcome);
  goal_.until = outcome != nullptr ? outcome->until : question.position;
  const std::size_t end = std::min(branch_length(run), goal_.until + kMaxLaterSteps);
  const bool is_whole = known.checkpoint_before(0).second.world().steps() == 0;
  const bool is_enough = known.end() == end && known.at_end().witness() != nullptr;
  source_ = is_enough ? &known : &own_source_.emplace(run, end, false, is_whole);
  if (own_source_) own_source_->use_scenario(known.scenario());
}

std::size_t RemedySearch::advance(std::size_t steps) {
  if (source_ == nullptr) return 0;
  std::size_t done = own_source_ ? own_source_->advance(steps) : 0;
  if (source_->is_done() && !std::exchange(is_planned_, true)) plan();
  const std::size_t before = source_->steps_played();
  const auto played = [&] { return source_->steps_played() - before; };
  for (; done + played() < steps && is_planned_ && !is_done(); ++done) {
    if (side_effects_) {
      if (auto worse = side_effects_->advance()) take_of_whole_run(*std::move(worse));
    } else if (purpose_ == Purpose::SeedControl || purpose_ == Purpose::SeedRemedy) {
      const std::size_t so_far = played();
      const std::optional<RemedyResult> result = trial_->advance();
      seed_steps_ += std::max<std::size_t>(played() - so_far, 1);
      if (result) take_of_seed(*result);
    } else if (std::optional<RemedyResult> result = trial_->advance()) {
      take(*std::move(result));
    }
  }
  return done + played();
}

void RemedySearch::plan() {
  const sim::Timeline& run = source_->timeline();
  for (Intervention& one : interventions_of(run, source_->end(), source_->scenario())) {
    if (one.steps.front() <= goal_.until) {
      if (one.is_fault) goal_.faults.push_back(std::move(one));
    } else if (!renews_lease(run.action_before(one.steps.front()))) {
      goal_.later_steps.insert(goal_.later_steps.end(), one.steps.begin(), one.steps.end());
    }
  }
  std::ranges::sort(goal_.later_steps);
  find_deposed_leader();
  if (goal_.symptoms.has(SymptomKind::LostLease)) {
    sim::Timeline past = run;
    const LeaseId lease = goal_.symptoms.lease;
    const std::size_t step =
        trace::first_step_since(past, goal_.until, [&](const sim::World& then) {
          return grant_of(then, lease) && is_lease_gone(then, lease);
        });
    goal_.lease_ended = source_->timing(step != 0 ? step : goal_.question.position).time;
  }
  for (const RemedyRow& row : remedy_table()) {
    const bool is_ruled_out =
        row.not_for && std::ranges::count(goal_.question.causes, *row.not_for) > 0;
    if (goal_.symptoms.has(row.bears_on) && !is_ruled_out) add_candidate(row);
  }
  begin_candidate(0);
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
  const bool edits_setup =
      row.bears_on == SymptomKind::DeniedKey || row.bears_on == SymptomKind::NoQuorum;
  if (edits_setup && row.edit != nullptr) return setup_step_for(row);
  if (row.is_about_request()) return request_step_for(row);
  if (!is_about_leadership(row)) return 1;
  const auto origin = std::ranges::find_if(goal_.faults, [&](const Intervention& one) {
    return std::ranges::any_of(suspects_, [&](std::size_t step) { return one.has_step(step); });
  });
  return origin == goal_.faults.end() ? goal_.anchor
                                      : std::min(goal_.anchor, origin->steps.front());
}

// The last command that the row applies to, if that is not the one that shows the symptom.
std::size_t RemedySearch::setup_step_for(const RemedyRow& row) const {
  for (std::size_t step = goal_.question.position; step > 0; --step) {
    const bool is_command = holds_alternative<sim::Submit>(source_->timeline().action_before(step));
    if (is_command && current_value(row, step)) return step;
  }
  return 0;
}

std::size_t RemedySearch::request_step_for(const RemedyRow& row) const {
  Symptoms of = goal_.symptoms;
  if (row.bears_on == SymptomKind::LostLease || row.bears_on == SymptomKind::LongLockWait) {
    const FoundCall grant = grant_of(world_, of.lease);
    of = {.client = grant.client, .call = grant.number};
  }
  const client::Call* call = call_with(of, world_);
  const client::Watch* watch = watch_with(of, world_);
  if (call == nullptr && watch == nullptr) return 0;
  const client::Program* program = sim::find_client(world_, of.client)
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

std::uint32_t RemedySearch::member_concerned() const {
  const std::uint32_t member = goal_.symptoms.member;
  return std::max(member != 0 ? member : sim::leader_number(world_), 1U);
}

std::optional<std::int64_t> RemedySearch::current_value(const RemedyRow& row,
                                                        std::size_t step) const {
  const sim::Action action = source_->timeline().action_before(step);
  return row.current(
      {.world = &world_,
       .at_end = &source_->at_end().world(),
       .settings = &world_.settings_of(member_concerned()),
       .command = row.is_about_request() ? &get<sim::Submit>(action).command : nullptr,
       .call = call_with(goal_.symptoms, world_)});
}

void RemedySearch::add_candidate(const RemedyRow& row) {
  const std::size_t step = first_step_for(row);
  if (step == 0) return;
  const server::Settings& settings = world_.settings_of(member_concerned());
  const std::optional<std::int64_t> current = current_value(row, step);
  // Beyond this, a multiple would not be a value that anyone could type.
  constexpr std::int64_t kMaxMultiplied = 10'000'000'000;
  const bool is_scaled = row.scale != RemedyRow::Tries::Values;
  if (!current || (is_scaled && (*current <= 0 || *current > kMaxMultiplied))) return;
  Candidate out{.change = {.row = &row, .value = 0, .step = step}, .current = *current};
  for (const std::int64_t one : row.tries) {
    out.change.value = tried_value(row, *current, one, world_);
    if (is_scaled && out.change.value == (out.values.empty() ? *current : out.values.back()))
      continue;
    if (server::with_flags(settings, out.change.flags())) out.values.push_back(out.change.value);
  }
  if (out.values.empty()) return;
  if (row.bears_on == SymptomKind::ResumedTooLate && !goal_.faults.empty()) {
    const std::int64_t fitting =
        fitting_progress_interval(world_, source_->timing(goal_.faults.back().steps.front()).time);
    if (fitting < out.values.back()) out.values.push_back(fitting);
  }
  out.change.value = out.values.front();
  out.values.erase(out.values.begin());
  const server::Release release = release_of_member(world_, member_concerned());
  if (!row.flag.empty() && !flag_in_release(row.flag, release)) {
    out.result = {.verdict = Remedy::Verdict::Unavailable,
                  .sentence = missing_flag_sentence(row.flag, release)};
  }
  candidates_.push_back(std::move(out));
}

// Goes on to the first candidate from this one on that is worth a replay.
void RemedySearch::begin_candidate(std::size_t index) {
  trial_.reset();
  seeds_tried_ = 0;
  seed_steps_ = 0;
  for (at_ = index; at_ < candidates_.size(); ++at_) {
    Candidate& one = candidates_[at_];
    one.is_skipped = std::ranges::any_of(candidates_, [&](const Candidate& other) {
      return other.change.row->name == one.change.row->unless && is_helpful(other.result);
    });
    if (!one.is_skipped && one.result.verdict != Remedy::Verdict::Unavailable)
      return begin_trial(Purpose::Remedy, one.change);
  }
}

void RemedySearch::begin_trial(Purpose purpose, const RemedyChange& change) {
  purpose_ = purpose;
  std::optional<std::uint64_t> seed;
  if (purpose == Purpose::SeedControl || purpose == Purpose::SeedRemedy)
    seed = world_.config().seed + seeds_tried_;
  trial_.emplace(*source_, goal_, change, seed);
  ++replays_;
}

void RemedySearch::take(RemedyResult result) {
  Candidate& one = candidates_[at_];
  if (purpose_ == Purpose::Control) {
    ends_by_itself_ = is_helpful(result);
  } else {
    one.result = std::move(result);
  }
  const bool needs_control =
      one.result.verdict == Remedy::Verdict::Prevents && trial_->needs_control();
  if (needs_control && !ends_by_itself_)
    return begin_trial(Purpose::Control, {.step = goal_.question.position});
  if (needs_control && ends_by_itself_ == true) {
    one.result = {.sentence = "A moment later, the run ends the same way without it."};
    return end_values();
  }
  if (one.result.diverged_at != 0 && !one.change.row->is_about_request() &&
      one.restarts < kMaxRestarts) {
    ++one.restarts;
    one.change.step = one.result.diverged_at;
    return begin_trial(Purpose::Remedy, one.change);
  }
  // If a long lease outlasts the run and then ends, nothing renews it, and a longer one would take many steps to
  // say so.
  constexpr std::int64_t kLongTtl = 30;
  const bool is_hopeless = one.change.row->bears_on == SymptomKind::LostLease &&
                           one.change.value > kLongTtl &&
                           one.result.seen_at > source_->timing(source_->end()).time;
  if (is_helpful(one.result) || is_hopeless) return end_values();
  next_value();
}

void RemedySearch::take_of_whole_run(std::vector<std::string> worse) {
  Candidate& one = candidates_[at_];
  const std::optional<std::string> relapse = side_effects_->relapse();
  const Nanos end = side_effects_->now();
  side_effects_.reset();
  // The error that a remedy brings instead may come after the end of the run.
  if (!relapse || one.result.verdict == Remedy::Verdict::Replaces) {
    one.worse = std::move(worse);
    return next_seed();
  }
  one.result = {.verdict = Remedy::Verdict::Postpones,
                .sentence = as_sentence("later, " + *relapse),
                .seen_at = end};
  one.restarts = 0;
  next_value();
}

void RemedySearch::next_value() {
  Candidate& one = candidates_[at_];
  if (one.values.empty()) return end_values();
  one.change = {one.change.row, one.values.front(), first_step_for(*one.change.row)};
  one.restarts = 0;
  one.values.erase(one.values.begin());
  begin_trial(Purpose::Remedy, one.change);
}

void RemedySearch::end_values() {
  Candidate& one = candidates_[at_];
  if (is_helpful(one.result)) {
    side_effects_.emplace(*source_, one.change, goal_.question, goal_.symptoms);
    ++replays_;
    return;
  }
  // The setting came too late to be ruled out.
  if (one.restarts > 0) {
    one.result = {
        .sentence = "With it, the leadership differs, so the replay is not in the same situation."};
  }
  begin_candidate(at_ + 1);
}

void RemedySearch::next_seed() {
  const Candidate& one = candidates_[at_];
  const RunChange other{.omitted = goal_.later_steps, .remedy = one.change, .seed = 0};
  const bool can_start_over = edit_for(*source_, other, source_->end()).has_value();
  if (!one.change.row->is_timed || !can_start_over || one.other_seeds == kWantedSeeds ||
      seeds_tried_ == kMaxSeedsTried || seed_steps_ > kMaxSeedSteps)
    return begin_candidate(at_ + 1);
  ++seeds_tried_;
  begin_trial(Purpose::SeedControl, {.step = one.change.step});
}

// A seed counts only if its run has the outcome without the remedy.
void RemedySearch::take_of_seed(const RemedyResult& result) {
  Candidate& one = candidates_[at_];
  if (purpose_ == Purpose::SeedControl && result.verdict == Remedy::Verdict::NoHelp)
    return begin_trial(Purpose::SeedRemedy, one.change);
  if (purpose_ == Purpose::SeedRemedy && result.verdict != Remedy::Verdict::CannotTell) {
    ++one.other_seeds;
    if (is_helpful(result)) ++one.helped_seeds;
  }
  next_seed();
}

Remedy RemedySearch::remedy_of(const Candidate& one) const {
  const RemedyRow& row = *one.change.row;
  const std::int64_t value = one.change.value;
  Remedy out{.name = std::string(row.name),
             .value = value,
             .setting = setting_text(one.change, release_of_member(world_, member_concerned())),
             .verdict = one.result.verdict,
             .current = remedy_text(row, row.as_recorded, one.current),
             .instead = one.result.sentence,
             .worse = one.worse,
             .other_seeds = one.other_seeds,
             .helped_seeds = one.helped_seeds,
             .step = one.change.step,
             .seen_at = one.result.seen_at};
  if (out.verdict != Remedy::Verdict::Unavailable) out.command = one.change.command();
  if (!out.helps()) return out;
  out.limit = remedy_text(row, row.limit, value);
  out.price = remedy_text(row, row.price, value);
  const client::Call* call = call_with(goal_.symptoms, world_);
  if (row.retries && value == 0 && call != nullptr && !narration::is_write(call->request))
    out.price = "The client waits longer for its result.";
  // A longer timeout reads like the opposite of a remedy for having no leader, unless this says how it works.
  if (row.bears_on == SymptomKind::LostLeader &&
      holds_alternative<NoLeaderOutcome>(goal_.question.outcome))
    out.price = "It keeps the old leader, so that no election is needed. " + out.price;
  const std::string further = row.further_price == nullptr ? "" : row.further_price(value);
  if (!further.empty()) out.price += " " + further;
  return out;
}

std::vector<Remedy> RemedySearch::remedies() const {
  std::vector<Remedy> out;
  // Replacing a leader that is down is what Raft is for, and needs no remedy.
  const auto* changed = get_if<LeaderChangedOutcome>(&goal_.question.outcome);
  const bool is_healthy =
      changed != nullptr && sim::find_running(world_, changed->previous) == nullptr;
  for (const Candidate& one : candidates_) {
    if (is_healthy && one.result.verdict == Remedy::Verdict::NoHelp) continue;
    // Nothing says that the others have to do with a condition.
    const bool is_unrelated =
        !is_helpful(one.result) && holds_alternative<ConditionFalseOutcome>(goal_.question.outcome);
    if (!one.is_skipped && !is_unrelated) out.push_back(remedy_of(one));
  }
  std::ranges::stable_partition(out, &Remedy::helps);
  std::ranges::stable_partition(out, &Remedy::is_safe);
  return out;
}

}  // namespace orrery::explain
