#include "gui/qt/pages/lecture_page.h"

#include <QPainter>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/pages/story_page.h"

namespace orrery::gui {
namespace {

constexpr int kLectureScale = 200;  // percent

}  // namespace

LecturePage::LecturePage(Session* session, const Theme& theme, QWidget* parent)
    : QWidget(parent),
      theme_(theme.mode(), kLectureScale),
      stage_(make_stage(session, &theme_, true, this)),
      line_(new StoryLine(session, &theme_, StoryLine::Form::Large, this)) {
  auto* column = new_column(this);
  // Scroll bars are of no use on a projector.
  stage_->hide_bars();
  column->addWidget(stage_, 1);
  column->addWidget(line_);
}

void LecturePage::set_theme(const Theme& theme) {
  theme_ = Theme(theme.mode(), kLectureScale);
}

void LecturePage::blank(bool is_blank) {
  is_blank_ = is_blank;
  stage_->setVisible(!is_blank);
  line_->setVisible(!is_blank);
  update();
}

void LecturePage::paintEvent(QPaintEvent*) {
  QPainter(this).fillRect(rect(), is_blank_ ? QColor(Qt::black) : theme_.color(Color::Card));
}

}  // namespace orrery::gui
