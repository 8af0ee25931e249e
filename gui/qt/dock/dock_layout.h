// DockLayout: where the Debugger's panels stand, as plain values: rows and columns of stacks, and windows of their own.
//   used by: Desk, the layouts, tests    uses: Qt Core
//   ideas:   the same description is shown, changed, kept and read back, so that what was left is what is found. A
//            panel that is taken out remembers its home: beside whom, on which side, how large.
//   files:   dock_layout.cc (changes), dock_layout_json.cc (kept and read back)
//   invariant: a panel stands in one stack at most; a row or column has two parts or more.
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
  std::map<QString, Spot> homes = {};     // of those that do not stand in `root`
};

// The stack that holds the panel; null = it stands in none.
const Area* find_stack(const Area& root, const QString& panel);
// Empty stacks go, and rows and columns of one.
void drop_what_is_empty(Area& area);
// In the order in which they are read.
std::vector<const Area*> stacks_in(const Area& root);

// The panel is gone from wherever it stood; its home is noted.
void take_out(DockLayout& plan, const QString& panel);
// requires: the spot's panel stands in a stack and is another one
void put(DockLayout& plan, const QString& panel, const Spot& spot);
// In front of its stack; one that stands in none goes home, or into the stack of `host`.
void bring(DockLayout& plan, const QString& panel, const QString& host);
void float_away(DockLayout& plan, const QString& panel, const QRect& place);

QByteArray to_bytes(const DockLayout& plan);
// Nothing: it is no plan. Panels that are not `known` are left out.
std::optional<DockLayout> read_plan(const QByteArray& bytes, const QStringList& known);

}  // namespace orrery::gui
