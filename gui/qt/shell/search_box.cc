#include "gui/qt/shell/search_box.h"

#include <algorithm>
#include <ranges>

#include <QKeyEvent>
#include <QPainter>

#include "base/text.h"
#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/icons.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/session/scenario_panels.h"

namespace orrery::gui {
namespace {

constexpr std::size_t kShownAtOnce = 10;
constexpr std::size_t kMaxMatches = 200;
constexpr std::size_t kStepsSearchedAtOnce = 2'000;
constexpr int kMaxRows = 16;

// units: pixels
constexpr double kSearchWidth = 260;
constexpr double kResultsWidth = 620;

}  // namespace

SearchBox::SearchBox(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      line_(new QLineEdit(this)),
      list_(new QListWidget(this)) {
  line_->setFrame(false);
  line_->setPlaceholderText(phrase("Search"));
  line_->setAccessibleName(phrase("search"));
  line_->installEventFilter(this);
  list_->setAccessibleName(phrase("search results"));
  list_->setFocusPolicy(Qt::NoFocus);
  list_->hide();
  list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  setToolTip(
      phrase("Search keys, entries, steps, faults, messages, errors and etcd issues (Ctrl+F)"));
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
  return whole(*theme_, bare_ ? 40 : 120);
}

void SearchBox::set_bare(bool bare) {
  bare_ = bare;
  line_->setVisible(!bare);
  setMaximumWidth(bare ? least_width() : whole(*theme_, kSearchWidth));
  updateGeometry();
}

void SearchBox::begin() {
  if (bare_) Q_EMIT expansion_requested(true);
  line_->show();
  setMaximumWidth(whole(*theme_, kSearchWidth));
  line_->setFocus(Qt::ShortcutFocusReason);
  line_->selectAll();
  look();
}

void SearchBox::look() {
  found_.clear();
  unlisted_ = 0;
  const QString query = line_->text().trimmed();
  if (!query.isEmpty()) {
    found_ =
        find_things(session_->world(), session_->shown_member(), query.toStdString(), kShownAtOnce);
  }
  if (session_->scenario_panels().answers(query.toStdString()))
    found_.push_back({kFindOutcomeLabel, {.kind = Ref::Kind::Action, .text = kFindOutcomeAction}});
  bugs_ = find_bug_lines(query.toStdString());
  for (const BugMatch& bug : bugs_ | std::views::reverse)
    found_.insert(found_.begin(), {bug.label, {}});
  for (const script::TimelineMark& mark : session_->interpreter().marks().all()) {
    if (!query.isEmpty() && q(mark.label()).contains(query, Qt::CaseInsensitive)) {
      found_.push_back({"go to the mark " + mark.label(),
                        {.kind = Ref::Kind::Step, .number = mark.position, .text = mark.name}});
    }
  }
  offer_step(query);
  offer_history(query);
  show_results();
}

void SearchBox::show_results() {
  const QString query = line_->text().trimmed();
  list_->clear();
  for (const NameMatch& one : found_) list_->addItem(q(one.label));
  if (found_.empty() || unlisted_ > 0) {
    list_->addItem(
        found_.empty()
            ? phrase("No matches")
            : phrase("%1 more steps match; type more to narrow the search").arg(unlisted_));
    list_->item(list_->count() - 1)->setFlags(Qt::NoItemFlags);
  }
  list_->setCurrentRow(found_.empty() ? -1 : 0);
  // The list is a child of the window so that it can overlap the panels.
  if (list_->parentWidget() != window()) list_->setParent(window());
  const int rows = std::clamp(list_->count(), 1, kMaxRows);
  const QPoint corner = mapTo(window(), QPoint(width(), height() + 2));
  const int wide = std::min(whole(*theme_, kResultsWidth), corner.x());
  list_->setGeometry(corner.x() - wide, corner.y(), wide, rows * list_->sizeHintForRow(0) + 6);
  list_->setVisible(!query.isEmpty());
  list_->raise();
}

// "step 1234", or the number alone.
void SearchBox::offer_step(const QString& query) {
  const QString digits = query.section(u' ', -1);
  bool is_number = false;
  const std::size_t step = digits.toULongLong(&is_number);
  const QString name = phrase("step ") + digits;
  if (!is_number || step > session_->steps().marks().size()) return;
  if (!name.contains(query, Qt::CaseInsensitive)) return;
  if (found_.size() == kShownAtOnce) found_.pop_back();
  found_.push_back({"go to " + name.toStdString(), {.kind = Ref::Kind::Step, .number = step}});
}

// The first search of the history reads the whole run, so a long one is searched on request and not at every keystroke.
void SearchBox::offer_history(const QString& query) {
  history_row_ = -1;
  if (query.isEmpty()) return;
  if (session_->branch().length() <= kStepsSearchedAtOnce) {
    return add_matches(
        script::search_steps(session_->interpreter(), query.toStdString(), kShownAtOnce));
  }
  history_row_ = static_cast<int>(found_.size());
  found_.push_back({phrase("Search all %1 steps for faults, messages and errors")
                        .arg(session_->branch().length())
                        .toStdString(),
                    {}});
}

void SearchBox::add_matches(const script::SearchResult& result) {
  for (const script::SearchMatch& match : result.matches) {
    found_.push_back(
        {text("step {}, {}: {}", match.position, script::to_text(match.kind), match.text),
         {.kind = Ref::Kind::Step, .number = match.position}});
  }
  unlisted_ = result.total - result.matches.size();
}

void SearchBox::search_history() {
  if (session_->is_busy()) return;
  const std::string query = line_->text().trimmed().toStdString();
  script::SearchResult result;
  session_->work(phrase("Searching the run."), [&](const ProgressCallback& progress) {
    result = script::search_steps(session_->interpreter(), query, kMaxMatches, progress);
  });
  history_row_ = -1;
  found_.clear();
  bugs_.clear();
  add_matches(result);
  show_results();
}

void SearchBox::take(int row) {
  if (row < 0 || row >= static_cast<int>(found_.size())) return;
  if (row == history_row_) return search_history();
  const Ref ref = found_[static_cast<std::size_t>(row)].ref;
  fold();
  if (row < std::ssize(bugs_)) {
    const BugMatch bug = bugs_[static_cast<std::size_t>(row)];
    Q_EMIT bug_chosen(q(bug.name), bug.is_replay);
  } else if (ref.kind == Ref::Kind::Action) {
    session_->scenario_panels().apply(ref.text);
  } else if (ref.kind == Ref::Kind::Step) {
    ref.text.empty() ? session_->jump(ref.number) : session_->execute(q("jump " + ref.text));
  } else {
    session_->select(ref);
  }
  Q_EMIT chosen();
}

void SearchBox::fold() {
  list_->hide();
  line_->clear();
  set_bare(bare_);
  if (bare_) Q_EMIT expansion_requested(false);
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
  const QPointF sign(scaled(*theme_, 20), middle);
  paint_icon(painter, Icon::Search, square_at(sign, scaled(*theme_, 15)), muted);
}

void SearchBox::resizeEvent(QResizeEvent*) {
  const int left = whole(*theme_, 34);
  line_->setGeometry(left, 3, std::max(0, width() - left - 8), height() - 6);
}

}  // namespace orrery::gui
