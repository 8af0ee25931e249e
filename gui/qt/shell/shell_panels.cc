// Creates the shell's panels and writes their headers.
#include <algorithm>

#include <QMenu>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/lab_guide/lab_panel.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/checks_panel.h"
#include "gui/qt/panels/choice_menu.h"
#include "gui/qt/panels/debugger_panels.h"
#include "gui/qt/panels/inspector_panel.h"
#include "gui/qt/panels/next_steps_panel.h"
#include "gui/qt/panels/scenario_driver.h"
#include "gui/qt/panels/source_panels.h"
#include "gui/qt/panels/why_driver.h"
#include "gui/qt/shell/shell.h"
#include "gui/qt/shell/timeline_bar.h"
#include "gui/scene/actions/value_actions.h"
#include "gui/scene/queries/invariant_status.h"
#include "gui/scene/scenario/scenario_views.h"
#include "gui/scene/views/panel_help.h"
#include "gui/scene/views/view_registry.h"
#include "gui/scene/why/why_view.h"
#include "gui/session/explainer.h"
#include "gui/session/panel_menu.h"
#include "gui/session/scenario_panels.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

bool shows_one_member(const QString& panel) {
  return panel == u"server-log"_s ||
         std::ranges::any_of(picture_rows(), [&](const PictureRow& row) {
           return row.of_one && panel == QLatin1String(row.name);
         });
}

QString member_label(const sim::World& world, std::uint32_t no) {
  const server::Member& member = world.member(no);
  const QString name = u"n"_s + q(no);
  if (!member.up()) return name + phrase(" (down)");
  if (member.running().raft.is_leader()) return name + phrase(" (leader)");
  return name;
}

}  // namespace

void WindowShell::add_panel(const QString& name, const char* title, PanelFace face) {
  face.title = phrase(title);
  face.widget->setObjectName(name + u"-panel"_s);
  if (face.widget->accessibleName().isEmpty()) face.widget->setAccessibleName(face.title);
  dock_area_->add(name, face);
  if (auto* picture = qobject_cast<PicturePanel*>(face.widget)) {
    picture->set_name(name.toStdString());
    connect(picture, &PicturePanel::subtitle_changed, this,
            [this, name](const QString& subtitle) { dock_area_->set_subtitle(name, subtitle); });
  }
}

void WindowShell::make_picture_panels() {
  for (const PictureRow& row : picture_rows()) {
    auto* picture = new PicturePanel(session_, theme_, row.draw, this);
    picture->set_fits();
    picture->follow_topic(row.topic);
    add_panel(q(row.name), row.title, {.widget = picture});
  }
  cluster_ = qobject_cast<PicturePanel*>(panel(u"cluster"_s));
  cluster_->set_cluster();
  source_ =
      new SourcePanels(session_, theme_, [this](const QString& name) { raise_panel(name); }, this);
  for (const auto& [name, title] : scene::kSourcePanels) {
    add_panel(q(name), title, {.widget = source_->make_panel(name, this)});
  }
}

void WindowShell::act_in_source(const QString& action) {
  raise_panel(u"source"_s);
  Q_EMIT qobject_cast<PicturePanel*>(panel(u"source"_s))->view_action_given(action);
}

bool WindowShell::step_in_view(std::string_view gesture) {
  return std::ranges::any_of(dock_area_->faces(), [&](const auto& one) {
    auto* picture = qobject_cast<PicturePanel*>(one.second.widget);
    return picture != nullptr && picture->isVisible() && picture->view_state().move &&
           picture->make_gesture(gesture);
  });
}

bool WindowShell::return_in_source() {
  const bool can = panel(u"source"_s)->isVisible() && source_->has_way_back();
  if (can) act_in_source(u"return"_s);
  return can;
}

void WindowShell::make_why_panel() {
  const auto draw = [](const Session& /*shown*/, const Scene& scene) { return draw_why(scene); };
  why_ = new PicturePanel(session_, theme_, draw, this);
  why_->set_fits();
  add_panel(q(kWhyPanel), "Why?", {.widget = why_, .is_sidebar = true});
  auto* driver = new WhyDriver(session_, why_, this);
  driver->take_actions_of(qobject_cast<PicturePanel*>(panel(q(kSideBySidePanel))));
  driver->take_actions_of(timeline_->landmarks());
}

void WindowShell::make_scenario_panels() {
  const auto draw_lines = [](const Session& shown, const Scene& scene) {
    return draw_scenario(shown.scenario_panels().lines_model(), scene);
  };
  const auto draw_map = [](const Session& shown, const Scene& scene) {
    return draw_outcomes(shown.scenario_panels().map_model(), scene);
  };
  auto* lines = new PicturePanel(session_, theme_, draw_lines, this);
  auto* map = new PicturePanel(session_, theme_, draw_map, this);
  for (PicturePanel* one : {lines, map}) one->set_fits();
  add_panel(q(kScenarioPanel), "Scenario", {.widget = lines, .is_sidebar = true});
  add_panel(q(kOutcomesPanel), "What could go wrong?", {.widget = map, .is_sidebar = true});
  const auto show_code = [this](const QString& place) {
    Q_EMIT source_requested();
    if (!place.isEmpty()) show_source(place);
  };
  new ScenarioDriver(session_, {lines, map}, show_code, this);
  connect(lines, &PicturePanel::view_action_given, this, [this](const QString& action) {
    if (!cover_.answer.empty() && asks_for_answer(action.toStdString()))
      raise_panel(q(cover_.answer));
  });
}

