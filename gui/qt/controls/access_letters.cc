#include "gui/qt/controls/access_letters.h"

#include <QKeySequence>
#include <QMenu>
#include <QSet>

namespace orrery::gui {
namespace {

// The index of the first free letter in the label, without the shortcut after its tab; -1 if there is none.
qsizetype free_letter_in(const QString& label, const QSet<int>& taken, bool starts_word) {
  for (qsizetype at = 0; at < label.size() && label[at] != u'\t'; ++at) {
    const QChar letter = label[at].toUpper();
    const bool is_placed = !starts_word || at == 0 || label[at - 1] == u' ';
    if (is_placed && letter >= u'A' && letter <= u'Z' && !taken.contains(letter.unicode()))
      return at;
  }
  return -1;
}

void assign_letters_among(const QList<QAction*>& items) {
  QSet<int> taken;
  for (const QAction* item : items) {
    const QKeySequence own = QKeySequence::mnemonic(item->text());
    if (!own.isEmpty()) taken << own[0].key();
  }
  // Initials are easier to remember, so they are handed out first.
  for (const bool starts_word : {true, false}) {
    for (QAction* item : items) {
      QString label = item->text();
      const qsizetype at = free_letter_in(label, taken, starts_word);
      if (at < 0 || !item->isVisible() || !QKeySequence::mnemonic(label).isEmpty()) continue;
      taken << label[at].toUpper().unicode();
      item->setText(label.insert(at, u'&'));
    }
  }
}

}  // namespace

void assign_access_letters(const QMenu& menu) {
  assign_letters_among(menu.actions());
  for (const QAction* item : menu.actions()) {
    if (item->menu() != nullptr) assign_letters_among(item->menu()->actions());
  }
}

}  // namespace orrery::gui
