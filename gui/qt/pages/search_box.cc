#include "gui/qt/pages/search_box.h"

#include <algorithm>

#include <QKeyEvent>
#include <QPainter>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/surface.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/icons.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

constexpr std::size_t kShownAtOnce = 10;

const QString kKey = QStringLiteral("Ctrl+F");

}  // namespace

SearchBox::SearchBox(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      line_(new QLineEdit(this)),
      list_(new QListWidget(this)) {
  line_->setFrame(false);
  line_->setPlaceholderText(phrase("Find a key, an entry, a step"));
  line_->setAccessibleName(phrase("find"));
  line_->installEventFilter(this);
  list_->setAccessibleName(phrase("what was found"));
  list_->setFocusPolicy(Qt::NoFocus);
  list_->hide();
  setCursor(Qt::IBeamCursor);
  setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
  connect(line_, &QLineEdit::textEdited, this, &SearchBox::look);
  connect(list_, &QListWidget::itemClicked, this, [this] { take(list_->currentRow()); });
  restyle();
  on_events(this, {QEvent::PaletteChange, QEvent::FontChange}, [this] { restyle(); });
}

void SearchBox::restyle() {
  QPalette colors = theme_->palette();
  colors.setColor(QPalette::Base, theme_->color(Color::Page));
  line_->setPalette(colors);
  line_->setFont(theme_->font(Face::Body));
  list_->setFont(theme_->font(Face::Body));
  updateGeometry();
}

QSize SearchBox::sizeHint() const {
  return {least_width(), whole(*theme_, 36)};
}

int SearchBox::least_width() const {
  return whole(*theme_, bare_ ? 44 : 240);
}

void SearchBox::set_bare(bool bare) {
  bare_ = bare;
  line_->setVisible(!bare);
  setMaximumWidth(bare ? least_width() : QWIDGETSIZE_MAX);
  updateGeometry();
}

void SearchBox::begin() {
  if (bare_) Q_EMIT wants_room(true);
  line_->show();
  setMaximumWidth(QWIDGETSIZE_MAX);
  line_->setFocus(Qt::ShortcutFocusReason);
  line_->selectAll();
  look();
}

void SearchBox::look() {
  list_->clear();
  found_.clear();
  const QString wanted = line_->text().trimmed();
  if (!wanted.isEmpty()) {
    found_ = find_things(session_->world(), session_->shown_member(), wanted.toStdString(),
                         kShownAtOnce);
  }
  offer_step(wanted);
  for (const Found& one : found_) list_->addItem(q(one.words));
  if (found_.empty() && !wanted.isEmpty()) {
    list_->addItem(phrase("Nothing here is called so"));
    list_->item(0)->setFlags(Qt::NoItemFlags);
  }
  list_->setCurrentRow(found_.empty() ? -1 : 0);
  // It hangs over whatever lies below.
  if (list_->parentWidget() != window()) list_->setParent(window());
  const int rows = std::max(1, list_->count());
  const QPoint below = mapTo(window(), QPoint(0, height() + 2));
  list_->setGeometry(below.x(), below.y(), width(), rows * list_->sizeHintForRow(0) + 6);
  list_->setVisible(!wanted.isEmpty());
  list_->raise();
}

// "step 1234", or the number alone.
void SearchBox::offer_step(const QString& wanted) {
  const QString digits = wanted.section(u' ', -1);
  bool is_number = false;
  const std::size_t step = digits.toULongLong(&is_number);
  const QString name = phrase("step ") + digits;
  if (!is_number || step > session_->steps().marks().size()) return;
  if (!name.contains(wanted, Qt::CaseInsensitive)) return;
  if (found_.size() == kShownAtOnce) found_.pop_back();
  found_.push_back({"go to " + name.toStdString(), {.kind = Ref::Kind::Step, .number = step}});
}

void SearchBox::take(int row) {
  if (row < 0 || row >= static_cast<int>(found_.size())) return;
  const Ref ref = found_[static_cast<std::size_t>(row)].ref;
  fold();
  if (ref.kind == Ref::Kind::Step) {
    session_->jump(ref.number);
  } else {
    session_->select(ref);
  }
  Q_EMIT chosen();
}

void SearchBox::fold() {
  list_->hide();
  line_->clear();
  set_bare(bare_);
  if (bare_) Q_EMIT wants_room(false);
}

bool SearchBox::eventFilter(QObject*, QEvent* event) {
  if (event->type() == QEvent::FocusOut) fold();
  if (event->type() != QEvent::KeyPress) return false;
  const int key = static_cast<QKeyEvent*>(event)->key();
  const int row = list_->currentRow();
  if (key == Qt::Key_Down || key == Qt::Key_Up) {
    const int last = static_cast<int>(found_.size()) - 1;
    if (last >= 0) list_->setCurrentRow(std::clamp(row + (key == Qt::Key_Down ? 1 : -1), 0, last));
    return true;
  }
  if (key == Qt::Key_Return || key == Qt::Key_Enter) {
    take(row);
    return true;
  }
  if (key != Qt::Key_Escape) return false;
  fold();
  Q_EMIT left();
  return true;
}

void SearchBox::mousePressEvent(QMouseEvent*) {
  begin();
}

void SearchBox::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  const bool typing = line_->hasFocus();
  paint_box(painter, QRectF(rect()).adjusted(1, 0.5, -1, -0.5), 8, theme_->color(Color::Page),
            QPen(theme_->color(typing ? Color::Accent : Color::Line), typing ? 2 : 1));
  const QColor muted = theme_->color(Color::Muted);
  const double middle = height() / 2.0;
  const QPointF sign(scaled(*theme_, bare_ ? 22 : 20), middle);
  paint_icon(painter, Icon::Search, square_at(sign, scaled(*theme_, 15)), muted);
  if (line_->isVisible()) paint_key(painter, *theme_, {width() - 10.0, middle}, kKey, muted);
}

void SearchBox::resizeEvent(QResizeEvent*) {
  const int left = whole(*theme_, 34);
  const int cap = static_cast<int>(key_width(*theme_, kKey)) + 16;
  line_->setGeometry(left, 3, std::max(0, width() - left - cap), height() - 6);
}

}  // namespace orrery::gui
