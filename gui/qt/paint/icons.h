// Paints the icons of gui/scene/base/icon.h with Qt, for pictures, buttons and menus.
#pragma once

#include <QColor>
#include <QIcon>
#include <QPainter>
#include <QPainterPath>

#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/base/icon.h"

namespace orrery::gui {

// Returns the icon's path on a 16 by 16 grid.
const QPainterPath& icon_path(Icon icon);

// `width` of the strokes, in pixels.
void paint_icon(QPainter& painter, Icon icon, const QRectF& square, const QColor& color,
                double width = 1.6);

// An icon for buttons and menus, rendered at 32 by 32 so that it is sharp on high-DPI screens.
QIcon widget_icon(Icon icon, const QColor& color);

}  // namespace orrery::gui
