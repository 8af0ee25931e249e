// DockLayout describes the arrangement of the panels as a plain value: rows and columns of tabbed stacks,
// plus floating windows. The same value is displayed, edited and saved, so a layout is restored exactly. A closed
// panel remembers its neighbor, side and size.
//   in: dock_layout.cc (edits), dock_layout_json.cc (serialization)
//   invariant: a panel is in at most one stack; a row or column has at least two children.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include <QByteArray>
#include <QRect>
#include <QString>
#include <QStringList>

#include "gui/session/layouts.h"

namespace orrery::gui {

struct Area {
  enum class Kind : std::uint8_t { Stack, Row, Column };
  Kind kind = Kind::Stack;
  double share = 1;              // size relative to its siblings
  QStringList panels = {};       // Stack: in the order of their tabs
  QString front = {};            // Stack: the visible panel
  std::vector<Area> parts = {};  // Row: from the left; Column: from the top
};

Area stack_of(QStringList panels, double share = 1);
Area row_of(std::vector<Area> parts, double share = 1);
Area column_of(std::vector<Area> parts, double share = 1);
Area area_of(const LayoutNode& node);

// Behind and Before insert a tab into the same stack. The others split next to it.
enum class Side : std::uint8_t { Behind, Before, Left, Right, Above, Below };

constexpr bool is_in_stack(Side side) {
  return side == Side::Behind || side == Side::Before;
}

// Where a panel goes: next to another one's tab, or beside an area that holds it.
struct Spot {
  QString panel;
  Side side = Side::Behind;
  int up = 0;        // 0 = beside the stack itself, 1 = beside the row or column that it is part of
  double ratio = 0;  // size relative to the neighbor; 0 = half of its space

  friend bool operator==(const Spot&, const Spot&) = default;
};

struct DockLayout {
  Area root;
  std::map<QString, QRect> windows = {};  // floating panels and their screen positions
  std::map<QString, Spot> homes = {};     // last positions of the panels that are not in `root`
};

// The stack that holds the panel, or null if there is none.
const Area* find_stack(const Area& root, const QString& panel);
// Removes empty stacks, and collapses rows and columns with one child.
void drop_what_is_empty(Area& area);
// All stacks in reading order.
std::vector<const Area*> stacks_in(const Area& root);

// Removes the panel and remembers its position.
void take_out(DockLayout& plan, const QString& panel);
// requires: the spot refers to a different panel, which is in a stack
void put(DockLayout& plan, const QString& panel, const Spot& spot);
// Raises the panel in its stack. A closed panel returns to its last position, or else joins the stack of `host`.
void bring(DockLayout& plan, const QString& panel, const QString& host);
void float_away(DockLayout& plan, const QString& panel, const QRect& place);

QByteArray to_bytes(const DockLayout& plan);
// Returns nothing if the bytes are not a valid layout. Old names become `known` ones, or are dropped.
std::optional<DockLayout> read_plan(const QByteArray& bytes, const QStringList& known);

}  // namespace orrery::gui
