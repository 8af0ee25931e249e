// Autosave: the run on disk while the window is open, so that a crash of the program loses none of it.
//   used by: MainWindow    uses: Session, incremental_save.h, host
//   ideas:   the run is written in slices, when nothing else is to be done. Each program has a file of its own, named
//            after its process; who ends as he should takes it away. A file whose process is gone was left by a crash.
#pragma once

#include <QObject>
#include <QTimer>

#include "gui/session/session.h"
#include "script/console/runs/incremental_save.h"

namespace orrery::gui {

class Autosave : public QObject {
 public:
  // `folder`: made when something is written there.
  Autosave(const Session* session, QString folder, QObject* parent);

  // What programs that are gone have left, the newest first.
  QStringList left_behind() const;
  // Done with it: opened, or not wanted.
  static void discard(const QString& file);
  // The program ends as it should.
  void end();
  // Now, all of it. For tests, and for whoever can't wait.
  void write_now();

 private:
  void begin_again();
  void follow();
  void write();

  const Session* session_;
  QString folder_;
  QTimer timer_;
  lang::RunFollower follower_;
  std::uint64_t runs_ = 0;  // of the session, when the follower was begun
  bool has_ended_ = false;
};

}  // namespace orrery::gui
