// Controller is the debugger's state machine: the open runs, and the current one's timeline, cursor, selection, undo
// history and lab. It uses no toolkit. The Qt application (gui/qt/session) and the web app (gui/browser/core) each
// derive from it and supply output, notifications and scheduling.
//
// Every action, whether typed or clicked, is a line of the command language, so everything can be scripted and
// replayed. Notifications carry no data: views read world() and base() themselves. A long command polls the
// front end, which may repaint or stop it; other actions are refused until it ends.
//
// The implementation is split by subject: controller.cc (commands and selection), controller_time.cc (step,
// play, undo), controller_open.cc (files and long work), controller_runs.cc (open runs and saving),
// controller_lab.cc (a lab's parts), controller_lab_input.cc (answers and hints) and controller_record.cc (its record).
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/progress_callback.h"
#include "course/file_session.h"
#include "course/grade.h"
#include "gui/scene/actions/context_actions.h"
#include "gui/scene/base/picture.h"
#include "gui/scene/base/scene.h"
#include "gui/scene/base/step_granularity.h"
#include "gui/scene/queries/cluster_checks.h"
#include "gui/scene/queries/metric_samples.h"
#include "gui/scene/queries/step_index.h"
#include "gui/scene/requests/request_facts.h"
#include "gui/scene/views/view_registry.h"
#include "gui/session/lesson.h"
#include "gui/session/open_run.h"
#include "sim/narration/branch_summary.h"

namespace orrery::gui {

class Controller : public scene::RunFacts {
 public:
  Controller(const Controller&) = delete;
  Controller& operator=(const Controller&) = delete;
  ~Controller() override;

  // -- Actions. Each returns whether it succeeded; complaint() has the reason if it did not.
  bool execute(std::string_view line);
  // Runs a line without echoing it or making it an undo step. The caller echoes a summary with echo().
  bool execute_quietly(const std::string& line);
  void echo(const std::string& line);
  bool jump(std::size_t position);
  // Moves the cursor without an echo, during a drag.
  void scrub(std::size_t position);
  // One step at the granularity of detail().
  bool step();
  // Steps to the next event of at least this rank.
  bool step_to(narration::Rank rank);
  bool back();
  // Move to the next or the previous notable event. If none is coming, the cursor stays.
  bool step_notable();
  bool back_notable();
  bool switch_branch(const std::string& name) { return execute("switch " + name); }
  // One tick of Play: a step, or up to `phases` of them at the finest granularity. It replays recorded history before
  // it makes new steps. Returns false when Play must stop: at a breakpoint, on an error, or when nothing is left to do.
  bool play_tick(std::size_t phases);
  // Echoes the new steps that Play has made quietly.
  void end_play();
  // Returns to where the cursor was before the last action, even on another branch or in the previous run.
  bool undo();
  void select(const scene::Ref& ref);
  // Moves through the selection history: -1 is the previous selection and 1 the next.
  bool look_again(int by);
  // Goes to the step that created the selected item, or the given one.
  bool go_to_origin() { return go_to_origin(selected_); }
  bool go_to_origin(const scene::Ref& ref);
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
  // Opens an autosaved run, as edited and without a file.
  Result<void> recover(const std::string& file);
  // Opens a run that exists nowhere else, such as a shrunk one.
  void open_beside(sim::Timeline timeline, std::string name);
  // Starts an empty cluster of three members.
  void begin_again();
  // Starts a cluster with a leader, keys and range watchers.
  void explore();

  // -- Open runs
  std::vector<OpenRun> open_runs() const;
  OpenRun current_run() const;
  bool switch_run(RunId id);
  // Refuses an edited run unless told to discard it. Closing the last run leaves an empty cluster.
  bool close_run(RunId id, Unsaved unsaved = Unsaved::Keep);
  // Writes the current run to its file, atomically. Errors: it has no file yet; those of save_as().
  Result<void> save();
  Result<void> save_as(const std::string& file);
  // For a front end that stores the text itself, and then calls note_saved().
  Result<std::string> saved_text();
  void note_saved(const std::string& file);
  // For autosave: records up to `max_steps` more steps of a run, and returns its text once it has caught up. The text
  // is empty if the run is too large or was closed.
  std::optional<std::string> draft(RunId id, std::size_t max_steps);

