#include "gui/qt/pages/result_page.h"

#include <algorithm>

#include <QPainter>

#include "gui/qt/controls/code_label.h"
#include "gui/qt/controls/flow_layout.h"
#include "gui/qt/controls/paint_helpers.h"
#include "gui/qt/controls/save_dialog.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/pages/result_text.h"
#include "gui/qt/paint/icons.h"
#include "gui/qt/paint/qt_strings.h"
#include "platform/files.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

constexpr int kSignWidth = 60;
// The labs in which students write a Raft program.
constexpr int kFirstProgramLab = 21;
constexpr int kLastProgramLab = 28;

// The window has no editor, so a lab's code is in a file that only the student can name.
QString where_record_was_saved(const OpenLab& lab, const QString& file) {
  const bool has_program = lab.number >= kFirstProgramLab && lab.number <= kLastProgramLab;
  const QString code = has_program ? u"DIRECTORY"_s : files_to_write(q(lab.source)).value(0);
  if (code.isEmpty()) return phrase("Your work was saved in %1. Submit that file.").arg(file);
  const QString command =
      u"orrery lab %1 --hand-in lab%1.zip --code %2"_s.arg(QString::number(lab.number), code);
  return phrase(
             "Your answers were saved in %1. To write the file to submit, with your code too, run: "
             "%2")
      .arg(file, command);
}

// Shows the fraction of the points earned.
class PointsBar : public QWidget {
 public:
  PointsBar(const Theme* theme, const course::Grade* grade, QWidget* parent)
      : QWidget(parent), theme_(theme), grade_(grade) {
    setFixedHeight(10);
  }

 protected:
  void paintEvent(QPaintEvent*) override {
    QPainter painter(this);
    paint_box(painter, QRectF(rect()), 5, theme_->color(Color::Line));
    if (grade_->points() == 0) return;
    const double share =
        static_cast<double>(grade_->points()) / static_cast<double>(grade_->max_points());
    paint_box(painter, QRectF(0, 0, std::max(10.0, width() * share), height()), 5,
              theme_->color(Color::Good));
  }

 private:
  const Theme* theme_;
  const course::Grade* grade_;
};

}  // namespace

// -- PartResult

PartResult::PartResult(const Theme* theme, std::size_t part, const course::PartGrade& grade,
                       QWidget* parent)
    : BackgroundWidget(theme, kBoard, parent),
      is_whole_(grade.points == grade.max_points),
      name_(new WrappedLabel(theme, Face::Name, Color::Text, this)),
      points_(new Label(theme, Face::Name, Color::Text, this)) {
  auto* column = new_column(this, 6, {kSignWidth, 16, 24, 16});
  auto* row = new QHBoxLayout;
  name_->setText(grade.name.empty() ? phrase("Part %1").arg(part + 1)
                                    : with_capital(q(grade.name)));
  points_->setText(phrase("%1 of %2").arg(grade.points).arg(grade.max_points));
  row->addWidget(name_, 1);
  row->addWidget(points_, 0, Qt::AlignTop);
  column->addLayout(row);
  const QString begin =
      grade.points == 0 ? phrase("Begin this part") : phrase("Begin this part again");
  for (const course::LostPoint& lost : grade.lost) add_reason(part, lost, begin, column);
}

void PartResult::add_reason(std::size_t part, const course::LostPoint& lost, const QString& begin,
                            QVBoxLayout* column) {
  auto* why = new MarkedLabel(theme_, Face::Body, Color::Muted, this);
  why->say(q(lost.why));
  why->setTextInteractionFlags(Qt::TextSelectableByMouse);
  column->addWidget(why);
  reasons_ << why->source_text();
  auto* way = new Button(theme_, Button::Kind::Link, Icon::Play,
                         lost.step == 0 ? begin : phrase("Show me step %1").arg(lost.step), this);
  connect(way, &QAbstractButton::clicked, this,
          [this, part, step = lost.step] { Q_EMIT step_requested(part, step); });
  column->addWidget(way, 0, Qt::AlignLeft);
  ways_.push_back(way);
}

void PartResult::show_as_final() {
  if (is_whole_) return;
  for (Button* way : ways_) way->hide();
  layout()->addWidget(new WrappedLabel(theme_, Face::Label, Color::Muted, this,
                                       phrase("Only the first answer to a question counts.")));
}

void PartResult::paintEvent(QPaintEvent* event) {
  BackgroundWidget::paintEvent(event);
  QPainter painter(this);
  const QPointF centre(32, 16 + name_->fontMetrics().height() / 2.0);
  paint_circle(painter, centre, 11, is_whole_ ? QBrush(theme_->color(Color::Good)) : QBrush(),
               is_whole_ ? QPen(Qt::NoPen) : QPen(theme_->color(Color::Bad), 2));
  paint_icon(painter, is_whole_ ? Icon::Check : Icon::Minus, square_at(centre, 13),
             theme_->color(is_whole_ ? Color::Card : Color::Bad), 2);
}

// -- ResultPage

