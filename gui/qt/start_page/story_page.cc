#include "gui/qt/start_page/story_page.h"

#include <algorithm>
#include <utility>

#include "gui/qt/controls/flow_layout.h"
#include "gui/qt/paint/qt_strings.h"
#include "host/bug_catalog/story_files.h"

namespace orrery::gui {

StoryPage::StoryPage(const Theme* theme, QWidget* parent)
    : ScrollPage(theme, {.widest = 1100, .top = 12, .bottom = 20}, parent),
      title_(new WrappedLabel(theme, Face::Headline, Color::Text, page_)),
      label_(new WrappedLabel(theme, Face::Label, Color::Muted, page_)),
      summary_(new WrappedLabel(theme, Face::Body, Color::Text, page_)),
      panes_(new QWidget(page_)),
      row_(new QBoxLayout(QBoxLayout::LeftToRight, panes_)),
      buttons_(new QWidget(page_)),
      flow_(new Flow(buttons_, 8, 8)),
      caption_(new WrappedLabel(theme, Face::Lead, Color::Text, page_)),
      debugger_(
          new Button(theme, Button::Kind::Link, Icon::None, phrase("Open in the debugger"), page_)),
      background_(new WrappedLabel(theme, Face::Body, Color::Text, page_)) {
  setFocusPolicy(Qt::NoFocus);
  auto* back = new Button(theme, Button::Kind::Link, Icon::Back, phrase("All bugs"), page_);
  connect(back, &QAbstractButton::clicked, this, &StoryPage::left);
  connect(debugger_, &QAbstractButton::clicked, this, &StoryPage::debugger_requested);
  background_->setTextFormat(Qt::MarkdownText);
  auto* ways = new_row(nullptr);
  ways->addWidget(back);
  ways->addStretch();
  ways->addWidget(debugger_);
  column_->setSpacing(6);
  column_->addLayout(ways);
  add_all(column_, {title_, label_, summary_, make_board(), background_});
  column_->addStretch();
}

// The buttons are above the caption, whose height changes, so that they stay under the pointer.
QWidget* StoryPage::make_board() {
  auto* board = new BackgroundWidget(theme_, kBoard, page_);
  row_->setContentsMargins({});
  row_->setSpacing(static_cast<int>(kPaneGap));
  add_side();
  add_side();
  add_all(new_column(board, 10, {14, 10, 14, 12}), {panes_, buttons_, caption_});
  on_events(panes_, {QEvent::Resize, QEvent::PaletteChange}, [this] { refresh(); });
  return board;
}

void StoryPage::add_side() {
  const Side side{new ElidedLabel(theme_, Face::BodyStrong, Color::Text, panes_),
                  new ElidedLabel(theme_, Face::Label, Color::Muted, panes_),
                  new FigurePaneView(theme_, panes_)};
  auto* column = new_column(nullptr, 2);
  for (QWidget* one : std::initializer_list<QWidget*>{side.title, side.subtitle, side.view}) {
    one->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    column->addWidget(one);
  }
  row_->addLayout(column, 1);
  connect(side.view, &FigurePaneView::item_clicked, this,
          [this, pane = sides_.size()](const scene::Item& item) {
            if (story_->click(pane, item)) refresh();
          });
  sides_.push_back(side);
}

void StoryPage::show_story(const bug_catalog::CatalogEntry& entry, Figure story) {
  story_ = std::move(story);
  title_->setText(q(entry.title));
  label_->setText(q(bug_catalog::label_of(entry)));
  summary_->setText(q(entry.summary));
  background_->setText(q(bug_catalog::background_of(entry)));
  discard_all(steps_);
  add_step(phrase("Start"));
  for (const FigureControl& control : story_->controls())
    add_step(phrase("%1  %2").arg(control.index + 1).arg(q(control.label)));
  take_step(0);
}

void StoryPage::add_step(const QString& label) {
  auto* button = new Button(theme_, Button::Kind::Plain, Icon::None, label, buttons_);
  connect(button, &QAbstractButton::clicked, this,
          [this, step = steps_.size()] { take_step(step); });
  flow_->addWidget(button);
  button->show();
  steps_.push_back(button);
}

bool StoryPage::on_key(int key) {
  if (key == Qt::Key_Left) {
    take_step(std::max<std::size_t>(step_, 1) - 1);
  } else if (key == Qt::Key_Right) {
    take_step(step_ + 1);
  } else if (key >= Qt::Key_0 && key <= Qt::Key_9) {
    take_step(static_cast<std::size_t>(key - Qt::Key_0));
  } else {
    return false;
  }
  steps_[step_]->setFocus();
  return true;
}

void StoryPage::take_step(std::size_t step) {
  if (step >= steps_.size()) return;
  if (step == 0) {
    story_->reset();
  } else if (const Result<void> taken = story_->use(step - 1); !taken) {
    return caption_->setText(q(taken.error().detail));
  }
  step_ = step;
  for (Button* one : steps_)
    one->set_kind(one == steps_[step] ? Button::Kind::Primary : Button::Kind::Plain);
  refresh();
  announce(caption_);
}

void StoryPage::refresh() {
  if (!story_) return;
  caption_->setText(q(story_->caption()));
  std::vector<FigurePane> panes = story_->draw(panes_->width(), theme_->metrics());
  const bool is_split = panes.front().picture.size.width() < panes_->width() - kPaneGap;
  row_->setDirection(is_split ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
  for (std::size_t i = 0; i < std::min(panes.size(), sides_.size()); ++i) {
    sides_[i].title->setText(q(panes[i].title));
    sides_[i].subtitle->setText(q(panes[i].picture.subtitle));
    sides_[i].view->setFixedHeight(story_->definition().height * theme_->scale() / 100);
    sides_[i].view->setAccessibleName(q(panes[i].title));
    sides_[i].view->setAccessibleDescription(q(panes[i].picture.text_twin()));
    sides_[i].view->show_picture(std::move(panes[i].picture), false);
  }
}

}  // namespace orrery::gui