  // -- Labs
  // Advances to the next text, question or task. Returns false if the lab is over or waits for an answer.
  bool continue_lab();
  void answer_lab(std::uint32_t choice);
  // Answers a question that has no choices.
  void answer_lab_with_text(std::string_view answer);
  // Shows the task's next hint. Fails if there is none.
  bool show_hint();
  // Starts any part from its beginning; the best attempt counts. If `missing` is given, the lab visits only
  // those parts.
  bool begin_part(std::size_t part, std::vector<std::size_t> missing = {});
  // Returns to the start of the student's turn.
  bool begin_task_again();
  // Goes back to the step at which the task's goal held. Fails if it never did, or holds here.
  bool return_to_done();
  // Plays the reference solution, which forfeits the part's points.
  bool show_way();
  // From now on, labs are recorded in the file that `orrery grade` reads by default.
  void keep_records() { keeps_records_ = true; }
  // Writes the record.
  void keep_record();
  LabBookmark bookmark() const;
  // Reopens a lab and replays the recorded commands of the bookmarked part.
  Result<void> return_to(const LabBookmark& left, const std::string& record_file = {});
  // Grades the record, which takes as long as replaying it.
  Result<course::Grade> grade_lab();
  // Replays the recorded attempt at a part and goes to `step`, or to its end if that is 0.
  bool look_back(std::size_t part, std::size_t step);

  // -- Long work
  bool is_busy() const { return busy_; }
  // Runs long work that is not a command. `act` should report its progress often. requires: !is_busy()
  void work(std::string description,
            const std::function<void(ProgressCallback progress_callback)>& act);
  // Describes the work and its progress; empty during a command.
  std::string work_description() const;
  // Ends the running command before its next step.
  void stop() { stops_ = busy_; }

  // -- Queries
  const script::Interpreter& interpreter() const { return run_->interpreter(); }
  const sim::Timeline& timeline() const override { return interpreter().timeline(); }
  const sim::World& world() const { return timeline().world(); }
  // What views compare world() with: the world before the last action, or the pinned one.
  const sim::World& base() const { return base_; }
  bool has_pinned_base() const { return pinned_; }
  std::size_t position() const { return timeline().position(); }
  const sim::Branch& branch() const { return branch_of(timeline()); }
  std::vector<BranchRow> branches() const { return branch_rows(timeline()); }
  CursorPosition stand() const { return stand_of(timeline()); }
  const scene::Ref& selected() const { return selected_; }
  // Why the last action failed; empty if it succeeded.
  const std::string& error_message() const { return error_message_; }
  // One sentence on what was found in the data directories or the fuzzer's run that is open; otherwise empty.
  const std::string& findings() const { return findings_; }
  // The report of etcd's robustness tests that the run was opened from, or null.
  const std::shared_ptr<const robustness::CheckedReport>& opened_report() const {
    return run_->opened_report();
  }
  bool has_unsaved() const { return current_run().is_edited; }
  // Incremented whenever another run becomes current, so that caches can be dropped.
  std::uint64_t runs() const { return runs_; }
  // Whether the last action was taken in the past and started a branch.
  bool has_just_branched() const { return branched_; }
  scene::StepGranularity detail() const { return detail_; }
  const LabState& lab() const { return lab_; }
  // The view and the item that the current part of the lab is about.
  std::optional<course::LabInitialView> lab_focus() const {
    return lesson_ ? lesson_->course.parts()[lab_.at].focus : std::nullopt;
  }
  // Whether the part's question about commitIndex is still to be answered.
  bool hides_commit() const;
  // The faults that the student is to diagnose in this part.
  scene::HiddenFaults hidden_faults() const;
  // The item's menu, without the actions that the lab's task forbids.
  scene::Choices choices_for(const scene::Ref& item) const;
  const CursorNarration& cursor_narration() const;
  std::vector<SmallerStep> smaller_steps() const;
  // Covers the current branch. After a long command it catches up in deferred slices.
  const narration::BranchSummary& branch_summary() const override { return branch_summary_; }
  const std::vector<scene::CheckStatus>& checks() const override;
  const scene::StepIndex& steps() const { return steps_; }
  // The member that was last selected, directly or through one of its items; 0 if none.
  std::uint32_t chosen_member() const;
  // The member that single-member panels show: the chosen one, else one with watchers, else the leader.
  std::uint32_t shown_member() const;
  // The member that was itself selected, as opposed to one of its items; 0 if none. select({}) unpins it.
  std::uint32_t pinned_member() const {
    return pinned_member_ <= world().member_count() ? pinned_member_ : 0;
  }
  // The member that a view of the Debugger layout shows. The web app keeps its own selection and passes it in.
  std::uint32_t member_for(scene::MemberTopic topic) const {
    return member_for(topic, selected_, pinned_member_);
  }
  std::uint32_t member_for(scene::MemberTopic topic, const scene::Ref& selected,
                           std::uint32_t pinned) const;
  // Four hex digits of the hash of a member's keys; empty if it is down or hashing would be slow.
  std::string hash_badge(std::uint32_t member) const;
  // The members' metrics over time, up to the cursor.
  const scene::Series& series() const override { return sampler_.update(timeline()); }
  // The run is traced only once a panel asks for this.
  scene::RequestFacts& requests() const override;
  // From now on, requests() leaves a long backlog to deferred slices, so that the window stays responsive.
  void trace_in_slices();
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
    Runs,       // open_runs() has changed
    Idled,      // a step let time pass, and nothing more will happen without input
    WorkBegan,  // a command or other long work starts
    WorkEnded,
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
  // Indexes the steps made so far, so that a repaint during a long command can show them.
  void index_new_steps();
  ProgressCallback progress_callback();
  // Null if no lab is open.
  Lesson* lesson() { return lesson_.get(); }

