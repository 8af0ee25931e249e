// FigurePaneView paints one picture of a figure and reports clicks on its items. Each member is also a real button, so
// that the keyboard and screen readers reach it.
#pragma once

#include <map>

#include <QVariantAnimation>
#include <QWidget>

#include "gui/qt/paint/theme.h"
#include "gui/scene/base/picture.h"

class QAbstractButton;

namespace orrery::gui {

class FigurePaneView : public QWidget {
  Q_OBJECT

 public:
  FigurePaneView(const Theme* theme, QWidget* parent);

  // `moves` animates the change from the previous picture.
  void show_picture(Picture picture, bool moves);
  const Picture& picture() const { return picture_; }
  QAbstractButton* member(std::uint32_t number) const { return members_.at(number); }

 Q_SIGNALS:
  void item_clicked(const orrery::scene::Item& item);

 protected:
  void paintEvent(QPaintEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;

 private:
  void place_members();
  void click_member(std::uint32_t number);

  const Theme* theme_;
  Picture before_;
  Picture picture_;
  QVariantAnimation motion_;
  std::map<std::uint32_t, QAbstractButton*> members_;
};

}  // namespace orrery::gui
