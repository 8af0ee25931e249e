#include "gui/qt/lab_guide/parts_bar.h"

#include <QPainter>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

constexpr int kBarHeight = 6;
constexpr int kPartHeight = 24;  // large enough for touch

class PartMark : public Pressable {
 public:
  PartMark(const Theme* theme, QWidget* parent) : Pressable(theme, parent) {
    setFixedHeight(kPartHeight);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
  }

  QSize sizeHint() const override { return {24, kPartHeight}; }

  void set_color(Color color) {
    color_ = color;
    update();
  }

 protected:
  void paintEvent(QPaintEvent*) override {
    QPainter painter(this);
    const double high = underMouse() || hasFocus() ? kBarHeight + 4 : kBarHeight;
    paint_box(painter, QRectF(0, (height() - high) / 2, width(), high), high / 2,
              theme_->color(color_));
  }

 private:
  Color color_ = Color::Line;
};

// "Part 2: where one put goes, done"
QString part_name(const OpenLab& lab, std::size_t part) {
  const QString name =
      phrase("Part %1: %2").arg(part + 1).arg(lab.parts[static_cast<qsizetype>(part)]);
  return part < lab.done.size() && lab.done[part] ? phrase("%1, done").arg(name) : name;
}

Color part_mark_color(bool is_now, bool is_done) {
  if (is_now) return Color::Accent;
  if (is_done) return Color::Good;
  return Color::Line;
}

}  // namespace

PartsBar::PartsBar(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent), session_(session), theme_(theme), row_(new_row(this, 6)) {}

void PartsBar::refresh() {
  const OpenLab& lab = session_->lab();
  const auto count = static_cast<std::size_t>(lab.parts.size());
  while (parts_.size() > count) {
    parts_.back()->hide();
    parts_.back()->deleteLater();
    parts_.pop_back();
  }
  while (parts_.size() < count) {
    auto* one = new PartMark(theme_, this);
    connect(one, &QAbstractButton::clicked, this,
            [this, part = parts_.size()] { session_->lab_player().begin_part(part); });
    row_->addWidget(one);
    parts_.push_back(one);
  }
  for (std::size_t i = 0; i < count; ++i) {
    const bool is_done = i < lab.done.size() && lab.done[i];
    const bool is_now = i == lab.part() && !lab.is_over();
    static_cast<PartMark*>(parts_[i])->set_color(part_mark_color(is_now, is_done));
    parts_[i]->setAccessibleName(part_name(lab, i));
    parts_[i]->setToolTip(phrase("%1. Click to start it.").arg(part_name(lab, i)));
  }
}

}  // namespace orrery::gui
