// HistoryPage shows an imported client history with its linearizability verdict, and steps through the violations.
// The diagram appears immediately. The verdict follows when the check finishes, unless the user cancels it.
#pragma once

#include <QWidget>

#include "base/result.h"
#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/scene/timeline/history_picture.h"

namespace orrery::gui {

// Reports whether the file's first bytes look like a client history.
bool holds_history(const QString& path);

class HistoryPage : public BackgroundWidget {
  Q_OBJECT

 public:
  HistoryPage(Session* session, const Theme* theme, QWidget* parent);

  // Errors: the first line that is not part of a history. The previous history then stays open.
  Result<void> open(const QString& file);
  // Long work of the session's.
  void check_history();
  // Goes to the next operation that is not linearizable.
  void show_next();
  // A standalone picture for export, with the name, verdict and legend.
  Picture whole() const;

  const HistoryLayout& plan() const { return plan_; }
  PicturePanel* panel() { return panel_; }
  Button* back() { return back_; }
  Button* next() { return next_; }
  QString verdict() const { return verdict_->text(); }
  // The description of the selected operation.
  QString text() const { return text_label_->text(); }

 Q_SIGNALS:
  void left();

 private:
  void lay_out();
  void show_plan(linearizability::HistoryVerdict verdict);
  void zoom(double by);
  void look_at(int item);

  Session* session_;
  QString name_;
  linearizability::History history_;
  HistoryLayout plan_;
  double moment_ = 0;  // HistoryFrame's
  int shown_ = -1;     // the operation that was shown last
  Button* back_;
  Label* title_;
  Label* verdict_;
  Button* next_;
  Button* zoom_out_;
  Button* zoom_in_;
  PicturePanel* panel_;
  Label* text_label_;
};

}  // namespace orrery::gui