 private:
  // The state before an action, for finding out what it changed.
  struct Place {
    sim::World world;
    std::size_t position = 0;
    sim::BranchId branch = 0;
    std::size_t length = 0;
  };

  // -- controller.cc
  bool perform(const std::string& line);
  script::Outcome run(const script::Command& command, const std::string& line);
  void serve_demand(const script::Command& command, script::Outcome& outcome);
  void say(LineKind kind, const std::string& description);
  void show(const script::Outcome& outcome);
  void complain(const Error& error);
  bool refuse(std::string description);
  Place place() const;
  void moved(const Place& before);
  bool forget_old_timeline();
  void forget_timeline();
  void forget_derived();
  void drop_stale_selection();
  void announce_branch();
  void show_selected(const scene::Ref& ref);
  std::uint32_t default_member() const;

  // -- controller_time.cc
  void follow_story();
  void defer_slice();
  bool play_phases(std::size_t phases);

  // -- controller_open.cc
  static bool keeps_going(void* controller);
  static tl::unexpected<Error> still_busy();
  void become_busy();
  void become_idle();
  Result<void> open_one(const std::string& path, Stepping stepping);
  Result<void> open_members(const std::vector<std::string>& paths);
  Result<void> open_run(const std::string& file);
  Result<script::Outcome> take_over(const std::string& line, std::uint32_t members);

  // -- controller_runs.cc
  RunDocument* find_document(RunId id);
  RunDocument& document() { return *find_document(current_); }
  const script::Interpreter& interpreter_of(const RunDocument& one) const;
  bool is_edited(const RunDocument& one) const { return is_edited(one, interpreter_of(one)); }
  bool is_edited(const RunDocument& one, const script::Interpreter& run) const;
  OpenRun row_of(const RunDocument& one) const;
  void announce_runs();
  RunId add_document(RunDocument one);
  void put_down();
  void take_up(RunId id);
  void reset_views();
  bool gives_way(const RunDocument& one, const RunDocument& next) const;
  void begin(RunDocument next);
  // The run starts out unedited.
  void begin(std::unique_ptr<course::FileSession> run, RunOrigin origin);
  static void keep_replaced(void* controller, const script::Interpreter& replaced);
  bool separate_replaced(const script::Command& command);
  static std::unique_ptr<course::FileSession> detached(const course::FileSession& run);
  void keep_lab_work(const course::FileSession& run);
  void forget_saved();

