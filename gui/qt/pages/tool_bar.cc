#include "gui/qt/pages/tool_bar.h"

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

// units: pixels
constexpr int kSides = 16;
constexpr int kBetween = 8;
constexpr int kGap = 24;

QSpacerItem* new_gap() {
  return new QSpacerItem(kGap, 0, QSizePolicy::Fixed, QSizePolicy::Fixed);
}

}  // namespace

ToolBar::ToolBar(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      theme_(theme),
      back_(new Button(theme, Button::Kind::Plain, Icon::Back, phrase("Back"), this)),
      step_(new Button(theme, Button::Kind::Primary, Icon::Step, phrase("Step"), this)),
      play_(new Button(theme, Button::Kind::Plain, Icon::Play, phrase("Play"), this)),
      run_to_(new Button(theme, Button::Kind::Plain, Icon::None, phrase("Run to"), this)),
      views_(new Switch(theme, {phrase("Story"), phrase("Storage"), phrase("Engine")}, this)),
      search_(new SearchBox(session, theme, this)),
      row_(new_row(this, kBetween, {kSides, 10, kSides, 10})),
      gaps_{{new_gap(), new_gap()}} {
  run_to_->set_opens(true);
  add_all(row_, {back_, step_, play_, run_to_});
  row_->addSpacerItem(gaps_[0]);
  row_->addWidget(views_);
  row_->addSpacerItem(gaps_[1]);
  row_->addWidget(search_, 1);
  row_->addStretch();
  connect(search_, &SearchBox::wants_room, this, [this](bool wants) {
    for (QWidget* one : std::initializer_list<QWidget*>{play_, run_to_, views_}) {
      one->setVisible(!wants);
    }
  });
  on_events(this, {QEvent::Resize, QEvent::PaletteChange, QEvent::FontChange}, [this] { fit(); });
}

void ToolBar::show_playing(bool playing) {
  play_->set_words(playing ? Icon::Pause : Icon::Play, playing ? phrase("Pause") : phrase("Play"));
}

int ToolBar::needed_width() const {
  int width = 2 * kSides + gaps_[0]->sizeHint().width() + gaps_[1]->sizeHint().width();
  const std::array<const QWidget*, 5> fixed{back_, step_, play_, run_to_, views_};
  for (const QWidget* one : fixed) width += one->sizeHint().width() + kBetween;
  return width + search_->least_width();
}

void ToolBar::set_gaps(int width) {
  for (QSpacerItem* gap : gaps_) gap->changeSize(width, 0, QSizePolicy::Fixed, QSizePolicy::Fixed);
  row_->invalidate();
}

// Gives up one thing after the other until the rest has room.
void ToolBar::fit() {
  for (Button* one : {back_, step_, play_, run_to_}) one->set_bare(false);
  run_to_->set_words(Icon::None, run_to_->text());
  search_->set_bare(false);
  set_gaps(kGap);
  if (needed_width() > width()) search_->set_bare(true);
  for (Button* one : {back_, play_, step_}) {
    if (needed_width() > width()) one->set_bare(true);
  }
  if (needed_width() > width()) set_gaps(0);
  if (needed_width() <= width()) return;
  run_to_->set_words(Icon::Goal, run_to_->text());
  run_to_->set_bare(true);
}

void ToolBar::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), theme_->color(Color::Card));
  painter.fillRect(QRect(0, height() - 1, width(), 1), theme_->color(Color::Line));
}

}  // namespace orrery::gui
