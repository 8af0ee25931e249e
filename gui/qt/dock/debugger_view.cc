#include "gui/qt/dock/debugger_view.h"

#include <algorithm>

#include <QApplication>
#include <QLocale>
#include <QTreeView>
#include <QVBoxLayout>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/lab_guide/lab_panel.h"
#include "gui/qt/pages/key_events_panel.h"
#include "gui/qt/pages/step_summary_line.h"
#include "gui/qt/pages/violation_banner.h"
#include "gui/qt/pages/why_panel.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/checks_panel.h"
#include "gui/qt/panels/choice_menu.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/panels/debugger_panels.h"
#include "gui/qt/panels/inspector_panel.h"
#include "gui/qt/panels/next_steps_panel.h"
#include "gui/qt/panels/refresh_coalescer.h"
#include "gui/qt/panels/source_panels.h"
#include "gui/scene/actions/value_actions.h"
#include "gui/scene/views/view_registry.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// units: pixels at 100 %
constexpr double kTimelineStrip = 64;
constexpr double kConsoleStrip = 32;
constexpr double kOpenConsole = 220;

// Never says "all hold" unless every invariant was checked and none was ever violated.
HeaderLink invariants_link(const std::vector<CheckLight>& lights) {
  const auto count = [&](CheckLight::State state) {
    return std::ranges::count(lights, state, &CheckLight::state);
  };
  const auto violated = count(CheckLight::State::Broken) + count(CheckLight::State::Healed);
  const auto holding = count(CheckLight::State::Holds);
  const QString text = violated > 0 ? phrase("%1 violated").arg(violated)
                       : holding == std::ssize(lights)
                           ? phrase("all %1 hold").arg(holding)
                           : phrase("%1/%2 checked").arg(holding).arg(lights.size());
  return {.text = phrase("Invariants: ") + text,
          .short_text = text,
          .color = violated > 0 ? Color::Bad : Color::Accent};
}

QString cursor_text(const Session& session) {
  const QLocale english(QLocale::English);
  QString text = phrase("step %1   t = %2 s")
                     .arg(english.toString(static_cast<qulonglong>(session.position())))
                     .arg(static_cast<double>(session.world().now().value()) / 1e9, 0, 'f', 3);
  if (session.timeline().branches().size() > 1) {
    text += phrase("\nbranch %1").arg(q(session.branch().name));
  }
  if (session.has_pinned_base()) {
    text += phrase("\ncompared with step %1").arg(session.base().steps());
  }
  return text;
}

bool shows_one_member(const QString& panel) {
  return panel == u"server-log"_s ||
         std::ranges::any_of(picture_rows(), [&](const PictureRow& row) {
           return row.of_one && panel == QLatin1String(row.name);
         });
}

QString member_label(const sim::World& world, std::uint32_t no) {
  const server::Member& member = world.member(no);
  const QString state = !member.up()                        ? phrase(" (down)")
                        : member.running().raft.is_leader() ? phrase(" (leader)")
                                                            : QString();
  return u"n"_s + q(no) + state;
}

}  // namespace

