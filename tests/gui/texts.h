// Checks that no text in a part of the window is truncated or overlaps other text.
//   used by: tests/gui    uses: Qt Widgets
#pragma once

#include <vector>

#include <QAbstractButton>
#include <QAbstractScrollArea>
#include <QLabel>
#include <QStringList>

namespace orrery::gui::testing {

inline QString name_of(const QWidget& widget) {
  const auto* label = qobject_cast<const QLabel*>(&widget);
  const auto* button = qobject_cast<const QAbstractButton*>(&widget);
  if (label != nullptr) return label->text();
  return button != nullptr ? button->text() : QString();
}

inline bool text_fits(const QWidget& widget) {
  const auto* label = qobject_cast<const QLabel*>(&widget);
  if (label == nullptr || !label->wordWrap()) {
    const QSize least = widget.minimumSizeHint();
    return widget.width() >= least.width() && widget.height() >= least.height();
  }
  return widget.height() >= label->heightForWidth(widget.width());
}

// It comes into sight by scrolling.
inline bool is_scrolled_away(const QWidget& widget, const QWidget& root) {
  for (const QWidget* in = widget.parentWidget(); in != nullptr && in != &root;
       in = in->parentWidget()) {
    const auto* area = qobject_cast<const QAbstractScrollArea*>(in);
    const QWidget* port = area == nullptr ? nullptr : area->viewport();
    if (port == nullptr || !port->isAncestorOf(&widget)) continue;
    return !port->rect().contains(QRect(widget.mapTo(port, QPoint()), widget.size()));
  }
  return false;
}

// What is cut, lies on something else or stands outside: a line each.
inline QStringList find_text_problems(const QWidget& root) {
  QStringList out;
  std::vector<const QWidget*> texts;
  for (const QWidget* one : root.findChildren<QWidget*>()) {
    const bool is_seen = one->isVisibleTo(&root) && !is_scrolled_away(*one, root);
    if (is_seen && !name_of(*one).isEmpty()) texts.push_back(one);
  }
  const auto place = [&root](const QWidget* one) {
    return QRect(one->mapTo(&root, QPoint()), one->size());
  };
  for (std::size_t i = 0; i < texts.size(); ++i) {
    const QString name = name_of(*texts[i]);
    if (!text_fits(*texts[i])) out << name + QStringLiteral(" is cut");
    if (!root.rect().contains(place(texts[i]))) out << name + QStringLiteral(" stands outside");
    for (std::size_t j = 0; j < i; ++j) {
      if (texts[j]->isAncestorOf(texts[i]) || texts[i]->isAncestorOf(texts[j])) continue;
      if (!place(texts[i]).intersects(place(texts[j]))) continue;
      out << name + QStringLiteral(" lies on ") + name_of(*texts[j]);
    }
  }
  return out;
}

}  // namespace orrery::gui::testing
