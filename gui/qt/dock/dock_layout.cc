#include "gui/qt/dock/dock_layout.h"

#include <algorithm>

#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

// The path from the root to the stack that holds the panel, or empty if none does.
std::vector<Area*> way_to(Area& root, const QString& panel) {
  if (root.kind == Area::Kind::Stack) {
    return root.panels.contains(panel) ? std::vector<Area*>{&root} : std::vector<Area*>{};
  }
  for (Area& part : root.parts) {
    std::vector<Area*> way = way_to(part, panel);
    if (way.empty()) continue;
    way.insert(way.begin(), &root);
    return way;
  }
  return {};
}

const QString& first_panel(const Area& area) {
  return area.kind == Area::Kind::Stack ? area.panels.front() : first_panel(area.parts.front());
}

int depth_of_first(const Area& area) {
  return area.kind == Area::Kind::Stack ? 0 : 1 + depth_of_first(area.parts.front());
}

// For a panel alone in its stack, the position next to the previous sibling, or else the next one.
Spot home_beside(const Area& parent, const Area& stack) {
  const auto at = static_cast<std::size_t>(&stack - parent.parts.data());
  const bool is_first = at == 0;
  const Area& neighbour = parent.parts[is_first ? 1 : at - 1];
  const bool is_row = parent.kind == Area::Kind::Row;
  const Side before = is_row ? Side::Left : Side::Above;
  const Side behind = is_row ? Side::Right : Side::Below;
  return {.panel = first_panel(neighbour),
          .side = is_first ? before : behind,
          .up = depth_of_first(neighbour),
          .ratio = stack.share / neighbour.share};
}

void put_beside(Area& area, Area* parent, Area stack, const Spot& spot) {
  const bool is_row = spot.side == Side::Left || spot.side == Side::Right;
  const bool goes_first = spot.side == Side::Left || spot.side == Side::Above;
  const Area::Kind kind = is_row ? Area::Kind::Row : Area::Kind::Column;
  if (parent != nullptr && parent->kind == kind) {
    if (spot.ratio <= 0) area.share /= 2;
    stack.share = area.share * (spot.ratio <= 0 ? 1 : spot.ratio);
    const auto at = &area - parent->parts.data() + (goes_first ? 0 : 1);
    parent->parts.insert(parent->parts.begin() + at, std::move(stack));
    return;
  }
  Area both{.kind = kind, .share = area.share};
  Area old = std::move(area);
  old.share = 1;
  stack.share = spot.ratio <= 0 ? 1 : spot.ratio;
  both.parts.push_back(std::move(old));
  both.parts.insert(goes_first ? both.parts.begin() : both.parts.end(), std::move(stack));
  area = std::move(both);
}

void collect(const Area& area, std::vector<const Area*>& out) {
  if (area.kind == Area::Kind::Stack) out.push_back(&area);
  for (const Area& part : area.parts) collect(part, out);
}

}  // namespace

Area stack_of(QStringList panels, double share) {
  const QString front = panels.value(0);
  return {.kind = Area::Kind::Stack, .share = share, .panels = std::move(panels), .front = front};
}

Area row_of(std::vector<Area> parts, double share) {
  return {.kind = Area::Kind::Row, .share = share, .parts = std::move(parts)};
}

Area column_of(std::vector<Area> parts, double share) {
  return {.kind = Area::Kind::Column, .share = share, .parts = std::move(parts)};
}

Area area_of(const LayoutNode& node) {
  QStringList panels;
  for (const std::string& panel : node.panels) panels << q(panel);
  if (node.kind == LayoutNode::Kind::Stack) return stack_of(panels, node.share);
  std::vector<Area> parts;
  parts.reserve(node.parts.size());
  for (const LayoutNode& part : node.parts) parts.push_back(area_of(part));
  return node.kind == LayoutNode::Kind::Row ? row_of(std::move(parts), node.share)
                                            : column_of(std::move(parts), node.share);
}

