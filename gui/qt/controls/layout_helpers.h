// Provides helpers for building widgets: rows, columns, scroll areas, and callbacks for size and theme changes.
#pragma once

#include <functional>
#include <initializer_list>
#include <vector>

#include <QBoxLayout>
#include <QEvent>
#include <QWidget>

class QMenu;
class QScrollArea;

namespace orrery::gui {

// `on`: null = it goes into another layout. units: pixels
QVBoxLayout* new_column(QWidget* on, int spacing = 0, QMargins margins = {});
QHBoxLayout* new_row(QWidget* on, int spacing = 0, QMargins margins = {});
void add_all(QLayout* layout, std::initializer_list<QWidget*> widgets);

// Out of sight now, deleted later: one of them may be the button whose click this is.
template <class Widget>
void discard_all(std::vector<Widget*>& widgets) {
  for (Widget* one : widgets) {
    one->hide();
    one->deleteLater();
  }
  widgets.clear();
}

// Up and down only, without a frame; the page is as wide as the area.
void let_scroll(QScrollArea& area, QWidget* page);
// The same, and what lies behind both is seen.
void let_scroll_on_ground(QScrollArea& area, QWidget* page);
// Thin bars without arrows, for all that scrolls in the widget.
void make_bars_thin(QWidget& widget);

// Creates a menu for one use. It is deleted when the parent's next popup is created.
QMenu* new_popup(QWidget* parent);
// For who listens: its words are read now.
void announce(QWidget* widget);
// Colours or the size of the text are other ones.
bool is_new_look(const QEvent* event);
// `act` is called whenever the widget gets one of these, before it handles it. A new theme is a PaletteChange.
void on_events(QWidget* widget, std::vector<QEvent::Type> types, std::function<void()> act);

}  // namespace orrery::gui
