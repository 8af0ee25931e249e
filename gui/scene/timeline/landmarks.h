// Landmarks: a branch as a line with the few things on it that people tell: who leads, calls from question to answer,
// faults below, and the cursor.
//   used by: LandmarksPanel    uses: story (chronicle), scene.h, text_measurer.h
//   ideas:   between two of them lies a stretch whose length grows slowly with its steps, so that an election and a put
//            can both be seen though a thousand beats lie between them.
#pragma once

#include <utility>
#include <vector>

#include "gui/scene/base/scene.h"
#include "sim/narration/branch_summary.h"
#include "sim/timeline.h"

namespace orrery::scene {

class LandmarkScale {
 public:
  // Points are positions; the line takes `width` pixels from `left` on, what is still to come included.
  LandmarkScale(std::vector<std::size_t> points, std::size_t length, double left, double width);

  double x_of(std::size_t position) const;
  std::size_t position_at(double x) const;

 private:
  std::vector<std::pair<std::size_t, double>> knots_;
};

LandmarkScale scale_of(const sim::Timeline& timeline,
                       const narration::BranchSummary& branch_summary, double width);

Picture draw_landmarks(const sim::Timeline& timeline,
                       const narration::BranchSummary& branch_summary, const Scene& scene);

}  // namespace orrery::scene
