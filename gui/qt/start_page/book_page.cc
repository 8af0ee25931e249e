#include "gui/qt/start_page/book_page.h"

#include <algorithm>
#include <utility>

#include <QApplication>
#include <QCoreApplication>
#include <QDesktopServices>
#include <QDir>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTextDocument>
#include <QTimer>
#include <QUrl>

#include "base/strings/split.h"
#include "gui/qt/controls/paint_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/base/token_color.h"
#include "gui/session/figure/story.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

QString code_as_html(std::string_view code, const Theme& theme) {
  QStringList lines;
  for (const std::string_view line : lines_in(code)) {
    QString& html = lines.emplace_back();
    const char* end = line.data();
    for (const plain_code::SourceToken& token : plain_code::tokens_of(line)) {
      const char* begin = std::exchange(end, token.text.data() + token.text.size());
      html +=
          u"<span style=\"color:%1\">%2</span>"_s.arg(theme.color(scene::token_color(token)).name(),
                                                      q(std::string(begin, end)).toHtmlEscaped());
    }
  }
  return uR"(<table width="100%" cellpadding="10" bgcolor=")"_s + theme.color(Color::Card).name() +
         uR"("><tr><td style="white-space:pre-wrap; line-height:120%">)"_s + lines.join(u"<br>"_s) +
         u"</td></tr></table>"_s;
}

}  // namespace

BookPage::BookPage(const Theme* theme, QWidget* parent)
    : ScrollPage(theme, {.widest = 1076, .top = 12, .bottom = 40}, parent),
      bar_(new QWidget(this)),
      blocks_(new_column(nullptr, 12)) {
  auto* back = new Button(theme, Button::Kind::Link, Icon::Back, phrase("Back"), bar_);
  auto* contents = new Button(theme, Button::Kind::Link, Icon::None, phrase("Contents"), bar_);
  connect(back, &QAbstractButton::clicked, this, &BookPage::left);
  connect(contents, &QAbstractButton::clicked, this, [this] { follow(u"README.md"_s); });
  auto* ways = new_row(bar_);
  ways->addWidget(back);
  ways->addStretch();
  ways->addWidget(contents);
  column_->addLayout(blocks_);
  column_->addStretch();
  // Qt would pass the focus on from a hidden button, and scroll to it.
  on_events(this, {QEvent::Hide}, [this] {
    if (QWidget* focused = focusWidget()) focused->clearFocus();
  });
}

// A figure has the whole width, and the text only as much as reads well.
void BookPage::fit() {
  constexpr double kTextWidth = 760;
  ScrollPage::fit();
  const int side = column_->contentsMargins().left();
  bar_->layout()->setContentsMargins(side, 4, side, 4);
  bar_->setGeometry(0, 0, viewport()->width(), bar_->sizeHint().height());
  if (viewportMargins().top() != bar_->height()) setViewportMargins(0, bar_->height(), 0, 0);
  const int spare = std::max(0, viewport()->width() - 2 * side - whole(*theme_, kTextWidth));
  for (QWidget* part : parts_) {
    if (qobject_cast<QLabel*>(part) != nullptr)
      part->setContentsMargins(0, part->contentsMargins().top(), spare, 0);
  }
}

Result<void> BookPage::show_place(const QString& place) {
  if (place.isEmpty()) return chapter_.isEmpty() ? show_place(u"README.md"_s) : Result<void>();
  const QString file = place.section(u'#', 0, 0);
  if (!file.isEmpty() && file != chapter_) {
    const auto blocks = read_chapter(file.toStdString());
    if (!blocks) return fail(blocks.error());
    chapter_ = file;
    discard_all(parts_);
    figures_.clear();
    headings_.clear();
    for (const BookBlock& block : *blocks) add_block(block);
    fit();
    // Otherwise the first frame has the whole chapter squeezed into the previous one's height.
    for (QWidget* part : parts_) {
      if (!part->testAttribute(Qt::WA_WState_ExplicitShowHide)) part->show();
    }
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
  }
  verticalScrollBar()->setValue(0);
  if (!place.contains(u'#')) return {};
  // The heading has its place only after the figures have taken theirs.
  QTimer::singleShot(50, this, [this, anchor = place.section(u'#', 1)] {
    const auto heading = headings_.find(anchor);
    verticalScrollBar()->setValue(heading == headings_.end() ? 0 : heading->second->y());
  });
  return {};
}

void BookPage::follow(const QString& link) {
  if (link.startsWith(u"https://"_s)) {
    QDesktopServices::openUrl(QUrl(link));
    return;
  }
  if (!link.contains(u'/') && show_place(link)) return;
  Q_EMIT file_requested(QDir::cleanPath(u"docs/book/"_s + link.section(u'#', 0, 0)));
}

