#include "gui/qt/session/autosave.h"

#include <csignal>
#include <unistd.h>

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include "gui/qt/paint/qt_strings.h"
#include "platform/files.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kPause = 1'000;  // after an act. units: milliseconds
constexpr int kBetweenSlices = 20;
constexpr std::size_t kStepsAtOnce = 200;
// A run this large, such as one with loaded disks, is too expensive to write every second.
constexpr std::size_t kMaxAutosaveBytes = 20'000'000;

const QString autosave_extension = u".orrery"_s;

bool is_running(const QString& process) {
  bool is_number = false;
  const auto id = static_cast<pid_t>(process.toInt(&is_number));
  return is_number && id > 0 && (::kill(id, 0) == 0 || errno == EPERM);
}

}  // namespace

Autosave::Autosave(const Session* session, QString folder, QObject* parent)
    : QObject(parent), session_(session), folder_(std::move(folder)), follower_(kMaxAutosaveBytes) {
  timer_.setSingleShot(true);
  connect(&timer_, &QTimer::timeout, this, &Autosave::follow);
  connect(session, &Session::history_changed, this, [this] {
    if (!timer_.isActive()) timer_.start(kPause);
  });
}

QStringList Autosave::left_behind() const {
  QStringList out;
  const QDir folder(folder_);
  for (const QFileInfo& file :
       folder.entryInfoList({u"*"_s + autosave_extension}, QDir::Files, QDir::Time)) {
    if (!is_running(file.completeBaseName())) out << file.absoluteFilePath();
  }
  return out;
}

void Autosave::discard(const QString& file) {
  QFile::remove(file);
}

void Autosave::end() {
  has_ended_ = true;
  timer_.stop();
  discard(QDir(folder_).filePath(q(::getpid()) + autosave_extension));
}

void Autosave::begin_again() {
  if (runs_ == session_->runs()) return;
  runs_ = session_->runs();
  follower_ = script::IncrementalSave(kMaxAutosaveBytes);
}

void Autosave::follow() {
  if (has_ended_) return;
  // Wait until the running command has finished.
  if (session_->is_busy()) return timer_.start(kPause);
  begin_again();
  const bool is_all = follower_.follow(session_->timeline(), kStepsAtOnce);
  if (!is_all) return timer_.start(kBetweenSlices);
  write();
}

void Autosave::write_now() {
  begin_again();
  while (!follower_.follow(session_->timeline(), kStepsAtOnce)) {
  }
  write();
}

// A crash during the write leaves the previous file intact.
void Autosave::write() {
  if (follower_.has_given_up()) return;
  const std::string text = script::to_text(follower_.run(session_->timeline(), {}));
  if (text.size() > kMaxAutosaveBytes || !QDir().mkpath(folder_)) return;
  const QString place = QDir(folder_).filePath(q(::getpid()) + autosave_extension);
  // Ignore errors, so that an unwritable location does not prompt the user every second.
  (void)platform::write_file(QFile::encodeName(place).toStdString(), text,
                             {.is_private = true, .is_synced = false});
}

}  // namespace orrery::gui
