#include "gui/qt/controls/layout_helpers.h"

#include <algorithm>
#include <typeinfo>
#include <utility>

#include <QAccessible>
#include <QMenu>
#include <QPointer>
#include <QScrollArea>
#include <QScrollBar>

namespace orrery::gui {
namespace {

bool is_plain_widget(const QWidget* widget) {
  return widget != nullptr && typeid(*widget) == typeid(QWidget);
}

class EventHook : public QObject {
 public:
  EventHook(QWidget* widget, std::vector<QEvent::Type> types, std::function<void()> act)
      : QObject(widget), types_(std::move(types)), act_(std::move(act)) {
    for (QWidget* one = widget; one != nullptr; one = one->parentWidget()) {
      if (!is_plain_widget(one)) owners_.emplace_back(one);
    }
  }

  bool eventFilter(QObject* /*watched*/, QEvent* event) override {
    if (std::ranges::find(types_, event->type()) == types_.end()) return false;
    // ~QWidget sends Hide and FocusOut when the derived object, which `act_` uses, is already gone.
    if (std::ranges::none_of(owners_, is_plain_widget)) act_();
    return false;
  }

 private:
  std::vector<QEvent::Type> types_;
  std::function<void()> act_;
  std::vector<QPointer<QWidget>> owners_;  // the widget and its ancestors of derived classes
};

}  // namespace

QVBoxLayout* new_column(QWidget* on, int spacing, QMargins margins) {
  auto* column = new QVBoxLayout(on);
  column->setContentsMargins(margins);
  column->setSpacing(spacing);
  return column;
}

QHBoxLayout* new_row(QWidget* on, int spacing, QMargins margins) {
  auto* row = new QHBoxLayout(on);
  row->setContentsMargins(margins);
  row->setSpacing(spacing);
  return row;
}

void add_all(QLayout* layout, std::initializer_list<QWidget*> widgets) {
  for (QWidget* one : widgets) layout->addWidget(one);
}

void let_scroll(QScrollArea& area, QWidget* page) {
  area.setFrameShape(QFrame::NoFrame);
  area.setWidgetResizable(true);
  area.setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  area.setWidget(page);
}

void let_scroll_on_ground(QScrollArea& area, QWidget* page) {
  let_scroll(area, page);
  area.viewport()->setAutoFillBackground(false);
  page->setAutoFillBackground(false);  // which setWidget() has turned on
  make_bars_thin(area);
}

void make_bars_thin(QWidget& widget) {
  using namespace Qt::Literals::StringLiterals;
  const QString look =
      u"QScrollBar { background: transparent; border: none; }"
      "QScrollBar:vertical { width: 10px; } QScrollBar:horizontal { height: 10px; }"
      "QScrollBar::handle { background: palette(mid); border-radius: 3px; margin: 2px; }"
      "QScrollBar::handle:vertical { min-height: 24px; }"
      "QScrollBar::handle:horizontal { min-width: 24px; }"
      "QScrollBar::add-line, QScrollBar::sub-line { width: 0; height: 0; }"
      "QScrollBar::add-page, QScrollBar::sub-page { background: transparent; }"_s;
  for (QScrollBar* bar : widget.findChildren<QScrollBar*>()) bar->setStyleSheet(look);
}

// Deleting a menu when it closes is not safe: its action may be a long command, which processes events while the
// menu's mouse handler is still on the stack.
QMenu* new_popup(QWidget* parent) {
  const QString name = QStringLiteral("popup");
  for (QMenu* old : parent->findChildren<QMenu*>(name, Qt::FindDirectChildrenOnly)) {
    if (old->isHidden()) old->deleteLater();
  }
  auto* menu = new QMenu(parent);
  menu->setObjectName(name);
  return menu;
}

QString without_mnemonics(QString label) {
  return label.replace(u'&', QStringLiteral("&&"));
}

void announce(QWidget* widget) {
  QAccessibleEvent event(widget, QAccessible::Alert);
  QAccessible::updateAccessibility(&event);
}

bool is_new_look(const QEvent* event) {
  return event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange;
}

void on_events(QWidget* widget, std::vector<QEvent::Type> types, std::function<void()> act) {
  widget->installEventFilter(new EventHook(widget, std::move(types), std::move(act)));
}

}  // namespace orrery::gui
