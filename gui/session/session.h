// Session: one run of the debugger: its timeline, its cursor, what is selected, what was said.
//   used by: every view (reads), the main window (acts)    uses: lab (executes lines), sim (Timeline), lab.h,
//            status_text.h
//   ideas:   every act is a line of the command language, whoever causes it; execute() is the only door. Views read
//            world() and base() and are told by signals that carry no data: they look for themselves. What a
//            view may ask often (why, checks, owners of steps) is computed once per cursor position, when first asked.
//            While a long command goes on, whoever shows the session looks up now and then; acts are refused meanwhile.
//   files:   session.cc (lines), session_time.cc (step, back, undo), session_open.cc (what is opened, long work),
//            session_lab.cc (a lab, part by part), session_record.cc (what was done in it)
//   invariant: base() is the world before the last act, or the one pinned.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include <QElapsedTimer>
#include <QObject>
#include <QString>
#include <QStringList>

#include "base/progress_callback.h"
#include "course/file_session.h"
#include "course/grade.h"
#include "gui/qt/paint/theme.h"
#include "gui/scene/actions/context_actions.h"
#include "gui/scene/base/picture.h"
#include "gui/scene/base/step_granularity.h"
#include "gui/scene/queries/cluster_checks.h"
#include "gui/scene/queries/metric_samples.h"
#include "gui/scene/queries/step_index.h"
#include "gui/scene/views/view_registry.h"
#include "gui/session/lesson.h"
#include "gui/session/world_server.h"
#include "sim/narration/branch_summary.h"

namespace orrery::gui {

struct ConsoleLine {
  using Kind = LineKind;
  Kind kind = Kind::Output;
  QString text;
};

// The last step, explained.
struct Why {
  QString action;  // empty at the beginning
  QString exact;   // the same by its exact name: "MsgAppResp from n1"
  std::vector<GuardRecord> guards;
  std::vector<std::string> notes;
  int deciding = -1;  // of guards: the one that settled it
};

class Session : public QObject, public scene::RunFacts {
  Q_OBJECT

 public:
  explicit Session(QObject* parent = nullptr);
  ~Session() override;

  // -- to act
  // True = it was performed. What it printed, and why it failed, goes to the console.
  bool execute(const QString& line);
  bool jump(std::size_t position);
  // The same without an echo: while a handle is dragged. The last of them should be a jump().
  void scrub(std::size_t position);
  // The same as execute() without an echo, for what comes in slices; note_performed() then says what it came to.
  bool execute_quietly(const QString& line);
  void note_performed(const QString& line);
  // A step of the size that the level of detail asks for, and back.
  bool step();
  // To the next step that matters so much.
  bool step_to(narration::Rank rank);
  bool back();
  // To where the cursor stood before the last act, be it on another branch, or to the run that was open before. Nothing
  // is discarded.
  bool undo();
  // What stands in a menu or in the reader's hand.
  bool take(const scene::Choice& choice);
  void select(const Ref& ref);
  // To what was looked at before (-1) or after that (1), whatever the time. False = there is nothing more.
  bool look_again(int by);
  // To the step that made what is selected.
  bool go_to_origin();
  // Goes to the step that violated an invariant, selects the member that took it, and narrates exactly that step.
  bool go_to_violation(std::size_t position);
  void set_detail(Detail detail);
  void pin_base();
  void unpin_base();
  // A lab, a script (*.crank), a saved run (*.orrery), a snapshot, or a data directory of etcd's, or a folder of some,
  // which members start from. Errors name the path and say what would be right; what was open before stays.
  Result<void> open(const QString& path, Stepping stepping = Stepping::Script);
  // Data directories of one cluster's members, too.
  Result<void> open(const QStringList& paths, Stepping stepping = Stepping::Script);
  // Starts anew with this folder's scenario and text, or with a *.crank file alone.
  Result<void> open_lab(const QString& path, Stepping stepping = Stepping::Script);
  // Three members that have just been started, and no lab.
  void begin_again();

