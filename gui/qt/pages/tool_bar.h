// ToolBar: the crank, the three views, and the search, over every view of a cluster.
//   used by: MainWindow    uses: button.h, search_box.h
//   ideas:   where it is narrow or the text is large the search becomes an icon first; buttons lose their words last.
#pragma once

#include <array>

#include <QHBoxLayout>
#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/pages/search_box.h"

namespace orrery::gui {

class ToolBar : public QWidget {
 public:
  ToolBar(Session* session, const Theme* theme, QWidget* parent);

  Button* back() { return back_; }
  Button* step() { return step_; }
  Button* play() { return play_; }
  Button* run_to() { return run_to_; }
  Switch* views() { return views_; }
  SearchBox* search() { return search_; }

  void show_playing(bool playing);

 protected:
  void paintEvent(QPaintEvent* event) override;
  QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

 private:
  void fit();
  int needed_width() const;
  void set_gaps(int width);

  const Theme* theme_;
  Button* back_;
  Button* step_;
  Button* play_;
  Button* run_to_;
  Switch* views_;
  SearchBox* search_;
  QHBoxLayout* row_;
  std::array<QSpacerItem*, 2> gaps_;  // around the views
};

}  // namespace orrery::gui
