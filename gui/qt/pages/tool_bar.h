// The toolbar holds the run controls, the workspace switch and the search box. The Debugger workspace adds the
// debugger loop and the buttons for client requests and faults; Story and Storage keep a smaller set.
// When the window is narrow or the text is large, the search box shrinks first and the fault buttons last.
#pragma once

#include <vector>

#include <QHBoxLayout>
#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/pages/search_box.h"

namespace orrery::gui {

class ToolBar : public QWidget {
  Q_OBJECT

 public:
  ToolBar(Session* session, const Theme* theme, QWidget* parent);

  Button* reverse() { return reverse_; }
  Button* back() { return back_; }
  Button* step() { return step_; }
  Button* granularity() { return granularity_; }
  Button* continue_button() { return continue_; }
  Button* play() { return play_; }
  Button* run_to() { return run_to_; }
  // Returns the button that opens the form with this id, or null if the toolbar has none.
  Button* form_button(const QString& id);
  Switch* views() { return views_; }
  SearchBox* search() { return search_; }

  void show_debugger_controls(bool shown);
  void show_playing(bool playing);
  void show_granularity(const QString& name);

 Q_SIGNALS:
  void form_wanted(const QString& id);

 protected:
  void paintEvent(QPaintEvent* event) override;
  QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

 private:
  void add_form_buttons();
  void fit();
  void show_buttons();
  std::vector<Button*> buttons() const;
  bool overflows() const;

  const Theme* theme_;
  Button* reverse_;
  Button* back_;
  Button* step_;
  Button* granularity_;
  Button* continue_;
  Button* play_;
  Button* run_to_;
  std::vector<Button*> forms_;
  Switch* views_;
  SearchBox* search_;
  QHBoxLayout* row_;
  bool is_debugger_ = false;
  bool is_searching_ = false;  // the search box has borrowed the other controls' space
};

}  // namespace orrery::gui
