#include "course/raft_grader/grade.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/text.h"
#include "course/function_grader/failure_replay.h"
#include "course/raft_grader/determinism_check.h"
#include "course/raft_grader/shrink.h"
#include "course/raft_grader/traffic_budget.h"
#include "script/console/runs/run_file.h"
#include "tools/node_runner/node_process_pool.h"

namespace orrery::course::raft_grader {

namespace {

using code::CodeGrade;
using code::LostRule;

// Seeds on which a scenario is tried until it no longer misses.
constexpr int kAttempts = 3;

class Grader {
 public:
  Grader(const Stage& stage, std::string program) : stage_(stage), program_(std::move(program)) {}

  Result<CodeGrade> grade() {
    Scenario first(config_for(program_, 5, 1), budget_.programs(), Timing{});
    if (first.failure()) {
      // Without even a reply, the program could not be started.
      if (first.cluster().actions().empty()) return fail(Errc::WrongUse, first.failure()->why);
      lose(std::string(stage_.rules.front().name), *first.failure(), first.cluster().timeline(), 0);
      return sum();
    }
    timing_ = measure_timing(first);
    // State that survives a start event must cost only its own rule, so that scenario needs new processes.
    if (has("forgets")) restart_processes();
    for (const ScenarioCheck& check : stage_.scenarios) {
      if (is_wanted(check.rule, check.unless)) play(check);
    }
    for (const Search& one : stage_.searches) {
      // A storm that a scenario has found would recur in run after run, and each one is costly.
      if (!has_stormed_ && is_wanted(one.rule, one.unless)) search(one);
    }
    return sum();
  }

 private:
  bool is_lost(std::string_view rule) const { return lost_.contains(std::string(rule)); }

  void restart_processes() {
    node_pool_ = orrery::node_runner::NodeProcessPool();
    budget_ = TrafficBudget(node_pool_.programs());
  }

  bool is_wanted(std::string_view rule, const Prerequisites& unless) const {
    return !is_lost(rule) &&
           std::ranges::none_of(unless, [&](std::string_view other) { return is_lost(other); });
  }

  void play(const ScenarioCheck& check) {
    const std::string rule(check.rule);
    for (int attempt = 0; attempt < kAttempts; ++attempt) {
      sim::WorldConfig config =
          config_for(program_, check.members, static_cast<std::uint64_t>(attempt) + 1, stage_.room);
      // A request must be able to stay pending during an election, however slow.
      config.settings.calls.client_timeout = Nanos(timing_.time_limit());
      Scenario run(config, budget_.programs(), timing_, attempt);
      check.play(run);
      has_stormed_ = has_stormed_ || run.is_storm();
      if (has("repeats")) check_determinism(run);
      // The last step exercises everything, so it would report again a bug that another rule has paid for.
      if (run.is_running() || (run.is_finishing() && !lost_.empty())) {
        passed_.insert(rule);
        return;
      }
      if (!run.failure()) {
        missed_.try_emplace(rule, run.missed());
      } else if (run.failure()->what != SafetyEventKind::DiskFull || check.judges_quota) {
        const std::string broken = rule_failed_by(run, rule);
        // The counterexample starts after the setup, but a safety violation may have its cause anywhere.
        const bool is_own = run.failure()->what == SafetyEventKind::Unexpected;
        if (!is_lost(broken)) {
          lose(broken, *run.failure(), run.cluster().timeline(), is_own ? run.test_begin() : 0);
        }
        return;
      }
    }
  }

  void search(const Search& search) {
    const FuzzResult result = fuzz_for(search.plan, program_, budget_.programs(), timing_);
    if (!result.failed) {
      if (result.is_conclusive) passed_.emplace(search.rule);
      return;
    }
    const std::string broken = rule_failed_by(*result.failed, search.rule);
    if (is_lost(broken)) return;
    // Shrinking repeats the run many times, and each repetition of a message storm would use up the budget. A lack of
    // progress is judged by the search itself, so a repetition cannot show it.
    const TestCluster& whole = result.failed->cluster();
    const bool is_kept = budget_.stops() > 0 || whole.found()->what == SafetyEventKind::Silence;
    const TestCluster brief = is_kept ? whole : shorter(whole, budget_.programs());
    lose(broken, *brief.found(), brief.timeline(), 0);
  }

