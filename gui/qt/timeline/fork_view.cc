#include "gui/qt/timeline/fork_view.h"

#include <algorithm>
#include <utility>

#include <QStringList>

#include "gui/qt/controls/flow_layout.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/refresh_coalescer.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

constexpr double kTintCorner = 8;
// Of a change in a store.
constexpr Ground kThere{Color::Card, Color::Frame, kTintCorner};
constexpr Ground kMissing{Color::Card, Color::Bad, kTintCorner, Qt::DashLine};

Color ground_of_line(const ForkLine& line, bool is_first) {
  if (is_first) return Color::ChangedTint;
  if (line.tone == narration::Tone::Safe) return Color::AddedTint;
  return line.tone == narration::Tone::Lost ? Color::RemovedTint : Color::Card;
}

}  // namespace

ForkView::ForkView(Session* session, const Theme* theme, QWidget* parent)
    : BackgroundWidget(theme, {Color::Page}, parent),
      session_(session),
      back_(new Button(theme, Button::Kind::Plain, Icon::Back, phrase("Cluster"), this)),
      title_(new Label(theme, Face::Name, Color::Text, this)),
      go_(new Button(theme, Button::Kind::Plain, Icon::None, {}, this)),
      sides_(new_row(nullptr, 16)),
      refresher_(
          new RefreshCoalescer(this, session, {&Session::history_changed}, [this] { refresh(); })) {
  setFocusPolicy(Qt::StrongFocus);
  setAccessibleName(phrase("two branches"));
  auto* column = new_column(this, 12, {32, 12, 32, 12});
  auto* head = new_row(nullptr, 16);
  head->addWidget(back_);
  head->addWidget(title_, 1);
  head->addWidget(go_);
  column->addLayout(head);
  column->addLayout(sides_, 1);
  connect(back_, &QAbstractButton::clicked, this, &ForkView::left);
  connect(go_, &QAbstractButton::clicked, this,
          [this] { session_->execute(u"switch "_s + other_); });
}

void ForkView::show_branch(const QString& other) {
  other_ = other;
  own_.clear();
  refresher_->mark();
}

void ForkView::refresh() {
  const sim::Timeline& timeline = session_->timeline();
  const QString own = q(branch_of(timeline).name);
  // After a switch to the other branch, compare it with the one that was left.
  if (own == other_ && !own_.isEmpty()) std::swap(own_, other_);
  own_ = own;
  const auto is_other = [&](const sim::Branch& one) { return q(one.name) == other_; };
  if (own_ == other_ || std::ranges::none_of(timeline.branches(), is_other)) return Q_EMIT left();
  discard_all(cards_);
  const BranchComparison fork = fork_between(timeline, other_.toStdString());
  title_->setText(phrase("They diverge after step %1").arg(fork.shared));
  go_->set_words(Icon::None, phrase("Go to %1").arg(other_));
  cards_ = {make_side(phrase("%1 (current branch)").arg(own_), fork.own),
            make_side(other_, fork.other)};
  if (fork.member != 0) {
    cards_[0]->layout()->addWidget(make_store(fork.member, fork.own_store, cards_[0]));
    cards_[1]->layout()->addWidget(make_store(fork.member, fork.other_store, cards_[1]));
  }
  for (QWidget* one : cards_) {
    sides_->addWidget(one, 1);
    one->show();
  }
}

QWidget* ForkView::make_side(const QString& title, const std::vector<ForkLine>& lines) {
  auto* side = new BackgroundWidget(theme_, {Color::Card, Color::Line, kTintCorner}, this);
  auto* column = new_column(side, 4, {8, 16, 8, 8});
  auto* head = new Label(theme_, Face::BodyStrong, Color::Text, side, title);
  head->setContentsMargins(16, 0, 16, 4);
  column->addWidget(head);
  for (const ForkLine& line : lines) {
    column->addWidget(make_line(line, &line == &lines.front(), side));
  }
  if (lines.empty()) {
    auto* nothing = new WrappedLabel(theme_, Face::Body, Color::Muted, side,
                                     phrase("No notable event has happened here yet."));
    nothing->setContentsMargins(16, 0, 16, 0);
    column->addWidget(nothing);
  }
  column->addStretch();
  return side;
}

QWidget* ForkView::make_line(const ForkLine& line, bool is_first, QWidget* side) {
  auto* row = new BackgroundWidget(
      theme_, {ground_of_line(line, is_first), Color::None, kTintCorner}, side);
  auto* parts = new_row(row, 12, {16, 8, 12, 8});
  auto* place = new Label(theme_, Face::Label, Color::Muted, row, q(line.position));
  auto* words = new WrappedLabel(theme_, is_first ? Face::BodyStrong : Face::Body, Color::Text, row,
                                 q(line.words));
  parts->addWidget(place, 0, Qt::AlignTop);
  parts->addWidget(words, 1);
  if (is_first) {
    auto* sign = new Label(theme_, Face::LabelStrong, Color::Muted, row, phrase("diverges"));
    parts->addWidget(sign, 0, Qt::AlignTop);
  }
  return row;
}

// Shows the member's backend file at the end of this branch, compared with the other branch.
QWidget* ForkView::make_store(std::uint32_t member, const std::vector<ForkChange>& changes,
                              QWidget* side) {
  auto* place = new QWidget(side);
  auto* column = new_column(place, 6, {16, 8, 16, 8});
  auto* head = new WrappedLabel(
      theme_, Face::Label, Color::Muted, place,
      phrase("The newest revisions in n%1's store at the end of the branch").arg(member));
  column->addWidget(head);
  auto* row = new Flow(nullptr, 8, 8);
  for (const ForkChange& change : changes) {
    const Color color = change.is_there ? Color::Text : Color::Bad;
    auto* cell = new BackgroundWidget(theme_, change.is_there ? kThere : kMissing, place);
    auto* words = new_column(cell, 0, {12, 4, 12, 4});
    auto* number = new Label(theme_, Face::LabelStrong, color, cell, q(change.revision));
    auto* what = new Label(theme_, Face::Label, change.is_there ? Color::Muted : Color::Bad, cell,
                           change.is_there ? q(change.words) : phrase("not there"));
    words->addWidget(number, 0, Qt::AlignHCenter);
    words->addWidget(what, 0, Qt::AlignHCenter);
    row->addWidget(cell);
  }
  column->addLayout(row);
  return place;
}

QString ForkView::text() const {
  QStringList out{title_->text()};
  for (const QWidget* side : cards_) {
    for (const QLabel* one : side->findChildren<QLabel*>()) out << one->text();
  }
  return out.join(u'\n');
}

}  // namespace orrery::gui
