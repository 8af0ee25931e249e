// Controller runs the user's commands on the current run, moves its cursor, and tells the front end what has changed.
// It uses no toolkit. The Qt application (gui/qt/session) and the web app (gui/browser/core) each derive from it and
// supply output, notifications and scheduling.
//
// Every action, whether typed or clicked, is a line of the command language, so everything can be scripted and
// replayed. Notifications carry no data: views read world() and base() themselves. A long command polls the
// front end, which may stop it. Other actions are refused until it ends, so the front end queues its input.
//
// The other jobs have a class each: RunList (open runs), LabPlayer, Selection, RunIndex (facts about the whole run),
// LongWork, Explainer (Why? and side by side) and ScenarioPanels.
//
// in: controller.cc (commands), controller_time.cc (step, play, undo), controller_open.cc (files),
// controller_runs.cc (changing the current run), controller_attempt.cc (taking back a failed action), saved_view.cc and
// timeline_strip.cc.
#pragma once

#include <any>
#include <array>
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
#include "gui/session/lab_player.h"
#include "gui/session/long_work.h"
#include "gui/session/play_pace.h"
#include "gui/session/run_index.h"
#include "gui/session/run_list.h"
#include "gui/session/selection.h"
#include "gui/session/step_plan.h"
#include "session/file_session.h"

namespace orrery::scene {
struct SourceLink;
}  // namespace orrery::scene

namespace orrery::script {
class Shell;
}  // namespace orrery::script

namespace orrery::gui {

class Explainer;
class ScenarioPanels;

class Controller : public scene::RunFacts {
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
  void echo(const std::string& line);
  // Prints a remark of the front end in the console.
  void note(const std::string& line);
  bool jump(std::size_t position);
  // Moves the cursor without an echo, during a drag.
  void scrub(std::size_t position);
  // The same for an animation: going forward, views highlight all that changes on the way.
  void replay_to(std::size_t position);
  // One step at the granularity of detail(), as step_plan.h plans it.
  bool step();
  // Steps to the next event of at least this rank.
  bool step_to(narration::Rank rank);
  bool back();
  // Move to the next or the previous notable event. If none is coming, the cursor stays.
  bool step_notable();
  bool back_notable();
  bool switch_branch(const std::string& name) { return execute("switch " + name); }
  // One tick of Play, at most up to the position `end`. It replays recorded history before it makes new steps. Returns
  // the milliseconds until the next tick, or nothing when Play must stop: at a breakpoint, on an error, or at `end`.
  std::optional<int> play_tick(std::size_t end = SIZE_MAX);
  PlayPace& play_pace() { return play_pace_; }
  // Echoes the new steps that Play has made quietly.
  void end_play();
  // Returns to where the cursor was before the last action, even on another branch or in the previous run.
  bool undo();
  // Takes back the last undo() within this run.
  bool redo();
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
  void set_detail(scene::StepGranularity detail);
  void pin_base();
  void unpin_base();

  // -- Opening. A run opens beside the current one, and so does one that a command such as `cluster` or `load` makes.
  // If opening fails, the error names the path and the current run stays current.
  // Accepts a lab, a script, a saved run, a snapshot, or the data directories of one cluster.
  Result<void> open(const std::vector<std::string>& paths, Stepping stepping = Stepping::Script);
  // Accepts a lab or a script. `record_file` replaces the user's usual record, and selects its student's variant.
  Result<void> open_lab(const std::string& path, Stepping stepping = Stepping::Script,
                        const std::string& record_file = {});
  // Reopens a lab and replays the recorded commands of the bookmarked part.
  Result<void> return_to(const LabBookmark& left, const std::string& record_file = {});
  // Plays the open script to its end, and goes back to where a client first saw the harm of its violation.
  void play_to_harm();
  // Opens an autosaved run, as edited and without a file.
  Result<void> recover(const std::string& file);
  // Opens a run that exists nowhere else, such as a shrunk one.
  void open_beside(sim::Timeline timeline, std::string name);
  // Opens a run that can be made again, such as a figure's. It is no unsaved work, and replaces its unedited copy.
  void open_example(sim::Timeline timeline, const std::string& name);
  // Starts an empty cluster of three members.
  void begin_again();
  // Starts a cluster with a leader, keys and range watchers.
  void explore();

