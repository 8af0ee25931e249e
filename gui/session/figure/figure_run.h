// FigureRun is one run of a figure: a session that executes commands, and the facts about it that views need. Unlike
// the Controller it is a value, so a figure undoes, resets and moves a slider by restoring a copy.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "gui/scene/base/scene.h"
#include "gui/scene/queries/evidence_views.h"
#include "gui/scene/queries/step_index.h"
#include "gui/scene/requests/request_facts.h"
#include "gui/scene/views/run_facts.h"
#include "gui/session/status_text.h"
#include "session/file_session.h"

namespace orrery::gui {

class FigureRun : public scene::RunFacts {
 public:
  FigureRun();
  // Takes a copy of the user's run.
  explicit FigureRun(course::FileSession run);

  // Views highlight what changes from here on, and printed() starts again.
  void begin_block();
  // Makes views highlight only what the last command changed.
  void highlight_last_command() { base_ = before_command_; }
  // A request that the cluster rejects is no error; its message is in printed().
  Result<void> execute(const script::SourceLine& line);
  // requires: position <= the branch's length
  void seek(std::size_t position);
  // Goes to a mark of the run, on any branch, and highlights what it kept.
  void go_to(const script::TimelineMark& mark);
  void select(const scene::Ref& ref) { selected_ = ref; }

  // False if the condition cannot be evaluated now, such as `leader.rev > 1` without a leader. Errors: Syntax.
  Result<bool> holds(const script::SourceLine& condition) const;
  // Replaces each {EXPR} with its value.
  Result<std::string> filled(std::string_view sentence) const;
  const std::string& printed() const { return printed_; }
  const std::string& last_output() const { return last_output_; }
  // The debugger's sentence about the step at the cursor.
  const CursorNarration& narrated() const;
  // The position of `mark begin`, else 0.
  std::size_t beginning() const;
  // Changes when a command such as `cluster` replaces the timeline.
  std::uint64_t timelines() const { return timelines_; }
  const script::Interpreter& interpreter() const { return session_.interpreter(); }
  // The position at which the current block began.
  std::size_t block_begin() const { return block_begin_; }
  // The run as the debugger opens it.
  Result<std::string> saved_text() const;
  // The view's own member comes first, then the evidence's. Member 0 is none.
  scene::Scene scene_of(std::uint32_t member, scene::MemberTopic topic,
                        const narration::Evidence& evidence) const;

  const sim::Timeline& timeline() const override { return session_.interpreter().timeline(); }
  const narration::BranchSummary& branch_summary() const override { return branch_summary_; }
  const scene::Series& series() const override { return sampler_.update(timeline()); }
  const std::vector<scene::CheckStatus>& checks() const override;
  scene::RequestFacts& requests() const override;

 private:
  void follow_timeline();

  mutable course::FileSession session_;  // evaluating an expression fills its caches
  std::uint64_t timelines_ = 0;
  std::size_t block_begin_ = 0;
  sim::World base_;
  sim::World before_command_;  // the last one that made steps
  scene::Ref selected_;
  std::string printed_;
  std::string last_output_;

  scene::StepIndex steps_;
  narration::BranchSummary branch_summary_;
  mutable std::optional<CursorNarration> narrated_;
  mutable scene::Sampler sampler_;
  mutable scene::RequestFacts requests_;
  mutable scene::HashCache hashes_;
  mutable std::vector<scene::CheckStatus> checks_;
};

}  // namespace orrery::gui
