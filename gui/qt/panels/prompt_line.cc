#include "gui/qt/panels/prompt_line.h"

#include <algorithm>
#include <utility>

#include <QKeyEvent>

#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

// units: pixels at 100 %
constexpr double kPromptCardWidth = 460;
constexpr double kPromptCardRow = 24;
constexpr double kPromptCardMargin = 5;

constexpr int kPromptMessageFlags = static_cast<int>(Qt::TextWordWrap) | Qt::AlignVCenter;

}  // namespace

PromptCard::PromptCard(const Theme* theme, QLineEdit* line, QWidget* parent,
                       std::function<void(int row)> take)
    : BackgroundWidget(theme, {Color::Card, Color::Wire, 8}, parent),
      line_(line),
      take_(std::move(take)) {
  hide();
}

void PromptCard::show_suggestions(Suggestions suggestions) {
  show_message(q(suggestions.usage), Color::Muted);
  suggestions_ = std::move(suggestions);
  if (rows().empty()) return;
  setAccessibleName(phrase("Tab completes: %1").arg(q(rows().front().line)));
  place();
  show();
}

void PromptCard::show_message(const QString& message, Color color) {
  suggestions_ = {};
  chosen_.reset();
  message_ = message;
  message_color_ = color;
  setAccessibleName(message);
  place();
  setVisible(!message.isEmpty());
}

void PromptCard::move_choice(int by) {
  const auto count = static_cast<int>(rows().size());
  chosen_ = (chosen_.value_or(0) + by + count) % count;
  update();
}

void PromptCard::place() {
  QPoint corner = line_->parentWidget()->mapTo(parentWidget(), QPoint());
  const int margin = whole(*theme_, kPromptCardMargin);
  // Above the last row of Scenario are its buttons, so a message stands beside that row.
  const QRect own(corner, line_->parentWidget()->size());
  const int widest = whole(*theme_, kPromptCardWidth);
  const bool is_beside = rows().empty() && parentWidget()->width() - own.right() > widest / 2;
  if (is_beside) corner = own.bottomRight() + QPoint(margin, 0);
  const int wide = std::min(widest, parentWidget()->width() - corner.x());
  int high = whole(*theme_, kPromptCardRow) * static_cast<int>(rows().size());
  if (rows().empty()) {
    const QRect room(0, 0, wide - 4 * margin, 0);
    high = margin + QFontMetrics(theme_->font(Face::Dense))
                        .boundingRect(room, kPromptMessageFlags, message_)
                        .height();
  }
  high = std::min(high + 2 * margin, corner.y());
  setGeometry(corner.x(), corner.y() - high, wide, high);
  raise();
  update();
}

QRect PromptCard::row_area(int row) const {
  const int margin = whole(*theme_, kPromptCardMargin);
  const int high = whole(*theme_, kPromptCardRow);
  return {margin, margin + row * high, width() - 2 * margin, high};
}

void PromptCard::paint_row(QPainter& painter, int row) const {
  const Suggestion& one = rows()[static_cast<std::size_t>(row)];
  const int margin = whole(*theme_, kPromptCardMargin);
  QRect area = row_area(row);
  if (row == chosen_.value_or(0)) paint_box(painter, area, 4, theme_->color(Color::SelectedTint));
  area.adjust(margin, 0, -margin, 0);
  painter.setFont(theme_->font(Face::MonoDense));
  painter.setPen(theme_->color(Color::Text));
  const int room = one.meaning.empty() ? area.width() : area.width() * 3 / 5;
  const QString line = painter.fontMetrics().elidedText(q(one.line), Qt::ElideLeft, room);
  painter.drawText(area, Qt::AlignVCenter, line);
  area.adjust(painter.fontMetrics().horizontalAdvance(line) + 2 * margin, 0, 0, 0);
  painter.setFont(theme_->font(Face::Dense));
  painter.setPen(theme_->color(Color::Muted));
  painter.drawText(area, Qt::AlignVCenter | Qt::AlignRight,
                   painter.fontMetrics().elidedText(q(one.meaning), Qt::ElideRight, area.width()));
}

void PromptCard::paintEvent(QPaintEvent* event) {
  BackgroundWidget::paintEvent(event);
  QPainter painter(this);
  for (int row = 0; std::cmp_less(row, rows().size()); ++row) paint_row(painter, row);
  const int margin = whole(*theme_, kPromptCardMargin);
  painter.setFont(theme_->font(Face::Dense));
  painter.setPen(theme_->color(message_color_));
  painter.drawText(rect().adjusted(2 * margin, 0, -2 * margin, 0), kPromptMessageFlags, message_);
}

void PromptCard::mousePressEvent(QMouseEvent* event) {
  for (int row = 0; std::cmp_less(row, rows().size()); ++row) {
    if (row_area(row).contains(event->position().toPoint())) return take_(row);
  }
  hide();
}

PromptLine::PromptLine(Session* session, const Theme* theme, QWidget* ground, QWidget* parent)
    : QLineEdit(parent),
      session_(session),
      card_(new PromptCard(theme, this, ground, [this](int row) { take(row); })) {
  setAccessibleName(phrase("command line"));
  connect(this, &QLineEdit::textEdited, this, &PromptLine::suggest);
  connect(this, &QLineEdit::returnPressed, this, [this] {
    if (card_->has_rows() && card_->chosen()) return take(*card_->chosen());
    const QString line = text();
    clear();
    card_->hide();
    recalled_ = -1;
    if (!line.trimmed().isEmpty()) Q_EMIT entered(line);
  });
}

bool PromptLine::event(QEvent* event) {
  if (event->type() == QEvent::FocusOut && card_ != nullptr) card_->hide();
  const bool is_tab =
      event->type() == QEvent::KeyPress && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Tab;
  if (!is_tab || text().isEmpty()) return QLineEdit::event(event);
  if (!card_->has_rows()) suggest();
  if (card_->has_rows()) take(card_->chosen().value_or(0));
  return true;
}

// During a command, the run has no names to offer.
void PromptLine::suggest() {
  if (session_->is_busy()) return card_->hide();
  card_->show_suggestions(
      suggestions_for(text().left(cursorPosition()).toStdString(), session_->names()));
}

void PromptLine::take(int row) {
  const QString taken = q(card_->rows()[static_cast<std::size_t>(row)].line);
  setText(taken + text().mid(cursorPosition()));
  setCursorPosition(static_cast<int>(taken.size()));
  suggest();
}

void PromptLine::recall(int by) {
  const QStringList& typed = session_->typed();
  if (typed.isEmpty()) return;
  const qsizetype from = recalled_ < 0 ? typed.size() : recalled_;
  recalled_ = std::clamp<qsizetype>(from + by, 0, typed.size());
  if (recalled_ == typed.size()) recalled_ = -1;
  setText(recalled_ < 0 ? QString() : typed[recalled_]);
  card_->hide();
}

void PromptLine::keyPressEvent(QKeyEvent* event) {
  if (event->key() == Qt::Key_Up || event->key() == Qt::Key_Down) {
    const int by = event->key() == Qt::Key_Up ? -1 : 1;
    return card_->has_rows() ? card_->move_choice(by) : recall(by);
  }
  QLineEdit::keyPressEvent(event);
  // QLineEdit passes Enter on to its parents, where it would count as a second key after the command.
  if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) event->accept();
}

}  // namespace orrery::gui
