// Provides one-sentence definitions of the terms in the first labs, shown on hover. A term is underlined in the lab
// guide, and in the cluster diagram the item itself carries the definition.
#pragma once

#include <QColor>
#include <QString>

#include "gui/scene/base/picture.h"

namespace orrery::gui {

// The definition of a word as written ("entries", "log"), or empty if it needs none.
QString meaning_of(const QString& word);
// The definition for an item in the cluster diagram.
QString meaning_of(const scene::Ref& ref);
// The definition for the text at this point, such as "term" for "term 2".
QString meaning_of_written(const scene::Picture& picture, scene::Point at);

// The prefix of a glossary link.
inline constexpr char16_t kWordMark = u'?';

// Turns the first occurrence of each glossary term into a link of this color. Text inside tags and existing links is
// left unchanged.
QString with_glossary_terms(const QString& html, const QColor& color);

}  // namespace orrery::gui
