#include "analysis/outcomes/baseline.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "script/language/expression/evaluate.h"
#include "script/language/text/duration.h"
#include "sim/invariants/quiescence_check.h"

namespace orrery::outcomes {
namespace {

// Beyond twice the baseline's length. That is several minutes of an idle cluster.
constexpr std::size_t kSpareSteps = 40'000;
// After a fault's end, for the next heartbeat and the next commit of the backend.
constexpr std::int64_t kAfterFault = 200;  // units: milliseconds

}  // namespace

Result<Baseline> Baseline::play(const sim::WorldConfig& config, scenario::UserLines lines,
                                script::Expression condition, const ProgressCallback& progress) {
  Baseline out;
  out.config_ = config;
  out.lines_ = std::move(lines);
  out.condition_ = std::move(condition);
  scenario::LinePlayer player(config, scenario::LinePlayer::Use::Trial);
  player.stop_after(kLongestScenario);
  out.checkpoints_.push_back(player);
  const auto stopped = [] { return fail(Errc::Budget, "stopped before any fault was tried"); };
  for (std::size_t i = 1; i < out.lines_.size(); ++i) {
    if (player.play(out.lines_[i], progress)) {
      out.checkpoints_.push_back(player);
      continue;
    }
    if (player.position() <= kLongestScenario) return stopped();
    return fail(Errc::LimitExceeded,
                text("the scenario passes {} steps in line {}, which is too long to try faults "
                     "in; shorten its waits or repetitions",
                     kLongestScenario, i + 1));
  }
  player.stop_after(player.position() + kSpareSteps);
  FaultTrial unchanged = out.conclude(player, out.lines_, progress);
  if (unchanged.state == FaultTrial::State::Stopped) return stopped();
  out.settles_ = unchanged.state == FaultTrial::State::Done;
  out.is_judged_ = result::RunWitness::can_judge_run(player.world());
  if (!out.settles_) {
    player = out.player();
    unchanged = out.conclude(player, out.lines_, progress);
  }
  out.unchanged_ = std::move(unchanged);
  return out;
}

const std::vector<FaultMoment>& Baseline::moments(std::size_t line) const {
  const auto known = moments_.find(line);
  if (known != moments_.end()) return known->second;
  return moments_[line] = moments_of(lines_, line, player().run());
}

FaultTrial Baseline::conclude(scenario::LinePlayer& player, const scenario::UserLines& lines,
                              const ProgressCallback& progress) const {
  FaultTrial out;
  // A fault that keeps a request from being sent, such as a put whose lease was never granted, makes another scenario.
  const bool has_sent_all = std::ranges::equal(
      lines, lines_, [](const scenario::UserLine& now, const scenario::UserLine& was) {
        return now.kind != scenario::UserLine::Kind::Request || now.error.empty() ||
               !was.error.empty();
      });
  out.meets_condition = has_sent_all && !condition_.empty() &&
                        script::holds(condition_, player.run().terms(condition_)).value_or(false);
  const auto play_on = [&](std::string text) {
    scenario::UserLine line{.text = std::move(text), .kind = scenario::UserLine::Kind::Wait};
    const bool has_ended = player.play(line, progress) && line.error.empty();
    if (!has_ended) out.state = FaultTrial::State::Stuck;
    if (has_ended && line.end > line.begin) out.tail.push_back(line.text);
  };
  if (const script::FaultEndings& endings = player.run().conditions().endings(); !endings.empty()) {
    const std::int64_t left = (endings.last().value() - player.world().now().value()) / 1'000'000;
    play_on("run " + script::duration_text(millis(left / 100 * 100 + 100 + kAfterFault)));
  }
  if (settles_ && out.state == FaultTrial::State::Done) play_on("settle");
  if (!progress.lasts(0, 0)) return {.state = FaultTrial::State::Stopped};
  if (is_judged_ && !result::RunWitness::can_judge_run(player.world()))
    out.state = FaultTrial::State::Stuck;
  const scenario::WitnessedRun seen{
      player.world(), player.witness(),
      player.run().conditions().fired(player.run().timeline(), SIZE_MAX)};
  out.results.reserve(lines.size());
  for (const scenario::UserLine& line : lines) out.results.push_back(result_of(line, seen));
  for (Violation& one : player.witness().violations(player.world())) {
    if (std::ranges::count(unchanged_.broken, one.invariant, &Violation::invariant) == 0)
      out.broken.push_back(std::move(one));
  }
  return out;
}

FaultTrial Baseline::try_at(const FaultMoment& moment, const std::string& fault,
                            const ProgressCallback& progress) const {
  if (!moment.event) return try_line(moment.line, fault, progress);
  // The step is the same as the event's, and needs no counting.
  std::size_t line = moment.line;
  while (lines_[line].end < moment.position) ++line;
  return try_line(line, text("when steps >= {} {}", moment.position, fault), progress);
}

FaultTrial Baseline::try_line(std::size_t line, const std::string& added,
                              const ProgressCallback& progress) const {
  scenario::LinePlayer player = checkpoints_.at(line - 1);
  const std::size_t began = player.position();
  player.stop_after(2 * this->player().position() + kSpareSteps);
  scenario::UserLine fault{.text = added,
                           .kind = added.starts_with("when ")
                                       ? scenario::UserLine::Kind::WaitingFault
                                       : scenario::UserLine::Kind::Fault};
  scenario::UserLines lines = lines_;
  bool goes_on = player.play(fault, progress);
  const bool is_waiting = fault.kind == scenario::UserLine::Kind::WaitingFault;
  if (!is_waiting && fault.end == fault.begin) return {.state = FaultTrial::State::NotPossible};
  for (std::size_t i = line; i < lines.size(); ++i) {
    if (goes_on) {
      goes_on = player.play(lines[i], progress);
    } else {
      lines[i].error = "was not reached";
    }
  }
  const auto fired = player.run().conditions().fired(player.run().timeline(), SIZE_MAX);
  const script::FiredFault* struck = fault_of(fault, fired);
  const bool has_struck = !is_waiting || (struck != nullptr && struck->actions > 0);
  FaultTrial out =
      has_struck ? conclude(player, lines, progress) : FaultTrial{FaultTrial::State::NotPossible};
  if (!goes_on && out.state == FaultTrial::State::Done) out.state = FaultTrial::State::Stuck;
  if (!goes_on && !progress.lasts(0, 0)) out.state = FaultTrial::State::Stopped;
  out.steps = player.position() - began;
  return out;
}

scenario::UserLines Baseline::with_line(std::size_t line, const std::string& added) const {
  scenario::UserLines out = lines_;
  out.insert(out.begin() + static_cast<std::ptrdiff_t>(line), *scenario::parse_line(added));
  return out;
}

}  // namespace orrery::outcomes
