#include "gui/qt/session/autosave.h"

#include <algorithm>
#include <csignal>
#include <unistd.h>
#include <utility>

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include "gui/qt/paint/qt_strings.h"
#include "gui/session/scenario_panels.h"
#include "platform/files.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kPause = 1'000;  // after an act. units: milliseconds
constexpr int kBetweenSlices = 20;
constexpr std::size_t kStepsAtOnce = 200;
const QString autosave_extension = u".orrery"_s;

bool is_running(const QString& process) {
  bool is_number = false;
  const auto id = static_cast<pid_t>(process.toInt(&is_number));
  return is_number && id > 0 && (::kill(id, 0) == 0 || errno == EPERM);
}

}  // namespace

Autosave::Autosave(Session* session, QString folder, QObject* parent)
    : QObject(parent),
      session_(session),
      folder_(std::move(folder)),
      owned_(QFile::encodeName(folder_).toStdString()) {
  timer_.setSingleShot(true);
  connect(&timer_, &QTimer::timeout, this, &Autosave::follow);
  connect(session, &Session::history_changed, this, [this] { is_record_due_ = true; });
  // Marks, pins and breakpoints change no world, so only the console signals them.
  for (const auto change :
       {&Session::history_changed, &Session::console_changed, &Session::runs_changed}) {
    connect(session, change, this, [this] {
      due_.insert(session_->switcher().current_run().id);
      if (!timer_.isActive()) timer_.start(kPause);
    });
  }
}

QStringList Autosave::left_behind() const {
  QStringList out;
  const QDir folder(folder_);
  for (const QFileInfo& file :
       folder.entryInfoList({u"*"_s + autosave_extension}, QDir::Files, QDir::Time)) {
    if (!is_running(file.completeBaseName().section(u'-', 0, 0))) out << file.absoluteFilePath();
  }
  return out;
}

void Autosave::discard(const QString& file) {
  (void)platform::remove_own(QFile::encodeName(file).toStdString());
}

void Autosave::end() {
  has_ended_ = true;
  timer_.stop();
  for (const RunId run : written_) discard(file_of(run));
}

QString Autosave::file_of(RunId run) const {
  return QDir(folder_).filePath(q(::getpid()) + u'-' + q(run) + autosave_extension);
}

void Autosave::follow() {
  if (has_ended_) return;
  // Wait until the running command has finished.
  if (session_->is_busy()) return timer_.start(kPause);
  // An error goes to the console, which must not cause another try.
  if (std::exchange(is_record_due_, false)) session_->lab_player().keep_record();
  std::set<RunId> edited;
  for (const OpenRun& run : session_->switcher().open_runs()) {
    if (run.is_edited) edited.insert(run.id);
  }
  std::erase_if(written_, [&](RunId run) {
    if (!edited.contains(run)) discard(file_of(run));
    return !edited.contains(run);
  });
  std::erase_if(due_, [&](RunId run) { return !edited.contains(run); });
  if (due_.empty()) return;
  const auto next = std::ranges::find_if_not(
      due_, [&](RunId run) { return session_->scenario_panels().has_preview(run); });
  if (next == due_.end()) return timer_.start(kPause);
  const RunId run = *next;
  if (const std::optional<std::string> text = session_->files().draft(run, kStepsAtOnce)) {
    // Errors are ignored, so that an unwritable location does not prompt the user every second.
    write(run, *text);
    due_.erase(run);
  }
  if (!due_.empty()) timer_.start(kBetweenSlices);
}

bool Autosave::write_now() {
  bool is_all = true;
  for (const OpenRun& run : session_->switcher().open_runs()) {
    if (!run.is_edited) continue;
    std::optional<std::string> text;
    while (!text) text = session_->files().draft(run.id, kStepsAtOnce);
    is_all = write(run.id, *text) && is_all;
  }
  return is_all;
}

// A crash during the write leaves the previous file intact. The text is empty if the run is too large.
bool Autosave::write(RunId run, const std::string& text) {
  if (text.empty()) return false;
  written_.insert(run);
  return platform::write_own_file(QFile::encodeName(file_of(run)).toStdString(), text,
                                  {.is_private = true, .is_synced = false})
      .has_value();
}

}  // namespace orrery::gui
