// RunIndex derives from the current run what views need to know about all of it, and keeps that between pictures.
// Deriving it for a long run at once would freeze the user interface, so the rest is deferred in slices. A slice is one
// replay for all the run's readers (narration/run_reader.h), whichever of them it is meant for.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "gui/scene/queries/cluster_checks.h"
#include "gui/scene/queries/metric_samples.h"
#include "gui/scene/queries/step_index.h"
#include "gui/scene/requests/request_facts.h"
#include "narration/branch_summary.h"
#include "script/console/violation_log.h"

namespace orrery::gui {

class Controller;

class RunIndex {
 public:
  explicit RunIndex(Controller& host) : host_(host) {}

  // Starts over for another timeline. If an edit has made it, the steps before the change are not read again.
  void reset(bool is_edited);
  // Catches up with the steps that the timeline has gained, or with its other branch.
  void follow();
  // Schedules a slice that was due during long work.
  void resume();
  // The steps that branch_summary() lacks; 0 if they are so few that deferred slices add them.
  std::size_t unsummarized_steps() const;
  void summarize_steps(std::size_t max_steps);
  void forget_checks();
  // The steps before the cursor that checks() does not cover; 0 if they are so few that it checks them itself.
  std::size_t unchecked_steps() const;
  // Checks some of those steps, and returns true if none is left.
  bool check_steps(std::size_t max_steps);
  // The same two for the steps after the cursor, which only first_violations() needs.
  std::size_t unchecked_later_steps() const;
  bool check_later_steps(std::size_t max_steps);
  // Reads up to that many steps for the results of the scenario's lines. Returns true if none is left.
  bool witness_steps(std::size_t max_steps);
  // From now on, requests() leaves a long backlog to deferred slices.
  void trace_in_slices() { traces_in_slices_ = true; }

  const scene::StepIndex& steps() const { return steps_; }
  const narration::BranchSummary& branch_summary() const { return branch_summary_; }
  const scene::Series& series();
  scene::RequestFacts& requests();
  const std::vector<scene::CheckStatus>& checks();
  std::vector<script::Finding> first_violations();
  std::string hash_badge(std::uint32_t member);

 private:
  // The readers that a slice for `first` takes along.
  std::vector<narration::RunReader*> readers_beside(const narration::RunReader& first);
  script::ViolationLog& violations() const;
  // Returns true if the summary is complete.
  bool follow_summary(std::size_t max_steps);
  void continue_summary(std::size_t max_steps);
  void defer_summary();
  void defer_tracing();

  Controller& host_;
  scene::StepIndex steps_;
  narration::BranchSummary branch_summary_;
  bool is_slice_due_ = false;      // a slice of branch_summary_ is scheduled
  bool is_slice_skipped_ = false;  // one was due during long work, and follows it
  bool is_far_behind_ = false;     // until summarize_steps() has completed the summary
  std::optional<std::vector<scene::CheckStatus>> checks_;
  bool is_catching_up_ = false;     // until check_steps() reaches the cursor
  bool is_checking_later_ = false;  // until check_later_steps() reaches the end of the branch
  scene::HashCache hashes_;
  scene::Sampler sampler_;
  scene::RequestFacts requests_;
  bool traces_in_slices_ = false;
  bool is_tracing_due_ = false;
};

}  // namespace orrery::gui
