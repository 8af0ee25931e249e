#include "gui/qt/start_page/bug_gallery.h"

#include <QPainter>

#include "course/faq.h"
#include "gui/qt/controls/flow_layout.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

constexpr double kBugCardWidth = 360;  // at least
constexpr int kMaxBugColumns = 3;
constexpr int kLongestQuery = 1'000'000;  // characters; enough for a pasted log

}  // namespace

BugCard::BugCard(const Theme* theme, const bug_catalog::CatalogEntry* entry, QWidget* parent)
    : Card(theme, parent),
      entry_(entry),
      note_(new WrappedLabel(theme, Face::LabelStrong, Color::Text, this)) {
  const QString label = q(bug_catalog::label_of(*entry));
  auto* column = new_column(this, 4, {16, 12, 16, 12});
  add_all(column,
          {new WrappedLabel(theme, Face::BodyStrong, Color::Accent, this, q(entry->title)),
           new WrappedLabel(theme, Face::Label, Color::Muted, this, label),
           new WrappedLabel(theme, Face::Body, Color::Text, this, q(entry->summary)), note_});
  column->addStretch();
  // Otherwise the labels inherit a button's color roles, and ignore their own colors.
  setBackgroundRole(QPalette::Window);
  setForegroundRole(QPalette::WindowText);
  setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
  setAccessibleName(q(entry->title));
  setAccessibleDescription(phrase("%1. %2").arg(label, q(entry->summary)));
}

void BugCard::set_note(const QString& note) {
  note_->setText(note);
  note_->setVisible(!note.isEmpty());
}

void BugCard::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  paint_frame(painter, Color::Card);
}

BugGallery::BugGallery(const Theme* theme, QWidget* parent)
    : ScrollPage(theme, {.widest = 1440, .top = 16, .bottom = 20}, parent),
      query_(new QLineEdit(page_)),
      heading_(new WrappedLabel(theme, Face::BodyStrong, Color::Text, page_)),
      grid_(new QGridLayout) {
  setFocusPolicy(Qt::NoFocus);
  lay_out();
  make_cards();
  connect(query_, &QLineEdit::textChanged, this, &BugGallery::search);
  connect(query_, &QLineEdit::returnPressed, this, [this] {
    if (!hits_.empty()) hits_.front()->click();
  });
  search();
  fit();
}

void BugGallery::lay_out() {
  auto* back = new Button(theme_, Button::Kind::Link, Icon::Back, phrase("Start page"), page_);
  connect(back, &QAbstractButton::clicked, this, &BugGallery::left);
  query_->setPlaceholderText(phrase("A symptom, an issue number, a release, or text from a log"));
  query_->setAccessibleName(phrase("Search the bugs and questions"));
  query_->setMaxLength(kLongestQuery);
  query_->setClearButtonEnabled(true);
  query_->setTextMargins(8, 6, 8, 6);
  grid_->setSpacing(12);
  column_->setSpacing(8);
  column_->addWidget(back, 0, Qt::AlignLeft);
  add_all(column_, {new WrappedLabel(theme_, Face::Headline, Color::Text, page_,
                                     phrase("Replay a real etcd bug")),
                    query_, make_examples(), heading_});
  column_->addLayout(grid_);
  column_->addStretch();
}

QWidget* BugGallery::make_examples() {
  auto* place = new QWidget(page_);
  auto* row = new Flow(place, 10, 2);
  for (const char* example : bug_catalog::kExampleQueries) {
    auto* chip = new Button(theme_, Button::Kind::Chip, Icon::Search, phrase(example), place);
    connect(chip, &QAbstractButton::clicked, this, [this, chip] { query_->setText(chip->text()); });
    row->addWidget(chip);
  }
  return place;
}

void BugGallery::make_cards() {
  for (const bug_catalog::CatalogEntry& entry : course::bugs_and_questions().entries()) {
    cards_.push_back(new BugCard(theme_, &entry, page_));
    connect(cards_.back(), &QAbstractButton::clicked, this, [this, &entry] {
      if (entry.kind == bug_catalog::CatalogEntry::Kind::Question) {
        Q_EMIT question_chosen(q(entry.script));
      } else {
        Q_EMIT bug_chosen(entry);
      }
    });
  }
}

void BugGallery::search() {
  const bug_catalog::CatalogSearch& catalog = course::bugs_and_questions();
  const bug_catalog::CatalogMatches found = catalog.find(query_->text().toStdString());
  heading_->setText(q(found.heading));
  announce(heading_);
  hits_.clear();
  for (const bug_catalog::SearchHit& hit : found.hits) {
    hits_.push_back(cards_.at(static_cast<std::size_t>(hit.entry - catalog.entries().data())));
    hits_.back()->set_note(q(hit.note));
  }
  place_cards();
}

void BugGallery::place_cards() {
  for (BugCard* card : cards_) {
    grid_->removeWidget(card);
    card->hide();
  }
  for (int column = 0; column < kMaxBugColumns; ++column) {
    grid_->setColumnStretch(column, column < columns_ ? 1 : 0);
  }
  int place = 0;
  BugCard* previous = nullptr;
  for (BugCard* card : hits_) {
    grid_->addWidget(card, place / columns_, place % columns_);
    card->show();
    if (previous != nullptr) setTabOrder(previous, card);
    previous = card;
    ++place;
  }
}

void BugGallery::fit() {
  ScrollPage::fit();
  query_->setFont(theme_->font(Face::Lead));
  int columns = kMaxBugColumns;
  while (columns > 1 && !fits_width(columns * kBugCardWidth)) --columns;
  if (std::exchange(columns_, columns) != columns) place_cards();
}

}  // namespace orrery::gui
