#include "gui/qt/shell/timeline_bar.h"

#include <QLocale>
#include <QMenu>
#include <QMouseEvent>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/choice_menu.h"
#include "gui/qt/panels/refresh_coalescer.h"
#include "gui/session/mark_keeper.h"
#include "gui/session/timeline_strip.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// units: pixels at 100 %
constexpr double kTimelineHeight = 66;
constexpr double kCursorTextWidth = 90;
constexpr double kBranchNameWidth = 110;
constexpr qsizetype kBranchCommandLetters = 40;

QString step_number(std::size_t step) {
  return QLocale(QLocale::English).toString(static_cast<qulonglong>(step));
}

QString branch_label(const BranchRow& row) {
  const QString length = phrase("%1: %2 steps").arg(q(row.name), step_number(row.length));
  if (row.parent.empty()) return length;
  const QString fork = phrase(", from %1 at step %2").arg(q(row.parent), step_number(row.fork));
  const QString command = q(row.first_command).left(kBranchCommandLetters);
  return command.isEmpty() ? QString(length + fork) : QString(length + fork + u": "_s + command);
}

}  // namespace

LandmarksPanel::LandmarksPanel(Session* session, const Theme* theme, QWidget* parent)
    : PicturePanel(session, theme, draw_timeline, parent) {
  setAccessibleName(phrase("timeline"));
  set_fits();
  // A new mark changes no world, so only the console signals it.
  connect(session, &Session::console_changed, this, &PicturePanel::stale);
}

std::size_t LandmarksPanel::position_under(QMouseEvent* event) {
  return position_on_timeline(session(), on_picture(event->position()).x(), viewport()->width());
}

// A click on a marker goes to its step. Anywhere else it starts a drag.
void LandmarksPanel::mousePressEvent(QMouseEvent* event) {
  if (event->button() != Qt::LeftButton) return;
  session().hold_timeline(true);
  const int item = item_under(event->position());
  dragging_ = item < 0 || !act_on(item);
  if (dragging_) session().scrub(position_under(event));
}

void LandmarksPanel::mouseMoveEvent(QMouseEvent* event) {
  // A dialog or a menu may have taken the release.
  if (!event->buttons().testFlag(Qt::LeftButton)) dragging_ = false;
  if (dragging_) session().scrub(position_under(event));
}

void LandmarksPanel::mouseReleaseEvent(QMouseEvent* event) {
  if (dragging_) session().jump(position_under(event));
  dragging_ = false;
}

void LandmarksPanel::leaveEvent(QEvent* /*event*/) {
  session().hold_timeline(false);
  stale();
}

TimelineBar::TimelineBar(Session* session, const Theme* theme, QWidget* parent)
    : BackgroundWidget(theme, {Color::Card, Color::Line, 8}, parent),
      session_(session),
      branches_(new Button(theme, Button::Kind::Chip, Icon::Branch, {}, this)),
      landmarks_(new LandmarksPanel(session, theme, this)),
      cursor_(new Label(theme, Face::Dense, Color::Muted, this)) {
  auto* row = new_row(this, 4, {8, 1, 12, 1});
  row->addWidget(branches_);
  row->addWidget(landmarks_, 1);
  row->addWidget(cursor_);
  branches_->set_opens(true);
  branches_->setToolTip(phrase("Branches and marks"));
  cursor_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
  setFocusProxy(landmarks_);
  connect(branches_, &QAbstractButton::clicked, this, &TimelineBar::show_branches);
  new RefreshCoalescer(this, session, {&Session::cursor_moved, &Session::history_changed},
                       [this] { refresh(); });
  refresh();
}

// The sizes are fixed, so that a longer number does not lay out the window again at every step.
void TimelineBar::refresh() {
  setFixedHeight(whole(*theme_, kTimelineHeight));
  cursor_->setFixedSize(whole(*theme_, kCursorTextWidth), height() - 2);
  QString text = phrase("step %1\nt = %2 s")
                     .arg(step_number(session_->position()))
                     .arg(static_cast<double>(session_->world().now().value()) / 1e9, 0, 'f', 3);
  if (session_->narrator().has_pinned_base())
    text += phrase("\nvs. step %1").arg(session_->base().steps());
  cursor_->setText(text);
  const QString label = scene::is_numbered_branch(session_->branch().name)
                            ? phrase("branch")
                            : fontMetrics().elidedText(q(session_->branch().name), Qt::ElideMiddle,
                                                       whole(*theme_, kBranchNameWidth));
  if (label != branches_->text()) branches_->set_label(Icon::Branch, label);
}

void TimelineBar::show_branches() {
  auto* menu = new_popup(this);
  auto* compare = new QMenu(phrase("Compare with"), menu);
  for (const BranchRow& row : session_->branches()) {
    const QString label = without_mnemonics(branch_label(row));
    QAction* action =
        menu->addAction(label, this, [this, name = row.name] { session_->switch_branch(name); });
    action->setCheckable(true);
    action->setChecked(row.is_current);
    if (row.is_current) continue;
    compare->addAction(label, this,
                       [this, name = q(row.name)] { Q_EMIT comparison_requested(name); });
  }
  menu->addSeparator();
  menu->addMenu(compare)->setEnabled(!compare->isEmpty());
  menu->addAction(phrase("New branch here"), this, [this] { session_->execute(u"branch"_s); });
  menu->addSeparator();
  // All marks are in one list, however long it is.
  for (const scene::Choice& row : session_->marks().choices()) {
    add_choices(*menu, {row}, *theme_,
                [this](const scene::Choice& choice) { session_->take(choice); });
  }
  menu->popup(branches_->mapToGlobal(QPoint(0, -menu->sizeHint().height())));
}

}  // namespace orrery::gui
