#include "gui/qt/window/appearance.h"

#include <QGuiApplication>
#include <QMenuBar>
#include <QScrollBar>
#include <QStyleHints>

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

Appearance::Appearance(QMainWindow* window, const Theme& theme)
    : window_(window), theme_(theme), chosen_mode_(theme.mode()), text_percent_(theme.scale()) {
  dress_menu();
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
  connect(QGuiApplication::styleHints(), &QStyleHints::colorSchemeChanged, this, [this] {
    if (!chosen_mode_) apply();
  });
#endif
}

void Appearance::set_theme(const Theme& theme) {
  text_percent_ = theme.scale();
  choose_mode(theme.mode());
}

void Appearance::choose_mode(std::optional<Theme::Mode> mode) {
  chosen_mode_ = mode;
  apply();
}

void Appearance::set_text_percent(int percent) {
  text_percent_ = Theme(theme_.mode(), percent).scale();
  apply();
}

void Appearance::set_layout_percent(int percent) {
  layout_percent_ = percent;
  apply();
}

void Appearance::set_motion(Motion motion) {
  motion_ = motion;
  Q_EMIT motion_changed();
}

void Appearance::apply() {
  theme_ = Theme(chosen_mode_.value_or(system_mode()), text_percent_ * layout_percent_ / 100);
  apply_theme(theme_);
  dress_menu();
  // Widgets that set their own fonts and colors must be told even if Qt's palette did not change.
  for (QWidget* widget : window_->findChildren<QWidget*>()) {
    QEvent changed(QEvent::PaletteChange);
    QCoreApplication::sendEvent(widget, &changed);
    widget->updateGeometry();
    widget->update();
  }
  Q_EMIT theme_changed();
  // A style sheet resolves palette colors only when it is set.
  for (QScrollBar* bar : window_->findChildren<QScrollBar*>()) {
    if (!bar->styleSheet().isEmpty()) bar->setStyleSheet(QString(bar->styleSheet()) + u' ');
  }
}

// Uses literal colors, because a style sheet does not follow palette changes.
void Appearance::dress_menu() {
  const auto color = [this](Color role) { return theme_.color(role).name(); };
  window_->menuBar()->setFont(theme_.font(Face::Normal));
  window_->menuBar()->setStyleSheet(
      u"QMenuBar { background: %1; color: %2; border-bottom: 1px solid %3; padding: 3px 6px; }"
      "QMenuBar::item { padding: 4px 10px; border-radius: 6px; }"
      "QMenuBar::item:selected { background: %4; }"_s.arg(
          color(Color::Card), color(Color::Text), color(Color::Line), color(Color::SelectedTint)));
}

}  // namespace orrery::gui
