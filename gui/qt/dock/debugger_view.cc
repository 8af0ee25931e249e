#include "gui/qt/dock/debugger_view.h"

#include <algorithm>

#include <QApplication>
#include <QTreeView>
#include <QVBoxLayout>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/lab_guide/lab_panel.h"
#include "gui/qt/pages/landmarks_panel.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/checks_panel.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/panels/inspector_panel.h"
#include "gui/qt/panels/next_steps_panel.h"
#include "gui/qt/panels/refresh_coalescer.h"
#include "gui/qt/panels/source_panel.h"
#include "gui/scene/queries/describe.h"
#include "gui/scene/views/view_registry.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// "23 hold"; what doesn't goes first.
QString invariants_note(const std::vector<CheckLight>& lights) {
  const auto count = [&](CheckLight::State state) {
    return std::ranges::count(lights, state, &CheckLight::state);
  };
  const auto broken = count(CheckLight::State::Broken);
  if (broken > 0) return phrase("%1 broken").arg(broken);
  return phrase("%1 hold").arg(count(CheckLight::State::Holds) + count(CheckLight::State::Healed));
}

// Where in all that has happened the panels stand, and what they mark as changed.
QString time_note(const Session& session) {
  const QString since =
      session.has_pinned_base() ? phrase("changes since %1, pinned") : phrase("changes since %1");
  return QStringList{q(time_words(session.world().now())),
                     phrase("step %1, %2").arg(q(session.position()), q(session.branch().name)),
                     since.arg(session.base().steps())}
      .join(u'\n');
}

}  // namespace

DebuggerView::DebuggerView(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent), session_(session), theme_(theme), dock_area_(new DockArea(theme, this)) {
  new_column(this)->addWidget(dock_area_);
  make_panels();
  connect_all();
  set_layout(Layout::Start);
  write_notes();
}

void DebuggerView::add_panel(const QString& name, const char* title, QWidget* widget,
                             bool has_no_head) {
  widget->setObjectName(name + u"-panel"_s);
  if (widget->accessibleName().isEmpty()) widget->setAccessibleName(phrase(title));
  dock_area_->add(name, {.title = phrase(title), .widget = widget, .has_no_head = has_no_head});
}

void DebuggerView::make_panels() {
  const auto cluster = [](const Session&, const Scene& scene) { return draw_cluster(scene); };
  add_panel(u"cluster"_s, "Cluster",
            new PicturePanel(session_, theme_, cluster, Follow::Nothing, this));
  for (const PictureRow& row : picture_rows()) {
    add_panel(q(row.name), row.title,
              new PicturePanel(session_, theme_, row.draw, row.follow, this));
  }
  add_panel(u"timeline"_s, "Timeline", new TimelinePanel(session_, theme_, this));
  auto* landmarks = new LandmarksPanel(session_, theme_, this);
  landmarks->set_ground(Color::Card);
  add_panel(u"landmarks"_s, "Landmarks", landmarks, true);
  connect(landmarks, &LandmarksPanel::drawn_up, this, [this] { raise_panel(u"timeline"_s); });
  connect(landmarks, &LandmarksPanel::branch_chosen, this,
          [this](const QString& branch) { session_->execute(u"switch "_s + branch); });
  next_steps_ = new NextStepsPanel(session_, theme_, this);
  add_panel(u"next-steps"_s, "Next steps", next_steps_);
  console_ = new ConsolePanel(session_, theme_, this);
  add_panel(u"console"_s, "Console", console_);
  lab_ = new LabPanel(session_, theme_, this);
  add_panel(u"lab"_s, "Lab", lab_);
  inspector_ = new InspectorPanel(session_, theme_, this);
  add_panel(u"inspector"_s, "Inspector", inspector_);
  add_panel(u"source"_s, "Source", new SourcePanel(session_, theme_, this));
  add_panel(u"checks"_s, "Claims", new ChecksPanel(session_, theme_, this));
}

