#include "replay/margin_search.h"

#include <algorithm>
#include <utility>

#include "replay/scenario_edit.h"

namespace orrery::explain {
namespace {

// No further trial starts after so many. The margins of the run's own seed come first.
constexpr std::size_t kMaxMarginSteps = 200'000;
// A bisection takes about so many trials, and half a bisection says nothing.
constexpr std::size_t kTrialsPerMargin = 10;
constexpr std::size_t kMarginSeedsWanted = 4;
constexpr std::uint64_t kMarginSeedsTried = 80;

// The distance from this amount to the next one with two significant digits.
std::int64_t grain_at(std::int64_t amount) {
  std::int64_t out = 1;
  while (amount / out >= 100) out *= 10;
  return out;
}

// Near the middle, with two significant digits. It is at least `high` if there is none between the two.
std::int64_t amount_between(std::int64_t low, std::int64_t high) {
  const auto rounded = [](std::int64_t amount) { return amount - amount % grain_at(amount); };
  return std::max(rounded(low + (high - low) / 2), rounded(low) + grain_at(low));
}

// Until a later line ends the fault. 0 if none does.
Nanos time_until_repair(const ReplaySource& source, const Intervention& fault, std::size_t end) {
  for (std::size_t step = fault.step() + 1; step <= end; ++step) {
    if (fault.has_step(fault_ended_by(source.timeline(), step)))
      return Nanos(source.timing(step).time - source.timing(fault.step()).time);
  }
  return {};
}

}  // namespace

MarginSearch::MarginSearch(const ReplaySource& source, TrialGoal goal,
                           std::vector<Intervention> causes)
    : source_(&source), trials_(source, {}) {
  WhyQuestion& question = goal.question;
  const std::size_t end = end_of_question(question);
  // That a member is up again once its fault has ended is no news.
  if (source.scenario() == nullptr || end * kTrialsPerMargin > kMaxMarginSteps ||
      holds_alternative<MemberDownOutcome>(question.outcome))
    return;
  // A smaller fault may bring the same outcome later, so it is read at the end, and not when it came.
  if (!holds_alternative<ViolationOutcome>(question.outcome)) question.position = end;
  trials_.set_goal({.question = std::move(question), .is_of_state = goal.is_of_state});
  trials_.allow_steps(kMaxMarginSteps);
  std::ranges::sort(causes, {}, &Intervention::step);
  for (const Intervention& cause : causes) add_candidates(cause);
  search();
}

void MarginSearch::add_candidates(const Intervention& cause) {
  const ScenarioReplays& scenario = *source_->scenario();
  const auto line = scenario.line_of(cause.step());
  if (!line) return;
  const LineOfFault& row = scenario.lines()[*line].row;
  const RunChange without{.omitted = cause.steps};
  const std::size_t end = std::min(end_of_question(trials_.goal().question), source_->end());
  const auto edit = edit_for(*source_, without, end);
  if (!edit) return;
  bool has_period = false;
  for (VariedLine& varied : amounts_in(row.text)) {
    has_period = has_period || varied.quantity == FaultQuantity::Period;
    candidates_.push_back({{row, std::move(varied)}, *line, without});
  }
  const Nanos lasted = has_period ? Nanos(0) : time_until_repair(*source_, cause, end);
  if (lasted < millis(1)) return;
  const std::int64_t length = lasted.value() / millis(1).value();
  Margin margin{row, with_period(row.text, length - length % grain_at(length))};
  for (const auto& [other, texts] : *edit) {
    if (other != *line) margin.left_out.push_back(scenario.lines()[other].row.label);
  }
  candidates_.push_back({std::move(margin), *line, without, true});
}

std::size_t MarginSearch::advance(std::size_t steps) {
  const std::size_t done = trials_.advance(steps);
  if (!trials_.is_pending()) search();
  return done;
}

// It starts over after each trial, and gets further each time (trials.h).
void MarginSearch::search() {
  margins_.clear();
  std::vector<const VariedCause*> found;
  for (const VariedCause& one : candidates_) {
    const auto bounds = bisect(one, std::nullopt, {});
    // If no period helps a line that has none, it is the fault itself that matters, and not its length.
    if (bounds && (bounds->survived != 0 || !one.adds_period)) {
      found.push_back(&one);
      margins_.push_back(one.margin);
      margins_.back().bounds = *bounds;
    }
  }
  // A replay with another seed checks no invariants.
  if (holds_alternative<ViolationOutcome>(trials_.goal().question.outcome)) return;
  for (std::size_t i = 0; i < found.size(); ++i) try_other_seeds(*found[i], margins_[i]);
}

void MarginSearch::try_other_seeds(const VariedCause& one, Margin& margin) {
  for (std::uint64_t seed = 1;
       seed <= kMarginSeedsTried && margin.other_seeds.size() < kMarginSeedsWanted; ++seed) {
    if (seed == margin.bounds.seed || trials_.is_pending()) continue;
    const auto bounds = bisect(one, seed, margin.bounds);
    RunChange without = one.without;
    without.seed = seed;
    // With this seed, the outcome may have another cause.
    if (bounds && (bounds->survived != 0 || survives(one, without).value_or(false)))
      margin.other_seeds.push_back(*bounds);
  }
}

std::optional<MarginBounds> MarginSearch::bisect(const VariedCause& one,
                                                 std::optional<std::uint64_t> seed,
                                                 const MarginBounds& guess) {
  MarginBounds out{.seed = seed.value_or(source_->timeline().config().seed),
                   .not_survived = INT64_MAX};
  const auto narrows_to = [&](std::int64_t amount) {
    if (amount <= out.survived || amount >= out.not_survived) return true;
    const std::optional<bool> verdict = survives(one, change_to(one, amount, seed));
    if (verdict) (*verdict ? out.survived : out.not_survived) = amount;
    return verdict.has_value();
  };
  if (!narrows_to(guess.not_survived) || !narrows_to(guess.survived) ||
      !narrows_to(one.margin.varied.amount) || out.not_survived == INT64_MAX || !narrows_to(1))
    return std::nullopt;
  while (amount_between(out.survived, out.not_survived) < out.not_survived) {
    if (!narrows_to(amount_between(out.survived, out.not_survived))) return std::nullopt;
  }
  return out;
}

// To survive is to end as without the fault. A bad result that has turned good may still be slow.
std::optional<bool> MarginSearch::survives(const VariedCause& one, const RunChange& change) {
  using Kind = result::ClientResult::Kind;
  const OutcomeCheck without = trials_.result_of(one.without);
  const auto* in_question = get_if<ResultOutcome>(&trials_.goal().question.outcome);
  if (!is_different(without) || (in_question != nullptr && without.result.kind != Kind::Ok))
    return std::nullopt;
  const OutcomeCheck check = trials_.result_of(change);
  if (!is_different(check) && !is_same(check)) return std::nullopt;
  // An end that is about to come clears a fault, but the scenario is over before it.
  if (can_come_late(trials_.goal().question.outcome) && is_same(check))
    return check.is_yet_to_come != trials_.control().is_yet_to_come;
  if (in_question == nullptr || is_same(check)) return is_different(check);
  if (in_question->result.kind != Kind::Ok)
    return check.result.kind == Kind::Ok && check.result.is_negative == without.result.is_negative;
  const result::ResultChange difference = compare(without.result, check.result);
  const bool was_only_slow = in_question->result.content == without.result.content;
  return difference != result::ResultChange::Different &&
         (!was_only_slow || difference != result::ResultChange::Later);
}

RunChange MarginSearch::change_to(const VariedCause& one, std::int64_t amount,
                                  std::optional<std::uint64_t> seed) {
  RunChange out = one.adds_period ? one.without : RunChange();
  out.rewritten[one.line] = {one.margin.varied.with(amount)};
  out.seed = seed;
  return out;
}

}  // namespace orrery::explain
