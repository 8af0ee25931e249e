#include "gui/session/run_switcher.h"

#include <ranges>
#include <utility>

#include "base/text.h"
#include "gui/scene/base/canvas.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "gui/session/saved_view.h"
#include "narration/narration.h"
#include "replay/intervention.h"
#include "sim/student_function.h"

namespace orrery::gui {

namespace {

bool is_of_etcd(const RunDocument& one) {
  const sim::WorldConfig& config = one.session().interpreter().world().config();
  return config.program.empty() && config.function == nullptr;
}

}  // namespace

void RunSwitcher::announce_runs() {
  if (runs_.take_change()) host_.notify(FrontEnd::Change::Runs);
}

void RunSwitcher::leave_run() {
  host_.document().left_view = view_lines(host_);
  host_.explainer().close();
  host_.lab_player().keep_record();
  host_.stop_listening(host_.session().interpreter());
}

void RunSwitcher::enter_run() {
  host_.stepper().play_pace().forget_shown();
  host_.transcript().clear_error();
  host_.follower().enter_run();
  host_.lab_player().check_task_later();
  announce_runs();
  for (const FrontEnd::Change one :
       {FrontEnd::Change::Lab, FrontEnd::Change::Selection, FrontEnd::Change::History,
        FrontEnd::Change::Cursor, FrontEnd::Change::Console, FrontEnd::Change::Explanation}) {
    host_.notify(one);
  }
}

void RunSwitcher::return_to_run() {
  enter_run();
  restore_view(host_, std::exchange(host_.document().left_view, {}));
}

void RunSwitcher::begin(RunDocument next) {
  leave_run();
  runs_.open(std::move(next));
  enter_run();
}

std::string RunSwitcher::describe_run(RunId id) {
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

bool RunSwitcher::switch_run(RunId id) {
  if (host_.is_busy()) return false;
  if (runs_.find(id) == nullptr) return host_.transcript().refuse("That run is no longer open.");
  if (id == host_.document().id) return true;
  leave_run();
  runs_.switch_to(id);
  return_to_run();
  return true;
}

bool RunSwitcher::close_run(RunId id, Unsaved unsaved) {
  if (host_.is_busy()) return false;
  const RunDocument* closed = runs_.find(id);
  if (closed == nullptr) return host_.transcript().refuse("That run is no longer open.");
  if (unsaved == Unsaved::Keep && is_edited(*closed)) {
    return host_.transcript().refuse(text("{} has unsaved work.", closed->origin.name));
  }
  if (id != host_.document().id) {
    runs_.close(id);
    announce_runs();
    return true;
  }
  leave_run();
  runs_.close(id);
  return_to_run();
  return true;
}

void RunSwitcher::keep_lab_work(const course::FileSession& run) {
  if (const auto name = runs_.keep_lab_work(run))
    host_.transcript().say(LineKind::Note, text("Your own steps stay open as \"{}\".", *name));
}

// -- A command that replaces a run

void RunSwitcher::begin_command() {
  host_.session().interpreter().set_before_adopt(
      [this](const script::DebuggedRun& old) { keep_replaced(old); });
}

void RunSwitcher::end_command() {
  host_.session().interpreter().set_before_adopt({});
  if (replaced_) replaced_->interpreter().set_before_adopt({});
}

// Searches run copies of the interpreter, which must be ignored. A script may replace the run several times, but only
// the first run has the user's work.
void RunSwitcher::keep_replaced(const script::DebuggedRun& replaced) {
  if (&replaced != &host_.interpreter() || replaced_) return;
  replaced_ = std::make_unique<course::FileSession>(host_.session());
}

// What is typed during a lab may be the solution of its task, as in the terminal.
bool RunSwitcher::opens_own_run(const script::Command& command, bool is_clicked) const {
  if (!replaced_) return false;
  const bool is_script = host_.lab().source.ends_with(".crank") && !host_.lab().task;
  if (!host_.document().lesson || is_script || host_.lab().is_over()) return true;
  return is_clicked &&
         (holds_alternative<script::Cluster>(command.body) || !origin_of(command).name.empty());
}

bool RunSwitcher::separate_replaced(const script::Command& command, bool is_clicked) {
  const bool is_own_run = opens_own_run(command, is_clicked);
  std::unique_ptr<course::FileSession> other = std::move(replaced_);
  if (!other) return false;
  if (!is_own_run) {
    // A lab's record replays the command in the lab's own session, so the lab keeps the new run.
    keep_lab_work(*other);
    runs_.forget_saved();
    const std::string name = origin_of(command).name;
    host_.document().replacement = name.empty() ? "New cluster" : name;
    return false;
  }
  other->interpreter().end_live_line();
  std::swap(host_.session(), *other);
  if (host_.document().lesson) other->interpreter().leave_lab();
  const RunId old = host_.document().id;
  RunDocument next = unedited_document(std::move(other), origin_of(command));
  const bool is_made_of_lines = holds_alternative<script::Cluster>(command.body) ||
                                script::arguments_of(command.body, "scenario") != nullptr;
  next.shows_scenario = is_made_of_lines && is_of_etcd(next);
  begin(std::move(next));
  const RunDocument* kept = runs_.find(old);
  if (kept != nullptr && is_edited(*kept)) {
    host_.transcript().say(LineKind::Note,
                           text("This is a new run. {} stays open beside it.", kept->origin.name));
  }
  return true;
}

// The replay of an edited function is a run of its own, whose cursor is already at its first wrong call.
void RunSwitcher::show_edited_function() {
  host_.document().origin.name = host_.world().config().function->file + ", replayed";
  announce_runs();
  if (host_.explainer().open_failure().empty()) host_.explainer().close();
}

}  // namespace orrery::gui
