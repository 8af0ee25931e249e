// Label shows text in one of the theme's fonts and colors, and updates when the theme changes.
#pragma once

#include <QEvent>
#include <QLabel>
#include <QPainter>

#include "gui/qt/paint/theme.h"

namespace orrery::gui {

class Label : public QLabel {
 public:
  Label(const Theme* theme, Face face, Color color, QWidget* parent, const QString& text = {})
      : QLabel(parent), theme_(theme), face_(face), color_(color) {
    setTextFormat(Qt::PlainText);
    setText(text);
    restyle();
  }

  void set_color(Color color) {
    if (color_ == color) return;
    color_ = color;
    restyle();
  }

  void set_face(Face face) {
    face_ = face;
    restyle();
  }

 protected:
  void changeEvent(QEvent* event) override {
    QLabel::changeEvent(event);
    if (event->type() == QEvent::PaletteChange && !restyling_) restyle();
  }

 private:
  void restyle() {
    restyling_ = true;
    setFont(theme_->font(face_));
    QPalette colors = palette();
    colors.setColor(QPalette::WindowText, theme_->color(color_));
    colors.setColor(QPalette::Link, theme_->color(Color::Accent));
    setPalette(colors);
    restyling_ = false;
  }

  const Theme* theme_;
  Face face_;
  Color color_;
  bool restyling_ = false;
};

// A one-line label that ends in an ellipsis when it is too narrow, and so never widens its window.
class ElidedLabel : public Label {
 public:
  using Label::Label;

  QSize minimumSizeHint() const override { return {0, Label::minimumSizeHint().height()}; }

 protected:
  void paintEvent(QPaintEvent*) override {
    QPainter painter(this);
    painter.drawText(rect(), static_cast<int>(alignment()) | Qt::TextSingleLine,
                     fontMetrics().elidedText(text(), Qt::ElideRight, width() + 1));
  }
};

// A label that wraps at word boundaries.
class WrappedLabel : public Label {
 public:
  WrappedLabel(const Theme* theme, Face face, Color color, QWidget* parent,
               const QString& text = {})
      : Label(theme, face, color, parent, text) {
    setWordWrap(true);
  }
};

}  // namespace orrery::gui
