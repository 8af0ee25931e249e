// Makes another run current, and follows a command or a lab that replaces the current run's world.
#include <ranges>
#include <utility>

#include "base/text.h"
#include "explain/intervention.h"
#include "explain/narration/narration.h"
#include "gui/scene/base/canvas.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "gui/session/scenario_panels.h"
#include "script/language/text/scanner.h"
#include "sim/student_function.h"

namespace orrery::gui {
namespace {

bool is_of_etcd(const RunDocument& one) {
  const sim::WorldConfig& config = one.session().interpreter().world().config();
  return config.program.empty() && config.function == nullptr;
}

}  // namespace

// -- opening and switching

void Controller::announce_runs() {
  if (runs_.take_change()) notify(Change::Runs);
}

void Controller::leave_run() {
  document().left_view = view_lines();
  explainer_->close();
  lab_player_.keep_record();
  stop_listening(session().interpreter());
}

void Controller::enter_run() {
  left_.reset();
  play_pace_.forget_shown();
  is_another_run_ = false;
  branched_ = false;
  is_stepping_ = false;
  starts_over_ = false;
  pinned_ = false;
  selection_ = {};
  error_message_.clear();
  scenario_panels_->enter_run();
  forget_timeline();
  index_.follow();
  forget_derived();
  show_step_alone();
  lab_player_.check_task_later();
  announce_runs();
  for (const Change one : {Change::Lab, Change::Selection, Change::History, Change::Cursor,
                           Change::Console, Change::Explanation}) {
    notify(one);
  }
}

void Controller::return_to_run() {
  enter_run();
  restore_view(std::exchange(document().left_view, {}));
}

void Controller::begin(RunDocument next) {
  leave_run();
  runs_.open(std::move(next));
  enter_run();
}

void Controller::begin_again() {
  if (!is_busy()) begin(new_cluster_document());
}

void Controller::open_beside(sim::Timeline timeline, std::string name) {
  if (is_busy()) return;
  auto run = std::make_unique<course::FileSession>();
  run->interpreter().adopt(std::move(timeline));
  begin({.origin = {.name = std::move(name)}, .run = std::move(run)});
}

void Controller::open_example(sim::Timeline timeline, const std::string& name) {
  if (is_busy()) return;
  auto run = std::make_unique<course::FileSession>();
  run->interpreter().adopt(std::move(timeline));
  begin(unedited_document(std::move(run), {.name = name, .key = name}));
}

std::string Controller::describe_run(RunId id) {
  const sim::Timeline& run = runs_.find(id)->session().interpreter().timeline();
  const sim::Branch& own = branch_of(run);
  const std::string size = text("{}, {}", scene::counted(run.world().member_count(), "member"),
                                scene::counted(own.length(), "step"));
  for (const sim::CommandMark& command : own.commands | std::views::reverse) {
    if (command.at < own.length() && narration::is_act_of_people(run.action_before(command.at + 1)))
      return text("{}, last: {}", size, explain::short_line(command.line));
  }
  return size;
}

bool Controller::switch_run(RunId id) {
  if (is_busy()) return false;
  if (runs_.find(id) == nullptr) return refuse("That run is no longer open.");
  if (id == document().id) return true;
  leave_run();
  runs_.switch_to(id);
  return_to_run();
  return true;
}

bool Controller::close_run(RunId id, Unsaved unsaved) {
  if (is_busy()) return false;
  const RunDocument* closed = runs_.find(id);
  if (closed == nullptr) return refuse("That run is no longer open.");
  if (unsaved == Unsaved::Keep && is_edited(*closed)) {
    return refuse(text("{} has unsaved work.", closed->origin.name));
  }
  if (id != document().id) {
    runs_.close(id);
    announce_runs();
    return true;
  }
  leave_run();
  runs_.close(id);
  return_to_run();
  return true;
}

// -- commands and labs that replace a run

// Searches run copies of the interpreter, which must be ignored. A script may replace the run several times, but only
// the first run has the user's work.
void Controller::keep_replaced(const script::DebuggedRun& replaced) {
  if (&replaced != &interpreter() || replaced_) return;
  replaced_ = std::make_unique<course::FileSession>(session());
}

// Whether the command has replaced the run with one that is no part of a lab. What is typed during a lab may be the
// solution of its task, as in the terminal.
bool Controller::opens_own_run(const script::Command& command) const {
  if (!replaced_) return false;
  const bool is_script = lab().source.ends_with(".crank") && !lab().task;
  if (!document().lesson || is_script || lab().is_over()) return true;
  return is_attempting_ &&
         (holds_alternative<script::Cluster>(command.body) || !origin_of(command).name.empty());
}

// Returns true if another run has become current.
bool Controller::separate_replaced(const script::Command& command) {
  const bool is_own_run = opens_own_run(command);
  std::unique_ptr<course::FileSession> other = std::move(replaced_);
  if (!other) return false;
  if (!is_own_run) {
    // A lab's record replays the command in the lab's own session, so the lab keeps the new run.
    keep_lab_work(*other);
    runs_.forget_saved();
    const std::string name = origin_of(command).name;
    document().replacement = name.empty() ? "New cluster" : name;
    return false;
  }
  other->interpreter().end_live_line();
  std::swap(session(), *other);
  if (document().lesson) other->interpreter().leave_lab();
  const RunId old = document().id;
  RunDocument next = unedited_document(std::move(other), origin_of(command));
  next.shows_scenario = holds_alternative<script::Cluster>(command.body) && is_of_etcd(next);
  begin(std::move(next));
  const RunDocument* kept = runs_.find(old);
  if (kept != nullptr && is_edited(*kept)) {
    say(LineKind::Note, text("This is a new run. {} stays open beside it.", kept->origin.name));
  }
  return true;
}

// The replay of an edited function is a run of its own, whose cursor is already at its first wrong call.
void Controller::show_edited_function() {
  document().origin.name = world().config().function->file + ", replayed";
  announce_runs();
  if (explainer_->open_failure().empty()) explainer_->close();
}

void Controller::keep_lab_work(const course::FileSession& run) {
  if (const auto name = runs_.keep_lab_work(run))
    say(LineKind::Note, text("Your own steps stay open as \"{}\".", *name));
}

// The lab continues in its script's world. If the student has changed that world, undo() can bring their run back.
void Controller::leave_behind() {
  stop_listening(session().interpreter());
  keep_lab_work(session());
  if (!document().has_strayed) return;
  if (!lab().task) left_ = std::make_unique<course::FileSession>(session());
  document().undo_stack.clear();
  is_another_run_ = true;
}

// Views highlight everything that the script did as if it were one action.
void Controller::arrive(const Place& before) {
  const bool is_same_run =
      !is_another_run_ && (before.position == 0 || timelines_ == interpreter().timelines());
  document().replacement.clear();
  is_stepping_ = false;
  runs_.forget_saved();
  moved(before);
  announce_runs();
  lab_player_.check_task_later();
  document().has_strayed = false;
  branched_ = false;
  if (is_same_run && !pinned_ && position() > before.position) {
    base_ = before.world;
    notify(Change::Cursor);
  }
  notify(Change::Console);
  notify(Change::Lab);
}

// -- saving

Result<void> Controller::save() {
  const std::string file = document().origin.file;
  if (file.empty())
    return fail(Errc::InvalidState, "this run has no file yet; `save FILE` names one");
  return save_as(file);
}

Result<void> Controller::save_as(const std::string& file) {
  if (is_busy()) return LongWork::refusal();
  // The user has chosen the file in a dialog that asks before it replaces one, or has opened the run from it.
  const std::string_view force = file.ends_with(".orrery") ? "" : " --force";
  if (execute(text("save {}{}", script::word_text(file), force))) return {};
  return fail(Errc::InvalidArgument, error_message_);
}

Result<void> Controller::write_script(const std::string& file) {
  if (is_busy()) return LongWork::refusal();
  Result<void> out;
  work("Writing the script.", [&](const ProgressCallback& progress_callback) {
    session().set_progress_callback(progress_callback);
    out = session().write_script(file);
  });
  return out;
}

Result<std::string> Controller::saved_text() {
  if (is_busy()) return LongWork::refusal();
  Result<std::string> out;
  session().set_view_to_save(view_lines());
  work("Saving.", [&](const ProgressCallback& progress_callback) {
    session().set_progress_callback(progress_callback);
    out = session().saved_text();
  });
  session().set_view_to_save({});
  return out;
}

void Controller::note_saved(const std::string& file) {
  runs_.note_saved(file);
  announce_runs();
}

std::optional<std::string> Controller::draft(RunId id, std::size_t max_steps) {
  RunDocument* one = runs_.find(id);
  if (one == nullptr) return std::string();
  return is_busy() ? std::nullopt : advance_draft(*one, max_steps);
}

}  // namespace orrery::gui