  // -- a lab
  // On to its next words, question or task; for base() that is one act. From a task that isn't done only when it is
  // asked for twice. False = the lab is over or waits for an answer.
  bool continue_lab();
  void answer_lab(std::uint32_t choice);
  // Where a question has no choices.
  void answer_lab_in_words(const QString& words);
  // Any part, from its first words. What was done in it before stays, and the best of it counts. `missing`: whoever is
  // after missing points goes on to those parts alone, in their order.
  bool begin_part(std::size_t part, std::vector<std::size_t> missing = {});
  // The moment at which the reader got the crank. False = he has not had it.
  bool begin_task_again();
  // To the step at which the task was done. False = it never was, or it is done here.
  bool return_to_done();
  // One way to do the task, as the lab does it; the part's points are gone.
  bool show_way();
  // From here on what is done in labs is kept where `orrery grade` finds it.
  void keep_records() { keeps_records_ = true; }
  // Writes it now, with all that was done.
  void keep_record();
  LeftLab left_lab() const;
  // The lab as it was left: with what the record has of the part, played again.
  Result<void> return_to(const LeftLab& left);
  // What was done so far is worth this much. Takes as long as playing it again.
  Result<lab::Grade> grade_lab();
  // What was done in the part, as it stood at this step; 0 = where it was left.
  bool look_back(std::size_t part, std::size_t step);

  // -- while a long command goes on
  // Called every few dozen milliseconds of it; an empty function = nobody looks up.
  void set_look_up(std::function<void()> look_up) { look_up_ = std::move(look_up); }
  bool is_busy() const { return busy_; }
  // The same for long work that is no command: it asks its Patience as often as it can. requires: !is_busy()
  void work(const QString& words,
            const std::function<void(ProgressCallback progress_callback)>& act);
  // What goes on, and how far it has come; empty = a command.
  QString work_words() const;
  // The command ends at its next action.
  void stop() { stops_ = busy_; }

  // -- to look at
  const lang::Interpreter& interpreter() const { return run_->interpreter(); }
  const sim::Timeline& timeline() const { return interpreter().timeline(); }
  const sim::World& world() const { return timeline().world(); }
  const sim::World& base() const { return base_; }
  bool has_pinned_base() const { return pinned_; }
  std::size_t position() const { return timeline().position(); }
  const sim::Branch& branch() const { return branch_of(timeline()); }
  Stand stand() const { return stand_of(timeline()); }
  const std::vector<ConsoleLine>& console() const { return console_; }
  const QStringList& typed() const { return typed_; }
  const Ref& selected() const { return selected_; }
  // Why the last act was not performed; empty = it was.
  const QString& complaint() const { return complaint_; }
  // What was found in members' directories as they were opened: one sentence. Empty = no such thing is open.
  const QString& findings() const { return findings_; }
  // The reader has done something that is neither in a file nor in a lab's record.
  bool has_unsaved() const;
  // Another number for each run that takes an earlier one's place.
  std::uint64_t runs() const { return runs_; }
  // The last act was done in the past and began a branch.
  bool has_just_branched() const { return branched_; }
  Detail detail() const { return detail_; }
  const OpenLab& lab() const { return lab_; }
  // The view and the item that the current part of the lab is about.
  std::optional<lab::Focus> lab_focus() const {
    return lesson_ ? lesson_->course.parts()[lab_.at].focus : std::nullopt;
  }
  const Why& why() const;
  const ToldHere& told() const;
  std::vector<SmallerStep> smaller_steps() const;
  // Of the current branch; a long one is caught up with in slices.
  const narration::BranchSummary& branch_summary() const { return branch_summary_; }
  const std::vector<CheckLight>& checks() const override;
  const StepIndex& steps() const { return steps_; }
  // The last one chosen, itself or by something of its own; 0 = none.
  std::uint32_t chosen_member() const;
  // The member that panels of one member show: the chosen one, else the leader, else the first that is up.
  std::uint32_t shown_member() const;
  // The hash of a member's keys, as four hex digits; empty when down or when it would take long.
  std::string hash_badge(std::uint32_t member) const;
  // The members' counts over time, up to the cursor.
  const Series& series() const override { return sampler_.update(timeline()); }
  // Of the front door, n1 first; empty = it is closed.
  QStringList api_endpoints() const { return server_.endpoints(); }
  const std::vector<lang::Breakpoint>& breakpoints() const { return interpreter().breakpoints(); }
  lang::CompletionNames names() const { return interpreter().names(); }
  const std::vector<lang::WatchedInvariant>& invariants() const {
    return interpreter().invariants();
  }

 Q_SIGNALS:
  void cursor_moved();
  void history_changed();
  void console_changed();
  void selection_changed();
  void lab_changed();
  void api_changed();
  // A step has let time pass, and nothing more will happen by itself.
  void idled();
  // Long work is over.
  void rested();
  // A line that the reader may want to change before it is done, and what it is for.
  void drafted(const QString& words, const QString& line);
  // A panel, by name, shall show what is chosen.
  void look_wanted(const QString& panel);
  // The run is in this file now.
  void run_saved(const QString& file);