ResultPage::ResultPage(Session* session, const Theme* theme, QWidget* parent)
    : ScrollPage(theme, {.widest = 960, .top = 28, .bottom = 28}, parent),
      session_(session),
      lab_(new Label(theme, Face::BodyStrong, Color::Muted, page_)),
      headline_(new WrappedLabel(theme, Face::Headline, Color::Text, page_)),
      bar_(new PointsBar(theme, &grade_, page_)),
      cards_(new_column(nullptr, 12)),
      again_(new Button(theme, Button::Kind::Primary, Icon::Restart,
                        phrase("Retry the unfinished parts"), page_)),
      next_(new Button(theme, Button::Kind::Plain, Icon::Play, {}, page_)),
      save_(new Button(theme, Button::Kind::Plain, Icon::Copy, phrase("Save as a page\u2026"),
                       page_)),
      note_(new WrappedLabel(theme, Face::Label, Color::Muted, page_)) {
  setFocusPolicy(Qt::StrongFocus);
  setAccessibleName(phrase("your points"));
  lay_out();
  connect(again_, &QAbstractButton::clicked, this, [this] {
    if (const auto open = missing(); !open.empty()) open_at(open.front(), 0);
  });
  connect(next_, &QAbstractButton::clicked, this, [this] {
    if (const auto lab = lab_after(session_->lab())) Q_EMIT lab_requested(q(lab->source));
  });
  connect(save_, &QAbstractButton::clicked, this, [this] {
    ask_where_to_save(
        this,
        {phrase("Save as a page"), session_->lab().title + u".html"_s, phrase("Pages (*.html)")},
        [this](const QString& file) { save_to(file); });
  });
}

void ResultPage::lay_out() {
  column_->setSpacing(8);
  column_->addWidget(lab_);
  column_->addWidget(headline_);
  column_->addSpacing(4);
  column_->addWidget(bar_);
  column_->addSpacing(16);
  column_->addLayout(cards_);
  column_->addSpacing(16);
  auto* foot = new Flow(nullptr, 16, 8);
  auto* back =
      new Button(theme_, Button::Kind::Plain, Icon::Back, phrase("Back to the lab"), page_);
  connect(back, &QAbstractButton::clicked, this, &ResultPage::cluster_requested);
  auto* hand_in =
      new Button(theme_, Button::Kind::Plain, Icon::Copy, phrase("Save your record\u2026"), page_);
  hand_in->setToolTip(phrase("Writes the file to hand in, with all your work on this lab."));
  connect(hand_in, &QAbstractButton::clicked, this, [this] {
    ask_where_to_save(this,
                      {phrase("Save your record"), session_->lab().title + u".json"_s,
                       phrase("Lab records (*.json)")},
                      [this](const QString& file) {
                        const auto written = session_->lab_player().hand_in(file.toStdString());
                        note_->setText(written ? where_record_was_saved(session_->lab(), file)
                                               : q(written.error().detail));
                      });
  });
  add_all(foot, {again_, next_, hand_in, save_, back});
  column_->addLayout(foot);
  column_->addWidget(note_);
  column_->addStretch();
  fit();
}

void ResultPage::look() {
  const OpenLab& lab = session_->lab();
  lab_->setText(lab.is_open() ? lab_text(lab) : QString());
  headline_->setText(phrase("Grading your work"));
  discard_all(parts_);
  const auto grade = session_->lab_player().grade_lab();
  show_grade(grade.value_or(course::Grade()));
  if (!grade) headline_->setText(q(grade.error().detail));
  show_code(lab);
  // The code is graded separately, and a full bar would say that the lab is complete.
  bar_->setVisible(code_.empty());
  if (grade && !code_.empty())
    headline_->setText(phrase("%1 before the programming task").arg(headline_->text()));
}

// A file's grade is kept as long as the lab is open.
void ResultPage::show_code(const OpenLab& lab) {
  if (shown_lab_ != lab.title) {
    discard_all(code_);
    shown_lab_ = lab.title;
    const QString folder = q(lab.source);
    for (const QString& name : files_to_write(folder)) {
      code_.push_back(new CodeCard(theme_, folder, name, page_));
      connect(code_.back(), &CodeCard::replay_requested, this, &ResultPage::run_requested);
    }
  }
  for (CodeCard* one : code_) cards_->addWidget(one);  // below the parts
}

void ResultPage::show_grade(const course::Grade& grade) {
  grade_ = grade;
  const std::vector<std::size_t> winnable = missing();
  headline_->setText(points_text(grade.points(), grade.max_points()));
  for (std::size_t i = 0; i < grade.parts.size(); ++i) {
    auto* one = new PartResult(theme_, i, grade.parts[i], page_);
    connect(one, &PartResult::step_requested, this, &ResultPage::open_at);
    if (!std::ranges::binary_search(winnable, i)) one->show_as_final();
    cards_->addWidget(one);
    parts_.push_back(one);
  }
  again_->setVisible(!winnable.empty());
  next_->set_kind(winnable.empty() ? Button::Kind::Primary : Button::Kind::Plain);
  show_next();
  save_->setVisible(grade.max_points() > 0);
  note_->setText(
      phrase("Grading is deterministic: orrery grade gives the same points in a terminal."));
  note_->setVisible(grade.max_points() > 0);
  bar_->update();
}

// What is there already is passed over.
void ResultPage::open_at(std::size_t part, std::size_t step) {
  const bool done = step == 0 ? session_->lab_player().begin_part(part, missing())
                              : session_->lab_player().look_back(part, step);
  if (done) Q_EMIT cluster_requested();
}

std::vector<std::size_t> ResultPage::missing() const {
  if (grade_.points() == grade_.max_points()) return {};
  return session_->lab_player().parts_worth_retrying();
}

void ResultPage::show_next() {
  const auto lab = session_->lab().is_open() ? lab_after(session_->lab()) : std::nullopt;
  next_->setVisible(lab.has_value());
  if (lab) next_->set_label(Icon::Play, phrase("Next: %1").arg(lab_text(*lab)));
}

bool ResultPage::save_to(const QString& file) {
  const QString page = result_as_page(session_->lab(), grade_);
  const auto written = write_chosen(file, page.toStdString());
  note_->setText(written ? phrase("The results were saved in %1.").arg(file)
                         : q(written.error().detail));
  return written.has_value();
}

}  // namespace orrery::gui