  // -- Open runs
  std::vector<OpenRun> open_runs() const { return runs_.rows(); }
  OpenRun current_run() const { return runs_.current_row(); }
  // Tells runs of one name apart: "3 members, 1,204 steps, last: put a 1". requires: the run is open
  std::string describe_run(RunId id);
  bool switch_run(RunId id);
  // Refuses an edited run unless told to discard it. Closing the last run leaves an empty cluster.
  bool close_run(RunId id, Unsaved unsaved = Unsaved::Keep);
  // Writes the current run to its file, atomically. Errors: it has no file yet; those of save_as().
  Result<void> save();
  Result<void> save_as(const std::string& file);
  // Writes the current branch as a script. Errors: Budget if the user has stopped it.
  Result<void> write_script(const std::string& file);
  // For a front end that stores the text itself, and then calls note_saved().
  Result<std::string> saved_text();
  void note_saved(const std::string& file);
  // For autosave: records up to `max_steps` more steps of a run, and returns its text once it has caught up. The text
  // is empty if the run is too large or was closed.
  std::optional<std::string> draft(RunId id, std::size_t max_steps);

  // -- Labs
  LabPlayer& lab_player() { return lab_player_; }
  const LabPlayer& lab_player() const { return lab_player_; }

  // -- Why?, What if? and side by side
  Explainer& explainer() const { return *explainer_; }

  // -- Scenario and What could go wrong?
  ScenarioPanels& scenario_panels() const { return *scenario_panels_; }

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

  // -- Invariants that a long command has left unchecked. The front end calls advance_checks() while it is idle.
  bool has_pending_checks() const {
    return !is_busy() && index_.unchecked_steps() + index_.unchecked_later_steps() > 0;
  }
  void advance_checks(std::size_t max_steps = 256);
  // "Checking invariants: 47,735 steps left"; empty unless has_pending_checks().
  std::string pending_checks_text() const;

  // -- Queries
  const script::Interpreter& interpreter() const { return session().interpreter(); }
  const sim::Timeline& timeline() const override { return interpreter().timeline(); }
  const sim::World& world() const { return timeline().world(); }
  // What views compare world() with: the pinned world, the one before a command that ran forward, or else the one
  // before the last step.
  const sim::World& base() const { return base_; }
  bool has_pinned_base() const { return pinned_; }
  std::size_t position() const { return timeline().position(); }
  const sim::Branch& branch() const { return branch_of(timeline()); }
  std::vector<BranchRow> branches() const { return branch_rows(timeline()); }
  CursorPosition stand() const { return stand_of(timeline()); }
  const scene::Ref& selected() const { return selection_.item(); }
  // Whether the cursor's last move ended such a selection: its item is gone, or is no longer the user's last request.
  bool is_outdated(const scene::Ref& item) const;
  // Why the last action failed; empty if it succeeded.
  const std::string& error_message() const { return error_message_; }
  // One sentence on what was found in the data directories or the fuzzer's run that is open; otherwise empty.
  const std::string& findings() const { return document().findings; }
  // What the add-on that opened the run has left for its views.
  const std::any& opened_details() const { return session().opened_details(); }
  bool has_unsaved() const { return current_run().is_edited; }
  // Incremented whenever another run becomes current, so that caches can be dropped.
  std::uint64_t runs() const { return run_changes_; }
  // Whether the last action was taken in the past and started a branch.
  bool has_just_branched() const { return branched_; }
  // Whether the last action was Step, Back, Play or a drag, during which no panel may move.
  bool is_stepping() const { return is_stepping_; }
  // Whether a step led here, so that each view keeps its member and its framing (gui/scene/base/framing.h).
  bool holds_views() const { return held_members_.has_value(); }
  // The timeline gives most room to the events around this step. It is the cursor's, except while the pointer holds
  // the timeline: a mark must not move away from a click or a drag. A run that grows ends that.
  std::size_t timeline_center() const;
  void hold_timeline(bool is_held);
  scene::StepGranularity detail() const { return detail_; }
  const LabState& lab() const { return document().lab; }
  // The item's menu, without the actions that the lab's task forbids.
  scene::Choices choices_for(const scene::Ref& item) const;
  // What the headline says: the chosen link of Why?, the main event of the last command, or the step at the cursor.
  const CursorNarration& cursor_narration() const;
  // "at step 644" if that is before the cursor, and otherwise empty.
  std::string headline_moment() const;
  // The code of that same step.
  scene::SourceLink headline_source() const;
  // "Code", or the link's own text where its line is what the user is after.
  std::string headline_source_label(const scene::SourceLink& link) const;
  std::size_t headline_source_step() const;
  std::vector<SmallerStep> smaller_steps() const;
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
  // The member that a view shows: the chosen one, else the one that it showed before a step, else the headline's. The
  // web app passes its own selection.
  std::uint32_t member_for(scene::MemberTopic topic) const {
    return member_for(topic, selected(), pinned_member());
  }
  std::uint32_t member_for(scene::MemberTopic topic, const scene::Ref& selected,
                           std::uint32_t pinned) const;
  // The member that the headline is about, if a view that shows `shown` misses that; otherwise 0.
  std::uint32_t offered_member(scene::MemberTopic topic, std::uint32_t shown) const;
  // If the headline is about another member than this view shows, the view offers that member and marks nothing.
  void offer_member(scene::Scene& scene, std::string_view view) const;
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
  enum class Change : std::uint8_t {
    Cursor,
    History,
    Console,
    Selection,
    Lab,
    Explanation,  // the explainer or the scenario's panels have something else to show
    Runs,         // open_runs() has changed

