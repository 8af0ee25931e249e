// Plays a lab's scenarios and searches, and decides which rule each failure belongs to.
#include "course/raft_grader/grade.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "base/text.h"
#include "course/failure_replay.h"
#include "course/raft_grader/check_reference.h"
#include "course/raft_grader/determinism_check.h"
#include "course/raft_grader/scoresheet.h"
#include "course/raft_grader/shrink.h"
#include "course/raft_grader/traffic_budget.h"
#include "script/runs/run_file.h"
#include "sim/invariants/program_diagnostics.h"
#include "why/program_failure.h"
#include "why/why_job.h"

namespace orrery::course::raft_grader {

namespace {

using Failure = SafetyEventKind;

constexpr int kProtocolLab = 21;
constexpr int kElectionLab = 22;
constexpr int kReplicationLab = 24;

// The debugger shows the failure's comment if no invariant explains it.
void record_verdict(sim::Timeline& run, const CheckReference& check, std::string_view name,
                    const std::string& failure) {
  if (run.position() == 0) return;
  if (check.stage != nullptr) run.mark_last(to_comment(check));
  invariants::record_failure(run, {std::string(name), failure.substr(0, failure.find('\n'))});
}

// The step at which the debugger opens the run, as a sentence with a space before it, or nothing.
std::string first_mistake_text(const SafetyEvent& found, const sim::Timeline& run) {
  if (found.what == Failure::Malformed) return {};
  const auto question = explain::ask_why(run, explain::ViolationTopic{});
  const explain::WhyLink* link = question ? explain::first_mistake(question->found.links) : nullptr;
  if (link == nullptr || (found.what == Failure::Stopped && link->step == found.step)) return {};
  return text(" The first mistake is at step {}: {}", link->step, link->sentence);
}

// Without a check, `rerun` follows the recorded schedule and judges by the invariants.
Counterexample counterexample_of(const SafetyEvent& found, const sim::Timeline& run,
                                 std::size_t begin, const CheckReference& check = {},
                                 std::string_view name = explain::kLabRequirement) {
  Counterexample out{.what = found.what, .shown = {.why = found.why}};
  const std::string hint = invariants::misnamed_field_hint(run.world());
  if (!hint.empty()) out.shown.why += " " + hint;
  if (found.step == 0) return out;
  const std::size_t end = std::min(found.step, run.position());
  sim::Timeline shown = function_grader::shown_up_to(run, end, begin);
  if (function_grader::presses_of(shown) > function_grader::kMaxPresses)
    shown = function_grader::shown_up_to(run, end);
  out.shown.presses = function_grader::presses_of(shown);
  record_verdict(shown, check, name, found.why);
  out.shown.why += first_mistake_text(found, shown);
  out.shown.run = script::to_text(script::record(shown));
  return out;
}

// The counterexample starts after the setup, but a safety violation may have its cause anywhere.
Counterexample counterexample_of(const Scenario& run, const CheckReference& check = {}) {
  const bool is_own = run.failure()->what == Failure::Unexpected;
  return counterexample_of(*run.failure(), run.cluster().timeline(), is_own ? run.test_begin() : 0,
                           check);
}

CheckReference reference_to(const Stage& stage, std::string_view rule, const ScenarioCheck& check) {
  return {&stage, rule, false, static_cast<std::size_t>(&check - stage.scenarios.data())};
}

// `own` is the rule that the run tests. It keeps a failure that follows the setup and is not already explained.
std::string_view rule_failed_by(const Stage& stage, const Scoresheet& sheet, const Scenario& run,
                                std::string_view own, bool is_search = false) {
  const Failure what = run.failure()->what;
  const auto meaning = std::ranges::find(stage.meanings, what, &Meaning::what);
  if (meaning == stage.meanings.end()) return own;
  const bool may_keep = what == Failure::Silence || std::ranges::count(meaning->unless_in, own) > 0;
  // A search has no setup, but it waits for progress only at its end, which tests nothing in particular.
  const bool is_tested = run.is_testing() || (is_search && what != Failure::Silence);
  return may_keep && is_tested && !sheet.is_violated(meaning->rule) ? own : meaning->rule;
}

// The labs, first to last, that teach what would have prevented this failure if it has no cause in the graded lab.
std::pair<int, int> labs_to_suspect(const Stage& stage, const Scenario& run) {
  const SafetyEvent& found = *run.failure();
  const bool has_meaning = std::ranges::count(stage.meanings, found.what, &Meaning::what) > 0;
  const int previous = stage.lab - 1;
  switch (found.what) {
    case Failure::Silence:
      if (!run.is_testing()) return {kElectionLab, previous};
      return {kElectionLab, found.has_no_leader ? std::min(kElectionLab, previous) : 0};
    case Failure::TwoLeaders:
    case Failure::VoteForgotten:
    case Failure::VoteUnsaved: return {kElectionLab, has_meaning ? 0 : kReplicationLab - 1};
    case Failure::OtherEntry:
    case Failure::KeptEntry:
    case Failure::OldTermEntry: return {kReplicationLab, has_meaning ? 0 : previous};
    case Failure::Malformed:
    case Failure::Stopped:
    case Failure::NoOrder:
    case Failure::Unexpected:
    case Failure::DiskFull: break;
  }
  return {kElectionLab, 0};
}

class Grader {
 public:
  Grader(const Stage& stage, std::string program, const ProgramHost& host)
      : stage_(stage),
        program_(std::move(program)),
        host_(host),
        budget_(host.programs),
        sheet_(stage) {}

