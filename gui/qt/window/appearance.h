// Appearance holds the window's colors, text size and motion, and applies them to its widgets.
#pragma once

#include <optional>

#include <QMainWindow>

#include "gui/qt/paint/theme.h"
#include "gui/qt/panels/picture_panel.h"

namespace orrery::gui {

class Appearance : public QObject {
  Q_OBJECT

 public:
  Appearance(QMainWindow* window, const Theme& theme);

  // The theme in use. Its address never changes, so widgets keep a pointer to it.
  const Theme& theme() const { return theme_; }
  void set_theme(const Theme& theme);
  // The colors that the user has chosen. Without a choice, they follow the system's light or dark mode.
  std::optional<Theme::Mode> chosen_mode() const { return chosen_mode_; }
  void choose_mode(std::optional<Theme::Mode> mode);
  int text_percent() const { return text_percent_; }
  void set_text_percent(int percent);
  // Enlarges the text beyond the user's size, as the Lecture layout does.
  void set_layout_percent(int percent);
  Motion motion() const { return motion_; }
  void set_motion(Motion motion);

 Q_SIGNALS:
  void theme_changed();
  void motion_changed();

 private:
  void apply();
  void dress_menu();

  QMainWindow* window_;
  Theme theme_;
  std::optional<Theme::Mode> chosen_mode_;
  int text_percent_;
  int layout_percent_ = 100;
  Motion motion_ = Motion::None;
};

}  // namespace orrery::gui