void drop_what_is_empty(Area& area) {
  if (area.kind == Area::Kind::Stack) return;
  for (Area& part : area.parts) drop_what_is_empty(part);
  std::erase_if(area.parts, [](const Area& part) {
    return part.kind == Area::Kind::Stack && part.panels.isEmpty();
  });
  if (area.parts.size() > 1) return;
  // An area with a single child is replaced by that child.
  Area only = area.parts.empty() ? Area{} : std::move(area.parts.front());
  only.share = area.share;
  area = std::move(only);
}

std::vector<const Area*> stacks_in(const Area& root) {
  std::vector<const Area*> out;
  collect(root, out);
  return out;
}

const Area* find_stack(const Area& root, const QString& panel) {
  const std::vector<const Area*> all = stacks_in(root);
  const auto found =
      std::ranges::find_if(all, [&](const Area* one) { return one->panels.contains(panel); });
  return found == all.end() ? nullptr : *found;
}

void take_out(DockLayout& plan, const QString& panel) {
  plan.windows.erase(panel);
  const std::vector<Area*> way = way_to(plan.root, panel);
  if (way.empty()) return;
  Area& stack = *way.back();
  const qsizetype at = stack.panels.indexOf(panel);
  if (stack.panels.size() > 1) {
    plan.homes[panel] = {.panel = stack.panels[at == 0 ? 1 : at - 1],
                         .side = at == 0 ? Side::Before : Side::Behind};
  } else if (way.size() > 1) {
    plan.homes[panel] = home_beside(*way[way.size() - 2], stack);
  }
  stack.panels.removeAt(at);
  if (stack.front == panel) stack.front = stack.panels.value(std::max<qsizetype>(0, at - 1));
  drop_what_is_empty(plan.root);
}

void put(DockLayout& plan, const QString& panel, const Spot& spot) {
  if (panel == spot.panel && find_stack(plan.root, panel) != nullptr) {
    // When a panel splits off its own stack, another panel of that stack serves as the anchor.
    const QStringList& stack = find_stack(plan.root, panel)->panels;
    if (stack.size() < 2 || is_in_stack(spot.side)) return;
    Spot other = spot;
    other.panel = stack[stack.front() == panel ? 1 : 0];
    return put(plan, panel, other);
  }
  take_out(plan, panel);
  const std::vector<Area*> way = way_to(plan.root, spot.panel);
  if (way.empty()) {
    // There is no panel left to dock next to.
    plan.root = stack_of({panel});
  } else if (is_in_stack(spot.side)) {
    Area& stack = *way.back();
    stack.panels.insert(stack.panels.indexOf(spot.panel) + (spot.side == Side::Before ? 0 : 1),
                        panel);
    stack.front = panel;
  } else {
    const auto last = static_cast<int>(way.size()) - 1;
    const auto at = static_cast<std::size_t>(std::clamp(last - spot.up, 0, last));
    put_beside(*way[at], at == 0 ? nullptr : way[at - 1], stack_of({panel}), spot);
  }
  plan.homes.erase(panel);
}

void bring(DockLayout& plan, const QString& panel, const QString& host) {
  if (plan.windows.contains(panel)) return;
  if (find_stack(plan.root, panel) == nullptr) {
    const auto home = plan.homes.find(panel);
    const bool has_home =
        home != plan.homes.end() && find_stack(plan.root, home->second.panel) != nullptr;
    const bool has_host = find_stack(plan.root, host) != nullptr;
    const std::vector<const Area*> all = stacks_in(plan.root);
    const Area* largest =
        *std::ranges::max_element(all, {}, [](const Area* stack) { return stack->panels.size(); });
    const Spot beside{.panel = has_host ? host : largest->panels.value(0)};
    put(plan, panel, has_home ? Spot(home->second) : beside);
  }
  way_to(plan.root, panel).back()->front = panel;
}

void float_away(DockLayout& plan, const QString& panel, const QRect& place) {
  take_out(plan, panel);
  plan.windows[panel] = place;
}

}  // namespace orrery::gui
