// Provides one-sentence definitions of the terms in the first labs, shown on hover. A term is underlined in the lab
// guide, and in the cluster diagram the item itself carries the definition.
#pragma once

#include <QColor>
#include <QString>

#include "gui/scene/base/picture.h"

namespace orrery::gui {

// Of a word as it is written, "entries" or "log"; empty = it needs no explanation.
QString meaning_of(const QString& word);
// Of a thing on the stage.
QString meaning_of(const scene::Ref& ref);
// Of what is written there: at "term 2" what a term is.
QString meaning_of_written(const scene::Picture& picture, scene::Point at);

// What a link to a word begins with.
inline constexpr char16_t kWordMark = u'?';

// Turns the first occurrence of each glossary term into a link of this color. Text inside tags and existing links is
// left unchanged.
QString with_known_words(const QString& html, const QColor& color);

}  // namespace orrery::gui
