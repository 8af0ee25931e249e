#include "analysis/outcomes/fault_search.h"

#include <algorithm>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/plural.h"
#include "base/text.h"

namespace orrery::outcomes {
namespace {

constexpr std::size_t kSinglesInAJob = 16;
// A long scenario has more single faults than any budget covers, so pairs do not wait for all of them.
constexpr std::size_t kSinglesBeforePairs = 1024;
// How many failpoints near a find are tried in its place.
constexpr std::size_t kNearFailpoints = 24;
// How many moments on each side of a find are tried for the edges of its window.
constexpr std::size_t kWindowReach = 80;

Find find_of(const Goal& goal, scenario::UserLines lines, const FaultTrial& trial,
             std::string evidence) {
  // A condition is tested at the last line. Everything else is judged once the cluster has settled.
  if (goal.kind != Goal::Kind::Condition) {
    for (const std::string& text : trial.tail) lines.push_back(*scenario::parse_line(text));
  }
  return {std::move(lines),
          {},
          std::move(evidence),
          trial.broken.empty() ? "" : trial.broken.front().invariant};
}

// Where real etcd could be stopped instead of at this moment: between two lines, or else at a failpoint.
std::vector<FaultMoment> real_moments_near(const Baseline& on, const FaultMoment& found,
                                           const AddedFault& fault) {
  std::vector<FaultMoment> out{on.moments(found.line).front()};
  for (std::size_t line = found.line + 1; line < on.lines().size() && out.size() < 3; ++line) {
    if (!on.moments(line).empty()) out.push_back(on.moments(line).front());
  }
  std::vector<FaultMoment> points;
  for (FaultMoment moment : on.moments(found.line)) {
    if (!moment.failpoint || !fault.target.starts_with(text("n{}", moment.next_member))) continue;
    moment.event = moment.failpoint;
    points.push_back(std::move(moment));
  }
  // gofail stops a member at the first pass.
  std::ranges::stable_sort(points, {}, [&](const FaultMoment& one) {
    return std::pair(one.event->occurrence > 1, std::max(one.position, found.position) -
                                                    std::min(one.position, found.position));
  });
  points.resize(std::min(points.size(), kNearFailpoints));
  out.insert(out.end(), points.begin(), points.end());
  return out;
}

std::string moment_text(const Baseline& on, const FaultMoment& moment) {
  const std::string line = excerpt(on.lines()[moment.line].text);
  if (!moment.event) return text("the start of {}", line);
  std::string name =
      moment.has_raw_label && !moment.sentence.empty() ? moment.sentence : moment.label;
  if (name.ends_with('.')) name.pop_back();
  return text("\"{}\" in {}", name, line);
}

std::string window_text(const Baseline& on, const Goal& goal, const FaultCandidate& found,
                        const ProgressCallback& progress) {
  std::vector<const FaultMoment*> all;
  std::size_t first = 0;
  for (std::size_t line = 1; line < on.lines().size(); ++line) {
    if (line == found.line) first = all.size() + found.moment;
    for (const FaultMoment& moment : on.moments(line)) all.push_back(&moment);
  }
  const auto works = [&](std::size_t at) {
    const FaultTrial trial =
        on.try_at(*all[at], command_of(found.fault, all[at]->revision), progress);
    return !evidence_of(goal, trial, on.lines()).empty();
  };
  const std::size_t own = first;
  std::size_t last = own;
  while (first > 0 && own - first < kWindowReach && works(first - 1)) --first;
  while (last + 1 < all.size() && last - own < kWindowReach && works(last + 1)) ++last;
  const bool ends = last + 1 < all.size() && last - own < kWindowReach;
  const bool lasts = !ends && (last + 1 == all.size() || works(all.size() - 1));
  if (!progress.lasts(0, 0)) return {};
  const std::string from = text("It works from {}{}", moment_text(on, *all[first]),
                                own - first == kWindowReach ? " or earlier" : "");
  if (ends) return text("{} until just before {}.", from, moment_text(on, *all[last + 1]));
  return text("{}, and still at {}{}.", from, lasts ? "the scenario's last event, " : "",
              moment_text(on, lasts ? *all.back() : *all[last]));
}

}  // namespace

SearchTally& SearchTally::operator+=(const SearchTally& other) {
  trials += other.trials;
  steps += other.steps;
  stuck += other.stuck;
  return *this;
}

FaultSearch::FaultSearch(Baseline baseline, Goal goal, std::vector<FaultKind> kinds)
    : baseline_(std::move(baseline)), goal_(std::move(goal)), kinds_(std::move(kinds)) {}

Result<FaultSearch> FaultSearch::plan(const sim::WorldConfig& config, scenario::UserLines lines,
                                      Goal goal, std::size_t faults, std::vector<FaultKind> kinds,
                                      const ProgressCallback& progress) {
  auto baseline = Baseline::play(config, std::move(lines), goal.condition, progress);
  if (!baseline) return fail(baseline.error());
  if (const auto checked = check_goal(goal, *baseline); !checked) return fail(checked.error());
  FaultSearch out(*std::move(baseline), std::move(goal), std::move(kinds));
  out.singles_ = single_faults(out.baseline_, out.kinds_);
  if (faults > 1) out.firsts_ = first_faults(out.baseline_, out.singles_);
  std::size_t pair = 0;
  for (std::size_t single = 0; single < out.singles_.size(); single += kSinglesInAJob) {
    if (single >= kSinglesBeforePairs && pair < out.firsts_.size())
      out.jobs_.push_back({.is_pair = true, .first = pair++});
    out.jobs_.push_back({.first = single});
  }
  for (; pair < out.firsts_.size(); ++pair) out.jobs_.push_back({.is_pair = true, .first = pair});
  return out;
}

Find FaultSearch::simplest(const Baseline& on, const FaultCandidate& found,
                           const ProgressCallback& progress) const {
  const FaultMoment& own = on.moments(found.line)[found.moment];
  std::vector<FaultMoment> moments =
      own.event ? real_moments_near(on, own, found.fault) : std::vector<FaultMoment>();
  moments.push_back(own);
  Find out;
  for (const FaultMoment& moment : moments) {
    const std::string line = anchored(moment, command_of(found.fault, moment.revision));
    const FaultTrial trial =
        on.try_line(moment.line, line, &moment == &moments.back() ? ProgressCallback() : progress);
    out = find_of(goal_, on.with_line(moment.line, line), trial,
                  evidence_of(goal_, trial, on.lines()));
    out.faults.push_back(line);
    if (!out.evidence.empty()) break;
  }
  return out;
}

void FaultSearch::try_all(const Baseline& on, std::span<const FaultCandidate> candidates,
                          JobResult& out, const ProgressCallback& progress) const {
  for (const FaultCandidate& one : candidates) {
    const FaultMoment& moment = on.moments(one.line)[one.moment];
    const FaultTrial trial = on.try_at(moment, command_of(one.fault, moment.revision), progress);
    out.is_stopped = trial.state == FaultTrial::State::Stopped;
    if (out.is_stopped) return;
    out.tally += {1, trial.steps, trial.state == FaultTrial::State::Stuck ? 1U : 0U};
    if (evidence_of(goal_, trial, on.lines()).empty()) continue;
    if (Find find = simplest(on, one, progress); !find.evidence.empty()) {
      out.find = std::move(find);
      out.find->window = window_text(on, goal_, one, progress);
      return;
    }
  }
}

JobResult FaultSearch::run_job(std::size_t job, const ProgressCallback& progress) const {
  JobResult out;
  if (job == 0) {
    const FaultTrial& trial = baseline_.unchanged();
    if (std::string evidence = evidence_of(goal_, trial, baseline_.lines()); !evidence.empty())
      out.find = find_of(goal_, baseline_.lines(), trial, std::move(evidence));
    return out;
  }
  const PlannedJob& planned = jobs_.at(job - 1);
  if (planned.is_pair) return try_pairs(firsts_[planned.first], progress);
  const std::span<const FaultCandidate> rest = std::span(singles_).subspan(planned.first);
  try_all(baseline_, rest.first(std::min(rest.size(), kSinglesInAJob)), out, progress);
  return out;
}

JobResult FaultSearch::try_pairs(const FaultCandidate& first,
                                 const ProgressCallback& progress) const {
  JobResult out;
  const FaultMoment& struck = baseline_.moments(first.line)[first.moment];
  const std::string line = anchored(struck, command_of(first.fault, struck.revision));
  const auto faulted = Baseline::play(baseline_.config(), baseline_.with_line(first.line, line),
                                      goal_.condition, progress);
  out.is_stopped = !faulted && faulted.error().code == Errc::Budget;
  if (!faulted) return out;
  out.tally.steps = faulted->player().position();
  try_all(*faulted, second_faults(baseline_, *faulted, first, kinds_), out, progress);
  if (!out.find) return out;
  out.find->faults.insert(out.find->faults.begin(), line);
  // The second fault may be a single one whose turn has not come.
  scenario::UserLines lines = out.find->lines;
  lines.erase(std::ranges::find(lines, line, &scenario::UserLine::text));
  const auto alone = Baseline::play(baseline_.config(), lines, goal_.condition, progress);
  std::string evidence = alone ? evidence_of(goal_, alone->unchanged(), alone->lines()) : "";
  if (evidence.empty()) return out;
  const std::string second = out.find->faults.back();
  out.find = find_of(goal_, std::move(lines), alone->unchanged(), std::move(evidence));
  out.find->faults.push_back(second);
  return out;
}

std::string FaultSearch::tried_text(std::size_t next_job, const SearchTally& tally) const {
  const auto done = std::span(jobs_).first(std::clamp<std::size_t>(next_job, 1, job_count()) - 1);
  const auto firsts = std::ranges::count(done, true, &PlannedJob::is_pair);
  std::string out = text("Tried {}, of a plan of {}", count_text(tally.trials, "run"),
                         count_text(singles_.size(), "single fault"));
  if (!firsts_.empty())
    out += text(" and pairs that begin with {} of them ({} reached)", firsts_.size(), firsts);
  if (tally.stuck > 0) out += text("; in {} the cluster did not settle", tally.stuck);
  if (!baseline_.is_judged() && goal_.kind == Goal::Kind::BrokenGuarantee)
    out += "; the scenario does not end idle with all members up, so some guarantees are unchecked";
  return out + ".";
}

}  // namespace orrery::outcomes
