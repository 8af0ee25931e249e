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
#include "gui/qt/main_window.h"

namespace orrery::gui {

// The folder behind --seat; empty = it isn't among the words. Qt reads them too late for `enclose`.
std::string seat_in(int argc, char** argv);
// requires: nothing of Qt's has begun. From here on the program reads and writes in that folder alone, beside what it
// needs to run.
Result<void> enclose(const std::string& folder);

class ClassroomClient : public QObject {
 public:
  // `folder`: the reader's own. `input`: where the class speaks.
  ClassroomClient(MainWindow* window, Session* session, QString folder, int input);

  // Opens what was open, and fills the screen from here on.
  void begin();
  void do_line(const QString& line);
  // What the class is told now.
  QJsonObject shown() const;
  // Saves the student's position, to restore it next time.
  void keep();

 private:
  void hear();
  void tell();
  void fill_screen();
  void note_change();
  void save(const QString& file);
  void visit(const QString& file);
  void open_kept();
  QString path(const QString& name) const { return folder_ + QLatin1Char('/') + name; }

  MainWindow* window_;
  Session* session_;
  QString folder_;
  QSocketNotifier input_;
  QByteArray heard_;
  QJsonObject told_;
  QTimer soon_;   // the class hears of a change
  QTimer later_;  // what changed is kept
  bool is_visiting_ = false;
  bool is_opening_ = false;
};

}  // namespace orrery::gui
