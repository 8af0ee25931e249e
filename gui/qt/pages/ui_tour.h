// Provides a guided tour that highlights each part of the window in turn and explains it in a sentence. It overlays
// the window. Enter or a click continues, and Escape ends it.
#pragma once

#include <vector>

#include <QPointer>
#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"

namespace orrery::gui {

struct ScreenPart {
  QPointer<QWidget> widget;  // menus and shortcuts still work during the tour, and may delete it
  QString description;
};

class UiTour : public QWidget {
 public:
  UiTour(const Theme* theme, QWidget* window);

  // Hidden parts are skipped.
  void begin(std::vector<ScreenPart> parts);
  void go_on();
  void end();
  QString text() const { return text_label_->text(); }

 protected:
  void paintEvent(QPaintEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  void show_part();
  QRect frame() const;

  const Theme* theme_;
  std::vector<ScreenPart> parts_;
  std::size_t at_ = 0;
  QWidget* card_;
  Label* text_label_;
  Label* hint_;
  QPointer<QWidget> focus_before_;
};

}  // namespace orrery::gui
