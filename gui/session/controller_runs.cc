// Keeps the open runs: opens one beside the others, switches between them, saves them and closes them.
//
// Only close_run() discards work. Whatever else replaces a run leaves the old one open.
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "gui/session/controller.h"
#include "script/console/runs/debugger_setup.h"
#include "script/language/text/scanner.h"
#include "sim/world_lookups.h"

namespace orrery::gui {
namespace {

// A larger run, such as one with loaded disks, is too expensive to write every second. units: bytes
constexpr std::size_t kLargestDraft = 20'000'000;

bool is_large(const sim::World& world) {
  constexpr std::int64_t kLargeHistory = 100'000;  // revisions
  return std::ranges::any_of(sim::all_running(world), [](const server::VolatileState* memory) {
    return memory->store.current_revision() > kLargeHistory;
  });
}

}  // namespace

// -- queries

RunDocument* Controller::find_document(RunId id) {
  const auto found = std::ranges::find(documents_, id, &RunDocument::id);
  return found == documents_.end() ? nullptr : &*found;
}

const script::Interpreter& Controller::interpreter_of(const RunDocument& one) const {
  if (one.id == current_) return interpreter();
  return (one.lesson ? one.lesson->course.session() : *one.run).interpreter();
}

// `run` is the document's, or the one that a command has just replaced in it.
bool Controller::is_edited(const RunDocument& one, const script::Interpreter& run) const {
  const LabState& lab = one.id == current_ ? lab_ : one.lab;
  const Lesson* lesson = (one.id == current_ ? lesson_ : one.lesson).get();
  if (lab.has_points && lab.task && !lesson->record.file().empty()) return false;
  if (!one.saved) return true;
  // In a lab, steps of the default schedule are not unsaved work, because the lab would make them again.
  return lab.is_open() ? has_own_work(run, *one.saved) : version_of(run) != *one.saved;
}

OpenRun Controller::row_of(const RunDocument& one) const {
  return {.id = one.id,
          .name = one.origin.name,
          .file = one.origin.file,
          .is_edited = is_edited(one),
          .is_current = one.id == current_,
          .is_lab = (one.id == current_ ? lab_ : one.lab).is_open()};
}

std::vector<OpenRun> Controller::open_runs() const {
  std::vector<OpenRun> out;
  out.reserve(documents_.size());
  for (const RunDocument& one : documents_) out.push_back(row_of(one));
  return out;
}

OpenRun Controller::current_run() const {
  return row_of(*std::ranges::find(documents_, current_, &RunDocument::id));
}

void Controller::announce_runs() {
  std::vector<OpenRun> now = open_runs();
  if (now == announced_) return;
  announced_ = std::move(now);
  notify(Change::Runs);
}

// -- opening and switching

RunId Controller::add_document(RunDocument one) {
  one.id = ++last_id_;
  const std::string base_name = one.origin.name.empty() ? "Untitled" : one.origin.name;
  const auto is_taken = [&](const std::string& name) {
    return std::ranges::any_of(documents_,
                               [&](const RunDocument& other) { return other.origin.name == name; });
  };
  one.origin.name = base_name;
  for (int n = 2; is_taken(one.origin.name); ++n) one.origin.name = text("{} ({})", base_name, n);
  documents_.push_back(std::move(one));
  return last_id_;
}

// Moves the current run's state into its document. No run is current until take_up().
void Controller::put_down() {
  keep_record();
  stop_listening(run_->interpreter());
  RunDocument& left = document();
  left.run = std::move(own_run_);
  left.lesson = std::move(lesson_);
  left.lab = std::exchange(lab_, {});
  left.findings = std::exchange(findings_, {});
  left.undo_stack = std::exchange(undo_stack_, {});
  left.has_strayed = has_strayed_;
  previous_ = std::exchange(current_, 0);
}

void Controller::take_up(RunId id) {
  current_ = id;
  RunDocument& taken = document();
  own_run_ = std::move(taken.run);
  lesson_ = std::move(taken.lesson);
  lab_ = std::exchange(taken.lab, {});
  findings_ = std::exchange(taken.findings, {});
  undo_stack_ = std::exchange(taken.undo_stack, {});
  has_strayed_ = taken.has_strayed;
  run_ = lesson_ ? &lesson_->course.session() : own_run_.get();
  reset_views();
  check_task_later();
  announce_runs();
  for (const Change one :
       {Change::Lab, Change::Selection, Change::History, Change::Cursor, Change::Console}) {
    notify(one);
  }
}

void Controller::reset_views() {
  left_.reset();
  is_another_run_ = false;
  branched_ = false;
  starts_over_ = false;
  base_ = world();
  pinned_ = false;
  selected_ = {};
  selections_.clear();
  selections_end_ = 0;
  member_ = 0;
  pinned_member_ = 0;
  error_message_.clear();
  forget_timeline();
  steps_.update(timeline());
  follow_story();
  forget_derived();
}

// Whether a run can be closed unasked when `next` opens, because nothing is lost with it.
bool Controller::gives_way(const RunDocument& one, const RunDocument& next) const {
  if (is_edited(one)) return false;
  const script::Interpreter& run = interpreter_of(one);
  const bool is_blank =
      !one.lesson && one.origin.key.empty() && script::total_steps(run.timeline()) == 0;
  const bool is_same = !one.origin.key.empty() && one.origin.key == next.origin.key;
  const bool is_other_lab = one.lab.has_points && next.lab.has_points;
  // A large run takes gigabytes, and can be opened again from its files.
  const bool is_too_large = !one.origin.key.empty() && is_large(run.world());
  return is_blank || is_same || is_other_lab || is_too_large;
}

void Controller::begin(RunDocument next) {
  put_down();
  std::erase_if(documents_, [&](const RunDocument& one) { return gives_way(one, next); });
  // Two open labs could overwrite each other's record, so the earlier one stays as a plain run.
  for (RunDocument& one : documents_) {
    if (!one.lab.has_points || !next.lab.has_points) continue;
    one.run = detached(one.lesson->course.session());
    one.lesson.reset();
    one.lab = {};
    one.origin.key.clear();
  }
  take_up(add_document(std::move(next)));
}

void Controller::begin(std::unique_ptr<course::FileSession> run, RunOrigin origin) {
  RunVersion version = version_of(run->interpreter());
  begin({.origin = std::move(origin), .saved = std::move(version), .run = std::move(run)});
}

void Controller::begin_again() {
  if (!busy_) begin(std::make_unique<course::FileSession>(), {});
}

void Controller::open_beside(sim::Timeline timeline, std::string name) {
  if (busy_) return;
  auto run = std::make_unique<course::FileSession>();
  run->interpreter().adopt(std::move(timeline));
  begin({.origin = {.name = std::move(name)}, .run = std::move(run)});
}

bool Controller::switch_run(RunId id) {
  if (busy_) return false;
  if (find_document(id) == nullptr) return refuse("That run is no longer open.");
  if (id == current_) return true;
  put_down();
  take_up(id);
  return true;
}

bool Controller::close_run(RunId id, Unsaved unsaved) {
  if (busy_) return false;
  const RunDocument* closed = find_document(id);
  if (closed == nullptr) return refuse("That run is no longer open.");
  if (unsaved == Unsaved::Keep && is_edited(*closed)) {
    return refuse(text("{} has unsaved work.", closed->origin.name));
  }
  const auto is_closed = [id](const RunDocument& one) { return one.id == id; };
  if (id != current_) {
    std::erase_if(documents_, is_closed);
    announce_runs();
    return true;
  }
  const RunId before = previous_;
  put_down();
  std::erase_if(documents_, is_closed);
  if (documents_.empty()) {
    auto run = std::make_unique<course::FileSession>();
    RunVersion version = version_of(run->interpreter());
    add_document({.saved = std::move(version), .run = std::move(run)});
  }
  take_up(find_document(before) != nullptr ? before : documents_.back().id);
  return true;
}

// -- commands and labs that replace a run

// Searches run copies of the interpreter, which must be ignored. A script may replace the run several times, but only
// the first run has the user's work.
void Controller::keep_replaced(void* controller, const script::Interpreter& replaced) {
  auto& self = *static_cast<Controller*>(controller);
  if (&replaced != &self.interpreter() || self.replaced_) return;
  self.replaced_ = std::make_unique<course::FileSession>(*self.run_);
}

// Returns true if another run has become current.
bool Controller::separate_replaced(const script::Command& command) {
  std::unique_ptr<course::FileSession> other = std::move(replaced_);
  if (!other) return false;
  if (lesson_) {
    // A lab's record replays the command in the lab's own session, so the lab keeps the new run.
    keep_lab_work(*other);
    forget_saved();
    return false;
  }
  other->interpreter().end_live_line();
  std::swap(*own_run_, *other);
  const RunId old = current_;
  begin(std::move(other), origin_of(command));
  base_ = world_before(timeline());
  notify(Change::Cursor);
  const RunDocument* kept = find_document(old);
  if (kept != nullptr && is_edited(*kept)) {
    say(LineKind::Note, text("This is a new run. {} stays open beside it.", kept->origin.name));
  }
  return true;
}

// A run that leaves a lab no longer obeys the lab's commands and restrictions.
std::unique_ptr<course::FileSession> Controller::detached(const course::FileSession& run) {
  auto out = std::make_unique<course::FileSession>(run);
  out->interpreter().leave_lab();
  out->interpreter().end_live_line();
  return out;
}

// Called before a lab's session gets another world.
void Controller::keep_lab_work(const course::FileSession& run) {
  const RunDocument& lab = document();
  if (!is_edited(lab, run.interpreter())) return;
  const RunId kept = add_document(
      {.origin = {.name = text("My run in {}", lab.origin.name)}, .run = detached(run)});
  say(LineKind::Note,
      text("Your own steps stay open as \"{}\".", find_document(kept)->origin.name));
}

// The lab's session has another world now, which must not be saved over the file of the previous one.
void Controller::forget_saved() {
  RunDocument& lab = document();
  lab.saved = version_of(interpreter());
  lab.origin.file.clear();
  lab.draft.reset();
}

// -- saving

Result<void> Controller::save() {
  const std::string file = document().origin.file;
  if (file.empty())
    return fail(Errc::InvalidState, "this run has no file yet; `save FILE` names one");
  return save_as(file);
}

Result<void> Controller::save_as(const std::string& file) {
  if (busy_) return still_busy();
  if (execute("save " + script::word_text(file))) return {};
  return fail(Errc::InvalidArgument, error_message_);
}

Result<std::string> Controller::saved_text() {
  if (busy_) return still_busy();
  Result<std::string> out;
  work("Saving.", [&](const ProgressCallback& progress_callback) {
    run_->set_progress_callback(progress_callback);
    out = run_->saved_text();
  });
  return out;
}

void Controller::note_saved(const std::string& file) {
  // The file no longer holds any other run that was opened from it.
  for (RunDocument& other : documents_) {
    if (other.id == current_ || other.origin.file != file) continue;
    other.origin = {.name = other.origin.name + " (earlier)"};
    other.saved.reset();
  }
  RunDocument& saved = document();
  if (!lesson_) saved.origin = origin_of_file(file);
  saved.origin.file = file;
  saved.saved = version_of(interpreter());
  announce_runs();
}

std::optional<std::string> Controller::draft(RunId id, std::size_t max_steps) {
  RunDocument* one = find_document(id);
  if (one == nullptr) return std::string();
  if (busy_) return std::nullopt;
  const script::Interpreter& run = interpreter_of(*one);
  if (!one->draft) one->draft.emplace(kLargestDraft);
  if (!one->draft->follow(run.timeline(), max_steps)) return std::nullopt;
  if (one->draft->has_given_up()) return std::string();
  std::string out = script::to_text(one->draft->run(run.timeline(), script::record_setup(run)));
  return out.size() > kLargestDraft ? std::string() : out;
}

}  // namespace orrery::gui
