// Caches laid-out text by font and string. The same labels recur in every frame, and text layout is most of the cost
// of painting. The cache is cleared when it is full.
//   requires: called on the GUI thread
#pragma once

#include <list>
#include <optional>

#include <QFont>
#include <QFontMetricsF>
#include <QHash>
#include <QPainter>
#include <QStaticText>
#include <QString>

namespace orrery::gui {

class TextLayoutCache {
 public:
  // The process-wide cache.
  static TextLayoutCache& shared();

  double width(const QFont& font, const QString& text);
  // Draws one line with the painter's font and pen, elided to fit.
  void draw(QPainter& painter, const QRectF& at, Qt::Alignment align, Qt::TextElideMode elide,
            const QString& text);

 private:
  struct Shaped {
    double width = 0;
    std::optional<QStaticText> text = {};  // none = they were only measured
    double elided_width = -1;
    Qt::TextElideMode elided_mode = Qt::ElideNone;
    QString elided = {};
  };

  // There are few fonts, and hashing one takes longer than looking through them.
  struct KnownFont {
    QFont font;
    QFontMetricsF metrics;
    QHash<QString, Shaped> texts;
  };

  KnownFont& find(const QFont& font);
  static Shaped& find(KnownFont& font, const QString& text);

  std::list<KnownFont> fonts_;  // the latest first
};

}  // namespace orrery::gui
