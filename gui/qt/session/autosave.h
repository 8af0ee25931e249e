// Keeps a copy of the run on disk, so that a crash of the debugger loses nothing.
//
// The run is written in slices while the application is idle. Each process has its own file and removes it on a clean
// exit, so a file whose process no longer exists was left by a crash.
#pragma once

#include <QObject>
#include <QTimer>

#include "gui/qt/session/session.h"
#include "script/console/runs/incremental_save.h"

namespace orrery::gui {

class Autosave : public QObject {
 public:
  // `folder` is created on the first write.
  Autosave(const Session* session, QString folder, QObject* parent);

  // The files left by crashed processes, newest first.
  QStringList left_behind() const;
  // Removes a file that was reopened or declined.
  static void discard(const QString& file);
  // Removes this process's file on a clean exit.
  void end();
  // Writes the whole run at once.
  void write_now();

 private:
  void begin_again();
  void follow();
  void write();

  const Session* session_;
  QString folder_;
  QTimer timer_;
  script::IncrementalSave follower_;
  std::uint64_t runs_ = 0;  // the session's run count when the follower was created
  bool has_ended_ = false;
};

}  // namespace orrery::gui
