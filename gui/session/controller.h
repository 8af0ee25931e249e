// Controller runs the user's commands on the current run, moves its cursor, and tells the front end what has changed.
// It uses no toolkit. The Qt application (gui/qt/session) and the web app (gui/browser/core) each derive from it and
// supply what front_end.h lists.
//
// Every action, whether typed or clicked, is a line of the command language, so everything can be scripted and
// replayed. Notifications carry no data: views read world() and base() themselves. A long command polls the
// front end, which may stop it. Other actions are refused until it ends, so the front end queues its input.
//
// Each other job has a class of its own, which the controller owns and hands out. The parts reach each other in the
// same way.
//
// also in: controller_attempt.cc (taking back a failed action), timeline_strip.cc
#pragma once

#include <any>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "gui/scene/actions/context_actions.h"
#include "gui/scene/base/picture.h"
#include "gui/scene/base/scene.h"
#include "gui/scene/base/step_granularity.h"
#include "gui/scene/views/view_registry.h"
#include "gui/session/cursor_follower.h"
#include "gui/session/front_end.h"
#include "gui/session/lab_player.h"
#include "gui/session/long_work.h"
#include "gui/session/narrator.h"
#include "gui/session/run_files.h"
#include "gui/session/run_index.h"
#include "gui/session/run_list.h"
#include "gui/session/run_switcher.h"
#include "gui/session/selection.h"
#include "gui/session/stepper.h"
#include "gui/session/transcript.h"
#include "gui/session/view_members.h"
#include "session/file_session.h"

namespace orrery::script {
class Shell;
}  // namespace orrery::script

namespace orrery::gui {

class Explainer;
class MarkKeeper;
class Presenter;
class ScenarioPanels;

class Controller : public scene::RunFacts, public FrontEnd {
 public:
  Controller(const Controller&) = delete;
  Controller& operator=(const Controller&) = delete;
  ~Controller() override;

  // -- Actions. Each returns whether it succeeded; error_message() has the reason if it did not.
  bool execute(std::string_view line);
  // Runs what the user has typed or pasted at the prompt. Nothing runs unless all of it is understood.
  bool execute_typed(std::string_view typed);
  // Runs the commands of a button or a form. If one fails, the run is left as it was before the first.
  bool attempt(const std::vector<std::string>& lines);
  // Runs a line without echoing it or making it an undo step. The caller echoes a summary with echo().
  bool execute_quietly(const std::string& line);
  // Runs long work that edits the scenario without a command. `edit` returns whether it did.
  bool change_run(const std::function<bool(const ProgressCallback& progress)>& edit);
  bool jump(std::size_t position);
  // Moves the cursor without an echo, during a drag.
  void scrub(std::size_t position);
  // The same for an animation: going forward, views highlight all that changes on the way.
  void replay_to(std::size_t position);
  bool switch_branch(const std::string& name) { return execute("switch " + name); }
  void select(const scene::Ref& ref);
  // Clears the selection, and turns the views to the member that the headline is about.
  void follow_headline();
  // Moves through the selection history: -1 is the previous selection and 1 the next.
  bool look_again(int by);
  // Goes to the step that created the selected item, or the given one.
  bool go_to_origin() { return go_to_origin(selected()); }
  bool go_to_origin(const scene::Ref& ref);
  // Goes to the step that last changed the item, and returns the view action that takes Source to the line. It is empty
  // if there is no such step.
  std::string go_to_last_change(const scene::Ref& ref);
  // Goes to the step that violated an invariant, selects the member that took it, and narrates exactly that step.
  bool go_to_violation(std::size_t position);

