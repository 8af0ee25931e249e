// StoryPage shows a bug's story: what the user saw, the runs with the bug and with the fix step by step, and what is
// behind the bug. It has its own runs, so the open runs stay as they are.
#pragma once

#include <vector>

#include "course/bug_catalog/catalog.h"
#include "gui/qt/start_page/figure_board.h"

namespace orrery::gui {

class StoryPage : public ScrollPage {
  Q_OBJECT

 public:
  StoryPage(const Theme* theme, QWidget* parent);

  void show_story(const bug_catalog::CatalogEntry& entry, Figure story);
  // The arrows and digits choose a step.
  bool on_key(int key) { return board_->on_key(key); }

  // requires: a story is shown
  const Figure& story() const { return board_->figure(); }
  QString title() const { return title_->text(); }
  QString caption() const { return board_->caption(); }
  // The opening, and then each step.
  const std::vector<Button*>& steps() const { return board_->steps(); }
  Button* debugger() const { return board_->debugger(); }

 Q_SIGNALS:
  void debugger_requested();
  void left();

 private:
  Label* title_;
  Label* label_;
  Label* summary_;
  FigureBoard* board_;
  Label* background_;
};

}  // namespace orrery::gui
