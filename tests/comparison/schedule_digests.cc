// Plays random schedules, and prints what compare.py compares between two builds.
//
//   schedule_digests runs FIRST COUNT     a line for each run: its seed, its steps, a hash of their digests, and a hash
//                                         of its clients' transcript
//   schedule_digests steps FIRST COUNT    a line for each step, with its digest and its action, and the transcript
//   schedule_digests census FIRST COUNT   how often each model, release, bug, omitted rule and condition was met
//
// A fourth argument raises the newest server model, to compare two builds that both have a later one.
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

std::string outcome_text(const server::CallAnswer& answer) {
  return answer.error ? answer.error->detail : text("{:016x}", digest_of(answer.response));
}

// What the clients have told their users, in words that digests leave out.
std::string transcript_of(const sim::World& world) {
  std::string out;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      out += text("c{} call {}: {}", no, number, call.answer ? outcome_text(*call.answer) : "open");
      for (const client::CallPart& part : call.parts)
        out += text(", stage {}: {}", static_cast<int>(part.stage), outcome_text(part.answer));
      for (const Error& rejection : call.auth.rejections) out += ", after " + rejection.detail;
      out += "\n";
    }
    for (const auto& [number, program] : client->programs()) {
      for (const client::ProgramLine& line : program.lines)
        out += text("c{} program {}: {}\n", no, number, line.text);
    }
    for (const client::ClientDecision& one : client->decisions())
      out += text("c{} {}: {}\n", no, to_text(one), to_text(one.reason));
  }
  return out;
}

void play_schedule(std::uint64_t seed, std::uint32_t newest_model, std::string_view mode,
                   Census& census) {
  RandomSchedule schedule(seed, newest_model);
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
  const std::string transcript = transcript_of(world);
  if (mode == "steps") std::puts(transcript.c_str());
  if (mode == "runs")
    std::puts(text("{} {} {:016x} {:016x}", seed, world.steps(), chain, digest_bytes(transcript))
                  .c_str());
  ++census[text("model\t{}", world.config().settings.model())];
  ++census[text("release\t{}", server::release_of(world.config().release()))];
  for (const switches::BugExecution& one : bugs.executions)
    ++census[text("bug\t{}", server::row_of(one.bug).name)];
}

}  // namespace
}  // namespace orrery::comparison

int main(int count, char** words) {
  if (count != 4 && count != 5) return 2;
  const std::string_view mode = words[1];
  const std::uint64_t first = std::stoull(words[2]);
  const auto newest_model = count == 5 ? static_cast<std::uint32_t>(std::stoul(words[4]))
                                       : orrery::comparison::RandomSchedule::kFrozenModel;
  orrery::comparison::Census census;
  for (std::uint64_t seed = first; seed < first + std::stoull(words[3]); ++seed)
    orrery::comparison::play_schedule(seed, newest_model, mode, census);
  if (mode != "census") return 0;
  for (const auto& [what, times] : census) std::puts(orrery::text("{}\t{}", what, times).c_str());
  return 0;
}