  // A lack of progress fails the scenario's own rule only if it follows the setup and is not already explained.
  std::string rule_failed_by(const Scenario& run, std::string_view own) const {
    const SafetyEventKind what = run.failure()->what;
    const auto meaning = std::ranges::find(stage_.meanings, what, &Meaning::what);
    if (meaning == stage_.meanings.end()) return std::string(own);
    const bool is_own =
        what == SafetyEventKind::Silence && run.is_testing() && !is_lost(meaning->rule);
    return std::string(is_own ? own : meaning->rule);
  }

  bool has(std::string_view rule) const {
    return std::ranges::find(stage_.rules, rule, &StageRule::name) != stage_.rules.end();
  }

  // A silent program is trivially deterministic and earns nothing. The reply that ended the run is not requested again.
  void check_determinism(const Scenario& scenario) {
    if (scenario.deliveries() == 0) return;
    const sim::Timeline run = scenario.cluster().timeline();
    const DeterminismCheck said = say_again(run, run.position() - (scenario.failure() ? 1 : 0));
    if (said.step == 0) return;  // it has hardly said anything
    passed_.insert({"repeats", "forgets"});
    const bool is_new = !said.in_new_process.empty();
    if (!is_new && said.behind_a_start.empty()) return;
    lose(is_new ? "repeats" : "forgets",
         {.what = SafetyEventKind::Stopped,
          .why = is_new ? said.in_new_process : said.behind_a_start,
          .step = said.step},
         run, 0);
  }

  // Keeps the first finding, which is the shortest counterexample.
  void lose(const std::string& rule, const SafetyEvent& found, const sim::Timeline& run,
            std::size_t begin) {
    if (is_lost(rule)) return;
    LostRule out{.why = found.why};
    if (found.step > 0) {
      const std::size_t end = std::min(found.step, run.position());
      sim::Timeline shown = code::shown_up_to(run, end, begin);
      if (code::presses_of(shown) > code::kMostPresses) shown = code::shown_up_to(run, end);
      out.run = script::to_text(script::record(shown));
      out.presses = code::presses_of(shown);
    }
    lost_.emplace(rule, std::move(out));
  }

  CodeGrade sum() {
    CodeGrade out;
    for (const StageRule& rule : stage_.rules) {
      const std::string name(rule.name);
      out.most += rule.points;
      auto found = lost_.find(name);
      if (found == lost_.end() && passed_.contains(name)) {
        out.points += rule.points;
        continue;
      }
      LostRule lost{.why = "Not checked: fix the other failures first."};
      if (const auto missed = missed_.find(name); missed != missed_.end()) {
        lost.why =
            text("Not checked: the grader needed {}, but that did not happen in {} attempts.",
                 missed->second, kAttempts);
      }
      if (found != lost_.end()) lost = std::move(found->second);
      lost.rule = rule.says;
      lost.name = name;
      lost.points = rule.points;
      out.lost.push_back(std::move(lost));
    }
    return out;
  }

  const Stage& stage_;
  std::string program_;
  orrery::node_runner::NodeProcessPool node_pool_;
  TrafficBudget budget_{node_pool_.programs()};
  Timing timing_;
  bool has_stormed_ = false;
  std::set<std::string> passed_;
  std::map<std::string, std::string> missed_;  // by rule: what its first scenario to miss needed
  std::map<std::string, LostRule> lost_;
};

}  // namespace

Result<CodeGrade> grade_program(const Stage& stage, const std::string& program) {
  return Grader(stage, program).grade();
}

}  // namespace orrery::course::raft_grader
