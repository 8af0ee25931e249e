#include "gui/qt/start_page/symptoms_page.h"

#include <algorithm>
#include <cmath>

#include <QFontMetricsF>
#include <QPainter>

#include "gui/qt/controls/paint_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/icons.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

constexpr double kTwoColumns = 900;  // below this width, the bugs go under the questions
constexpr double kAnswerLeft = 32;   // from an answer's edge to its words
constexpr double kAnswerPad = 5;     // above and below them

// Returns nothing for "don't know", which is the switch's last option.
std::optional<bool> answer_of(const Switch& one) {
  if (one.chosen() == 0) return true;
  return one.chosen() == 1 ? std::optional(false) : std::nullopt;
}

}  // namespace

// -- Answer

AnswerCard::AnswerCard(const Theme* theme, const QString& text, QWidget* parent)
    : Card(theme, parent) {
  setText(text);
  setAccessibleName(text);
  setCheckable(true);
  QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Fixed);
  policy.setHeightForWidth(true);
  setSizePolicy(policy);
}

QRectF AnswerCard::text_area(int width) const {
  const double left = scaled(*theme_, kAnswerLeft);
  const QRectF bounds(left, scaled(*theme_, kAnswerPad), std::max(40.0, width - left - 8), 10'000);
  return QFontMetricsF(theme_->font(Face::Body)).boundingRect(bounds, Qt::TextWordWrap, text());
}

int AnswerCard::heightForWidth(int width) const {
  return static_cast<int>(std::ceil(text_area(width).height() + 2 * scaled(*theme_, kAnswerPad)));
}

QSize AnswerCard::sizeHint() const {
  const int width = whole(*theme_, 400);
  return {width, heightForWidth(width)};
}

QSize AnswerCard::minimumSizeHint() const {
  const int least = whole(*theme_, 200);
  return {least, heightForWidth(std::max(least, width()))};
}

void AnswerCard::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  if (isChecked() || is_marked()) {
    paint_frame(painter, isChecked() ? Color::SelectedTint : Color::Card);
  }
  const QPointF centre(scaled(*theme_, 17), height() / 2.0);
  const double radius = scaled(*theme_, 7);
  paint_circle(painter, centre, radius,
               isChecked() ? QBrush(theme_->color(Color::Accent)) : QBrush(),
               QPen(theme_->color(isChecked() ? Color::Accent : Color::Muted), 1.5));
  if (isChecked()) {
    paint_icon(painter, Icon::Check, square_at(centre, radius * 1.2),
               theme_->color(Color::OnAccent), 2);
  }
  paint_text(painter, *theme_, {Face::Body, Color::Text}, text_area(width()), Qt::TextWordWrap,
             text());
}

// -- KnownBugCard

KnownBugCard::KnownBugCard(const Theme* theme, const bug_catalog::SuspectedBug& known_bug,
                           QWidget* parent)
    : BackgroundWidget(theme, kBoard, parent),
      bug_(known_bug.row->bug),
      play_(new Button(theme, Button::Kind::Link, Icon::Play, phrase("Play it"), this)) {
  auto* column = new_column(this, 4, {16, 12, 16, 10});
  auto* what =
      new WrappedLabel(theme, Face::BodyMedium, Color::Text, this, q(known_bug.row->sentence));
  auto* where = new WrappedLabel(theme, Face::Label, Color::Muted, this,
                                 phrase("%1: etcd %2, issue %3, fixed by %4")
                                     .arg(q(known_bug.row->card), q(known_bug.row->affected),
                                          q(known_bug.row->issue), q(known_bug.row->fix)));
  column->addWidget(what);
  column->addWidget(where);
  column->addWidget(play_, 0, Qt::AlignLeft);
  play_->setAccessibleName(phrase("Play %1").arg(q(known_bug.row->card)));
  play_->setVisible(!known_bug.script.empty());
}

// -- SymptomsPage

SymptomsPage::SymptomsPage(const Theme* theme, QWidget* parent)
    : ScrollPage(theme, {.widest = 1240, .top = 16, .bottom = 20}, parent),
      row_(new QBoxLayout(QBoxLayout::LeftToRight)),
      release_(new QLineEdit(page_)),
      error_label_(new WrappedLabel(theme, Face::Label, Color::Bad, page_)),
      headline_(new WrappedLabel(theme, Face::Name, Color::Text, page_)) {
  setFocusPolicy(Qt::NoFocus);
  lay_out();
  look();
  fit();
}

void SymptomsPage::lay_out() {
  column_->setSpacing(4);
  auto* back = new Button(theme_, Button::Kind::Link, Icon::Back, phrase("Start page"), page_);
  connect(back, &QAbstractButton::clicked, this, &SymptomsPage::left);
  column_->addWidget(back, 0, Qt::AlignLeft);
  column_->addWidget(new WrappedLabel(theme_, Face::Headline, Color::Text, page_,
                                      phrase("What symptoms does your cluster have?")));
  column_->addWidget(new WrappedLabel(
      theme_, Face::Lead, Color::Muted, page_,
      phrase("Answer what you know and skip the rest. Each answer narrows the list of bugs.")));
  column_->addSpacing(12);
  row_->setSpacing(32);
  row_->addWidget(make_questions(), 1);
  row_->addWidget(make_known_bugs(), 1);
  column_->addLayout(row_);
  column_->addStretch();
}