 private:
  // What an act is compared with.
  struct Place {
    sim::World world;
    std::size_t position = 0;
    sim::BranchNo branch = 0;
    std::size_t length = 0;
  };

  static bool look_up(void* session);
  ProgressCallback progress_callback();
  void become_busy();
  static tl::unexpected<Error> still_busy();
  bool refuse(const char* words);
  lang::Outcome run(const lang::Command& command, const std::string& line);
  void begin(std::unique_ptr<lab::FileSession> run, std::unique_ptr<Lesson> lesson = nullptr);
  void set_aside();
  bool bring_back();
  std::size_t length_of_all() const;
  Result<void> open_members(const QStringList& paths);
  Result<void> open_run(const std::string& file);
  Result<void> take_over(const std::string& line, std::uint32_t members);
  void say(ConsoleLine::Kind kind, const QString& text);
  void show_selected(const Ref& ref);
  bool perform(const QString& line);
  void complain(const Error& error);
  void poll_server();
  void show(const lang::Outcome& outcome);
  Place place() const;
  void moved(const Place& before);
  void announce_branch();
  void drop_what_is_gone();
  // -- session_lab.cc
  bool tell_on(std::optional<std::size_t> part);
  bool tell_next();
  bool stop_telling(const Error& why);
  bool show_scene(const lab::LabScene& scene);
  bool turn_page();
  bool enter_part(std::size_t part);
  void leave_behind();
  void arrive(const Place& before);
  void hand_over();
  void guide(lang::Guidance wish);
  void mark_task();
  void look_at_task();
  void note_done();
  void take_grade(const lab::Grade& grade);
  void note_place();
  void note_answer(const std::string& words);
  void note_operation(const lang::Command& command);

  void forget_derived();
  void follow_story();
  bool forget_old_timeline();
  void forget_timeline();

  // A run that another one has taken the place of, with its lab.
  struct Gone {
    std::unique_ptr<lab::FileSession> run;
    std::unique_ptr<Lesson> lesson;
    OpenLab lab;
    QString findings;
    std::vector<Stand> stood;
  };

  std::unique_ptr<Gone> gone_;                 // null = there is none worth bringing back
  std::unique_ptr<Gone> leaving_;              // while the next one begins
  std::size_t saved_length_ = 0;               // of all branches
  std::unique_ptr<lab::FileSession> own_run_;  // null = the lab's is run_
  std::unique_ptr<Lesson> lesson_;             // null = no lab is open
  lab::FileSession* run_;
  std::unique_ptr<lab::FileSession> left_;  // by the reader, when the lab went on
  bool is_another_run_ = false;             // than the one that was looked at last
  bool has_strayed_ = false;                // by the reader's acts, since the lab spoke
  WorldServer server_{nullptr};
  sim::World base_;
  bool pinned_ = false;
  std::vector<ConsoleLine> console_;
  QStringList typed_;
  std::vector<Stand> stood_;  // before each act, for undo()
  Ref selected_;
  std::vector<Ref> looked_;    // what was selected, the newest last
  std::size_t looked_at_ = 0;  // the place behind the one that was looked at last
  std::uint32_t member_ = 0;   // chosen last
  QString findings_;
  std::uint64_t runs_ = 0;
  QString complaint_;
  bool branched_ = false;
  bool tells_exact_step_ = false;  // until the cursor moves
  bool starts_over_ = false;       // with a lab's part, until the next act
  Detail detail_ = Detail::Engineer;
  OpenLab lab_;
  bool keeps_records_ = false;
  bool looks_at_task_ = false;          // soon
  std::optional<lang::Guidance> wish_;  // of the line that was typed
  std::uint64_t timelines_ = 0;         // the interpreter's, when the next two were begun
  StepIndex steps_;
  narration::BranchSummary branch_summary_;
  bool follows_ = false;  // a slice of it is due
  std::function<void()> look_up_;
  QElapsedTimer since_look_;
  bool busy_ = false;
  bool stops_ = false;
  QString work_;             // its words
  std::uint64_t share_ = 0;  // of it that is done. units: percent, 0 = nobody knows
  mutable std::optional<Why> why_;
  mutable std::optional<ToldHere> told_;
  mutable std::optional<std::vector<CheckLight>> checks_;
  mutable HashCache hashes_;
  mutable Sampler sampler_;
};

}  // namespace orrery::gui
