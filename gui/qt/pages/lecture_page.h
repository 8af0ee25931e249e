// LecturePage shows only the cluster diagram and the current narration, for a projector. Its text is twice the
// default size, regardless of the user's text size setting.
#pragma once

#include <QWidget>

#include "gui/qt/pages/narration_line.h"
#include "gui/qt/panels/picture_panel.h"

namespace orrery::gui {

class LecturePage : public QWidget {
 public:
  LecturePage(Session* session, const Theme& theme, QWidget* parent);

  void set_theme(const Theme& theme);
  // Blanks the screen, or restores it.
  void blank(bool is_blank);
  bool is_blank() const { return is_blank_; }
  PicturePanel* stage() { return stage_; }
  StoryLine* line() { return line_; }

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  Theme theme_;
  PicturePanel* stage_;
  StoryLine* line_;
  bool is_blank_ = false;
};

}  // namespace orrery::gui
