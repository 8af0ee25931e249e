// `forbid rewind` makes a task's goals count only in a run that continues from the task's start. Without it, a student
// may undo the setup by acting at an earlier step, or leave it behind by starting another cluster.
#pragma once

#include <algorithm>
#include <string_view>

#include "course/lab_progress.h"

namespace orrery::course {

inline constexpr std::string_view kRewind = "rewind";

inline bool forbids_rewind(const Part& part) {
  return std::ranges::count(part.task.forbidden, kRewind) > 0;
}

// Whether the task forbids rewinding, and the student's branch lacks a part of its setup.
inline bool has_left_setup(LabProgress& course) {
  if (!forbids_rewind(course.parts()[course.part()])) return false;
  const sim::Timeline& setup = course.setup();
  const sim::Timeline& run = course.session().interpreter().timeline();
  if (run.config() != setup.config()) return true;
  for (sim::BranchId at = run.branch(); at != setup.branch();) {
    const sim::Branch& branch = run.branches()[at];
    if (branch.parent == at || branch.fork < setup.position()) return true;
    at = branch.parent;
  }
  // A new cluster with the same flags has a timeline of its own, without the setup's commands.
  const auto& given = setup.branches()[setup.branch()].commands;
  const auto& kept = run.branches()[setup.branch()].commands;
  return !given.empty() && (kept.size() < given.size() || kept[given.size() - 1] != given.back());
}

}  // namespace orrery::course
