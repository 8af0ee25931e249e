#include "course/authoring/single_faults.h"

#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/authoring/mistake_checks.h"
#include "course/grade.h"
#include "course/task_starts.h"
#include "script/console/syntax/parser.h"
#include "search/outcomes/fault_kinds.h"
#include "sim/world_lookups.h"

namespace orrery::course {
namespace {

std::vector<std::string> single_faults_in(const sim::World& world) {
  const server::VolatileState* furthest = sim::find_furthest(world);
  const std::int64_t revision = furthest == nullptr ? 1 : furthest->store.current_revision();
  std::vector<std::string> out;
  for (const script::FaultRow& kind : script::offered_faults()) {
    for (outcomes::FaultTarget& target : outcomes::targets_of(kind.kind, world)) {
      out.push_back(
          outcomes::command_of({{kind.kind, kind.duration}, std::move(target)}, revision));
    }
  }
  return out;
}

// The goal may hold while the fault lasts, or after its end.
Result<bool> solves_task(TaskStarts& starts, std::size_t part, const script::Command& fault,
                         std::size_t worth) {
  for (const char* wait : {"run 1900ms", "run 20s"}) {
    const auto graded =
        grade_commands(starts, part, {fault, *script::parse_command_text("", wait)});
    if (!graded) return fail(graded.error());
    if (graded->points >= worth) return true;
  }
  return false;
}

Result<std::vector<std::string>> single_fault_findings(const Lab& lab) {
  auto course = LabProgress::open(lab.folder);
  if (!course) return fail(course.error());
  TaskStarts starts(*std::move(course));
  std::vector<std::string> out;
  for (std::size_t part = 0; part < starts.lab().parts().size(); ++part) {
    if (starts.lab().parts()[part].task.goals().empty()) continue;
    auto start = starts.of(part);
    if (!start) return fail(start.error());
    std::vector<std::string> solving;
    for (const std::string& line : single_faults_in(start->course.setup().world())) {
      const auto fault = script::parse_command_text("", line);
      if (!fault || !start->course.allows(*fault)) continue;
      const auto solves = solves_task(starts, part, *fault, task_worth(start->course));
      if (!solves) return fail(solves.error());
      if (*solves) solving.push_back(line);
    }
    if (!solving.empty()) {
      out.push_back(
          text("part {}: one fault and waiting solve it: {}", part + 1, joined(solving, "; ")));
    }
  }
  return out;
}

}  // namespace

void note_single_faults(const Lab& lab, LabReport& report) {
  if (!report.mistakes.empty()) return;
  const auto found = single_fault_findings(lab);
  if (!found) return report.mistakes.push_back(found.error().detail);
  report.notes.insert(report.notes.end(), found->begin(), found->end());
}

}  // namespace orrery::course
