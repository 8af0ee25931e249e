// SideBySide keeps a second run in step with the user's: another branch, or a counterfactual that is not a branch yet.
// It works on its own copy of the timeline, so looking at the other run never changes the user's.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "explain/counterfactual.h"
#include "gui/scene/queries/step_index.h"
#include "gui/scene/requests/request_facts.h"
#include "gui/scene/views/side_by_side_view.h"

namespace orrery::gui {

class Controller;

class SideBySide : public scene::RunFacts {
 public:
  // requires: `branch` is one of the host's, and not the current one
  SideBySide(const Controller& host, sim::BranchId branch);
  // If it is canceled, the object must be discarded.
  SideBySide(const Controller& host, const explain::Counterfactual& other,
             const ProgressCallback& progress_callback = {});

  // Traces the other run now, which its first picture would otherwise do in one piece.
  void trace(const ProgressCallback& progress_callback);

  // Nothing for a counterfactual.
  std::optional<sim::BranchId> branch() const { return branch_; }
  const std::string& switch_command() const { return shown_.switch_command; }
  const std::string& view() const { return shown_.view; }
  // requires: the view is in scene::picture_rows(), and is not side by side itself
  void show_view(std::string name) { shown_.view = std::move(name); }
  void show_difference(std::optional<explain::StateDifference> difference) {
    shown_.difference = std::move(difference);
  }
  // Moves the other run to the moment of the host's cursor.
  const scene::OtherRun& follow();

  const sim::Timeline& timeline() const override { return timeline_; }
  const narration::BranchSummary& branch_summary() const override;
  const scene::Series& series() const override { return sampler_.update(timeline_); }
  const std::vector<scene::CheckStatus>& checks() const override;
  scene::RequestFacts& requests() const override;

 private:
  SideBySide(const Controller& host, sim::Timeline timeline);
  void compare_branches();

  const Controller& host_;
  sim::Timeline timeline_;
  std::optional<sim::BranchId> branch_;
  scene::StepIndex steps_;
  scene::OtherRun shown_;
  // The host's position and base, and the length of its branch, that `shown_` is for.
  std::optional<std::pair<std::size_t, std::size_t>> followed_;
  std::optional<std::size_t> compared_length_;

  // These start as copies of the host's, which cover the steps that both runs share.
  mutable std::optional<narration::BranchSummary> branch_summary_;
  mutable std::optional<scene::RequestFacts> requests_;
  mutable scene::Sampler sampler_;
  mutable scene::HashCache hashes_;
  mutable std::vector<scene::CheckStatus> checks_;
};

}  // namespace orrery::gui
