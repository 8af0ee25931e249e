// Moves the console's prompt between the bottom of the window and the last row of Scenario. There it lies over the
// panel and is no child of it, because the dock hides a panel while it moves it, which would take the caret away.
#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/session/scenario_panels.h"

namespace orrery::gui {

void ConsolePanel::follow_scenario(PicturePanel* scenario) {
  scenario_ = scenario;
  const auto place_soon = [this] {
    QMetaObject::invokeMethod(this, &ConsolePanel::place_prompt, Qt::QueuedConnection);
  };
  on_events(scenario, {QEvent::Show, QEvent::Hide, QEvent::Move, QEvent::Resize}, place_soon);
  on_events(prompt_row_, {QEvent::LayoutRequest}, place_soon);
  for (const auto signal : {&Session::cursor_moved, &Session::explanation_changed})
    connect(session_, signal, this, place_soon);
  place_prompt();
}

void ConsolePanel::move_prompt(bool to_scenario) {
  const bool had_focus = line_->hasFocus();
  (to_scenario ? status_row_ : input_row_)->removeWidget(toggle_);
  (to_scenario ? input_row_ : status_row_)->addWidget(toggle_);
  static_cast<QBoxLayout*>(prompt_row_->layout())
      ->setDirection(to_scenario ? QBoxLayout::BottomToTop : QBoxLayout::LeftToRight);
  prompt_row_->setAutoFillBackground(to_scenario);
  if (to_scenario) {
    prompt_row_->setParent(parentWidget());
  } else {
    layout()->addWidget(prompt_row_);
  }
  prompt_row_->show();
  line_->setFrame(to_scenario);
  prompt_->setVisible(!to_scenario);
  toggle_->setVisible(line_->text().isEmpty() || !to_scenario);
  show_transcript(shows_transcript());
  if (had_focus) line_->setFocus();
}

void ConsolePanel::place_prompt() {
  constexpr double kPromptRowHeight = 36;  // units: pixels at 100 %
  const bool in_scenario =
      scenario_->isVisibleTo(parentWidget()) && scenario_->window() == window();
  if (in_scenario != is_in_scenario()) move_prompt(in_scenario);
  const int row = whole(*theme_, kPromptRowHeight);
  scenario_->leave_room_below(in_scenario ? row : 0);
  if (!session_->is_busy()) {
    line_->setPlaceholderText(phrase(in_scenario ? session_->scenario_panels().prompt_hint()
                                                 : "put hello world1, or help"));
  }
  if (in_scenario) {
    // Waiting input has a row of its own, which covers the panel's tools.
    const int high = std::max(row, prompt_row_->sizeHint().height());
    const QPoint corner = scenario_->mapTo(parentWidget(), QPoint(0, scenario_->height() - high));
    prompt_row_->setGeometry(QRect(corner, QSize(scenario_->width(), high)));
    prompt_row_->raise();
    if (scenario_->nextInFocusChain() != line_) setTabOrder(scenario_, line_);
  }
  if (line_->card()->isVisible()) line_->card()->place();
}

}  // namespace orrery::gui
