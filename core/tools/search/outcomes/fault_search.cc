#include "search/outcomes/fault_search.h"

#include <algorithm>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "search/outcomes/find_account.h"

namespace orrery::outcomes {
namespace {

constexpr std::size_t kSinglesInAJob = 16;
// A long scenario has more single faults than any budget covers, so pairs do not wait for all of them.
constexpr std::size_t kSinglesBeforePairs = 1024;

// No fault can change an `expect` above it.
std::size_t last_useful_line(const Baseline& baseline, const TrialEnd& end) {
  const scenario::UserLines& lines = baseline.lines();
  const auto failed = std::ranges::find_if(lines, [&](const scenario::UserLine& line) {
    return end.is_at_failed_expect && line.kind == scenario::UserLine::Kind::Check &&
           !line.error.empty();
  });
  return static_cast<std::size_t>(failed - lines.begin());
}

}  // namespace

SearchTally& SearchTally::operator+=(const SearchTally& other) {
  trials += other.trials;
  runs += other.runs;
  steps += other.steps;
  stuck += other.stuck;
  return *this;
}

FaultSearch::FaultSearch(Baseline baseline, UserReport report, FaultLimits limits)
    : baseline_(std::make_shared<const Baseline>(std::move(baseline))),
      check_(*baseline_, std::move(report)),
      limits_(std::move(limits)) {}

Result<FaultSearch> FaultSearch::plan(const sim::WorldConfig& config, scenario::UserLines lines,
                                      UserReport report, std::size_t faults, FaultLimits limits,
                                      const ProgressCallback& progress) {
  if (report.uses_expects &&
      std::ranges::count(lines, scenario::UserLine::Kind::Check, &scenario::UserLine::kind) == 0) {
    return fail(Errc::InvalidState,
                "the scenario has no `expect` line; add one below each request whose result you "
                "saw, such as `expect c1.error != \"\"`");
  }
  auto baseline =
      Baseline::play(config, std::move(lines), report.goal.value_or(Goal()).condition, progress);
  if (!baseline) return fail(baseline.error());
  if (const auto checked = check_goal(report.goal.value_or(Goal()), *baseline); !checked)
    return fail(checked.error());
  FaultSearch out(*std::move(baseline), std::move(report), std::move(limits));
  out.singles_ = single_faults(*out.baseline_, out.limits_,
                               last_useful_line(*out.baseline_, out.check_.trial_end()), progress);
  if (!progress.lasts(0, 0)) return fail(Errc::Budget, "stopped before any fault was tried");
  const auto firsts = faults > 1 ? first_faults(out.singles_) : std::vector<std::size_t>();
  auto pair = firsts.begin();
  for (std::size_t single = 0; single < out.singles_.size(); single += kSinglesInAJob) {
    if (single >= kSinglesBeforePairs && pair != firsts.end())
      out.jobs_.push_back({.is_pair = true, .first = *pair++});
    out.jobs_.push_back({.first = single});
  }
  for (; pair != firsts.end(); ++pair) out.jobs_.push_back({.is_pair = true, .first = *pair});
  return out;
}

FaultStage FaultSearch::stage_after(const PlacedFault& first,
                                    const ProgressCallback& progress) const {
  auto faulted = Baseline::play(baseline_->config(), baseline_->lines_with({&first.command, 1}, {}),
                                baseline_->condition(), progress);
  return {faulted ? std::make_shared<const Baseline>(*std::move(faulted)) : nullptr, first};
}

FaultStage FaultSearch::stage_of(const Find& find, const ProgressCallback& progress) const {
  return find.faults.size() == 1 ? FaultStage{baseline_}
                                 : stage_after(find.faults.front(), progress);
}

// A trial places its fault by a count of steps, and a script by an event. Only what works in a script is kept.
void FaultSearch::offer(const Find& find, FindList& finds, const ProgressCallback& progress) const {
  if (!finds.is_news(find)) return;
  auto played = check_.play_and_judge(find.faults, progress);
  // One fault of a pair may be a single one whose turn has not come.
  for (std::size_t i = 0; played && played->faults.size() == 2 && i < 2; ++i) {
    PlacedFault one = find.faults[i];
    one.moment.line = one.command.line;
    if (auto alone = check_.play_and_judge({std::move(one)}, progress)) played = std::move(alone);
  }
  if (played && progress.lasts(0, 0)) finds.add(*std::move(played));
}

SearchTally FaultSearch::try_all(const FaultStage& stage,
                                 std::span<const FaultCandidate> candidates, std::size_t steps,
                                 FindList& finds, const ProgressCallback& progress) const {
  using enum FaultTrial::State;
  SearchTally out;
  const bool wants_one = finds.empty();
  for (const FaultCandidate& one : candidates) {
    FaultTrial trial = stage.try_at(*one.moment, one.fault, check_.trial_end(), progress);
    if (trial.state == Stopped) break;
    out += {1, trial.state == NotPossible ? 0U : 1U, trial.steps, trial.state == Stuck ? 1U : 0U};
    const auto find = check_.evidence_in(trial).empty()
                          ? std::nullopt
                          : check_.judge({.faults = stage.faults_with(*one.moment, one.fault)},
                                         std::move(trial), progress);
    if (find) {
      offer(*find, finds, progress);
      finds.support(*find, one.weight);
    }
    if (out.steps >= steps || (wants_one && !finds.empty())) break;
  }
  return out;
}

SearchTally FaultSearch::run_job(std::size_t job, FindList& finds,
                                 const ProgressCallback& progress) const {
  if (job == 0) {
    if (auto find = check_.find_without_fault(progress)) finds.add(*std::move(find));
    return {};
  }
  const PlannedJob& planned = jobs_.at(job - 1);
  const FaultStage plain{baseline_};
  const std::span<const FaultCandidate> rest = std::span(singles_).subspan(planned.first);
  if (!planned.is_pair) {
    return try_all(plain, rest.first(std::min(rest.size(), kSinglesInAJob)), SIZE_MAX, finds,
                   progress);
  }
  const FaultCandidate& first = rest.front();
  const FaultStage stage =
      stage_after(plain.faults_with(*first.moment, first.fault).front(), progress);
  if (stage.baseline == nullptr) return {};
  SearchTally out =
      try_all(stage, second_faults(*baseline_, *stage.baseline, first, limits_, progress), SIZE_MAX,
              finds, progress);
  out.steps += stage.baseline->player().position();
  return out;
}

SearchTally FaultSearch::try_alternatives(const Find& find, std::size_t steps, FindList& finds,
                                          const ProgressCallback& progress) const {
  const FaultStage stage = stage_of(find, progress);
  if (stage.baseline == nullptr) return {};
  const PlacedFault& last = find.faults.back();
  const std::size_t harmed = find.harmed_line + (stage.first ? 1 : 0);
  return try_all(stage, alternatives(*stage.baseline, {&last.moment, last.fault}, harmed, limits_),
                 steps, finds, progress);
}

Find FaultSearch::completed(const Find& find, const ProgressCallback& progress) const {
  if (find.faults.empty()) return find;
  const FaultStage stage = stage_of(find, progress);
  Find out = stage.baseline == nullptr || !find.needs_fault()
                 ? find
                 : with_window(find, stage, check_, progress);
  out.account = account_of(out, *baseline_, report(), progress);
  return out;
}

std::size_t FaultSearch::most_runs(std::size_t job) const {
  if (job == 0) return 0;
  const PlannedJob& planned = jobs_.at(job - 1);
  return planned.is_pair ? most_second_faults(singles_[planned.first])
                         : std::min(singles_.size() - planned.first, kSinglesInAJob);
}

std::string FaultSearch::tried_text(std::size_t next_job, const SearchTally& tally) const {
  const auto done = std::span(jobs_).first(std::clamp<std::size_t>(next_job, 1, job_count()) - 1);
  std::string out = text("Tried {}, of a plan of {}", count_text(tally.runs, "run"),
                         count_text(singles_.size(), "single fault"));
  if (const auto firsts = std::ranges::count(jobs_, true, &PlannedJob::is_pair); firsts > 0) {
    out += text(" and pairs that begin with {} of them ({} reached)", firsts,
                std::ranges::count(done, true, &PlannedJob::is_pair));
  }
  if (tally.stuck > 0) out += text("; in {} the cluster did not settle", tally.stuck);
  return out + ".";
}

}  // namespace orrery::outcomes