QWidget* SymptomsPage::make_questions() {
  auto* place = new QWidget(page_);
  auto* column = new_column(place, 2);
  column->addWidget(new WrappedLabel(theme_, Face::BodyStrong, Color::Text, place,
                                     phrase(bug_catalog::kSymptomQuestions[0])));
  for (const bug_catalog::SymptomRow& row : bug_catalog::symptom_table()) {
    auto* one = new AnswerCard(theme_, q(row.description), place);
    connect(one, &QAbstractButton::clicked, this, [this, one] {
      for (AnswerCard* other : seen_) other->setChecked(other == one && one->isChecked());
      look();
    });
    column->addWidget(one);
    seen_.push_back(one);
  }
  column->addSpacing(8);
  auto* line = new QHBoxLayout;
  line->addWidget(new WrappedLabel(theme_, Face::BodyStrong, Color::Text, place,
                                   phrase(bug_catalog::kSymptomQuestions[1])),
                  1);
  release_->setPlaceholderText(u"v3.5.9"_s);
  release_->setAccessibleName(phrase(bug_catalog::kSymptomQuestions[1]));
  line->addWidget(release_);
  column->addLayout(line);
  column->addWidget(error_label_);
  connect(release_, &QLineEdit::textChanged, this, &SymptomsPage::look);
  const QStringList choices{phrase("Yes"), phrase("No"), phrase("Unknown")};
  add_fact(column, 2, {phrase("One"), phrase("Several"), phrase("Unknown")});
  for (std::size_t question = 3; question < bug_catalog::kSymptomQuestions.size(); ++question) {
    add_fact(column, question, choices);
  }
  column->addStretch();
  return place;
}

void SymptomsPage::add_fact(QVBoxLayout* column, std::size_t question, const QStringList& answers) {
  QWidget* place = column->parentWidget();
  const QString question_text = phrase(bug_catalog::kSymptomQuestions.at(question));
  auto* line = new QHBoxLayout;
  auto* fact = new Switch(theme_, answers, place);
  fact->setAccessibleName(question_text);
  fact->choose(fact->count() - 1);
  connect(fact, &Switch::changed, this, &SymptomsPage::look);
  line->addWidget(new WrappedLabel(theme_, Face::BodyStrong, Color::Text, place, question_text), 1);
  line->addWidget(fact);
  column->addSpacing(6);
  column->addLayout(line);
  facts_.push_back(fact);
}

QWidget* SymptomsPage::make_known_bugs() {
  auto* place = new QWidget(page_);
  auto* column = new_column(place, 10);
  column->addWidget(headline_);
  const auto all = bug_catalog::suspects_of({});
  for (const bug_catalog::SuspectedBug& one :
       all.value_or(std::vector<bug_catalog::SuspectedBug>())) {
    auto* card = new KnownBugCard(theme_, one, place);
    connect(card->play(), &QAbstractButton::clicked, this,
            [this, script = q(one.script)] { Q_EMIT script_chosen(script); });
    column->addWidget(card);
    known_bugs_.push_back(card);
  }
  column->addStretch();
  return place;
}

bug_catalog::SymptomAnswers SymptomsPage::symptom_answers() const {
  bug_catalog::SymptomAnswers out;
  for (std::size_t i = 0; i < seen_.size(); ++i) {
    if (seen_[i]->isChecked()) out.seen = bug_catalog::symptom_table()[i].symptom;
  }
  out.release = release_->text().trimmed().toStdString();
  out.alone = answer_of(*facts_[0]);
  out.restarted = answer_of(*facts_[1]);
  out.auth = answer_of(*facts_[2]);
  out.compacted = answer_of(*facts_[3]);
  return out;
}

// An invalid or partly typed release is ignored.
void SymptomsPage::look() {
  bug_catalog::SymptomAnswers known = symptom_answers();
  auto fitting = bug_catalog::suspects_of(known);
  error_label_->setText(fitting ? QString() : q(fitting.error().detail));
  error_label_->setVisible(!fitting);
  known.release.clear();
  if (!fitting) fitting = bug_catalog::suspects_of(known);
  for (KnownBugCard* card : known_bugs_) {
    card->setVisible(std::ranges::any_of(*fitting, [card](const bug_catalog::SuspectedBug& one) {
      return one.row->bug == card->bug();
    }));
  }
  const auto inherited =
      std::ranges::count(*fitting, true, &bug_catalog::SuspectedBug::is_inherited);
  const auto count = std::ssize(*fitting) - inherited;
  const QString matching = count == 0   ? phrase("No bug of this release matches")
                           : count == 1 ? phrase("One etcd bug matches")
                                        : phrase("%1 etcd bugs match").arg(count);
  headline_->setText(
      fitting->empty()
          ? phrase("No known bug matches. In a terminal, orrery fuzz searches for others.")
      : inherited == 0 ? matching
                       : phrase("%1; %2 more if the cluster ran an earlier release")
                             .arg(matching)
                             .arg(inherited));
}

std::vector<KnownBugCard*> SymptomsPage::known_bugs() const {
  std::vector<KnownBugCard*> out;
  std::ranges::copy_if(known_bugs_, std::back_inserter(out),
                       [](const KnownBugCard* card) { return !card->isHidden(); });
  return out;
}

// -- sizes

void SymptomsPage::fit() {
  ScrollPage::fit();
  row_->setDirection(fits_width(kTwoColumns) ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
  release_->setFont(theme_->font(Face::Body));
  release_->setFixedWidth(whole(*theme_, 120));
}

}  // namespace orrery::gui
