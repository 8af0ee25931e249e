// ShapedWords: words that were laid out once: the same ones stand in picture after picture, and to lay them out is most
// of what a picture costs.
//   used by: picture.h, text_measurer.h, rows.h    uses: Qt Gui
//   ideas:   kept by font and text, until there are too many; then it begins anew.
//   requires: the window's thread
#pragma once

#include <optional>

#include <QFont>
#include <QHash>
#include <QPainter>
#include <QStaticText>
#include <QString>

namespace orrery::gui {

class ShapedWords {
 public:
  // One for all that is painted.
  static ShapedWords& shared();

  double width(const QFont& font, const QString& words);
  // In one line, with the painter's font and pen; what doesn't fit is cut, with a sign.
  void draw(QPainter& painter, const QRectF& at, Qt::Alignment align, Qt::TextElideMode elide,
            const QString& words);

 private:
  struct Key {
    QFont font;
    QString words;

    friend bool operator==(const Key&, const Key&) = default;
    friend size_t qHash(const Key& key, size_t seed = 0) {
      return qHashMulti(seed, key.font, key.words);
    }
  };

  struct Shaped {
    double width = 0;
    double height = 0;
    std::optional<QStaticText> text = {};  // none = they were only measured
  };

  Shaped& find(const QFont& font, const QString& words);

  QHash<Key, Shaped> known_;
};

}  // namespace orrery::gui
