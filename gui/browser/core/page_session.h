// Visit: one reader's run in a page: what the window's Session is, without a window.
//   used by: requests.cc    uses: lab (FileSession), story, gui/scene, gui/session/status_text.h
//   ideas:   every act is a line of the command language, whoever causes it, and goes through execute(). What a
//            press of Step or Back comes to is the story's affair, so that window and page stop at the same places.
//   invariant: before() is the world before the last act, or before the step that led here.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "course/file_session.h"
#include "gui/scene/base/picture.h"
#include "gui/scene/queries/invariant_status.h"
#include "gui/session/status_text.h"
#include "sim/narration/why/why.h"

namespace orrery::browser {

struct VisitLine {
  using Kind = gui::LineKind;
  Kind kind = Kind::Output;
  std::string text;
};

class Visit {
 public:
  Visit() { wait_for(own_); }

  // -- to act; false = it was refused, and complaint() says why
  bool execute(const std::string& line);
  // To the next thing worth telling, over what has happened or by turning the crank.
  bool step(narration::Rank limit = narration::Rank::Story);
  bool back();
  // To where the cursor stood before the last act, be it on another branch.
  bool undo();
  // While the cursor is dragged: one act from its beginning on, and one line.
  void drag_to(std::size_t position, bool begins);
  // To the step that made it.
  bool go_to_origin(const scene::Ref& ref);
  // From here on acts are done in this run, a lab's, which has just changed; null = the visit's own.
  void go_to(lab::FileSession* run);

  // -- to look at
  lab::FileSession& run() { return *run_; }
  const sim::Timeline& timeline() const { return run_->interpreter().timeline(); }
  const sim::World& world() const { return timeline().world(); }
  const sim::World& before() const { return before_; }
  std::size_t position() const { return timeline().position(); }
  std::size_t length() const { return gui::branch_of(timeline()).length(); }
  const std::string& complaint() const { return complaint_; }
  const narration::BranchSummary& branch_summary();
  gui::ToldHere told() { return gui::told_here(timeline(), branch_summary()); }
  // Why the sentence is so; what is not wanted any more is empty.
  const narration::Answer& explain(bool is_wanted);
  const narration::Answer& explanation() const { return explanation_; }
  // The claims about the whole cluster, as they stand here.
  const std::vector<scene::CheckLight>& checks();
  // What was said since the last time.
  std::vector<VisitLine> take_lines();
  void say(VisitLine::Kind kind, std::string words);
  void show(const lang::Outcome& outcome);
  // What was done since the last time, for a lab's record; and what was wanted of the lab last.
  std::vector<lang::Command> take_operations();
  std::optional<lang::Guidance> take_wish();

  // The page looks up now and then, and may end what goes on.
  static ProgressCallback progress_callback();

 private:
  static void wait_for(lab::FileSession& run);
  gui::Stand stand() const { return gui::stand_of(timeline()); }
  bool perform(const std::string& line);
  void moved(const gui::Stand& from, const sim::World& world);
  void complain(std::string words);
  bool refuse(std::string words);

  lab::FileSession own_;
  lab::FileSession* run_ = &own_;
  sim::World before_;
  std::uint64_t timelines_ = 0;  // the interpreter's, when the chronicle was begun
  narration::BranchSummary branch_summary_;
  std::vector<gui::Stand> stood_;  // before each act, for undo()
  std::vector<VisitLine> lines_;
  std::vector<lang::Command> operations_;
  narration::Answer explanation_;
  std::vector<scene::CheckLight> checks_;
  scene::HashCache hashes_;
  std::optional<lang::Guidance> wish_;
  std::string complaint_;
};

}  // namespace orrery::browser