bool BookPage::on_key(int key) {
  for (FigureBoard* figure : figures_) {
    if (figure->isAncestorOf(QApplication::focusWidget())) return figure->on_key(key);
  }
  return false;
}

void BookPage::add(QWidget* part) {
  blocks_->addWidget(part);
  part->show();
  parts_.push_back(part);
}

// Qt's own rendering of Markdown has tight lines and tables, and links in a fixed blue.
Label* BookPage::new_text(const std::string& markdown, Face face, Color color) {
  QTextDocument document;
  document.setDefaultFont(theme_->font(face));
  // Qt would number each list from 1, so the lists of chapters become plain lines.
  static const QRegularExpression chapter(uR"((^|\n)(\d+)\. \[)"_s);
  document.setMarkdown(q(markdown).replace(chapter, u"\n\n\\2\\. ["_s));
  QString html = document.toHtml();
  html.replace(QRegularExpression(u"<body[^>]*>"_s), u"<body>"_s);
  html.replace(u"<p style=\""_s, u"<p style=\"line-height:130%;"_s);
  html.replace(u"<table "_s, u"<table cellpadding=\"6\" style=\"border-collapse:collapse;\" "_s);
  html.replace(QRegularExpression(u" (color:#[0-9a-f]{6}|font-size:[^;]*);"_s), {});
  auto* label = new WrappedLabel(theme_, face, color, page_);
  label->setTextFormat(Qt::RichText);
  label->setText(html);
  label->setTextInteractionFlags(Qt::TextBrowserInteraction);
  if (!html.contains(u"<a "_s)) label->setFocusPolicy(Qt::ClickFocus);
  connect(label, &QLabel::linkActivated, this, &BookPage::follow, Qt::QueuedConnection);
  return label;
}

void BookPage::add_block(const BookBlock& block) {
  switch (block.kind) {
    case BookBlock::Kind::Heading: {
      const Face face = block.text.starts_with("##") ? Face::Sentence : Face::Headline;
      add(new WrappedLabel(theme_, face, Color::Text, page_, q(block.text).section(u' ', 1)));
      parts_.back()->setContentsMargins(0, 14, 0, 0);
      headings_[q(block.anchor)] = parts_.back();
      return;
    }
    case BookBlock::Kind::Text: return add(new_text(block.text, Face::Body, Color::Text));
    case BookBlock::Kind::Aside: return add(new_text(block.text, Face::Label, Color::Muted));
    case BookBlock::Kind::Code: return add_code(block.text);
    case BookBlock::Kind::Figure: return add_figure(block.text);
    case BookBlock::Kind::Question: return add_question(block);
  }
}

void BookPage::add_code(const std::string& code) {
  auto* label = new WrappedLabel(theme_, Face::Mono, Color::Text, page_);
  label->setTextFormat(Qt::RichText);
  label->setTextInteractionFlags(Qt::TextSelectableByMouse);
  const auto color = [this, label, code] { label->setText(code_as_html(code, *theme_)); };
  color();
  on_events(label, {QEvent::PaletteChange}, color);
  add(label);
}

void BookPage::add_figure(const std::string& path) {
  Result<Figure> figure = open_story(path);
  if (!figure)
    return add(new WrappedLabel(theme_, Face::Body, Color::Bad, page_, q(figure.error().detail)));
  auto* board = new FigureBoard(theme_, page_);
  board->show_figure(*std::move(figure));
  connect(board->debugger(), &QAbstractButton::clicked, this,
          [this, board] { Q_EMIT debugger_requested(board->figure()); });
  figures_.push_back(board);
  add(board);
}

void BookPage::add_question(const BookBlock& block) {
  QString question = q(block.text);
  question.replace(QRegularExpression(u"</?code>"_s), u"`"_s);
  add(new_text(question.toStdString(), Face::BodyMedium, Color::Text));
  auto* unfold =
      new Button(theme_, Button::Kind::Link, Icon::None, phrase("Show the answer"), page_);
  add(unfold);
  blocks_->setAlignment(unfold, Qt::AlignLeft);
  Label* answer = new_text(block.answer, Face::Body, Color::Muted);
  add(answer);
  answer->hide();
  connect(unfold, &QAbstractButton::clicked, this, [unfold, answer] {
    answer->setVisible(answer->isHidden());
    unfold->set_label(Icon::None,
                      answer->isHidden() ? phrase("Show the answer") : phrase("Hide the answer"));
  });
}

}  // namespace orrery::gui
