// Keeps the lab record and a copy of each edited run on disk, in case the debugger crashes or is killed.
//
// The runs are recorded in slices while the application is idle. Each process has its own files and removes them on a
// clean exit, so a file whose process no longer exists was left by a crash.
#pragma once

#include <set>

#include <QObject>
#include <QTimer>

#include "gui/qt/session/session.h"
#include "platform/own_files.h"

namespace orrery::gui {

class Autosave : public QObject {
 public:
  // `folder` is created on the first write.
  Autosave(Session* session, QString folder, QObject* parent);

  // The files left by crashed processes, newest first.
  QStringList left_behind() const;
  // Removes a file that was reopened or declined.
  static void discard(const QString& file);
  // Removes this process's files on a clean exit.
  void end();
  // Writes all edited runs at once. Returns false if one could not be written.
  bool write_now();

 private:
  void follow();
  bool write(RunId run, const std::string& text);
  QString file_of(RunId run) const;

  Session* session_;
  QString folder_;
  platform::OwnedFolder owned_;
  QTimer timer_;
  std::set<RunId> written_;  // the runs that have a file
  std::set<RunId> due_;      // the runs that changed since then
  bool is_record_due_ = false;
  bool has_ended_ = false;
};

}  // namespace orrery::gui