void DebuggerView::connect_all() {
  new RefreshCoalescer(this, session_,
                       {&Session::cursor_moved, &Session::history_changed,
                        &Session::selection_changed, &Session::console_changed},
                       [this] { write_notes(); });
  connect(session_, &Session::lab_changed, this, &DebuggerView::follow_lab);
  connect(inspector_, &InspectorPanel::shows, this,
          [this](const QString& thing) { dock_area_->set_note(u"inspector"_s, thing); });
}

// Whoever is asked shall see the question.
void DebuggerView::follow_lab() {
  if (!session_->lab().waits_for_answer() || !isVisible()) return;
  const PanelStack* card = dock_area_->card_of(u"lab"_s);
  if (card == nullptr || card->front() != u"lab"_s) raise_panel(u"lab"_s);
}

// A panel of one member says of which.
void DebuggerView::write_notes() {
  const QString whose = u"n"_s + q(session_->shown_member());
  for (const PictureRow& row : picture_rows()) {
    if (row.of_one) dock_area_->set_note(QString::fromLatin1(row.name), whose);
  }
  dock_area_->set_note(u"checks"_s, invariants_note(session_->checks()));
  dock_area_->set_note(u"landmarks"_s, time_note(*session_));
}

void DebuggerView::set_layout(Layout layout) {
  const QWidget* focus = QApplication::focusWidget();
  const OpenLab& lab = session_->lab();
  Arrangement next = arrangement_for(layout, lab.is_open() && !lab.is_over());
  dock_area_->set_host(next.host);
  dock_area_->set_plan({.root = std::move(next.root)});
  // Who had not been typing shall not find the cursor in a text field now.
  if (focus != nullptr && QApplication::focusWidget() != focus) next_steps_->view()->setFocus();
}

QWidget* DebuggerView::panel(const QString& name) const {
  const auto at = dock_area_->faces().find(name);
  return at == dock_area_->faces().end() ? nullptr : at->second.widget.data();
}

QStringList DebuggerView::panel_names() const {
  QStringList out;
  for (const auto& [name, face] : dock_area_->faces()) out << name;
  return out;
}

void DebuggerView::raise_panel(const QString& name) {
  if (panel(name) != nullptr) dock_area_->raise_panel(name);
}

void DebuggerView::focus_next_panel() {
  const DockLayout plan = dock_area_->plan();
  std::vector<QWidget*> seen;
  for (const Area* stack : stacks_in(plan.root)) {
    if (!stack->front.isEmpty()) seen.push_back(panel(stack->front));
  }
  if (seen.empty()) return;
  std::size_t at = 0;
  for (std::size_t i = 0; i < seen.size(); ++i) {
    if (seen[i]->isAncestorOf(QApplication::focusWidget()) ||
        seen[i] == QApplication::focusWidget()) {
      at = i + 1;
    }
  }
  QWidget* next = seen[at % seen.size()];
  if (next == next_steps_) next = next_steps_->view();
  if (next == console_) next = console_->line();
  next->setFocus(Qt::TabFocusReason);
  if (next->focusPolicy() == Qt::NoFocus && next->nextInFocusChain() != nullptr) {
    next->nextInFocusChain()->setFocus(Qt::TabFocusReason);
  }
}

void DebuggerView::type_in_console(const QString& text) {
  raise_panel(u"console"_s);
  console_->line()->setText(text);
  console_->line()->setFocus();
  const auto space = text.indexOf(QLatin1Char(' '));
  console_->line()->setSelection(static_cast<int>(space + 1),
                                 static_cast<int>(text.size() - space - 1));
}

QByteArray DebuggerView::arrangement() const {
  return to_bytes(dock_area_->plan());
}

void DebuggerView::restore(const QByteArray& arrangement) {
  if (std::optional<DockLayout> plan = read_plan(arrangement, panel_names())) {
    dock_area_->set_plan(*std::move(plan));
  }
}

}  // namespace orrery::gui
