// Glossary: the words of the first labs in one sentence each, for whoever points at one.
//   used by: LabText, PicturePanel    uses: picture.h (Ref)
//   ideas:   a word is explained where it stands: in the guide it is underlined, on the stage the thing itself says it.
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

// HTML in which the first of each known word is a link to it, in this colour. What stands in tags and in other links
// stays as it is.
QString with_known_words(const QString& html, const QColor& color);

}  // namespace orrery::gui