  Result<function_grader::CodeGrade> grade() {
    Scenario first(config_for(program_, 5, 1), budget_.programs(), Timing{});
    if (first.failure()) {
      // Without even a reply, the program could not be started.
      if (first.cluster().actions().empty())
        return fail(Errc::InvalidArgument, first.failure()->why);
      const std::string_view rule = stage_.rules.front().name;
      if (!is_protocol_error(first, rule)) sheet_.violate(rule, counterexample_of(first));
      return sheet_.total();
    }
    timing_ = measure_timing(first);
    // State that survives a start event must cost only its own rule, so that scenario needs new processes.
    if (stage_.lab == kProtocolLab || is_malformed(first)) host_.restart_programs();
    for (const ScenarioCheck& check : stage_.scenarios) {
      if (is_selected(check.rule, check.unless)) play(check);
    }
    explain_misses();
    for (const Search& one : stage_.searches) {
      // A storm that a scenario has found would recur in run after run, and each one is costly.
      if (!has_stormed_ && is_selected(one.rule, one.unless)) search(one);
    }
    return sheet_.total();
  }

  script::RequirementResult check_again(const CheckReference& check,
                                        const sim::WorldConfig& config) {
    using Kind = script::RequirementResult::Kind;
    const Scenario run = replayed(check, config);
    script::RequirementResult out{
        .lab = stage_.lab,
        .requirement =
            std::string(std::ranges::find(stage_.rules, check.rule, &StageRule::name)->says),
        .run = run.cluster().timeline()};
    if (stage_.lab == kProtocolLab) check_determinism(run);
    if (run.failure() || sheet_.is_violated(check.rule)) {
      out.kind = Kind::Fails;
      out.reason = run.failure() ? run.failure()->why : sheet_.reason_for(check.rule).why;
      record_verdict(out.run, check, explain::kLabRequirement, out.reason);
      if (run.failure()) out.reason += first_mistake_text(*run.failure(), out.run);
      return out;
    }
    // So that the next edit gets a verdict too.
    if (out.run.position() > 0) out.run.mark_last(to_comment(check));
    for (const ScenarioCheck& other : stage_.scenarios) {
      if (other.rule == check.rule && !sheet_.is_lost(check.rule)) play(other);
    }
    if (sheet_.is_lost(check.rule)) {
      out.kind = Kind::FailsInOtherScenario;
      out.reason = sheet_.reason_for(check.rule).why;
    } else if (!run.is_running()) {
      out.kind = Kind::NotReached;
      out.reason = run.missed();
    }
    return out;
  }

 private:
  Scenario replayed(const CheckReference& check, const sim::WorldConfig& config) {
    Scenario first(config_for(program_, 5, 1), budget_.programs(), Timing{});
    timing_ = measure_timing(first);
    if (stage_.lab == kProtocolLab || is_malformed(first)) host_.restart_programs();
    const int attempt = check.is_search ? 0 : static_cast<int>((config.seed - 1) % kAttempts);
    Scenario run(config, budget_.programs(), timing_, attempt);
    check.is_search ? play_random_schedule(stage_.searches[check.index].plan, run)
                    : stage_.scenarios[check.index].play(run);
    return run;
  }

