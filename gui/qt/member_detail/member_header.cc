#include "gui/qt/member_detail/member_header.h"

#include <algorithm>

#include <QFontMetrics>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/refresh_coalescer.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kHeadSide = 32;
constexpr int kSpace = 12;

}  // namespace

MemberHead::MemberHead(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      row_(new_row(this, kSpace, {kHeadSide, 12, kHeadSide, 10})),
      back_(new Button(theme, Button::Kind::Plain, Icon::Back, phrase("Cluster"), this)),
      title_(new Label(theme, Face::Name, Color::Text, this)),
      inside_(new Label(theme, Face::Body, Color::Muted, this, phrase("inside"))) {
  row_->addWidget(back_);
  row_->addSpacing(8);
  row_->addWidget(title_);
  row_->addStretch();
  row_->addWidget(inside_);
  connect(back_, &QAbstractButton::clicked, this, &MemberHead::left);
  new RefreshCoalescer(this, session_, {&Session::cursor_moved, &Session::selection_changed},
                       [this] { refresh(); });
  refresh();
  on_events(this, {QEvent::Resize}, [this] { fit(); });
}

void MemberHead::show_title(const QString& title, bool of_one) {
  words_ = title;
  of_one_ = of_one;
  fit();
}

void MemberHead::add(QWidget* control) {
  control_ = control;
  row_->insertStretch(3);
  row_->insertWidget(4, control);
}

void MemberHead::refresh() {
  const auto count = static_cast<int>(session_->world().member_count());
  if (members_ == nullptr || members_->count() != count) {
    if (members_ != nullptr) members_->deleteLater();
    QStringList names;
    for (int no = 1; no <= count; ++no) names << u"n%1"_s.arg(no);
    members_ = new Switch(theme_, names, this);
    row_->addWidget(members_);
    connect(members_, &Switch::changed, this, [this](int part) {
      session_->select({.kind = Ref::Kind::Member, .member = static_cast<std::uint32_t>(part + 1)});
    });
  }
  members_->choose(static_cast<int>(session_->shown_member()) - 1);
  fit();
}

int MemberHead::wanted_width() const {
  int out = 2 * kHeadSide + 8;
  for (const QWidget* one :
       std::initializer_list<QWidget*>{back_, title_, inside_, members_, control_}) {
    if (one != nullptr && !one->isHidden()) out += one->sizeHint().width() + kSpace;
  }
  return out;
}

void MemberHead::fit() {
  title_->setText(words_);
  title_->setToolTip({});
  members_->setVisible(of_one_);
  inside_->setVisible(of_one_);
  back_->set_bare(false);
  if (wanted_width() > width()) inside_->hide();
  if (wanted_width() > width()) back_->set_bare(true);
  back_->setToolTip(phrase("Back to the cluster (Escape)"));
  const int over = wanted_width() - width();
  if (over <= 0) return;
  const int room = std::max(0, title_->sizeHint().width() - over);
  title_->setText(title_->fontMetrics().elidedText(words_, Qt::ElideRight, room));
  title_->setToolTip(words_);
}

}  // namespace orrery::gui
