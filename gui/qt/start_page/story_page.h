// StoryPage shows a bug's story: what the user saw, the runs with the bug and with the fix step by step, and what is
// behind the bug. It has its own runs, so the open runs stay as they are.
#pragma once

#include <optional>
#include <vector>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/start_page/figure_pane.h"
#include "gui/session/figure/figure.h"
#include "host/bug_catalog/catalog.h"

namespace orrery::gui {

class StoryPage : public ScrollPage {
  Q_OBJECT

 public:
  StoryPage(const Theme* theme, QWidget* parent);

  void show_story(const bug_catalog::CatalogEntry& entry, Figure story);
  // The arrows and digits choose a step.
  bool on_key(int key);

  // requires: a story is shown
  const Figure& story() const { return *story_; }
  QString title() const { return title_->text(); }
  QString caption() const { return caption_->text(); }
  // The opening, and then each step.
  const std::vector<Button*>& steps() const { return steps_; }
  Button* debugger() const { return debugger_; }

 Q_SIGNALS:
  void debugger_requested();
  void left();

 private:
  struct Side {
    Label* title;
    Label* subtitle;
    FigurePaneView* view;
  };

  QWidget* make_board();
  void add_side();
  void add_step(const QString& label);
  void take_step(std::size_t step);
  void refresh();

  std::optional<Figure> story_;
  std::size_t step_ = 0;
  Label* title_;
  Label* label_;
  Label* summary_;
  QWidget* panes_;
  QBoxLayout* row_;
  std::vector<Side> sides_;
  QWidget* buttons_;
  QLayout* flow_;
  std::vector<Button*> steps_;
  Label* caption_;
  Button* debugger_;
  Label* background_;
};

}  // namespace orrery::gui
