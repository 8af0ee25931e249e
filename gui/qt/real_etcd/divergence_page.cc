#include "gui/qt/real_etcd/divergence_page.h"

#include <QApplication>
#include <QClipboard>
#include <QGridLayout>
#include <QPainter>

#include "base/text.h"
#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/real_etcd/divergence_picture.h"

namespace orrery::gui {
namespace {

constexpr int kAdviceWidth = 360;
constexpr int kAdviceBesideFrom = 900;  // on a narrower page, the advice goes below

}  // namespace

DivergencePage::DivergencePage(Session* session, const Theme* theme, QWidget* parent)
    : QScrollArea(parent),
      theme_(theme),
      page_(new QWidget(this)),
      sides_(new_row(page_, 24, {32, 24, 24, 24})),
      logs_(new PicturePanel(
          session, theme,
          [this](const Session&, const Scene& scene) {
            return scene::draw_diverged(strips_, scene.metrics, scene.viewport_size);
          },
          page_)),
      headline_(new WrappedLabel(theme, Face::Sentence, Color::Text, page_)),
      why_(new WrappedLabel(theme, Face::Body, Color::Muted, page_)),
      differing_(new Label(theme, Face::BodyStrong, Color::Text, page_)),
      left_(new_column(nullptr, 12)),
      beside_(new QWidget(page_)),
      right_(new_column(beside_, 12)),
      cluster_(new Button(theme, Button::Kind::Primary, Icon::Play,
                          phrase("Simulate these members"), beside_)),
      copy_(new Button(theme, Button::Kind::Plain, Icon::Copy, phrase("Copy the commands"),
                       beside_)) {
  let_scroll(*this, page_);
  setAccessibleName(phrase("how the members have diverged"));
  lay_out();
  connect(cluster_, &QAbstractButton::clicked, this, &DivergencePage::cluster_requested);
  connect(copy_, &QAbstractButton::clicked, this,
          [this] { QApplication::clipboard()->setText(commands_); });
}

void DivergencePage::lay_out() {
  logs_->setAccessibleName(phrase("the members' logs, side by side"));
  add_all(left_, {logs_, headline_, why_, differing_});
  left_->addStretch(1);
  right_->addStretch(1);
  right_->addWidget(cluster_);
  right_->addWidget(copy_);
  sides_->addLayout(left_, 1);
  sides_->addWidget(beside_);
}

Label* DivergencePage::say(QVBoxLayout* column, Face face, Color color, const QString& text) {
  auto* label = new WrappedLabel(theme_, face, color, column->parentWidget(), text);
  label->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
  column->addWidget(label);
  return label;
}

void DivergencePage::show_account(const diagnose::Diagnosis& account) {
  strips_ = account.logs;
  headline_->setText(q(account.headline));
  why_->setText(account.findings.empty() ? QString() : q(account.findings.front().why));
  show_keys(account.keys);
  show_advice(account);
  const auto rows = static_cast<double>(strips_.members.size());
  logs_->setFixedHeight(whole(*theme_, 64 + 54 * rows));
  logs_->stale();
}

void DivergencePage::show_keys(const diagnose::KeyTable& keys) {
  delete keys_;
  keys_ = new QWidget(page_);
  auto* grid = new QGridLayout(keys_);
  grid->setContentsMargins(0, 0, 0, 0);
  grid->setHorizontalSpacing(24);
  grid->setVerticalSpacing(8);
  const auto put = [&](int row, int column, const std::string& text, Face face, Color color) {
    auto* label = new WrappedLabel(theme_, face, color, keys_, q(text));
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    grid->addWidget(label, row, column, Qt::AlignTop);
  };
  differing_->setVisible(keys.differing > 0);
  differing_->setText(phrase("Keys that differ: %1").arg(keys.differing));
  for (std::size_t i = 0; i < keys.members.size() && keys.differing > 0; ++i) {
    put(0, static_cast<int>(i) + 1, keys.members[i], Face::Label, Color::Muted);
  }
  for (std::size_t i = 0; i < keys.rows.size(); ++i) {
    const int row = static_cast<int>(i) + 1;
    put(row, 0, quoted(keys.rows[i].key), Face::Mono, Color::Text);
    for (std::size_t member = 0; member < keys.rows[i].cells.size(); ++member) {
      put(row, static_cast<int>(member) + 1, keys.rows[i].cells[member], Face::Body, Color::Text);
    }
  }
  left_->insertWidget(4, keys_);
}

void DivergencePage::show_advice(const diagnose::Diagnosis& account) {
  delete explanation_;
  explanation_ = new QWidget(beside_);
  auto* column = new_column(explanation_, 10);
  const diagnose::Advice& advice = account.advice;
  commands_.clear();
  for (const std::string& one : advice.commands) commands_ += q(one) + u'\n';
  if (!advice.what.empty()) {
    say(column, Face::LabelStrong, Color::Muted, phrase("What to do"));
    say(column, Face::Body, Color::Text, q(advice.what));
    say(column, Face::MonoSmall, Color::Text, commands_.trimmed());
    say(column, Face::Label, Color::Muted, phrase("Evidence: ") + q(advice.rests_on));
    say(column, Face::Label, Color::Muted, phrase("This advice is wrong if ") + q(advice.caveat));
    say(column, Face::Label, Color::Muted, phrase("To undo it: ") + q(advice.undo));
  }
  copy_->setVisible(!commands_.isEmpty());
  right_->insertWidget(0, explanation_);
}

QString DivergencePage::advice() const {
  QStringList out;
  for (const QLabel* one : explanation_->findChildren<QLabel*>()) out << one->text();
  return out.join(u'\n');
}

void DivergencePage::resizeEvent(QResizeEvent* event) {
  const bool fits = width() >= scaled(*theme_, kAdviceBesideFrom);
  sides_->setDirection(fits ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
  beside_->setFixedWidth(fits ? whole(*theme_, kAdviceWidth) : std::max(0, width() - 64));
  QScrollArea::resizeEvent(event);
}

void DivergencePage::paintEvent(QPaintEvent* event) {
  QPainter(viewport()).fillRect(viewport()->rect(), theme_->color(Color::Card));
  QScrollArea::paintEvent(event);
}

}  // namespace orrery::gui
