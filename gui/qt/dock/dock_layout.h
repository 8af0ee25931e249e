// DockLayout describes the arrangement of the Debugger's panels as a plain value: rows and columns of tabbed stacks,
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

namespace orrery::gui {

struct Area {
  enum class Kind : std::uint8_t { Stack, Row, Column };
  Kind kind = Kind::Stack;
  double share = 1;              // of the room, beside the shares of its neighbours
  QStringList panels = {};       // Stack: in the order of their tabs
  QString front = {};            // Stack: the one that is seen
  std::vector<Area> parts = {};  // Row: from the left; Column: from the top
};

Area stack_of(QStringList panels, double share = 1);
Area row_of(std::vector<Area> parts, double share = 1);
Area column_of(std::vector<Area> parts, double share = 1);

// Behind, Before: among the tabs of the same stack. The others: beside it.
enum class Side : std::uint8_t { Behind, Before, Left, Right, Above, Below };

constexpr bool is_in_stack(Side side) {
  return side == Side::Behind || side == Side::Before;
}

// Where a panel goes: next to another one's tab, or beside an area that holds it.
struct Spot {
  QString panel;
  Side side = Side::Behind;
  int up = 0;        // 0 = beside the stack itself, 1 = beside the row or column that it is part of
  double ratio = 0;  // of its share to the neighbour's; 0 = the neighbour gives it half of its room

  friend bool operator==(const Spot&, const Spot&) = default;
};

struct DockLayout {
  Area root;
  std::map<QString, QRect> windows = {};  // panels in windows of their own, by place on the screen
  std::map<QString, Spot> homes = {};     // last positions of the panels that are not in `root`
};

// The stack that holds the panel, or null if there is none.
const Area* find_stack(const Area& root, const QString& panel);
// Empty stacks go, and rows and columns of one.
void drop_what_is_empty(Area& area);
// In the order in which they are read.
std::vector<const Area*> stacks_in(const Area& root);

// The panel is gone from wherever it stood; its home is noted.
void take_out(DockLayout& plan, const QString& panel);
// requires: the spot refers to a different panel, which is in a stack
void put(DockLayout& plan, const QString& panel, const Spot& spot);
// Raises the panel in its stack. A closed panel returns to its last position, or else joins the stack of `host`.
void bring(DockLayout& plan, const QString& panel, const QString& host);
void float_away(DockLayout& plan, const QString& panel, const QRect& place);

QByteArray to_bytes(const DockLayout& plan);
// Nothing: it is no plan. Panels that are not `known` are left out.
std::optional<DockLayout> read_plan(const QByteArray& bytes, const QStringList& known);

}  // namespace orrery::gui
