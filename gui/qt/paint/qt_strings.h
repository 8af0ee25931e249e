// Converts strings and other values between the core's types and Qt's, and provides the hook for translations.
#pragma once

#include <string>
#include <string_view>

#include <QCoreApplication>
#include <QLineF>
#include <QRectF>
#include <QString>
#include <QStringList>

#include "gui/scene/base/geometry.h"

namespace orrery::scene {}

namespace orrery::gui {

// The Qt code uses the scene's types throughout.
using namespace scene;

inline QString q(std::string_view text) {
  return QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size()));
}

template <class Number>
  requires std::is_integral_v<Number>
QString q(Number number) {
  return QString::number(number);
}

inline QPointF q(Point point) {
  return {point.x(), point.y()};
}

inline QSizeF q(Size size) {
  return {size.width(), size.height()};
}

inline QRectF q(const Rect& rect) {
  return {q(rect.top_left()), q(rect.size())};
}

inline QLineF q(const Line& line) {
  return {q(line.p1()), q(line.p2())};
}

inline Point plain(QPointF point) {
  return {point.x(), point.y()};
}

inline Size plain(QSizeF size) {
  return {size.width(), size.height()};
}

inline Rect plain(const QRectF& rect) {
  return {plain(rect.topLeft()), plain(rect.size())};
}

inline QString with_capital(QString text) {
  if (!text.isEmpty()) text[0] = text[0].toUpper();
  return text;
}

// Marks a user-visible literal for translation.
inline QString phrase(const char* text) {
  return QCoreApplication::translate("orrery", text);
}

}  // namespace orrery::gui
