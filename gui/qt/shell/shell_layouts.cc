// Arranges the shell's panels: the layouts of gui/session/layouts.h, the user's changes to them, and the lab guide.
#include <algorithm>
#include <utility>

#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/shell/headline.h"
#include "gui/qt/shell/shell.h"
#include "gui/session/explainer.h"
#include "gui/session/scenario_panels.h"
#include "sim/external_node/go_raft.h"
#include "sim/student_function.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// Its width relative to the other panels.
constexpr double kGuideRatio = 1.0 / 3;

bool has_place(const DockLayout& plan, const QString& panel) {
  return plan.windows.contains(panel) || find_stack(plan.root, panel) != nullptr;
}

void add_guide(DockLayout& plan) {
  if (has_place(plan, q(kGuidePanel))) return;
  plan.root.share = 1;
  plan.root = row_of({std::move(plan.root), stack_of({q(kGuidePanel)}, kGuideRatio)});
  drop_what_is_empty(plan.root);
}

void add_left_column(DockLayout& plan, std::string_view panel, double ratio) {
  plan.root.share = 1;
  plan.root = row_of({stack_of({q(panel)}, ratio), std::move(plan.root)});
  drop_what_is_empty(plan.root);
}

void take_out_left_column(DockLayout& plan) {
  for (const std::string_view panel : {kWhyPanel, kScenarioPanel}) {
    if (has_place(plan, q(panel))) take_out(plan, q(panel));
  }
}

// Earlier releases saved the Debugger's layout even if it was one of their presets, which all began with Next steps.
// Those open as today's Debugger layout.
bool is_retired_preset(const QByteArray& bytes) {
  const auto plan = read_plan(bytes, {u"next-steps"_s, u"cluster"_s, u"inspector"_s, u"console"_s});
  if (!plan || !plan->windows.empty() || find_stack(plan->root, u"console"_s) == nullptr)
    return false;
  return stacks_in(plan->root).front()->panels.contains(u"next-steps"_s) &&
         !bytes.contains("cluster-overview");
}

// With a student's function, the Source layout has their file and a view of its effects, in place of the safety rules.
std::vector<std::string> with_student_file(std::vector<std::string> featured,
                                           const sim::StudentFunction& function) {
  std::erase(featured, "source");
  featured.resize(std::min<std::size_t>(featured.size(), 2));
  if (featured.empty()) featured.push_back(function.panel);
  featured.emplace_back("source");
  return featured;
}

}  // namespace

HasPanel WindowShell::has_panel() const {
  return [this](std::string_view name) { return dock_area_->faces().contains(q(name)); };
}

QString WindowShell::current_name(const QString& panel) const {
  return q(find_panel(panel.toStdString(), has_panel()));
}

// A lab's text refers to all four views, so there is no single large view beside its guide.
LayoutNeeds WindowShell::layout_needs() const {
  return {.has_guide = has_guide_,
          .has_program = has_program_,
          .has_goroutines = external_node::is_go_raft(session_->world().config().program),
          .has_one_large_view = has_one_large_view_ && !has_guide_};
}

DockLayout WindowShell::default_plan(const QString& focus) const {
  LayoutNeeds needs = layout_needs();
  needs.focus = focus.toStdString();
  return {.root = area_of(arrange(*layout_, has_panel(), needs))};
}

void WindowShell::stop_featuring() {
  session_->explainer().stop_featuring();
  if (session_->scenario_panels().shows_map()) session_->scenario_panels().apply("outcomes close");
}

void WindowShell::show_plan(DockLayout plan) {
  stop_featuring();
  dock(std::move(plan));
}

// Beside a lab's guide and a whole layout there is no room for the column of Why?, so it is a tab.
void WindowShell::dock(DockLayout plan) {
  const bool had_answer = !cover_.answer.empty();
  cover_ = wanted_cover();
  shows_scenario_ = wants_scenario();
  take_out_left_column(plan);
  // The user may have clicked a preview beside the answer.
  if (had_answer && has_place(plan, q(kPreviewsPanel)) && !large_view_.chosen().empty())
    bring(plan, q(large_view_.chosen()), {});
  covered_plan_.reset();
  if (cover_.root) {
    covered_plan_ = std::exchange(plan, {.root = area_of(*cover_.root)});
    drop_what_is_empty(plan.root);
  }
  const bool is_why_a_tab = has_guide_ && !covered_plan_;
  if (cover_.has_why_column && !is_why_a_tab) add_left_column(plan, kWhyPanel, kWhyColumnShare);
  if (shows_scenario_)
    add_left_column(plan, kScenarioPanel, scenario_column(*layout_, layout_needs()).share);
  has_guide_ ? add_guide(plan) : take_out(plan, q(kGuidePanel));
  dock_area_->set_host(cover_.answer.empty() ? q(host_of(*layout_, has_program_))
                                             : q(cover_.answer));
  dock_area_->set_plan(std::move(plan));
  if (cover_.has_why_column && is_why_a_tab) dock_area_->raise_panel(q(kWhyPanel));
}

