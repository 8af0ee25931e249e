// The toolbar holds the run controls, the Request menu, the fault buttons, the layout switcher and the search box. It
// is the same in every layout. When the window is narrow or the text is large, its controls give up their labels.
#pragma once

#include <vector>

#include <QHBoxLayout>
#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/shell/search_box.h"

class QMenu;

namespace orrery::gui {

class ToolBar : public QWidget {
  Q_OBJECT

 public:
  ToolBar(Session* session, const Theme* theme, QWidget* parent);

  Button* reverse() { return reverse_; }
  Button* back() { return back_; }
  // Play and Pause.
  Button* play() { return play_; }
  Button* speed() { return speed_; }
  Button* step() { return step_; }
  Button* granularity() { return granularity_; }
  Button* continue_button() { return continue_; }
  // Opens the targets of "Run to".
  Button* run_to() { return run_to_; }
  Button* request() { return request_; }
  QMenu* request_menu() { return request_menu_; }
  // Returns the button that opens the form with this id, or null if the toolbar has none.
  Button* form_button(const QString& id);
  // Its parts are the first of layouts().
  Switch* views() { return views_; }
  SearchBox* search() { return search_; }

  void show_playing(bool playing);
  void show_speed(const PlaySpeed& speed);
  void show_granularity(const QString& name);

 Q_SIGNALS:
  void form_requested(const QString& id);

 protected:
  void paintEvent(QPaintEvent* event) override;
  QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

 private:
  void add_form_buttons();
  void add_repair_button(Session* session);
  void fit();
  void show_all_labels();
  std::vector<Button*> buttons() const;
  bool overflows() const;

  const Theme* theme_;
  Button* reverse_;
  Button* back_;
  Button* play_;
  Button* speed_;
  Button* step_;
  Button* granularity_;
  Button* continue_;
  Button* run_to_;
  Button* request_;
  QMenu* request_menu_;
  std::vector<Button*> forms_;
  Switch* views_;
  SearchBox* search_;
  QHBoxLayout* row_;
  bool is_searching_ = false;  // the search box has borrowed the other controls' space
  Button* repair_ = nullptr;
};

// Opens the menu below the button.
void drop_down(QMenu& menu, const QWidget& button);

}  // namespace orrery::gui
