// Caches laid-out text by font and string. The same labels recur in every frame, and text layout is most of the cost
// of painting. The cache is cleared when it is full.
//   requires: called on the GUI thread
#pragma once

#include <optional>

#include <QFont>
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
  struct Key {
    QFont font;
    QString text;

    friend bool operator==(const Key&, const Key&) = default;
    // NOLINTNEXTLINE(readability-identifier-naming): Qt looks this name up.
    friend size_t qHash(const Key& key, size_t seed = 0) {
      return qHashMulti(seed, key.font, key.text);
    }
  };

  struct Shaped {
    double width = 0;
    double height = 0;
    std::optional<QStaticText> text = {};  // none = they were only measured
  };

  Shaped& find(const QFont& font, const QString& text);

  QHash<Key, Shaped> known_;
};

}  // namespace orrery::gui
