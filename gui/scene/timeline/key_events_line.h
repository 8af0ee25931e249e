// Draws a branch as a line with its main events: leaders, client calls, faults and the cursor. The distance between
// two events grows only slowly with the number of steps, so an election and a put are both visible even with a
// thousand heartbeats between them.
#pragma once

#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "gui/scene/base/scene.h"
#include "gui/scene/queries/step_index.h"
#include "narration/branch_summary.h"
#include "sim/timeline.h"

namespace orrery::scene {

class LandmarkScale {
 public:
  // `points` are timeline positions. The whole branch, including steps after the cursor, spans `width` pixels from
  // `left`.
  LandmarkScale(std::vector<std::size_t> points, std::size_t length, double left, double width);

  double x_of(std::size_t position) const;
  std::size_t position_at(double x) const;

 private:
  std::vector<std::pair<std::size_t, double>> knots_;
};

// In a long run, the events around the position `center` get the most room.
LandmarkScale scale_of(const sim::Timeline& timeline,
                       const narration::BranchSummary& branch_summary, const StepIndex& steps,
                       double width, std::size_t center);

// A step that the user has marked, or the first one that violated an invariant.
struct TimelineFlag {
  std::size_t position = 0;
  std::string name;
  bool is_violation = false;
  std::string command = {};  // of a click; empty = go to the step
};

// The center is the cursor, unless one is given.
// requires: the flags are ordered by position
Picture draw_landmarks(const sim::Timeline& timeline,
                       const narration::BranchSummary& branch_summary, const StepIndex& steps,
                       const Scene& scene, std::span<const TimelineFlag> flags = {},
                       std::optional<std::size_t> center = {});

// Whether the branch has the name that it got from its fork, such as "at-269".
bool is_numbered_branch(std::string_view name);

}  // namespace orrery::scene