// The user's arrangement, without what the explainer has put over it.
DockLayout WindowShell::own_plan() const {
  DockLayout plan = covered_plan_.value_or(dock_area_->plan());
  take_out_left_column(plan);
  return plan;
}

LayoutCover WindowShell::wanted_cover() const {
  std::vector<std::string> featured = session_->explainer().featured_panels();
  const sim::StudentFunction* function = session_->world().config().function.get();
  const bool has_student_file = function != nullptr && (layout_->name == "source" ||
                                                        std::ranges::count(featured, "source") > 0);
  if (has_student_file) featured = with_student_file(std::move(featured), *function);
  std::vector<std::string> names;
  for (const std::string& name : featured) {
    if (panel(q(name)) != nullptr) names.push_back(current_name(q(name)).toStdString());
  }
  return cover_layout(*session_, *layout_, layout_needs(), names);
}

bool WindowShell::wants_scenario() const {
  const int least =
      is_scenario_asked_for_ ? cover_.width_with_opened_scenario : cover_.width_with_scenario;
  return session_->scenario_panels().shows_lines() && width() >= whole(*theme_, least);
}

void WindowShell::follow_explainer() {
  if (cover_ != wanted_cover() || shows_scenario_ != wants_scenario()) dock(own_plan());
}

// An absent panel is drawn too, because only its picture tells when it has something to show.
ShownPanels WindowShell::shown_panels() {
  if (std::exchange(filled_run_, session_->runs()) != session_->runs()) filled_.clear();
  const DockLayout plan = dock_area_->plan();
  const bool may_hide = !covered_plan_ && dock_area_->maximized().isEmpty();
  ShownPanels out{.absent = dock_area_->placement().absent,
                  .strips = dock_area_->placement().strips,
                  .is_fixed = !may_hide || has_guide_ || rearranged_.contains(layout_),
                  .member = session_->view_members().member_for(MemberTopic::Store)};
  for (const QString& name : dock_area_->opened()) out.kept.push_back(name.toStdString());
  for (const auto& [name, place] : plan.windows) out.front.push_back(name.toStdString());
  for (const Area* stack : stacks_in(plan.root)) {
    for (const QString& name : stack->panels)
      (name == stack->front ? out.front : out.kept).push_back(name.toStdString());
    if (!may_hide || stack->panels.size() != 1 || dock_area_->opened().contains(stack->front))
      continue;
    auto* picture = qobject_cast<PicturePanel*>(panel(stack->front));
    if (picture == nullptr || filled_.contains(stack->front)) continue;
    if (picture->picture().is_empty()) {
      out.empty.push_back(stack->front.toStdString());
    } else if (scene::find_picture_row(stack->front.toStdString()) != nullptr) {
      filled_.insert(stack->front);
    }
  }
  return out;
}

void WindowShell::follow_evidence() {
  if (session_->is_busy()) return;
  enlarge_subject();
  PanelPlacement placement = place_panels(*session_, shown_panels());
  // The explainer has chosen its panels for the same evidence.
  if (covered_plan_) placement = {};
  // Otherwise a strip would open and close with each guest.
  if (!placement.room.empty()) filled_.insert(q(placement.room));
  headline_->offer_evidence(q(placement.offer));
  dock_area_->set_placement(placement);
}

void WindowShell::show_offered_evidence() {
  const QString name = q(dock_area_->placement().offered_panel);
  name.isEmpty() ? session_->follow_headline() : raise_panel(name);
}