void WindowShell::make_other_panels() {
  connect(dock_area_, &DockArea::panel_menu_needed, this, [this](QMenu* menu, const QString& host) {
    fill_panel_menu(*menu, [this, host](const QString& panel) {
      if (panel == q(kScenarioPanel)) return raise_panel(panel);
      if (panel != host) dock_area_->move_panel(panel, {.panel = host});
    });
  });
  next_steps_ = new NextStepsPanel(session_, theme_, this);
  add_panel(u"next-steps"_s, "Next steps", {.widget = next_steps_});
  lab_ = new LabPanel(session_, theme_, this);
  add_panel(q(kGuidePanel), "Lab guide", {.widget = lab_, .is_pinned = true});
  inspector_ = new InspectorPanel(session_, theme_, this);
  add_panel(u"inspector"_s, "Inspector", {.widget = inspector_, .is_sidebar = true});
  add_panel(u"checks"_s, "Invariants",
            {.widget = new ChecksPanel(session_, theme_, this), .is_sidebar = true});
  const HeaderLink add{
      .text = phrase("Add"), .short_text = u"+"_s, .opens_menu = true, .color = Color::Accent};
  add_panel(u"breakpoints"_s, "Breakpoints",
            {.widget = make_breakpoints_panel(session_, theme_, this), .link = add});
  add_panel(u"pinned"_s, "Pinned values",
            {.widget = make_pinned_values_panel(session_, theme_, this), .link = add});
  PicturePanel* log = make_server_log_panel(session_, theme_, this);
  log->follow_topic(MemberTopic::Store);
  add_panel(u"server-log"_s, "Server log", {.widget = log});
}

QWidget* WindowShell::panel(const QString& name) const {
  const auto at = dock_area_->faces().find(current_name(name));
  return at == dock_area_->faces().end() ? nullptr : at->second.widget.data();
}

QStringList WindowShell::panel_names() const {
  QStringList out;
  for (const auto& [name, face] : dock_area_->faces()) out << name;
  return out;
}

void WindowShell::fill_panel_menu(QMenu& menu,
                                  const std::function<void(const QString& panel)>& open) {
  qDeleteAll(menu.findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
  menu.clear();
  const auto add = [&](QMenu& to, std::string_view panel) {
    to.addAction(title_of(q(panel)), this, [open, name = q(panel)] {
        open(name);
      })->setToolTip(q(scene::part_description(panel)));
  };
  for (const PanelGroup& group : panel_groups(session_->world(), has_panel())) {
    QMenu* submenu = menu.addMenu(q(group.title));
    submenu->setToolTipsVisible(true);
    for (const std::string_view panel : group.panels) {
      if (panel != kScenarioPanel || session_->scenario_panels().is_offered()) add(*submenu, panel);
    }
  }
  if (has_guide_) add(menu, kGuidePanel);
}

void WindowShell::follow_link(const QString& panel, QPoint place) {
  if (panel == u"next-steps"_s) return raise_panel(u"checks"_s);
  if (panel == q(kPreviewsPanel)) {
    session_->explainer().close();
    stop_featuring();
    return set_one_large_view(false);
  }
  auto* menu = new_popup(this);
  const std::uint32_t shown = session_->shown_member();
  if (shows_one_member(panel)) {
    QAction* follow = menu->addAction(phrase("Follow my commands"), this,
                                      [this] { session_->follow_headline(); });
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

void WindowShell::write_headers() {
  if (session_->is_busy()) return;
  for (const auto& [name, face] : dock_area_->faces()) {
    if (!shows_one_member(name)) continue;
    const std::uint32_t no = qobject_cast<PicturePanel*>(face.widget)->member();
    const bool shows_all =
        has_program_ && (name != u"server-log"_s || session_->pinned_member() == 0);
    if (shows_all) {
      const QString all = name == u"server-log"_s ? phrase("All") : QString();
      dock_area_->set_link(
          name, {.text = all, .short_text = all, .opens_menu = true, .completes_title = true});
      continue;
    }
    const QString member = u"n"_s + q(no);
    dock_area_->set_link(
        name, {.text = no == session_->pinned_member() ? phrase("%1, pinned").arg(member) : member,
               .short_text = member,
               .opens_menu = true,
               .color = Color::Text,
               .completes_title = true});
  }
  const auto invariants = summarize_invariants(session_->checks());
  dock_area_->set_link(
      u"next-steps"_s,
      {.text = invariants.is_violated ? q(invariants.text) : phrase("Invariants"),
       .short_text = invariants.is_violated ? q(invariants.brief) : phrase("Invariants"),
       .color = invariants.is_violated ? Color::Bad : Color::Accent});
  dock_area_->set_subtitle(u"checks"_s, q(invariants.text));
}

}  // namespace orrery::gui
