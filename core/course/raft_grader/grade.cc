#include "course/raft_grader/grade.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "course/function_grader/failure_replay.h"
#include "course/raft_grader/crash_sweeps.h"
#include "course/raft_grader/determinism_check.h"
#include "course/raft_grader/postconditions.h"
#include "course/raft_grader/scenarios.h"
#include "course/raft_grader/shrink.h"
#include "course/raft_grader/traffic_budget.h"
#include "platform/files.h"
#include "script/console/runs/run_file.h"
#include "tools/node_runner/node_process_pool.h"

namespace orrery::lab::raft_grader {

namespace {

using code::CodeGrade;
using code::LostRule;

class Grader {
 public:
  Grader(const Lab& lab, const Stage& stage, std::string program)
      : lab_(lab), stage_(stage), program_(std::move(program)) {}

  Result<CodeGrade> grade() {
    const std::string folder = lab_.folder + "/stories/";
    for (const std::string& name : platform::names_in(folder)) {
      if (!name.ends_with(".crank")) continue;
      const auto done = tell(folder + name);
      if (!done) return fail(done.error());
      if (is_dumb_) return sum();
    }
    if (!stage_.dark.rule.empty() && !is_lost(stage_.dark.rule)) {
      take(stage_.dark.rule,
           cut_power_everywhere(program_, budget_.programs(), stage_.dark.puts, stage_.dark.room));
    }
    for (const Search& search : stage_.searches) {
      if (is_lost(search.rule) || is_lost(search.unless)) continue;
      const FuzzResult fuzzed = fuzz_for(search.aim, program_, budget_.programs());
      if (fuzzed.says_something || fuzzed.found) take(search.rule, fuzzed.found);
    }
    return sum();
  }

 private:
  bool is_lost(std::string_view rule) const { return lost_.contains(std::string(rule)); }

  Result<void> tell(const std::string& file) {
    auto told = tell_story(file, program_, budget_.programs());
    if (!told) return fail(told.error());
    // It can't even be started.
    if (told->found && told->sections.empty()) return fail(Errc::WrongUse, told->found->why);
    for (const Section& one : told->sections) tried_.insert(one.rule);
    is_dumb_ = told->found && !says_anything(told->run);
    if (told->found && !told->sections.empty()) {
      const Section& last = told->sections.back();
      const std::string broken =
          told->is_seen ? meaning_of(told->found->what, last.rule) : last.rule;
      // The counterexample starts at the rule's own lines, but a safety violation may have its cause anywhere.
      lose(broken, *told->found, told->run, told->is_seen ? std::size_t{0} : last.begin);
    }
    // A silent program is trivially deterministic and earns nothing. The reply that ended the run is not requested
    // again.
    if (has("repeats") && messages_in(told->run.world()) > 0) {
      compare(told->run,
              told->found ? std::max<std::size_t>(told->found->step, 1) - 1 : told->run.position());
    }
    return {};
  }

  static bool says_anything(const sim::Timeline& run) {
    for (std::size_t at = 1; at <= run.position(); ++at) {
      const sim::Action action = run.action_before(at);
      const auto* reply = get_if<sim::Reply>(&action);
      if (reply != nullptr && !reply->said.empty()) return true;
    }
    return false;
  }

  bool has(std::string_view rule) const {
    return std::ranges::find(stage_.rules, rule, &StageRule::name) != stage_.rules.end();
  }

  void compare(const sim::Timeline& run, std::size_t end) {
    const Said said = say_again(run, end);
    if (said.step == 0) return;  // it has hardly said anything
    tried_.insert({"repeats", "forgets"});
    const bool is_new = !said.in_new_process.empty();
    if (!is_new && said.behind_a_start.empty()) return;
    lose(is_new ? "repeats" : "forgets",
         {.what = SafetyEventKind::Stopped,
          .why = is_new ? said.in_new_process : said.behind_a_start,
          .step = said.step},
         run, 0);
  }

  std::string meaning_of(SafetyEventKind what, std::string_view otherwise) const {
    const auto found = std::ranges::find(stage_.meanings, what, &Meaning::what);
    return std::string(found == stage_.meanings.end() ? otherwise : found->rule);
  }

  void take(std::string_view rule, const std::optional<TestCluster>& shown) {
    tried_.insert(std::string(rule));
    if (!shown) return;
    const std::string broken = meaning_of(shown->found()->what, rule);
    if (is_lost(broken)) return;
    // Shrinking repeats the run many times, and each repetition of a message storm would use up the budget.
    const TestCluster brief = budget_.stops() > 0 ? *shown : shorter(*shown, budget_.programs());
    lose(broken, *brief.found(), brief.timeline(), 0);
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
      out.run = lang::to_text(lang::record(shown));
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
      if (found == lost_.end() && tried_.contains(name)) {
        out.points += rule.points;
        continue;
      }
      LostRule lost{.why = "Not checked: fix the other failures first."};
      if (found != lost_.end()) lost = std::move(found->second);
      lost.rule = rule.says;
      lost.name = name;
      lost.points = rule.points;
      out.lost.push_back(std::move(lost));
    }
    return out;
  }

  const Lab& lab_;
  const Stage& stage_;
  std::string program_;
  orrery::programs::NodeProcessPool node_pool_;
  TrafficBudget budget_{node_pool_.programs()};
  std::set<std::string> tried_;
  std::map<std::string, LostRule> lost_;
  bool is_dumb_ = false;  // the program never replied, so do not wait for it again
};

}  // namespace

Result<CodeGrade> grade_program(const Lab& lab, const Stage& stage, const std::string& program) {
  return Grader(lab, stage, program).grade();
}

}  // namespace orrery::lab::raft_grader
