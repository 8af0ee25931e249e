#include "gui/qt/start_page/story_page.h"

#include <utility>

#include "course/bug_catalog/story_files.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

StoryPage::StoryPage(const Theme* theme, QWidget* parent)
    : ScrollPage(theme, {.widest = 1100, .top = 12, .bottom = 20}, parent),
      title_(new WrappedLabel(theme, Face::Headline, Color::Text, page_)),
      label_(new WrappedLabel(theme, Face::Label, Color::Muted, page_)),
      summary_(new WrappedLabel(theme, Face::Body, Color::Text, page_)),
      board_(new FigureBoard(theme, page_)),
      background_(new WrappedLabel(theme, Face::Body, Color::Text, page_)) {
  setFocusPolicy(Qt::NoFocus);
  auto* back = new Button(theme, Button::Kind::Link, Icon::Back, phrase("All bugs"), page_);
  connect(back, &QAbstractButton::clicked, this, &StoryPage::left);
  connect(debugger(), &QAbstractButton::clicked, this, &StoryPage::debugger_requested);
  background_->setTextFormat(Qt::MarkdownText);
  column_->setSpacing(6);
  column_->addWidget(back, 0, Qt::AlignLeft);
  add_all(column_, {title_, label_, summary_, board_, background_});
  column_->addStretch();
}

void StoryPage::show_story(const bug_catalog::CatalogEntry& entry, Figure story) {
  title_->setText(q(entry.title));
  label_->setText(q(bug_catalog::label_of(entry)));
  summary_->setText(q(entry.summary));
  background_->setText(q(bug_catalog::background_of(entry)));
  board_->show_figure(std::move(story));
}

}  // namespace orrery::gui