// The user may close the explainer's panels like any other.
void WindowShell::follow_closed_panels() {
  const DockLayout plan = dock_area_->plan();
  const auto is_open = [&](std::string_view name) {
    return has_place(plan, current_name(q(name)));
  };
  if (session_->explainer().is_open() && !is_open(kWhyPanel)) return session_->explainer().close();
  if (shows_scenario_ && !is_open(kScenarioPanel))
    return session_->scenario_panels().apply("scenario close");
  if (cover_.answer == kOutcomesPanel && !is_open(kOutcomesPanel)) return stop_featuring();
  if (cover_.answer.empty() &&
      std::ranges::none_of(session_->explainer().featured_panels(), is_open))
    session_->explainer().stop_featuring();
}

void WindowShell::show_layout(const LayoutSpec& layout) {
  dock_area_->restore_maximized();
  stop_featuring();
  if (layout_ == &layout) return;
  is_scenario_asked_for_ = false;
  plans_[std::exchange(layout_, &layout)] = own_plan();
  auto kept = plans_.extract(layout_);
  show_plan(kept.empty() ? default_plan({}) : std::move(kept.mapped()));
}

void WindowShell::reset_layout() {
  session_->explainer().close();
  rearranged_.erase(layout_);
  dock_area_->forget_opened();
  large_view_ = {};
  show_plan(default_plan({}));
}

void WindowShell::raise_panel(const QString& name) {
  if (name == q(kWhyPanel) && !session_->explainer().is_open()) return session_->explainer().open();
  if (name == q(kScenarioPanel)) {
    if (cover_.answer.empty()) session_->explainer().close();
    is_scenario_asked_for_ = true;
    return session_->scenario_panels().apply("scenario open");
  }
  if (name == q(kOutcomesPanel) && cover_.answer != kOutcomesPanel)
    return session_->scenario_panels().apply("outcomes open");
  if (panel(name) == nullptr) return;
  if (!has_place_for(name)) stop_featuring();
  dock_area_->raise_panel(current_name(name));
}

void WindowShell::add_to_layout(const QString& name) {
  raise_panel(name);
  rearranged_.insert(layout_);
}

void WindowShell::feature_panel(const QString& name) {
  if (panel(name) == nullptr) return;
  if (rearranged_.contains(layout_)) return raise_panel(name);
  show_plan(default_plan(current_name(name)));
  dock_area_->keep_open(current_name(name));
}

void WindowShell::follow_lab() {
  const OpenLab& lab = session_->lab();
  if (std::exchange(has_guide_, lab.has_guide()) != lab.has_guide()) {
    // The panels that another lab featured go with it.
    std::erase_if(plans_, [this](const auto& one) { return !rearranged_.contains(one.first); });
    dock(rearranged_.contains(layout_) ? own_plan() : default_plan({}));
  }
  // A question must be visible while it waits for an answer.
  const PanelStack* card = dock_area_->card_of(q(kGuidePanel));
  if (!lab.waits_for_answer() || (card != nullptr && card->front() == q(kGuidePanel))) return;
  card == nullptr ? show_plan(own_plan()) : raise_panel(q(kGuidePanel));
}

void WindowShell::follow_program() {
  const bool has_program = !session_->world().config().program.empty();
  if (std::exchange(has_program_, has_program) == has_program) return;
  plans_[layout_] = own_plan();
  std::erase_if(plans_, [this](const auto& one) { return !rearranged_.contains(one.first); });
  plans_.swap(other_plans_);
  rearranged_.swap(other_rearranged_);
  auto kept = plans_.extract(layout_);
  dock(kept.empty() ? default_plan({}) : std::move(kept.mapped()));
}

QVariantMap WindowShell::saved_layouts() const {
  QVariantMap saved;
  if (has_program_) {
    for (const auto& [layout, plan] : other_plans_) saved[q(layout->name)] = to_bytes(plan);
    return saved;
  }
  for (const LayoutSpec* layout : rearranged_) {
    saved[q(layout->name)] = to_bytes(layout == layout_ ? own_plan() : plans_.at(layout));
  }
  return saved;
}

void WindowShell::restore_layouts(const QVariantMap& saved) {
  for (const LayoutSpec& layout : layouts()) {
    const QByteArray bytes = saved.value(q(layout.name)).toByteArray();
    std::optional<DockLayout> plan = read_plan(bytes, panel_names());
    if (!plan || is_retired_preset(bytes)) continue;
    (has_program_ ? other_rearranged_ : rearranged_).insert(&layout);
    if (has_program_) {
      other_plans_[&layout] = *std::move(plan);
    } else if (&layout == layout_) {
      show_plan(*std::move(plan));
    } else {
      plans_[&layout] = *std::move(plan);
    }
  }
}

}  // namespace orrery::gui