  static bool is_malformed(const Scenario& run) {
    return run.failure() && run.failure()->what == Failure::Malformed;
  }

  bool is_selected(std::string_view rule, const Prerequisites& unless) const {
    const auto is_violated = [&](std::string_view other) { return sheet_.is_violated(other); };
    return !sheet_.is_lost(rule) && std::ranges::none_of(unless, is_violated);
  }

  static bool has_missed(const Scenario& run, const ScenarioCheck& check) {
    if (!run.failure()) return !run.is_running();
    return run.failure()->what == Failure::DiskFull && !check.judges_quota;
  }

  // Returns the first attempt that does not miss, or else the last.
  Scenario attempted(const Stage& stage, const ScenarioCheck& check) {
    for (int attempt = 0;; ++attempt) {
      sim::WorldConfig config = config_for(
          program_, check.members, static_cast<std::uint64_t>(attempt) + 1, stage.disk_quota);
      // A request must be able to stay pending during an election, however slow.
      config.settings.calls.client_timeout = Nanos(timing_.time_limit());
      Scenario run(config, budget_.programs(), timing_, attempt);
      check.play(run);
      has_stormed_ = has_stormed_ || run.is_storm();
      // The process may have further lines to deliver, which the next run would take for replies.
      if (is_malformed(run)) host_.restart_programs();
      if (attempt + 1 == kAttempts || !has_missed(run, check)) return run;
    }
  }

  void play(const ScenarioCheck& check) {
    const Scenario run = attempted(stage_, check);
    if (stage_.lab == kProtocolLab) check_determinism(run);
    // The last step exercises everything, so it would report again a bug that another rule has paid for.
    if (run.is_running() || (run.is_finishing() && sheet_.has_failure() && !is_malformed(run))) {
      const auto main = std::ranges::find(stage_.scenarios, check.rule, &ScenarioCheck::rule);
      return sheet_.reach(check.rule, &*main == &check);
    }
    if (has_missed(run, check)) {
      return sheet_.miss(check.rule, run.failure() ? "room on the disk" : run.missed());
    }
    if (is_protocol_error(run, check.rule) || is_from_earlier_lab(run, check.rule)) return;
    const std::string_view broken = rule_failed_by(stage_, sheet_, run, check.rule);
    if (!sheet_.is_violated(broken))
      sheet_.violate(broken, counterexample_of(run, reference_to(stage_, broken, check)));
  }

  void search(const Search& search) {
    const FuzzResult result = fuzz_for(search.plan, program_, budget_.programs(), timing_);
    if (!result.failed) {
      if (result.is_conclusive) sheet_.reach(search.rule, false);
      return;
    }
    const Scenario& run = *result.failed;
    if (is_malformed(run)) {
      host_.restart_programs();
      return sheet_.block_by_protocol_error(search.rule, counterexample_of(run));
    }
    if (is_from_earlier_lab(run, search.rule)) return;
    const std::string_view broken = rule_failed_by(stage_, sheet_, run, search.rule, true);
    if (sheet_.is_violated(broken)) return;
    // Shrinking repeats the run many times, and each repetition of a message storm would use up the budget. A lack of
    // progress is judged by the search itself, so a repetition cannot show it.
    const TestCluster& whole = run.cluster();
    const bool is_kept = budget_.stops() > 0 || whole.found()->what == Failure::Silence;
    const TestCluster brief = is_kept ? whole : shrink_run(whole, budget_.programs());
    const CheckReference check{is_kept ? &stage_ : nullptr, broken, true,
                               static_cast<std::size_t>(&search - stage_.searches.data())};
    sheet_.violate(broken, counterexample_of(*brief.found(), brief.timeline(), 0, check));
  }

  // A program that stops in the very situation that a rule is about fails that rule. Before that situation, it has only
  // kept the rule from being checked. In the first lab, the protocol itself is a rule.
  bool is_protocol_error(const Scenario& run, std::string_view rule) {
    const bool stops_early = run.failure()->what == Failure::Stopped && !run.is_testing();
    if (stage_.lab == kProtocolLab || !(stops_early || is_malformed(run))) return false;
    sheet_.block_by_protocol_error(rule, counterexample_of(run));
    return true;
  }

