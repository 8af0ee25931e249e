// ClassroomClient: this window is one of a class's: its reader sits at a browser, whoever started it sees how he gets on.
//   used by: main.cc (--seat)    uses: MainWindow, Session, host (filesystem_jail.h, disk_quota.h)
//   ideas:   the class is told what is shown, a line of JSON on standard output whenever it changes, and says on
//            standard input what to do: `save FILE`, `visit FILE`. The input's end is a farewell. What is open is kept
//            in the reader's folder as he goes, and there again next time, whatever ended the window.
//   visit:   the reader looks at somebody else's run. His own is kept, and one click away.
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
  // Where the reader is, so that he finds it again.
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