DebuggerView::DebuggerView(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      dock_area_(new DockArea(theme, this)),
      sentence_(new SentenceLine(session, theme, this)),
      banner_(new ViolationBanner(session, theme, this)),
      why_(new WhyPanel(session, theme, this)) {
  banner_->make_compact();
  auto* column = new_column(this);
  add_all(column, {sentence_, banner_});
  auto* row = new_row(nullptr);
  row->addWidget(dock_area_, 1);
  row->addWidget(why_);
  column->addLayout(row, 1);
  make_panels();
  make_list_panels();
  connect_all();
  set_layout(Layout::Start);
}

void DebuggerView::add_panel(const QString& name, const char* title, PanelFace face) {
  face.title = phrase(title);
  face.widget->setObjectName(name + u"-panel"_s);
  if (face.widget->accessibleName().isEmpty()) face.widget->setAccessibleName(face.title);
  dock_area_->add(name, face);
  if (const auto* picture = qobject_cast<PicturePanel*>(face.widget)) {
    connect(picture, &PicturePanel::subtitle_changed, this,
            [this, name](const QString& subtitle) { dock_area_->set_subtitle(name, subtitle); });
  }
}

void DebuggerView::make_panels() {
  const auto cluster = [](const Session&, const Scene& scene) { return draw_cluster(scene); };
  add_panel(u"cluster"_s, "Messages in flight",
            {.widget = new PicturePanel(session_, theme_, cluster, Follow::Nothing, this)});
  for (const PictureRow& row : picture_rows()) {
    auto* picture = new PicturePanel(session_, theme_, row, this);
    picture->follow_topic(row.topic);
    add_panel(q(row.name), row.title, {.widget = picture});
  }
  add_panel(u"timeline"_s, "Steps by lane", {.widget = new TimelinePanel(session_, theme_, this)});
  auto* landmarks = new LandmarksPanel(session_, theme_, this);
  landmarks->set_ground(Color::Card);
  landmarks->set_height(kTimelineStrip - 2);
  add_panel(u"landmarks"_s, "Timeline", {.widget = landmarks, .strip_height = kTimelineStrip});
  connect(landmarks, &LandmarksPanel::drawn_up, this, [this] { raise_panel(u"timeline"_s); });
  connect(landmarks, &LandmarksPanel::branch_chosen, this,
          [this](const QString& branch) { session_->execute(u"switch "_s + branch); });
  next_steps_ = new NextStepsPanel(session_, theme_, this);
  add_panel(u"next-steps"_s, "Next steps", {.widget = next_steps_});
  console_ = new ConsolePanel(session_, theme_, this);
  add_panel(u"console"_s, "Console", {.widget = console_, .strip_height = kConsoleStrip});
  lab_ = new LabPanel(session_, theme_, this);
  add_panel(u"lab"_s, "Lab", {.widget = lab_, .is_sidebar = true});
  inspector_ = new InspectorPanel(session_, theme_, this);
  add_panel(u"inspector"_s, "Inspector", {.widget = inspector_, .is_sidebar = true});
  auto* source = new SourcePanels(session_, theme_, this);
  for (const auto& [name, title] : scene::kSourcePanels) {
    add_panel(q(name), title, {.widget = source->make_panel(name, this)});
  }
  add_panel(u"checks"_s, "Invariants",
            {.widget = new ChecksPanel(session_, theme_, this), .is_sidebar = true});
}

void DebuggerView::make_list_panels() {
  const HeaderLink add{.text = phrase("Add"), .short_text = u"+"_s, .opens_menu = true};
  add_panel(u"breakpoints"_s, "Breakpoints",
            {.widget = make_breakpoints_panel(session_, theme_, this), .link = add});
  add_panel(u"pinned"_s, "Pinned values",
            {.widget = make_pinned_values_panel(session_, theme_, this), .link = add});
  PicturePanel* log = make_server_log_panel(session_, theme_, this);
  log->follow_topic(MemberTopic::Other);
  add_panel(u"server-log"_s, "Server log", {.widget = log});
}

void DebuggerView::connect_all() {
  new RefreshCoalescer(this, session_,
                       {&Session::cursor_moved, &Session::history_changed,
                        &Session::selection_changed, &Session::console_changed},
                       [this] { write_headers(); });
  connect(session_, &Session::lab_changed, this, &DebuggerView::follow_lab);
  connect(inspector_, &InspectorPanel::shows, this,
          [this](const QString& item) { dock_area_->set_subtitle(u"inspector"_s, item); });
  connect(dock_area_, &DockArea::link_clicked, this, &DebuggerView::follow_link);
  connect(console_, &ConsolePanel::transcript_wanted, this, [this](bool wanted) {
    dock_area_->set_strip_height(u"console"_s, wanted ? kOpenConsole : kConsoleStrip);
  });
  connect(sentence_, &SentenceLine::source_wanted, this, &DebuggerView::source_wanted);
  connect(sentence_, &SentenceLine::why_wanted, this,
          [this] { why_->isHidden() ? show_why() : why_->hide(); });
  connect(why_, &WhyPanel::conditions_wanted, this, [this] {
    why_->hide();
    raise_panel(u"inspector"_s);
    inspector_->show_why();
  });
}

void DebuggerView::show_why() {
  why_->setFixedWidth(why_->minimumWidth());
  why_->ask();
}

void DebuggerView::leave_overlay() {
  if (!why_->isHidden()) return why_->hide();
  if (!dock_area_->maximized().isEmpty())
    dock_area_->toggle_maximized(QString(dock_area_->maximized()));
}

// A lab's question must be visible while it waits for an answer.
void DebuggerView::follow_lab() {
  if (!session_->lab().waits_for_answer() || !isVisible()) return;
  const PanelStack* card = dock_area_->card_of(u"lab"_s);
  if (card == nullptr || card->front() != u"lab"_s) raise_panel(u"lab"_s);
}

void DebuggerView::follow_link(const QString& panel, QPoint place) {
  if (panel == u"next-steps"_s) return raise_panel(u"checks"_s);
  auto* menu = new_popup(this);
  const std::uint32_t shown = session_->shown_member();
  if (shows_one_member(panel)) {
    QAction* follow =
        menu->addAction(phrase("Follow the steps"), this, [this] { session_->select({}); });
    follow->setCheckable(true);
    follow->setChecked(session_->pinned_member() == 0);
    menu->addSeparator();
    for (std::uint32_t no = 1; no <= session_->world().member_count(); ++no) {
      QAction* action = menu->addAction(member_label(session_->world(), no), this, [this, no] {
        session_->select({.kind = Ref::Kind::Member, .member = no});
      });
      action->setCheckable(true);
      action->setChecked(no == session_->pinned_member());
    }
  } else {
    add_choices(*menu, panel == u"pinned"_s ? pin_choices(shown) : breakpoint_choices(shown),
                *theme_, [this](const scene::Choice& choice) { session_->take(choice); });
  }
  menu->popup(place);
}

void DebuggerView::write_headers() {
  if (session_->is_busy()) return;
  for (const auto& [name, face] : dock_area_->faces()) {
    if (!shows_one_member(name)) continue;
    const std::uint32_t no = qobject_cast<PicturePanel*>(face.widget)->member();
    const QString member = u"n"_s + q(no);
    dock_area_->set_link(
        name, {.text = no == session_->pinned_member() ? phrase("%1, pinned").arg(member) : member,
               .short_text = member,
               .opens_menu = true});
  }
  const HeaderLink invariants = invariants_link(session_->checks());
  dock_area_->set_link(u"next-steps"_s, invariants);
  dock_area_->set_subtitle(u"checks"_s, invariants.short_text);
  dock_area_->set_subtitle(u"landmarks"_s, cursor_text(*session_));
}

void DebuggerView::set_layout(Layout layout) {
  const QWidget* focus = QApplication::focusWidget();
  const OpenLab& lab = session_->lab();
  Arrangement next = arrangement_for(layout, lab.is_open() && !lab.is_over());
  debugger_plan_.reset();
  host_ = next.host;
  dock_area_->set_host(next.host);
  dock_area_->set_plan({.root = std::move(next.root)});
  // Qt may have moved the focus into a text field, where letter keys would stop working.
  if (focus != nullptr && QApplication::focusWidget() != focus) next_steps_->view()->setFocus();
}

void DebuggerView::show_source_workspace(bool shown) {
  if (shown == shows_source_workspace()) return;
  if (shown) {
    debugger_plan_ = dock_area_->plan();
    dock_area_->set_host(source_arrangement().host);
    dock_area_->set_plan(source_plan_);
    return;
  }
  source_plan_ = dock_area_->plan();
  dock_area_->set_host(host_);
  dock_area_->set_plan(*std::exchange(debugger_plan_, std::nullopt));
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
  return to_bytes(debugger_plan_.value_or(dock_area_->plan()));
}

void DebuggerView::restore(const QByteArray& arrangement) {
  std::optional<DockLayout> plan = read_plan(arrangement, panel_names());
  if (plan && !is_retired_default(*plan)) dock_area_->set_plan(*std::move(plan));
}

}  // namespace orrery::gui
