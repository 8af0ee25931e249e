#include "gui/qt/shell/focus_frame.h"

#include <QApplication>
#include <QPainter>

#include "gui/qt/controls/background_widget.h"

namespace orrery::gui {
namespace {

class FocusFrame : public QWidget {
 public:
  FocusFrame(QWidget* part, const Theme* theme) : QWidget(part), theme_(theme) {
    setObjectName(QStringLiteral("focus-frame"));
    setAttribute(Qt::WA_TransparentForMouseEvents);
    part->installEventFilter(this);
    // A null focus means that another application is in front.
    connect(qApp, &QApplication::focusChanged, this, [this](const QWidget*, const QWidget* now) {
      if (now == nullptr || parentWidget()->isAncestorOf(now)) return;
      hide();
      deleteLater();
    });
    setGeometry(part->rect());
    show();
  }

 protected:
  bool eventFilter(QObject* /*watched*/, QEvent* event) override {
    if (event->type() == QEvent::Resize) setGeometry(parentWidget()->rect());
    return false;
  }

  void paintEvent(QPaintEvent*) override {
    QPainter painter(this);
    paint_box(painter, inside_of(this, 1), 8, Qt::NoBrush, QPen(theme_->color(Color::Accent), 2));
  }

 private:
  const Theme* theme_;
};

}  // namespace

void frame_while_focused(QWidget* part, const Theme* theme) {
  new FocusFrame(part, theme);
}

}  // namespace orrery::gui
