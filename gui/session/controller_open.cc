// Opens labs, scripts, saved runs and data directories, and runs other long work that is not a command.
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "gui/session/controller.h"
#include "platform/files.h"
#include "script/console/runs/run_in_html.h"
#include "script/language/parser.h"
#include "sim/world_lookups.h"
#include "tools/importer/find_data_dirs.h"

namespace orrery::gui {

namespace {

// Whether an earlier visit completed the part. A part with nothing to check only needs one command.
bool was_done(const course::Part& part, const course::PartRecord& record) {
  const auto is_operation = [](const script::Command& one) {
    return script::arguments_of(one.body, "answer") == nullptr;
  };
  const bool is_free = part.goals.empty() && part.trials.empty() && !part.asks;
  return record.is_reached() || (is_free && record.hints == 0 &&
                                 std::ranges::any_of(record.attempts, [&](const auto& one) {
                                   return std::ranges::any_of(one.commands, is_operation);
                                 }));
}

// Checks the invariants over the whole run, so that violations show as soon as it is open. The cursor stays.
void look_through(course::FileSession& run, const ProgressCallback& progress_callback) {
  constexpr std::size_t kAtOnce = 500;  // steps
  script::Interpreter& at = run.interpreter();
  const std::size_t end = at.timeline().position();
  for (std::size_t next = 0; next < end && progress_callback.lasts(next, end); next += kAtOnce) {
    if (!at.go_to(next)) break;
    at.report(false);
  }
  (void)at.go_to(end);
}

bool is_large(const sim::World& world) {
  constexpr std::int64_t kLargeHistory = 100'000;  // revisions
  for (const server::VolatileState* run : sim::all_running(world)) {
    if (run->store.current_revision() > kLargeHistory) return true;
  }
  return false;
}

}  // namespace

void Controller::begin(std::unique_ptr<course::FileSession> run, std::unique_ptr<Lesson> lesson) {
  stop_listening(run_->interpreter());
  if (leaving_) {
    leaving_->run = std::move(own_run_);
    leaving_->lesson = std::move(lesson_);
    previous_ = std::move(leaving_);
  }
  lesson_ = std::move(lesson);
  own_run_ = std::move(run);
  run_ = lesson_ ? &lesson_->course.session() : own_run_.get();
  left_.reset();
  is_another_run_ = false;
  has_strayed_ = false;
  branched_ = false;
  starts_over_ = false;
  base_ = world();
  pinned_ = false;
  selected_ = {};
  selections_.clear();
  selections_end_ = 0;
  member_ = 0;
  pinned_member_ = 0;
  findings_.clear();
  complaint_.clear();
  undo_stack_.clear();
  forget_timeline();
  steps_.update(timeline());
  follow_story();
  forget_derived();
  saved_length_ = length_of_all();
  notify(Change::Lab);
  notify(Change::Selection);
  notify(Change::History);
  notify(Change::Cursor);
  notify(Change::Console);
}

// Keeps the run for undo(), unless the user did nothing in it or it takes too much memory.
void Controller::set_aside() {
  keep_record();
  leaving_.reset();
  if (!policy_.undo_reopens_last_run || undo_stack_.empty() || is_large(world())) return;
  leaving_ = std::make_unique<PreviousRun>(PreviousRun{
      .run = {}, .lesson = {}, .lab = lab_, .findings = findings_, .undo_stack = undo_stack_});
}

bool Controller::bring_back() {
  const std::unique_ptr<PreviousRun> back = std::move(previous_);
  set_aside();
  lab_ = back->lab;
  begin(std::move(back->run), std::move(back->lesson));
  findings_ = back->findings;
  undo_stack_ = back->undo_stack;
  // It may never have been saved.
  saved_length_ = 0;
  notify(Change::Console);
  return true;
}

std::size_t Controller::length_of_all() const {
  std::size_t out = 0;
  for (const sim::Branch& one : timeline().branches()) out += one.actions.size();
  return out;
}

bool Controller::has_unsaved() const {
  const bool is_recorded = lab_.has_points && keeps_records_;
  return !is_recorded && !undo_stack_.empty() && length_of_all() != saved_length_;
}

void Controller::begin_again() {
  if (busy_) return;
  set_aside();
  lab_ = {};
  begin(std::make_unique<course::FileSession>());
}

Result<void> Controller::open_lab(const std::string& path, Stepping stepping,
                                  const std::string& record_file) {
  if (busy_) return still_busy();
  auto lab = find_lab(path);
  if (!lab) return fail(lab.error());
  Result<course::LabRecord> given;
  if (!record_file.empty()) given = course::LabRecord::open(record_file, lab->record_name());
  if (!given) return fail(given.error());
  auto course = course::LabProgress::open(lab->source, given->student());
  if (!course) return fail(course.error());
  lab->parts.clear();
  for (const course::Part& part : course->parts()) {
    lab->parts.push_back(part.name.empty() ? lab->name : part.name);
  }
  auto lesson = std::make_unique<Lesson>(Lesson{.course = std::move(*course)});
  lesson->record = std::move(*given);
  lesson->course.set_look_up(&Controller::keeps_going, this);
  lesson->course.grant_script(capabilities().for_opened_file());
  const bool is_script = lab->source.ends_with(".crank");
  lesson->stepping = is_script ? Stepping::Script : stepping;
  std::string trouble;
  if (lesson->stepping == Stepping::Reader && keeps_records_ && record_file.empty()) {
    std::string told;
    auto record = course::LabRecord::open_usual(lab->record_name(), told);
    if (record) lesson->record = std::move(*record);
    trouble = record ? told : record.error().detail;
  }
  const auto begun = lesson->course.approach(0);
  if (!begun) return begun;
  set_aside();
  lab_ = std::move(*lab);
  lab_.has_points = lesson->stepping == Stepping::Reader;
  for (std::size_t i = 0; i < lesson->course.parts().size(); ++i) {
    lab_.done.push_back(was_done(lesson->course.parts()[i], lesson->record.part(i)));
  }
  begin(nullptr, std::move(lesson));
  if (!trouble.empty()) say(LineKind::Error, trouble);
  return {};
}

void Controller::become_busy() {
  busy_ = true;
  stops_ = false;
  notify(Change::WorkBegan);
}

tl::unexpected<Error> Controller::still_busy() {
  return fail(Errc::WrongUse, "a command is still running; Escape stops it");
}

void Controller::work(std::string words,
                      const std::function<void(ProgressCallback progress_callback)>& act) {
  become_busy();
  work_ = std::move(words);
  percent_done_ = 0;
  act(progress_callback());
  busy_ = false;
  stops_ = false;
  work_.clear();
  notify(Change::WorkEnded);
}

bool Controller::keeps_going(void* controller) {
  auto& self = *static_cast<Controller*>(controller);
  self.report_progress(0, 0);
  return !self.stops_;
}

ProgressCallback Controller::progress_callback() {
  const auto go_on = [](void* controller, std::uint64_t done, std::uint64_t all) {
    auto& self = *static_cast<Controller*>(controller);
    self.percent_done_ = all == 0 ? 0 : done * 100 / all;
    self.report_progress(done, all);
    return !self.stops_;
  };
  return {.go_on = go_on, .whose = this};
}

void Controller::index_new_steps() {
  if (timelines_ == interpreter().timelines()) steps_.update(timeline());
}

std::string Controller::work_words() const {
  if (percent_done_ == 0 || work_.empty()) return work_;
  return text("{} {} % done.", work_, percent_done_);
}

// Runs the line in a new session, so that the current run is replaced only if it succeeds.
Result<script::Outcome> Controller::take_over(const std::string& line, std::uint32_t members) {
  auto run = std::make_unique<course::FileSession>();
  run->grant(capabilities());
  script::Cluster new_world;
  new_world.members = members;
  const script::Command cluster{.place = {}, .body = new_world};
  run->execute(cluster, script::to_text(cluster.body));
  const auto command = script::parse_command_text("", line);
  if (!command) return fail(command.error());
  script::Outcome outcome;
  work("Opening.", [&](const ProgressCallback& progress_callback) {
    run->set_progress_callback(progress_callback);
    run->interpreter().set_look_up(&Controller::keeps_going, this);
    outcome = run->execute(*command, line);
    if (!outcome.error) look_through(*run, progress_callback);
  });
  if (outcome.error) return fail(*outcome.error);
  set_aside();
  lab_ = {};
  begin(std::move(run));
  say(LineKind::Command, line);
  show(outcome);
  notify(Change::Console);
  return outcome;
}

Result<void> Controller::open(const std::vector<std::string>& paths, Stepping stepping) {
  if (busy_) return still_busy();
  if (paths.empty()) return fail(Errc::WrongUse, "no file or folder was given to open");
  return paths.size() == 1 ? open_one(paths.front(), stepping) : open_members(paths);
}

Result<void> Controller::open_members(const std::vector<std::string>& paths) {
  std::string line = "open";
  for (const std::string& path : paths) line += " " + script::word_text(path);
  const auto opened = take_over(line, 1);
  if (!opened) return fail(opened.error());
  // The first line that `open` prints is its verdict.
  const auto first =
      std::ranges::find(opened->pieces, script::Piece::Kind::Output, &script::Piece::kind);
  if (first != opened->pieces.end()) findings_ = first->text.substr(0, first->text.find('\n'));
  return {};
}

Result<void> Controller::open_run(const std::string& file) {
  const auto opened = take_over("load " + script::word_text(file), 3);
  if (!opened) return fail(opened.error());
  // The fuzzer ends a run with a comment that says what it found.
  const auto& lines = branch().commands;
  if (!lines.empty() && lines.back().line.starts_with("# ")) {
    findings_ = lines.back().line.substr(2);
  }
  return {};
}

Result<void> Controller::open_one(const std::string& path, Stepping stepping) {
  const bool is_run = script::names_saved_run(path);
  if (is_run) return open_run(path);
  const bool is_file = platform::file_exists(path);
  const bool is_folder = platform::folder_exists(path);
  const bool is_script = is_file && path.ends_with(".crank");
  const bool is_lab = is_folder && platform::file_exists(path + "/scenario.crank");
  if (!is_script && !is_lab && importer::holds_members(path)) return open_members({path});
  if (!is_file && !is_folder && path.find('/') != std::string::npos) {
    return fail(Errc::WrongUse, path + ": there is no such file or folder");
  }
  if (is_script || is_lab || (!is_file && !is_folder)) return open_lab(path, stepping);
  return fail(Errc::WrongUse,
              path + (is_folder ? ": this folder is neither a lab (it has no scenario.crank) nor "
                                  "an etcd data directory (it has no member/wal)"
                                : ": Orrery opens saved runs (*.orrery), scripts (*.crank), labs, "
                                  "snapshots, histories and etcd data directories"));
}

LabBookmark Controller::bookmark() const {
  if (!lab_.has_points) return {};
  return {.title = lab_.title,
          .part = lab_.at,
          .was_told = lab_.told > 0,
          .has_acted = lab_.task && lesson_->has_acts(),
          .done = lab_.done};
}

Result<void> Controller::return_to(const LabBookmark& left) {
  const auto opened = open_lab(left.title, Stepping::Reader);
  if (!opened) return opened;
  if (left.part >= lab_.done.size() || !left.was_told) return {};
  for (std::size_t i = 0; i < std::min(left.done.size(), lab_.done.size()); ++i) {
    lab_.done[i] = lab_.done[i] || left.done[i];
  }
  if (!left.has_acted || !look_back(left.part, 0)) begin_part(left.part);
  return {};
}

}  // namespace orrery::gui
