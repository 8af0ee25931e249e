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

// Pass a null `on` for a layout that will be nested in another.
// units: pixels
QVBoxLayout* new_column(QWidget* on, int spacing = 0, QMargins margins = {});
QHBoxLayout* new_row(QWidget* on, int spacing = 0, QMargins margins = {});
void add_all(QLayout* layout, std::initializer_list<QWidget*> widgets);

// Hides the widgets now and deletes them later, because one may be the button whose click is being handled.
template <class Widget>
void discard_all(std::vector<Widget*>& widgets) {
  for (Widget* one : widgets) {
    one->hide();
    one->deleteLater();
  }
  widgets.clear();
}

// Sets up frameless vertical scrolling, with the page as wide as the area.
void let_scroll(QScrollArea& area, QWidget* page);
// The same, with a transparent background.
void let_scroll_on_ground(QScrollArea& area, QWidget* page);
// Uses thin scroll bars without arrows throughout the widget.
void make_bars_thin(QWidget& widget);

// Creates a menu for one use. It is deleted when the parent's next popup is created.
QMenu* new_popup(QWidget* parent);
// Escapes the ampersands of a menu label, which would otherwise mark a mnemonic.
QString without_mnemonics(QString label);
// Makes a screen reader announce the widget's text.
void announce(QWidget* widget);
// Whether the event signals a change of colors or text size.
bool is_new_look(const QEvent* event);
// `act` is called whenever the widget gets one of these, before it handles it. A new theme is a PaletteChange.
void on_events(QWidget* widget, std::vector<QEvent::Type> types, std::function<void()> act);

}  // namespace orrery::gui