    WorkBegan,  // a command or other long work starts
    WorkEnded,  // its results have not been announced yet
  };

  // The few ways in which the front ends are meant to behave differently.
  struct Policy {
    bool confirms_skipping_task = true;  // Continue must be pressed twice at an unfinished task
    bool undo_reopens_last_run = true;
    bool pauses_after_taskless_part = false;  // instead of going straight on to the next part
  };

  explicit Controller(Policy policy);

  // -- What a front end supplies
  virtual void print(LineKind kind, const std::string& description) = 0;
  virtual void notify(Change change) = 0;
  // Runs `task` once the current action has returned.
  virtual void defer(std::function<void()> task) = 0;
  // Called often during long work, between two steps. The front end may repaint or call stop(). `all` may be 0.
  virtual void report_progress(std::uint64_t done, std::uint64_t all) = 0;
  virtual void add_to_history(const std::string& /*line*/) {}
  virtual void saved_to(const std::string& /*file*/) {}
  // The permissions of the user's commands. An opened script or lab gets the subset that for_opened_file() allows.
  virtual course::Capabilities capabilities() { return course::Capabilities::of_user(); }
  // The API server for external clients. listen() returns what to print, and poll_clients() a line for each request.
  virtual Result<std::string> listen(const script::Listen& command, script::Interpreter& run) = 0;
  virtual std::vector<std::string> poll_clients(script::Interpreter& /*run*/) { return {}; }
  virtual void stop_listening(script::Interpreter& /*run*/) {}

  // -- What a front end may use
  // Serves waiting external clients without moving a cursor that is in the past.
  void serve_clients();
  ProgressCallback progress_callback() { return work_.progress_callback(); }
  // Null if no lab is open.
  Lesson* lesson() { return document().lesson.get(); }

 private:
  friend class Explainer;
  friend class LabPlayer;
  friend class RunIndex;
  friend class OutcomeMapPanel;
  friend class ScenarioLinesPanel;
  friend class ScenarioPanels;

  // The state before an action, for finding out what it changed.
  struct Place {
    sim::World world;
    std::size_t position = 0;
    sim::BranchId branch = 0;
    std::size_t length = 0;
  };

  // How the cursor got to its step.
  enum class Route : std::uint8_t {
    Steps,   // views highlight all that changed on the way
    Skip,    // likewise, and the headline reports the main event
    Travel,  // the screen must not depend on where the cursor was before
  };

  using HeldMembers = std::optional<std::array<std::uint32_t, 2>>;  // by MemberTopic

  RunDocument& document() const { return runs_.current(); }
  course::FileSession& session() const { return document().session(); }

  // -- controller.cc
  bool perform(const std::string& line);
  script::Outcome run(const script::Command& command, const std::string& line);
  void serve_demand(const script::Command& command, script::Outcome& outcome);
  void say(LineKind kind, const std::string& description);
  void show(const script::Outcome& outcome);
  void complain(const Error& error);
  bool refuse(std::string description);
  Place place() const;
  HeldMembers shown_members(script::CursorMove move) const;
  void moved(const Place& before, Route route = Route::Steps, HeldMembers held = {});
  void move_quietly(std::size_t position, Route route);
  void show_step_alone();
  void show_steps_since(const Place& before, Route route);
  Route route_of(script::CursorMove move) const;
  bool forget_old_timeline();
  void forget_timeline();
  void forget_derived();
  void announce_branch();
  void announce_selection();

