#include "gui/qt/reports/divergence_page.h"

#include <QApplication>
#include <QClipboard>
#include <QGridLayout>
#include <QPainter>

#include "base/text.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/timeline/divergence_picture.h"
#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"

namespace orrery::gui {
namespace {

constexpr int kAdviceWidth = 360;
constexpr int kAdviceBesideFrom = 900;  // where the page is narrower it stands below

}  // namespace

PartedPage::PartedPage(Session* session, const Theme* theme, QWidget* parent)
    : QScrollArea(parent),
      theme_(theme),
      page_(new QWidget(this)),
      sides_(new_row(page_, 24, {32, 24, 24, 24})),
      logs_(new PicturePanel(
          session, theme,
          [this](const Session&, const Scene& scene) {
            return pictures::draw_parted(strips_, scene.metrics, scene.room);
          },
          PicturePanel::Follow::Nothing, page_)),
      headline_(new WrappedLabel(theme, Face::Sentence, Ink::Text, page_)),
      why_(new WrappedLabel(theme, Face::Body, Ink::Muted, page_)),
      differing_(new Label(theme, Face::BodyStrong, Ink::Text, page_)),
      left_(new_column(nullptr, 12)),
      beside_(new QWidget(page_)),
      right_(new_column(beside_, 12)),
      cluster_(new Button(theme, Button::Kind::Primary, Icon::Play, phrase("Let them run on here"),
                          beside_)),
      copy_(new Button(theme, Button::Kind::Plain, Icon::Copy, phrase("Copy the commands"),
                       beside_)) {
  let_scroll(*this, page_);
  setAccessibleName(phrase("how the members have parted"));
  lay_out();
  connect(cluster_, &QAbstractButton::clicked, this, &PartedPage::cluster_wanted);
  connect(copy_, &QAbstractButton::clicked, this,
          [this] { QApplication::clipboard()->setText(commands_); });
}

void PartedPage::lay_out() {
  logs_->setAccessibleName(phrase("the members' logs, side by side"));
  add_all(left_, {logs_, headline_, why_, differing_});
  left_->addStretch(1);
  right_->addStretch(1);
  right_->addWidget(cluster_);
  right_->addWidget(copy_);
  sides_->addLayout(left_, 1);
  sides_->addWidget(beside_);
}

Label* PartedPage::say(QVBoxLayout* column, Face face, Ink ink, const QString& words) {
  auto* label = new WrappedLabel(theme_, face, ink, column->parentWidget(), words);
  label->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
  column->addWidget(label);
  return label;
}

void PartedPage::show_account(const datadir::Account& account) {
  strips_ = account.logs;
  headline_->setText(q(account.headline));
  why_->setText(account.findings.empty() ? QString() : q(account.findings.front().why));
  show_keys(account.keys);
  show_advice(account);
  const auto rows = static_cast<double>(strips_.members.size());
  logs_->setFixedHeight(whole(*theme_, 64 + 54 * rows));
  logs_->stale();
}

void PartedPage::show_keys(const datadir::KeyTable& keys) {
  delete keys_;
  keys_ = new QWidget(page_);
  auto* grid = new QGridLayout(keys_);
  grid->setContentsMargins(0, 0, 0, 0);
  grid->setHorizontalSpacing(24);
  grid->setVerticalSpacing(8);
  const auto put = [&](int row, int column, const std::string& words, Face face, Ink ink) {
    auto* label = new WrappedLabel(theme_, face, ink, keys_, q(words));
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    grid->addWidget(label, row, column, Qt::AlignTop);
  };
  differing_->setVisible(keys.differing > 0);
  differing_->setText(phrase("Keys that differ: %1").arg(keys.differing));
  for (std::size_t i = 0; i < keys.members.size() && keys.differing > 0; ++i) {
    put(0, static_cast<int>(i) + 1, keys.members[i], Face::Label, Ink::Muted);
  }
  for (std::size_t i = 0; i < keys.rows.size(); ++i) {
    const int row = static_cast<int>(i) + 1;
    put(row, 0, quoted(keys.rows[i].key), Face::Mono, Ink::Text);
    for (std::size_t member = 0; member < keys.rows[i].cells.size(); ++member) {
      put(row, static_cast<int>(member) + 1, keys.rows[i].cells[member], Face::Body, Ink::Text);
    }
  }
  left_->insertWidget(4, keys_);
}

void PartedPage::show_advice(const datadir::Account& account) {
  delete told_;
  told_ = new QWidget(beside_);
  auto* column = new_column(told_, 10);
  const datadir::Advice& advice = account.advice;
  commands_.clear();
  for (const std::string& one : advice.commands) commands_ += q(one) + u'\n';
  if (!advice.what.empty()) {
    say(column, Face::LabelStrong, Ink::Muted, phrase("What to do"));
    say(column, Face::Body, Ink::Text, q(advice.what));
    say(column, Face::MonoSmall, Ink::Text, commands_.trimmed());
    say(column, Face::Label, Ink::Muted, phrase("This rests on: ") + q(advice.rests_on));
    say(column, Face::Label, Ink::Muted, phrase("It would be wrong if ") + q(advice.wrong_if));
    say(column, Face::Label, Ink::Muted, phrase("To undo it: ") + q(advice.undo));
  }
  copy_->setVisible(!commands_.isEmpty());
  right_->insertWidget(0, told_);
}

QString PartedPage::advice() const {
  QStringList out;
  for (const QLabel* one : told_->findChildren<QLabel*>()) out << one->text();
  return out.join(u'\n');
}

void PartedPage::resizeEvent(QResizeEvent* event) {
  const bool fits = width() >= scaled(*theme_, kAdviceBesideFrom);
  sides_->setDirection(fits ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
  beside_->setFixedWidth(fits ? whole(*theme_, kAdviceWidth) : std::max(0, width() - 64));
  QScrollArea::resizeEvent(event);
}

void PartedPage::paintEvent(QPaintEvent* event) {
  QPainter(viewport()).fillRect(viewport()->rect(), theme_->color(Ink::Card));
  QScrollArea::paintEvent(event);
}

}  // namespace orrery::gui
