// Plays random schedules, and prints what compare.py compares between two builds.
//
//   schedule_digests runs FIRST COUNT     a line for each run: its seed, its steps, and a hash of their digests
//   schedule_digests steps FIRST COUNT    a line for each step, with its digest and its action
//   schedule_digests census FIRST COUNT   how often each model, release, bug, omitted rule and condition was met
#include <cstdio>
#include <map>
#include <string>

#include "base/assert.h"
#include "base/switches/bug_recorder.h"
#include "base/text.h"
#include "compat/safety_rule_table.h"
#include "tests/comparison/random_schedule.h"

namespace orrery::comparison {
namespace {

constexpr std::uint64_t kActionsPerRun = 5000;

using Census = std::map<std::string, std::uint64_t>;

void count_conditions(const sim::World& world, const sim::Action& action, Census& census) {
  for (const GuardRecord& one : world.explain(action).guards) {
    ++census[one.ignored ? text("rule\t{}", server::row_of(*one.rule).name)
                         : text("condition\t{}: {}", one.description, one.held ? "yes" : "no")];
  }
}

void play_schedule(std::uint64_t seed, std::string_view mode, Census& census) {
  RandomSchedule schedule(seed);
  switches::BugRecorder bugs;
  sim::World world(schedule.config());
  if (mode == "census") world.record_bugs(&bugs);
  Digest chain = world.digest();
  try {
    for (std::uint64_t i = 0; i < kActionsPerRun; ++i) {
      const sim::Action action = schedule.next(world);
      if (mode == "census") count_conditions(world, action, census);
      const bool is_done = world.perform(action).has_value();
      chain = combine(chain, is_done ? world.digest() : 0);
      if (mode == "steps")
        std::puts(text("{} {:016x} {}", world.steps(), chain, to_text(action)).c_str());
    }
  } catch (const ContractViolation&) {
    // A member that lacks safety rules can break the contract of a module. Both builds must do so at the same step.
    chain = combine(chain, 1);
    ++census["broken contract\truns"];
  }
  if (mode == "runs") std::puts(text("{} {} {:016x}", seed, world.steps(), chain).c_str());
  ++census[text("model\t{}", world.config().settings.model())];
  ++census[text("release\t{}", server::release_of(world.config().release()))];
  for (const switches::BugExecution& one : bugs.executions)
    ++census[text("bug\t{}", server::row_of(one.bug).name)];
}

}  // namespace
}  // namespace orrery::comparison

int main(int count, char** words) {
  if (count != 4) return 2;
  const std::string_view mode = words[1];
  const std::uint64_t first = std::stoull(words[2]);
  orrery::comparison::Census census;
  for (std::uint64_t seed = first; seed < first + std::stoull(words[3]); ++seed)
    orrery::comparison::play_schedule(seed, mode, census);
  if (mode != "census") return 0;
  for (const auto& [what, times] : census) std::puts(orrery::text("{}\t{}", what, times).c_str());
  return 0;
}