  // -- The parts
  Transcript& transcript() { return transcript_; }
  Stepper& stepper() { return stepper_; }
  Narrator& narrator() { return narrator_; }
  const Narrator& narrator() const { return narrator_; }
  ViewMembers& view_members() { return view_members_; }
  const ViewMembers& view_members() const { return view_members_; }
  CursorFollower& follower() { return follower_; }
  RunFiles& files() { return files_; }
  RunSwitcher& switcher() { return switcher_; }
  const RunSwitcher& switcher() const { return switcher_; }
  RunList& run_list() { return runs_; }
  LabPlayer& lab_player() { return lab_player_; }
  const LabPlayer& lab_player() const { return lab_player_; }
  // Why?, What if? and side by side.
  Explainer& explainer() const { return *explainer_; }
  // Scenario and What could go wrong?
  ScenarioPanels& scenario_panels() const { return *scenario_panels_; }
  MarkKeeper& marks() const { return *marks_; }
  // Plays the marks in the Lecture layout.
  Presenter& presenter() const { return *presenter_; }
  // The current run, for a part that changes it. That part must then call follower().moved().
  RunDocument& document() const { return runs_.current(); }
  course::FileSession& session() const { return document().session(); }

  // -- Long work
  bool is_busy() const { return work_.is_running(); }
  // The run is between two commands' results, and nothing derived from it is valid. Views keep their last picture.
  bool is_changing_run() const { return is_busy() && work_.description().empty(); }
  // Runs long work that is not a command. `act` should report its progress often. requires: !is_busy()
  void work(std::string description,
            const std::function<void(ProgressCallback progress_callback)>& act);
  // Describes the work and its progress; empty during a command.
  std::string work_description() const { return work_.description(); }
  // Ends the running command before its next step.
  void stop() { work_.stop(); }
  // The same as work(), for a part that decides itself where the work begins and ends.
  void become_busy(std::string description = {});
  void become_idle();
  LongWork& long_work() { return work_; }
  ProgressCallback progress_callback() { return work_.progress_callback(); }

  // -- The invariants and the timeline's marks, where a long command has left them behind. The front end calls
  // advance_checks() while it is idle.
  bool has_pending_checks() const {
    return !is_busy() && steps_to_check() + index_.unsummarized_steps() > 0;
  }
  void advance_checks(std::size_t max_steps = 256);
  // Reads up to that many steps for the results of the scenario's lines. Returns true if none is left.
  bool witness_steps(std::size_t max_steps) { return index_.witness_steps(max_steps); }
  // "Checking invariants: 47,735 steps left"; empty unless has_pending_checks().
  std::string pending_checks_text() const;