  // Runs long work that edits the scenario without a command. `edit` returns whether it did.
  bool change_run(const std::function<bool(const ProgressCallback& progress)>& edit);

  // -- controller_time.cc
  std::optional<CursorNarration> narrate_client_harm() const;
  bool step_as_planned();
  void report_step(std::size_t events);
  CursorNarration narrate_cursor() const;
  CursorNarration narrate_step_alone() const;
  std::uint32_t subject_before(std::size_t step) const;
  void follow_summary();
  void narrate_again();

  // -- saved_view.cc
  std::vector<script::RecordedProbe> view_lines() const;
  void restore_view(const std::vector<script::RecordedProbe>& lines);
  bool restore_headline(std::string_view name, std::string_view words);

  // -- controller_attempt.cc
  struct SavePoint;
  SavePoint save_point() const;
  void roll_back(SavePoint point);

  // -- controller_open.cc
  void become_busy(std::string description = {});
  void become_idle();
  Result<void> open_one(const std::string& path, Stepping stepping);
  Result<void> open_members(const std::vector<std::string>& paths);
  Result<void> open_run(const std::string& file);
  Result<void> open_script(const std::string& file, Stepping stepping);
  Result<script::Outcome> take_over(const std::string& line, std::uint32_t members);

  // -- controller_runs.cc
  void announce_runs();
  void leave_run();
  void enter_run();
  void return_to_run();
  void begin(RunDocument next);
  void keep_replaced(const script::DebuggedRun& replaced);
  void show_edited_function();
  bool opens_own_run(const script::Command& command) const;
  bool separate_replaced(const script::Command& command);
  void keep_lab_work(const course::FileSession& run);
  void leave_behind();
  void arrive(const Place& before);

  Policy policy_;
  RunList runs_;
  LongWork work_;
  LabPlayer lab_player_{*this};
  Selection selection_;
  PlayPace play_pace_;
  mutable RunIndex index_{*this};
  std::unique_ptr<Explainer> explainer_;
  std::unique_ptr<ScenarioPanels> scenario_panels_;
  std::unique_ptr<script::Shell> shell_;  // has the variables that were set at the prompt

  std::unique_ptr<course::FileSession> left_;      // the student's own run, after the lab moved on
  std::unique_ptr<course::FileSession> replaced_;  // the run that the running command has replaced
  std::uint64_t run_changes_ = 0;
  std::uint64_t timelines_ = 0;  // the interpreter's count when index_ was started
  bool is_another_run_ = false;  // the run was replaced since the last moved()

  struct HeldScale {
    std::size_t center = 0;
    std::size_t length = 0;  // of the branch
  };
  std::optional<HeldScale> held_scale_;

  sim::World base_;
  bool pinned_ = false;
  std::uint64_t printed_ = 0;  // the number of lines printed
  std::uint64_t played_ = 0;   // new steps that Play has not echoed yet
  std::string error_message_;
  bool branched_ = false;
  bool is_stepping_ = false;
  HeldMembers held_members_;
  bool is_attempting_ = false;       // the running command comes from a button or a form
  bool has_other_requests_ = false;  // the last move sent a request, or left the branch
  bool starts_over_ = false;  // a part was restarted, so the next new branch is not announced
  scene::StepGranularity detail_ = scene::StepGranularity::Engineer;
  // Narrate the step at the cursor even if it is minor; cleared when the cursor moves.
  bool narrates_exact_step_ = false;
  // Where the last command began, if the headline reports its main event; cleared likewise.
  std::optional<std::size_t> skipped_from_;
  // How many equal events the last Step passed, where 0 means that it found none; cleared likewise.
  std::optional<std::size_t> stepped_events_;
  mutable std::optional<CursorNarration> cursor_narration_;
  // The last result of subject_before(), which many heartbeats in a row share: a step and its member.
  mutable std::pair<std::size_t, std::uint32_t> earlier_subject_;
};

}  // namespace orrery::gui
