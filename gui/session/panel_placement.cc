// Except for the four views, a panel with nothing to show is absent. It appears with a command, never during a step or
// Play, and then stays for the run. The two views of watchers shrink to a strip instead. A view that the headline needs
// covers the least needed one. In a lab, in a layout that the user has rearranged, and for routine steps, a link beside
// the headline offers that view instead.
#include "gui/session/panel_placement.h"

#include <algorithm>
#include <array>
#include <ranges>

#include "base/text.h"
#include "gui/scene/debugger/compaction_progress.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "gui/session/panel_action.h"
#include "gui/session/scenario_panels.h"
#include "narration/run_reader.h"
#include "sim/world_lookups.h"

namespace orrery::gui {
namespace {

// In each layout, the panel that is missed least while a guest covers it.
constexpr auto kSparePanels = std::to_array<std::string_view>(
    {"interval-tree", "transaction", "pages", "messages", "request-trace"});
// An empty one of these tells something too, and the Debugger would not be itself without them.
constexpr auto kLastingPanels =
    std::to_array<std::string_view>({"raft-logs", "revisions", "watchers", "interval-tree"});
constexpr std::string_view kPanelOnRequest = "next-steps";
constexpr int kWiderThanAnyWindow = 1'000'000;  // units: pixels

bool is_listed(const std::vector<std::string>& panels, std::string_view panel) {
  return std::ranges::count(panels, panel) > 0;
}

// In the Source layout, a counterexample draws the logs itself, and needs the whole column for its story.
bool gives_way_to_counterexample(const ShownPanels& shown, const std::string& panel) {
  return panel == "cluster" && is_listed(shown.front, "source") &&
         is_listed(shown.front, "counterexample");
}

// A panel that appears takes room from its neighbors, so it waits while the user steps.
std::vector<std::string> absent_panels(const ShownPanels& shown, bool is_stepping) {
  std::vector<std::string> out = shown.front;
  std::erase_if(out, [&](const std::string& one) {
    if (std::ranges::count(kLastingPanels, one) > 0) return true;
    if (gives_way_to_counterexample(shown, one)) return is_listed(shown.kept, one);
    const bool waits = one == kPanelOnRequest || (is_stepping && is_listed(shown.absent, one));
    return !is_listed(shown.empty, one) && (!waits || is_listed(shown.kept, one));
  });
  if (out.size() >= shown.front.size()) out.clear();
  return out;
}

// A client keeps its watches after they have ended, so the end of the branch tells of all.
bool has_watch_on_branch(const sim::Timeline& timeline) {
  const sim::World end = narration::recorded_world(timeline, branch_of(timeline).length());
  return std::ranges::any_of(end.clients(),
                             [](const auto& client) { return !client.second->watches().empty(); });
}

// The strips open with the command that starts a watch, so that nothing moves when a step creates its watcher.
std::vector<std::string> strip_panels(const Controller& controller, const ShownPanels& shown) {
  std::vector<std::string> out{"watchers", "interval-tree"};
  const bool are_empty =
      std::ranges::all_of(out, [&](const std::string& one) { return is_listed(shown.empty, one); });
  if (!are_empty || (shown.is_fixed && shown.strips.empty())) return {};
  const bool stays = controller.is_stepping() && !shown.strips.empty();
  return stays || !has_watch_on_branch(controller.timeline()) ? out : std::vector<std::string>();
}

// A guest only covers, because the room of an absent panel would resize the others.
std::string room_for_guest(const ShownPanels& shown, const std::vector<std::string>& absent) {
  const auto spare = std::ranges::find_if(kSparePanels, [&](std::string_view one) {
    return is_listed(shown.front, one) && !is_listed(shown.kept, one) && !is_listed(absent, one);
  });
  return spare == kSparePanels.end() ? std::string() : std::string(*spare);
}

// The Source layout has room for one view, in the place of Cluster. It shows what the code works on.
std::string view_beside_source(const ShownPanels& shown, const narration::Evidence& evidence) {
  if (!is_listed(shown.front, "source") || !is_listed(shown.front, "cluster") ||
      is_listed(shown.kept, "cluster") || gives_way_to_counterexample(shown, "cluster"))
    return {};
  const std::vector<std::string> views{"raft-logs", "revisions", "watchers", "leases", "auth"};
  const std::string_view view = scene::subject_view(evidence, views);
  return is_listed(shown.front, view) || is_listed(shown.kept, view) ? "" : std::string(view);
}

std::vector<std::string> visible_panels(std::vector<std::string> front,
                                        const PanelPlacement& placement) {
  std::erase_if(front, [&](const std::string& one) {
    return is_listed(placement.absent, one) || is_listed(placement.strips, one);
  });
  if (!placement.guest.empty()) std::ranges::replace(front, placement.room, placement.guest);
  return front;
}

// The member that the headline is about, if the panel shows another one; otherwise 0.
std::uint32_t missed_member(const Controller& controller, const ShownPanels& shown,
                            const std::string& panel) {
  const scene::PictureRow* row = scene::find_picture_row(panel);
  if (row == nullptr || !row->of_one) return 0;
  const bool is_store = row->topic == scene::MemberTopic::Store;
  return controller.view_members().offered_member(
      row->topic, is_store ? shown.member : controller.view_members().member_for(row->topic));
}

std::string framed_panel(const Controller& controller, const ShownPanels& shown,
                         std::vector<std::string> visible) {
  const CursorNarration& headline = controller.cursor_narration();
  if (visible.size() < 2 || headline.telling.sentence.rank == narration::Rank::Quiet) return {};
  std::erase_if(visible,
                [&](const std::string& one) { return missed_member(controller, shown, one) != 0; });
  return std::string(scene::subject_view(headline.evidence, visible));
}

// The sentences about a compaction's request, batches and crash name no key and no revision.
bool is_about_compaction(const Controller& controller) {
  const CursorNarration& headline = controller.cursor_narration();
  if (headline.position == 0) return false;
  const sim::Action action = controller.timeline().action_before(headline.position);
  if (const auto* call = sim::submitted<client::BeginCall>(action))
    return holds_alternative<rpc::CompactionRequest>(call->request);
  return scene::has_unfinished_compaction(controller.world(), headline.evidence.subject);
}

std::string view_to_enlarge(const Controller& controller) {
  const CursorNarration& headline = controller.cursor_narration();
  if (headline.telling.sentence.rank == narration::Rank::Quiet) return {};
  const std::vector<std::string> views(kPreviewedViews.begin(), kPreviewedViews.end());
  const std::string_view view = scene::subject_view(headline.evidence, views);
  return std::string(view == "cluster" && is_about_compaction(controller) ? "revisions" : view);
}

// The other layouts have a subject of their own, and so have a lab, a bug's replay and a student's code.
bool has_room_for_large_why(const Controller& controller, const LayoutSpec& layout) {
  const sim::WorldConfig& config = controller.world().config();
  if (!config.program.empty() || config.function != nullptr) return false;
  const ScenarioPanels& scenario = controller.scenario_panels();
  return layout.name == "debugger" ? scenario.is_offered()
                                   : layout.name == "overview" && scenario.shows_lines();
}

LayoutCover cover_with_answer(const LayoutSpec& layout, std::string_view panel) {
  return {.root = arrange_answer(layout, panel), .answer = std::string(panel)};
}

// The view of the chosen fact takes the place of Cluster.
LayoutCover cover_with_story(const LayoutSpec& layout, const std::vector<std::string>& featured) {
  LayoutCover out = cover_with_answer(layout, kWhyPanel);
  if (out.root && !featured.empty()) out.root->parts.back().panels = {featured.front()};
  return out;
}

// Between Scenario and the window's edge there is room for two of a link's views. The headline links to its code.
// The answer gets `why_percent` of the width.
LayoutCover cover_with_link(const std::vector<std::string>& featured, int why_percent) {
  LayoutNode views{.kind = LayoutNode::Kind::Column, .share = 100 - why_percent};
  for (const std::string& name : featured) {
    if (views.parts.empty() || (views.parts.size() == 1 && name != "source"))
      views.parts.push_back({.panels = {name}});
  }
  const std::string why(kWhyPanel);
  const LayoutNode root{.kind = LayoutNode::Kind::Row,
                        .parts = {{.share = why_percent, .panels = {why}}, views}};
  return {.root = root, .answer = why};
}

}  // namespace

PanelPlacement place_panels(const Controller& controller, const ShownPanels& shown) {
  PanelPlacement out;
  out.absent = absent_panels(shown, controller.is_stepping());
  const CursorNarration& headline = controller.cursor_narration();
  const bool may_cover = !shown.is_fixed && controller.world().config().program.empty();
  const bool is_bad_news = headline.telling.sentence.tone == narration::Tone::Lost;
  const std::string room = may_cover ? room_for_guest(shown, out.absent) : "";
  if (may_cover) out.guest = view_beside_source(shown, headline.evidence);
  if (!out.guest.empty()) out.room = "cluster";
  for (const scene::NeededView& view : scene::missing_views(
           headline.evidence, visible_panels(shown.front, out), scene::PartialViews::Count)) {
    const bool has_room = out.guest.empty() && !room.empty() && !is_listed(shown.kept, view.name) &&
                          !is_listed(shown.front, view.name);
    if (has_room && (!view.is_routine || is_bad_news)) {
      out.guest = view.name;
      out.room = room;
    } else if (out.offer.empty()) {
      out.offer = text("Show {}", scene::picture_row(view.name).title);
      out.offered_panel = view.name;
    }
  }
  if (out.guest.empty()) out.strips = strip_panels(controller, shown);
  const std::vector<std::string> visible = visible_panels(shown.front, out);
  for (const std::string& panel : visible) {
    const std::uint32_t missed = missed_member(controller, shown, panel);
    if (out.offer.empty() && missed != 0) out.offer = text("Show n{}", missed);
  }
  out.framed = framed_panel(controller, shown, visible);
  return out;
}

std::string LargeView::follow(const Controller& controller) {
  const auto moment = std::pair(controller.stand(), controller.cursor_narration().position);
  const auto last = std::exchange(followed_, moment);
  // A breakpoint ends Play, and the user has asked to see it.
  const bool is_step = controller.is_stepping() && !controller.interpreter().break_met();
  const bool is_first = last.first.branch.empty();
  if (last == moment || (is_step && !is_first) || !chosen_.empty()) return {};
  // A mark brings its own view.
  if (controller.narrator().shows_mark()) return {};
  return view_to_enlarge(controller);
}

// Unasked, Scenario appears only where the layout's own panels stay legible.
LayoutCover no_cover(const LayoutSpec& layout, const LayoutNeeds& needs) {
  const int least = scenario_column(layout, needs).least_window;
  return {.width_with_scenario = least > 0 ? least : kWiderThanAnyWindow};
}

LayoutCover cover_layout(const Controller& controller, const LayoutSpec& layout,
                         const LayoutNeeds& needs, const std::vector<std::string>& featured) {
  constexpr int kWidthForAllColumns = 1800;
  // This leaves room for a story's picture in a window of 1366 pixels.
  constexpr int kPercentOfAStory = 73;
  LayoutCover out = no_cover(layout, needs);
  const Explainer& why = controller.explainer();
  if (!why.is_open() && featured.empty()) {
    return controller.scenario_panels().shows_map() ? cover_with_answer(layout, kOutcomesPanel)
                                                    : out;
  }
  if (!is_listed(featured, kSideBySidePanel) && has_room_for_large_why(controller, layout)) {
    // A story's rows must stay under the pointer, so its width does not depend on the chosen one.
    const bool is_story = why.model().shown_story() != nullptr;
    const int percent = is_story ? kPercentOfAStory : 50;
    if (!featured.empty() && !is_story) return cover_with_link(featured, percent);
    if (layout.name != "debugger") return cover_with_story(layout, featured);
    const std::string view = featured.empty() ? view_to_enlarge(controller) : featured.front();
    return cover_with_link({view.empty() ? "cluster" : view}, percent);
  }
  out.has_why_column = why.is_open();
  out.width_with_scenario = std::max(out.width_with_scenario, kWidthForAllColumns);
  out.width_with_opened_scenario = kWidthForAllColumns;
  if (!featured.empty()) out.root = arrange_featured(featured);
  return out;
}

bool asks_for_answer(std::string_view action) {
  const std::string verb = parse_panel_action(action).verb;
  return verb == "why" || verb == "subject";
}

LayoutNode arrange_featured(const std::vector<std::string>& panels) {
  // Code needs the whole height of a laptop's screen.
  if (panels.size() > 1 && panels.back() == "source") {
    LayoutNode views{.kind = LayoutNode::Kind::Column, .share = 4};
    for (std::size_t i = 0; i + 1 < panels.size(); ++i)
      views.parts.push_back({.panels = {panels[i]}});
    return {.kind = LayoutNode::Kind::Row,
            .parts = {{.share = 5, .panels = {panels.back()}}, views}};
  }
  const std::size_t in_first_row = panels.size() > 2 ? 2 : 1;
  LayoutNode out{.kind = LayoutNode::Kind::Column};
  for (std::size_t i = 0; i < panels.size(); ++i) {
    if (i == 0 || i == in_first_row)
      out.parts.push_back({.kind = LayoutNode::Kind::Row, .share = i == 0 ? 3 : 2});
    out.parts.back().parts.push_back({.panels = {panels[i]}});
  }
  return out;
}

}  // namespace orrery::gui
