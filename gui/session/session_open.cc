// What is opened, and what begins with it; and whatever else takes long and is no command.
#include <algorithm>

#include "gui/qt/paint/qt_strings.h"
#include "gui/session/session.h"
#include "platform/files.h"
#include "script/language/parser.h"
#include "sim/look_up.h"
#include "tools/importer/find_data_dirs.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// At an earlier visit. Where nothing can be checked it is enough to have done something.
bool was_done(const lab::Part& part, const lab::PartRecord& record) {
  const auto is_operation = [](const lang::Command& one) {
    return lang::arguments_of(one.body, "answer") == nullptr;
  };
  const bool is_free = part.goals.empty() && part.trials.empty() && !part.asks;
  return record.is_reached() || (is_free && record.hints == 0 &&
                                 std::ranges::any_of(record.attempts, [&](const auto& one) {
                                   return std::ranges::any_of(one.commands, is_operation);
                                 }));
}

// What is broken in a run is said as soon as it is open. The cursor ends where it was.
void look_through(lab::FileSession& run, const ProgressCallback& progress_callback) {
  constexpr std::size_t kAtOnce = 500;  // steps
  lang::Interpreter& at = run.interpreter();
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

void Session::begin(std::unique_ptr<lab::FileSession> run, std::unique_ptr<Lesson> lesson) {
  server_.close(run_->interpreter());
  if (leaving_) {
    leaving_->run = std::move(own_run_);
    leaving_->lesson = std::move(lesson_);
    gone_ = std::move(leaving_);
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
  looked_.clear();
  looked_at_ = 0;
  member_ = 0;
  findings_.clear();
  complaint_.clear();
  stood_.clear();
  forget_timeline();
  steps_.update(timeline());
  follow_story();
  forget_derived();
  saved_length_ = length_of_all();
  Q_EMIT lab_changed();
  Q_EMIT selection_changed();
  Q_EMIT history_changed();
  Q_EMIT cursor_moved();
  Q_EMIT console_changed();
}

// Who has done nothing in it won't miss it; what takes much room makes room.
void Session::set_aside() {
  keep_record();
  leaving_.reset();
  if (stood_.empty() || is_large(world())) return;
  leaving_ = std::make_unique<Gone>(
      Gone{.run = {}, .lesson = {}, .lab = lab_, .findings = findings_, .stood = stood_});
}

bool Session::bring_back() {
  const std::unique_ptr<Gone> back = std::move(gone_);
  set_aside();
  lab_ = back->lab;
  begin(std::move(back->run), std::move(back->lesson));
  findings_ = back->findings;
  stood_ = back->stood;
  // It may never have been saved.
  saved_length_ = 0;
  Q_EMIT console_changed();
  return true;
}

std::size_t Session::length_of_all() const {
  std::size_t out = 0;
  for (const sim::Branch& one : timeline().branches()) out += one.actions.size();
  return out;
}

bool Session::has_unsaved() const {
  const bool is_recorded = lab_.has_points && keeps_records_;
  return !is_recorded && !stood_.empty() && length_of_all() != saved_length_;
}

void Session::begin_again() {
  if (busy_) return;
  set_aside();
  lab_ = {};
  begin(std::make_unique<lab::FileSession>());
}

Result<void> Session::open_lab(const QString& path, Stepping stepping) {
  if (busy_) return still_busy();
  auto lab = find_lab(path.toStdString());
  if (!lab) return fail(lab.error());
  auto course = lab::Course::open(lab->source);
  if (!course) return fail(course.error());
  lab->parts.clear();
  for (const lab::Part& part : course->parts()) {
    lab->parts << (part.name.empty() ? lab->name : q(part.name));
  }
  auto lesson = std::make_unique<Lesson>(Lesson{.course = std::move(*course)});
  lesson->course.set_look_up(&Session::look_up, this);
  const bool is_script = lab->source.ends_with(".crank");
  lesson->stepping = is_script ? Stepping::Script : stepping;
  QString trouble;
  if (lesson->stepping == Stepping::Reader && keeps_records_) {
    std::string told;
    auto record = lab::LabRecord::open_usual(lab->record_name(), told);
    if (record) lesson->record = std::move(*record);
    trouble = q(record ? told : record.error().detail);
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
  if (!trouble.isEmpty()) say(ConsoleLine::Kind::Error, trouble);
  return {};
}

void Session::become_busy() {
  busy_ = true;
  stops_ = false;
  since_look_.start();
}

tl::unexpected<Error> Session::still_busy() {
  return fail(Errc::WrongUse, "a command still goes on; Escape stops it");
}

void Session::work(const QString& words,
                   const std::function<void(ProgressCallback progress_callback)>& act) {
  become_busy();
  work_ = words;
  share_ = 0;
  act(progress_callback());
  busy_ = false;
  stops_ = false;
  work_.clear();
  Q_EMIT rested();
}

ProgressCallback Session::progress_callback() {
  return {.go_on =
              [](void* session, std::uint64_t done, std::uint64_t all) {
                static_cast<Session*>(session)->share_ = all == 0 ? 0 : done * 100 / all;
                return look_up(session);
              },
          .whose = this};
}

QString Session::work_words() const {
  return share_ == 0 || work_.isEmpty()
             ? work_
             : QString(work_ + u" "_s + phrase("%1 % are done.").arg(share_));
}

// In a world of its own, so that what was open before is lost only when the new thing is there.
Result<void> Session::take_over(const std::string& line, std::uint32_t members) {
  auto run = std::make_unique<lab::FileSession>();
  lang::Cluster new_world;
  new_world.members = members;
  const lang::Command cluster{.place = {}, .body = new_world};
  run->execute(cluster, lang::to_text(cluster.body));
  const auto command = lang::parse_command_text("", line);
  if (!command) return fail(command.error());
  lang::Outcome outcome;
  work(phrase("It is opened."), [&](const ProgressCallback& progress_callback) {
    run->set_progress_callback(progress_callback);
    run->interpreter().set_look_up(&Session::look_up, this);
    outcome = run->execute(*command, line);
    if (!outcome.error) look_through(*run, progress_callback);
  });
  if (outcome.error) return fail(*outcome.error);
  set_aside();
  lab_ = {};
  begin(std::move(run));
  say(ConsoleLine::Kind::Command, q(line));
  show(outcome);
  Q_EMIT console_changed();
  return {};
}

Result<void> Session::open(const QStringList& paths, Stepping stepping) {
  if (paths.isEmpty()) return fail(Errc::WrongUse, "nothing is named that could be opened");
  return paths.size() == 1 ? open(paths.front(), stepping) : open_members(paths);
}

// The sentence that `open` begins with stands first.
Result<void> Session::open_members(const QStringList& paths) {
  if (busy_) return still_busy();
  std::string line = "open";
  for (const QString& path : paths) line += " " + lang::word_text(path.toStdString());
  const std::size_t said = console_.size();
  const auto opened = take_over(line, 1);
  if (!opened) return opened;
  const auto first = std::find_if(
      console_.begin() + static_cast<std::ptrdiff_t>(std::min(said, console_.size())),
      console_.end(), [](const ConsoleLine& one) { return one.kind == ConsoleLine::Kind::Output; });
  if (first != console_.end()) findings_ = first->text.section(u'\n', 0, 0);
  return {};
}

// What the hunter has found says so with its last step.
Result<void> Session::open_run(const std::string& file) {
  const auto opened = take_over("load " + lang::word_text(file), 3);
  if (!opened) return opened;
  const auto& lines = branch().commands;
  if (!lines.empty() && lines.back().line.starts_with("# "))
    findings_ = q(lines.back().line.substr(2));
  return {};
}

Result<void> Session::open(const QString& path, Stepping stepping) {
  if (busy_) return still_busy();
  const std::string name = path.toStdString();
  const bool is_run = name.ends_with(".orrery") || name.ends_with(".html");
  if (is_run) return open_run(name);
  const bool is_file = platform::file_exists(name);
  const bool is_folder = platform::folder_exists(name);
  const bool is_script = is_file && name.ends_with(".crank");
  const bool is_lab = is_folder && platform::file_exists(name + "/scenario.crank");
  if (!is_script && !is_lab && lab::holds_members(name)) return open_members({path});
  if (!is_file && !is_folder && name.find('/') != std::string::npos) {
    return fail(Errc::WrongUse, name + ": there is no such file or folder");
  }
  if (is_script || is_lab || (!is_file && !is_folder)) return open_lab(path, stepping);
  return fail(Errc::WrongUse,
              name + (is_folder ? ": this folder is no lab (it has no scenario.crank) and no data "
                                  "directory of etcd's (it has no member/wal)"
                                : ": Orrery opens saved runs (*.orrery), scripts (*.crank), labs, "
                                  "snapshots, histories and data directories of etcd's"));
}

LeftLab Session::left_lab() const {
  if (!lab_.has_points) return {};
  return {.title = lab_.title,
          .part = lab_.at,
          .was_told = lab_.told > 0,
          .has_acted = lab_.task && lesson_->has_acts(),
          .done = lab_.done};
}

Result<void> Session::return_to(const LeftLab& left) {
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
