// Finds text that no installed font can draw, which would otherwise appear as boxes without an explanation.
#pragma once

#include <QFont>
#include <QString>

namespace orrery::gui {

// Returns a sentence for the user, or nothing if the font or one of its fallbacks has every letter.
QString missing_font_notice(const QFont& font, const QString& text);

}  // namespace orrery::gui