  // -- Queries
  const script::Interpreter& interpreter() const { return session().interpreter(); }
  const sim::Timeline& timeline() const override { return interpreter().timeline(); }
  const sim::World& world() const { return timeline().world(); }
  // What views compare world() with: the pinned world, the one before a command that ran forward, or else the one
  // before the last step.
  const sim::World& base() const { return narrator_.base(); }
  std::size_t position() const { return timeline().position(); }
  const sim::Branch& branch() const { return branch_of(timeline()); }
  std::vector<BranchRow> branches() const { return branch_rows(timeline()); }
  CursorPosition stand() const { return stand_of(timeline()); }
  const scene::Ref& selected() const { return selection_.item(); }
  // Whether the cursor's last move ended such a selection: its item is gone, or is no longer the user's last request.
  bool is_outdated(const scene::Ref& item) const { return follower_.is_outdated(item); }
  // Why the last action failed; empty if it succeeded.
  const std::string& error_message() const { return transcript_.error_message(); }
  // One sentence on what was found in the data directories or the fuzzer's run that is open; otherwise empty.
  const std::string& findings() const { return document().findings; }
  // What the add-on that opened the run has left for its views.
  const std::any& opened_details() const { return session().opened_details(); }
  bool has_unsaved() const { return runs_.current_row().is_edited; }
  // Incremented whenever another run becomes current, so that caches can be dropped.
  std::uint64_t runs() const { return follower_.run_changes(); }
  // Whether the last action was taken in the past and started a branch.
  bool has_just_branched() const { return follower_.has_just_branched(); }
  // Whether the last action was Step, Back, Play or a drag, during which no panel may move.
  bool is_stepping() const { return follower_.is_stepping(); }
  // The timeline gives most room to the events around this step. It is the cursor's, except while the pointer holds
  // the timeline: a mark must not move away from a click or a drag. A run that grows ends that.
  std::size_t timeline_center() const;
  void hold_timeline(bool is_held);
  scene::StepGranularity detail() const { return narrator_.detail(); }
  const LabState& lab() const { return document().lab; }
  // The item's menu, without the actions that the lab's task forbids.
  scene::Choices choices_for(const scene::Ref& item) const;
  // What the headline says: the chosen link of Why?, the main event of the last command, or the step at the cursor.
  const CursorNarration& cursor_narration() const { return narrator_.cursor_narration(); }
  // Covers the current branch. After a long command it catches up in deferred slices.
  const narration::BranchSummary& branch_summary() const override {
    return index_.branch_summary();
  }
  const std::vector<scene::CheckStatus>& checks() const override { return index_.checks(); }
  // The first violation of each built-in invariant on the current branch, before or after the cursor.
  std::vector<script::Finding> first_violations() const { return index_.first_violations(); }
  const scene::StepIndex& steps() const { return index_.steps(); }
  // The member that was last selected, directly or through one of its items; 0 if none.
  std::uint32_t chosen_member() const { return selection_.chosen_member(world()); }
  // The member that commands and forms default to: the chosen one, else one with watchers, else the leader.
  std::uint32_t shown_member() const;
  // The member that was itself selected, as opposed to one of its items; 0 if none. select({}) unpins it.
  std::uint32_t pinned_member() const { return selection_.pinned_member(world()); }
  // Four hex digits of the hash of a member's keys; empty if it is down or hashing would be slow.
  std::string hash_badge(std::uint32_t member) const { return index_.hash_badge(member); }
  // The members' metrics over time, up to the cursor.
  const scene::Series& series() const override { return index_.series(); }
  // The run is traced only once a panel asks for this.
  scene::RequestFacts& requests() const override { return index_.requests(); }
  // From now on, requests() leaves a long backlog to deferred slices, so that the window stays responsive.
  void trace_in_slices() { index_.trace_in_slices(); }
  script::CompletionNames names() const { return interpreter().names(); }
  const std::vector<script::Breakpoint>& breakpoints() const { return interpreter().breakpoints(); }
  const std::vector<script::WatchedInvariant>& invariants() const {
    return interpreter().invariants();
  }

 protected:
  explicit Controller(Policy policy);

  // Serves waiting external clients without moving a cursor that is in the past.
  void serve_clients();
  // Null if no lab is open.
  OpenLesson* lesson() { return document().lesson.get(); }

 private:
  bool perform(const std::string& line);
  script::Outcome run(const script::Command& command, const std::string& line);
  void serve_demand(const script::Command& command, script::Outcome& outcome);
  void move_quietly(std::size_t position, CursorRoute route);
  void announce_branch();
  std::size_t steps_to_check() const;
  void follow_marks(const script::Command& command, const std::string& unused_name);

  // -- controller_attempt.cc
  struct SavePoint;
  SavePoint save_point() const;
  void roll_back(SavePoint point);

  RunList runs_;
  LongWork work_;
  Selection selection_;
  mutable RunIndex index_{*this};
  Transcript transcript_{*this};
  Narrator narrator_{*this};
  ViewMembers view_members_{*this};
  CursorFollower follower_{*this, index_, selection_};
  RunSwitcher switcher_{*this, runs_};
  RunFiles files_{*this, runs_};
  Stepper stepper_{*this};
  LabPlayer lab_player_{*this};
  std::unique_ptr<Explainer> explainer_;
  std::unique_ptr<ScenarioPanels> scenario_panels_;
  std::unique_ptr<MarkKeeper> marks_;
  std::unique_ptr<Presenter> presenter_;
  std::unique_ptr<script::Shell> shell_;  // has the variables that were set at the prompt
  bool is_attempting_ = false;            // the running command comes from a button or a form

  struct HeldScale {
    std::size_t center = 0;
    std::size_t length = 0;  // of the branch
  };
  std::optional<HeldScale> held_scale_;
};

}  // namespace orrery::gui
