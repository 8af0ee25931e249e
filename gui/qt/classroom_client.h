// ClassroomClient connects a student's debugger, shown in a browser, to the classroom server that started it.
//
// It writes a line of JSON to stdout whenever the displayed state changes, and reads `save FILE` and `visit FILE`
// from stdin. The end of input closes the session. Work is saved continuously in the student's folder and restored
// next time, however the process ended. `visit` shows another person's run and keeps the student's own one click
// away.
#pragma once

#include <QJsonObject>
#include <QObject>
#include <QSocketNotifier>
#include <QTimer>

#include "base/result.h"
#include "gui/qt/window/main_window.h"
#include "platform/own_files.h"

namespace orrery::gui {

// The argument of --seat, or empty. It is parsed here because enclose() must run before Qt starts.
std::string seat_in(int argc, char** argv);
// Confines the process to this folder, plus the files that it needs to run.
// requires: Qt has not been initialized
Result<void> enclose(const std::string& folder);

class ClassroomClient : public QObject {
 public:
  // `folder` is the student's, and `input` is the descriptor on which the classroom server sends commands.
  ClassroomClient(MainWindow* window, Session* session, QString folder, int input);

  // Restores the previous session and goes full screen.
  void begin();
  void do_line(const QString& line);
  // The state that is reported to the classroom server.
  QJsonObject shown() const;
  // Saves the student's position, to restore it next time.
  void keep();

 private:
  void on_readable();
  void send_status();
  void fill_screen();
  void note_change();
  void save(const QString& file, const Result<std::string>& run);
  void visit(const QString& file);
  void open_kept();
  void end_visit();
  QString path(const QString& name) const { return folder_ + QLatin1Char('/') + name; }

  MainWindow* window_;
  Session* session_;
  QString folder_;
  platform::OwnedFolder owned_;
  QSocketNotifier input_;
  QByteArray received_;
  QJsonObject last_report_;
  QTimer soon_;        // delays the report of a change
  QTimer later_;       // delays saving the changes
  RunId own_run_ = 0;  // stays open during a visit
  bool is_visiting_ = false;
  bool is_opening_ = false;
};

}  // namespace orrery::gui
