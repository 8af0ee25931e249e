// SideBySide keeps a second run in step with the user's: another branch, or a counterfactual that is not a branch yet.
// It works on its own copy of the timeline, so looking at the other run never changes the user's.
// Once the user's run has reached the outcome that the sentence announces, the other one goes on to its own.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "gui/scene/queries/step_index.h"
#include "gui/scene/requests/request_facts.h"
#include "gui/scene/views/side_by_side_view.h"
#include "script/console/violation_log.h"
#include "why/counterfactual.h"

namespace orrery::gui {

class Controller;

class SideBySide : public scene::RunFacts {
 public:
  // requires: `branch` is one of the host's, and not the current one
  SideBySide(const Controller& host, sim::BranchId branch);
  // `answer` is the one that the counterfactual is about. If it is canceled, the object must be discarded.
  // requires: the answer has links
  SideBySide(const Controller& host, const explain::Counterfactual& other,
             const explain::WhyAnswer& answer, const ProgressCallback& progress_callback = {});

  // Nothing for a counterfactual.
  std::optional<sim::BranchId> branch() const { return branch_; }
  const std::string& switch_command() const { return shown_.switch_command; }
  const std::string& view() const { return shown_.view; }
  // requires: the view is in scene::picture_rows(), and is not side by side itself
  void show_view(std::string name) { shown_.view = std::move(name); }
  bool lists_views() const { return shown_.lists_views; }
  void list_views(bool is_open) { shown_.lists_views = is_open; }
  void show_difference(std::optional<explain::StateDifference> difference) {
    shown_.difference = std::move(difference);
  }
  // Moves the other run to the moment of the host's cursor.
  const scene::OtherRun& follow();

  const sim::Timeline& timeline() const override { return timeline_; }
  const narration::BranchSummary& branch_summary() const override { return branch_summary_; }
  const scene::Series& series() const override { return sampler_.update(timeline_); }
  const std::vector<scene::CheckStatus>& checks() const override;
  scene::RequestFacts& requests() const override;

 private:
  SideBySide(const Controller& host, sim::Timeline timeline);
  void compare_branches();
  std::optional<scene::ComparedRow> run_to_outcome(const explain::WhyQuestion& question,
                                                   sim::Timeline own);
  void compare_rows(const sim::Timeline& own, const explain::WhyQuestion* question);
  void add_outcome(scene::ComparedRow row, const explain::WhyTopic& topic, const sim::World& own);

  const Controller& host_;
  sim::Timeline timeline_;
  std::optional<sim::BranchId> branch_;
  scene::StepIndex steps_;
  scene::OtherRun shown_;
  // The host's position and base, and the length of its branch, that `shown_` is for.
  std::optional<std::pair<std::size_t, std::size_t>> followed_;
  std::optional<std::size_t> compared_length_;
  std::string outcome_;                  // what the sentence says of the other run
  std::size_t outcome_step_ = SIZE_MAX;  // of the host's run

  // These start as copies of the host's, which cover the steps that both runs share.
  narration::BranchSummary branch_summary_;
  mutable std::optional<scene::RequestFacts> requests_;
  narration::BranchSummary own_summary_;  // the host's may lag
  script::ViolationLog own_violations_;
  script::ViolationLog violations_;
  mutable scene::Sampler sampler_;
  mutable scene::HashCache hashes_;
  mutable std::vector<scene::CheckStatus> checks_;
};

}  // namespace orrery::gui
