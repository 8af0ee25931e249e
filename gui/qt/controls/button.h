// Button is a push button with an icon, a label and a shortcut hint. This file also has a row of mutually exclusive
// buttons. A click does not take the focus, so the cluster diagram keeps the keyboard, but Tab and Enter work as
// usual.
#pragma once

#include <QAbstractButton>
#include <QStringList>
#include <QWidget>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/paint/icons.h"
#include "gui/qt/paint/theme.h"

namespace orrery::gui {

// The base class of all buttons. Each subclass paints itself.
class Pressable : public QAbstractButton {
 protected:
  Pressable(const Theme* theme, QWidget* parent);

  void keyPressEvent(QKeyEvent* event) override;
  void enterEvent(QEnterEvent* event) override;
  void leaveEvent(QEvent* event) override;
  void changeEvent(QEvent* event) override;

  const Theme* theme_;
};

class Button : public Pressable {
 public:
  // Primary is the suggested next action. Dim is enabled but not yet the next action. Chip is a small button in a
  // row, Link is text only, and Part is a segment of a switch.
  enum class Kind : std::uint8_t { Plain, Primary, Dim, Link, Chip, Part };

  Button(const Theme* theme, Kind kind, Icon icon, const QString& label, QWidget* parent);

  void set_label(Icon icon, const QString& label);
  void set_kind(Kind kind);
  // The shortcut shown as a keycap at the right edge. Empty shows none.
  void set_key(const QString& key);
  // Adds an arrow to show that the button opens something.
  void set_opens(bool opens);
  // Shows only the icon, to save space.
  void set_bare(bool bare);
  // Wraps the label onto a second line beyond this width. 0 means no limit.
  // units: pixels
  void set_max_width(int max_width);

  // Uses smaller text and margins, for toolbars and panel headers.
  void set_compact(bool compact);
  // Overrides the color of the label and the border, as for buttons that inject faults.
  void set_color(Color color);

  QSize sizeHint() const override;
  QSize minimumSizeHint() const override { return sizeHint(); }

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  struct Colors {
    QColor fill;
    QColor edge;
    QColor color;
  };
  Colors resting_colors() const;  // while it is enabled and neither hovered nor pressed
  Colors colors() const;
  QFont label_font() const;
  double margin() const;
  double label_width() const;  // with the icon and the arrow
  double cap_width() const;
  bool wraps() const;
  void paint_label(QPainter& painter, const Colors& colors, double left) const;

  Kind kind_;
  Icon icon_;
  QString key_;
  bool opens_ = false;
  bool bare_ = false;
  bool compact_ = false;
  Color color_ = Color::None;
  int max_width_ = 0;
};

// Paints a keycap given the middle of its right edge, and returns its left edge.
double paint_key(QPainter& painter, const Theme& theme, QPointF right, const QString& key,
                 const QColor& color);
double key_width(const Theme& theme, const QString& key);

class Switch : public BackgroundWidget {
  Q_OBJECT

 public:
  Switch(const Theme* theme, const QStringList& names, QWidget* parent);

  // An index out of range chooses none.
  void choose(int part);
  int chosen() const;
  Button* part(int index) const { return parts_[static_cast<std::size_t>(index)]; }
  int count() const { return static_cast<int>(parts_.size()); }

 Q_SIGNALS:
  // Emitted for user input, not for choose().
  void changed(int part);

 private:
  std::vector<Button*> parts_;
};

}  // namespace orrery::gui