  bool is_from_earlier_lab(const Scenario& run, std::string_view rule) {
    const auto [first, last] = labs_to_suspect(stage_, run);
    for (int lab = first; lab <= last; ++lab) {
      if (const Counterexample* cause = failure_in(lab, run.failure()->what)) {
        sheet_.block_by_earlier_lab(rule, *cause);
        return true;
      }
    }
    return false;
  }

  // Scenarios are steered by elections, so a member that fails to campaign makes them miss.
  void explain_misses() {
    if (sheet_.misses().empty() || stage_.lab <= kElectionLab) return;
    const Counterexample* cause = failure_in(kElectionLab, Failure::Silence);
    for (const StageRule& rule : stage_.rules) {
      if (cause == nullptr || !sheet_.misses().contains(rule.name)) continue;
      if (!sheet_.is_lost(rule.name)) sheet_.block_by_earlier_lab(rule.name, *cause);
    }
  }

  // The first failure of this kind in an earlier lab's scenarios, which are played at most once.
  const Counterexample* failure_in(int lab, Failure what) {
    EarlierLab& earlier = earlier_labs_[lab];
    const Stage& stage = *find_stage(lab);
    while (!earlier.failures.contains(what) && earlier.played < stage.scenarios.size()) {
      const ScenarioCheck& check = stage.scenarios[earlier.played++];
      const Scenario run = attempted(stage, check);
      if (!run.failure() || earlier.failures.contains(run.failure()->what)) continue;
      const std::string_view name = rule_failed_by(stage, Scoresheet(stage), run, check.rule);
      Counterexample example = counterexample_of(run, reference_to(stage, name, check));
      example.shown.why =
          text("Not checked, because the program fails lab {}'s requirement \"{}\". {}", lab,
               std::ranges::find(stage.rules, name, &StageRule::name)->says, example.shown.why);
      earlier.failures.emplace(example.what, std::move(example));
    }
    const auto found = earlier.failures.find(what);
    return found == earlier.failures.end() ? nullptr : &found->second;
  }

  // A silent program is trivially deterministic and earns nothing. The reply that ended the run is not requested again.
  void check_determinism(const Scenario& scenario) {
    if (scenario.deliveries() == 0 || is_malformed(scenario)) return;
    const sim::Timeline run = scenario.cluster().timeline();
    const DeterminismCheck determinism =
        say_again(run, run.position() - (scenario.failure() ? 1 : 0), host_);
    if (determinism.step == 0) return;  // it has hardly said anything
    sheet_.reach("repeats", true);
    sheet_.reach("forgets", true);
    const bool is_new = !determinism.in_new_process.empty();
    if (!is_new && determinism.behind_a_start.empty()) return;
    const SafetyEvent found{.what = Failure::Stopped,
                            .why = is_new ? determinism.in_new_process : determinism.behind_a_start,
                            .step = determinism.step};
    const std::string_view rule = is_new ? "repeats" : "forgets";
    sheet_.violate(rule, counterexample_of(found, run, 0, {&stage_, rule}, explain::kDeterminism));
  }

  struct EarlierLab {
    std::size_t played = 0;  // scenarios
    std::map<Failure, Counterexample> failures;
  };

  const Stage& stage_;
  std::string program_;
  ProgramHost host_;
  TrafficBudget budget_;
  Scoresheet sheet_;
  Timing timing_;
  bool has_stormed_ = false;
  std::map<int, EarlierLab> earlier_labs_;
};

}  // namespace

Result<function_grader::CodeGrade> grade_program(const Stage& stage, const std::string& program,
                                                 const ProgramHost& host) {
  return Grader(stage, program, host).grade();
}

std::optional<script::RequirementResult> check_requirement(
    const sim::Timeline& recorded, const sim::ExternalNodeInterface& programs) {
  const auto check = recorded_check(recorded);
  if (!check) return std::nullopt;
  return Grader(*check->stage, recorded.config().program, {programs, programs.restart})
      .check_again(*check, recorded.config());
}

}  // namespace orrery::course::raft_grader