  // -- controller_lab.cc
  bool play_lab_until(std::optional<std::size_t> part);
  bool play_next_scene();
  bool stop_telling(const Error& why);
  bool show_scene(const course::LabScene& scene);
  bool turn_page();
  bool enter_part(std::size_t part);
  void leave_behind();
  void arrive(const Place& before);
  void hand_over();
  void guide(script::Guidance guidance);
  void check_task_later();
  void check_task();
  void note_done();

  // -- controller_lab_input.cc
  std::optional<bool> take_lab_input(const script::Command& command);
  bool take_answer(std::string description);
  void put_question(const script::Ask& ask);
  void set_answer(const std::string& description);
  void note_answer(const std::string& description);
  void offer_hints();

  // -- controller_record.cc
  void note_pending();
  void take_grade(const course::Grade& grade);
  void note_place();
  void note_operation(const script::Command& command);

  Policy policy_;
  std::unique_ptr<course::FileSession> own_run_;  // null while a lab is open
  std::unique_ptr<Lesson> lesson_;
  course::FileSession* run_;                       // own_run_ or the lab's
  std::unique_ptr<course::FileSession> left_;      // the student's own run, after the lab moved on
  std::unique_ptr<course::FileSession> replaced_;  // the run that the running command has replaced
  std::vector<RunDocument> documents_;
  std::vector<OpenRun> announced_;  // as of the last Change::Runs
  RunId current_ = 0;
  RunId previous_ = 0;  // the run that was current before; it may have been closed
  RunId last_id_ = 0;
  std::uint64_t runs_ = 0;
  std::uint64_t timelines_ = 0;  // the interpreter's count when the caches below were started
  bool is_another_run_ = false;  // the run was replaced since the last moved()
  bool has_strayed_ = false;     // the student has added steps since the lab's last narration

  sim::World base_;
  bool pinned_ = false;
  std::vector<CursorPosition> undo_stack_;
  std::uint64_t printed_ = 0;  // the number of lines printed
  std::uint64_t played_ = 0;   // new steps that Play has not echoed yet
  std::string findings_;
  std::string error_message_;
  bool branched_ = false;
  bool starts_over_ = false;  // a part was restarted, so the next new branch is not announced
  scene::StepGranularity detail_ = scene::StepGranularity::Engineer;

  scene::Ref selected_;
  std::vector<scene::Ref> selections_;  // the history, newest last
  std::size_t selections_end_ = 0;      // one past the current entry
  std::uint32_t member_ = 0;
  std::uint32_t pinned_member_ = 0;
  scene::MemberFollower follower_;

  LabState lab_;
  bool keeps_records_ = false;
  bool is_task_check_due_ = false;
  std::optional<script::Guidance>
      pending_guidance_;  // what the line being executed asks of the lab

  bool busy_ = false;
  bool stops_ = false;
  std::string work_;
  std::uint64_t percent_done_ = 0;  // 0 if unknown

  scene::StepIndex steps_;
  narration::BranchSummary branch_summary_;
  bool is_slice_due_ = false;      // a slice of branch_summary_ is scheduled
  bool is_slice_skipped_ = false;  // one was due during long work, and follows it
  // Narrate the step at the cursor even if it is minor; cleared when the cursor moves.
  bool tells_exact_step_ = false;
  mutable std::optional<CursorNarration> cursor_narration_;
  mutable std::optional<std::vector<scene::CheckStatus>> checks_;
  mutable scene::HashCache hashes_;
  mutable scene::Sampler sampler_;
  mutable scene::RequestFacts requests_;
  std::function<void()> defer_tracing_;  // empty unless the run is traced in slices
  mutable bool is_tracing_due_ = false;
};

}  // namespace orrery::gui
