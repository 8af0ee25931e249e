// Tests the Debugger's panel layout as plain values: moving, closing, restoring, saving, loading and geometry.
#include <random>

#include <gtest/gtest.h>

#include "gui/qt/dock/dock_geometry.h"
#include "gui/qt/dock/dock_layout.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

constexpr QRect kFreePlace(12, 12, 1896, 900);

Area root_of(const LayoutSpec& layout, bool has_guide = false) {
  return area_of(arrange(layout, [](std::string_view) { return true; }, {.has_guide = has_guide}));
}

QSize least(const Area&) {
  return {150, 100};
}

// Each panel with the place of its stack.
std::map<QString, QRect> places(const Area& root, const QRect& bounds = kFreePlace) {
  std::map<QString, QRect> out;
  for (const PlacedStack& one : lay_out_plan(root, bounds, 12, least).stacks) {
    for (const QString& panel : one.stack->panels) out[panel] = one.at;
  }
  return out;
}

bool is_near(const QRect& a, const QRect& b) {
  const QPoint corner = a.topLeft() - b.topLeft();
  const QPoint other = a.bottomRight() - b.bottomRight();
  return corner.manhattanLength() <= 2 && other.manhattanLength() <= 2;
}

QStringList all_panels_of(const Area& root) {
  QStringList out;
  for (const Area* stack : stacks_in(root)) out << stack->panels;
  return out;
}

TEST(DockLayout, AClosedPanelReopensInItsPreviousPosition) {
  for (const LayoutSpec& layout : layouts()) {
    const Area root = root_of(layout);
    for (const QString& panel : all_panels_of(root)) {
      DockLayout plan{.root = root};
      take_out(plan, panel);
      EXPECT_EQ(find_stack(plan.root, panel), nullptr);
      bring(plan, panel, {});
      EXPECT_EQ(all_panels_of(plan.root), all_panels_of(root)) << panel.toStdString();
      const std::map<QString, QRect> before = places(root);
      for (const auto& [name, at] : places(plan.root)) {
        EXPECT_TRUE(is_near(at, before.at(name)))
            << name.toStdString() << " after " << panel.toStdString() << " was closed, in layout "
            << layout.name;
      }
    }
  }
}

TEST(Layouts, MissingPanelsLeaveNoEmptyArea) {
  const LayoutNode root = arrange(*find_layout("requests")->layout,
                                  [](std::string_view panel) { return panel == "leases"; });
  EXPECT_EQ(root.kind, LayoutNode::Kind::Stack);
  EXPECT_EQ(root.panels, std::vector<std::string>{"leases"});
}

TEST(Layouts, ALayoutIsFoundByItsName) {
  for (const LayoutSpec& layout : layouts()) EXPECT_EQ(find_layout(layout.name)->layout, &layout);
  EXPECT_FALSE(find_layout("nope"));
}

TEST(DockLayout, APanelCanBeDockedBelowAnotherOrAmongItsTabs) {
  DockLayout plan{.root = row_of({stack_of({u"a"_s, u"b"_s}), stack_of({u"c"_s})})};
  put(plan, u"c"_s, {.panel = u"a"_s, .side = Side::Behind});
  EXPECT_EQ(plan.root.panels, QStringList({u"a"_s, u"c"_s, u"b"_s}));
  EXPECT_EQ(plan.root.front, u"c"_s);
  put(plan, u"b"_s, {.panel = u"a"_s, .side = Side::Before});
  EXPECT_EQ(plan.root.panels, QStringList({u"b"_s, u"a"_s, u"c"_s}));
  put(plan, u"a"_s, {.panel = u"a"_s, .side = Side::Below});
  ASSERT_EQ(plan.root.kind, Area::Kind::Column);
  EXPECT_EQ(all_panels_of(plan.root), QStringList({u"b"_s, u"c"_s, u"a"_s}));
}

TEST(DockLayout, TheLastPanelCanBeClosedAndAnyOneOpened) {
  DockLayout plan{.root = stack_of({u"a"_s})};
  take_out(plan, u"a"_s);
  EXPECT_TRUE(plan.root.panels.isEmpty());
  bring(plan, u"b"_s, u"a"_s);
  EXPECT_EQ(plan.root.panels, QStringList({u"b"_s}));
}

// Whatever a reader does, in any order.
TEST(DockLayout, RandomDockOperationsNeverDuplicateAPanelAndTheLayoutRoundTrips) {
  std::mt19937 random(7);
  const QStringList names = all_panels_of(root_of(*find_layout("debugger")->layout));
  DockLayout plan{.root = root_of(*find_layout("debugger")->layout)};
  const auto any = [&](qsizetype count) {
    return static_cast<qsizetype>(random() % 1'000) % count;
  };
  for (int i = 0; i < 20'000; ++i) {
    const QString& panel = names[any(names.size())];
    const QString& other = names[any(names.size())];
    switch (any(4)) {
      case 0: take_out(plan, panel); break;
      case 1: bring(plan, panel, other); break;
      case 2: float_away(plan, panel, QRect(10, 10, 300, 200)); break;
      default:
        if (find_stack(plan.root, other) == nullptr) break;
        put(plan, panel,
            {.panel = other, .side = static_cast<Side>(any(6)), .up = static_cast<int>(any(3))});
    }
    QStringList standing = all_panels_of(plan.root);
    for (const auto& [name, at] : plan.windows) standing << name;
    ASSERT_EQ(standing.removeDuplicates(), 0) << i;
    for (const Area* stack : stacks_in(plan.root)) {
      ASSERT_TRUE(stack->panels.isEmpty() || stack->panels.contains(stack->front)) << i;
    }
    if (i % 50 != 0 || all_panels_of(plan.root).isEmpty()) continue;
    const std::optional<DockLayout> again = read_plan(to_bytes(plan), names);
    ASSERT_TRUE(again) << i;
    ASSERT_EQ(to_bytes(*again), to_bytes(plan)) << i;
  }
}

TEST(DockLayout, AnInvalidLayoutIsRefusedAsAWhole) {
  const Area root = root_of(*find_layout("debugger")->layout);
  const QStringList known = all_panels_of(root);
  const QByteArray good = to_bytes({.root = root});
  ASSERT_TRUE(read_plan(good, known));
  for (qsizetype size = 0; size < good.size(); ++size) {
    EXPECT_FALSE(read_plan(good.left(size), known)) << size;
  }
  const QByteArray old_state("\0\0\0\xff\0\0\0\0\xfd\0\0\0\x02\0\0\0\0\0\0\x01", 20);
  EXPECT_FALSE(read_plan(old_state, known));
  for (const char* invalid :
       {"{}", "[]", "3", R"({"panels":{"share":1,"tabs":[]}})",
        R"({"panels":{"share":1,"row":[]}})", R"({"panels":{"share":-1,"tabs":["pinned"]}})",
        R"({"panels":{"share":1,"tabs":["nobody"]}})",
        R"({"panels":{"share":1,"tabs":["pinned"]},"windows":{"watchers":[1,2,0,0]}})"}) {
    EXPECT_FALSE(read_plan(invalid, known)) << invalid;
  }
  // Any byte may be another one: then it is refused, or it is a plan.
  std::mt19937 random(11);
  for (int i = 0; i < 5'000; ++i) {
    QByteArray torn = good;
    torn[static_cast<qsizetype>(random() % static_cast<unsigned>(torn.size()))] =
        static_cast<char>(random() % 256);
    const std::optional<DockLayout> plan = read_plan(torn, known);
    if (!plan) continue;
    for (const auto& [name, at] : places(plan->root)) {
      EXPECT_TRUE(kFreePlace.contains(at)) << name.toStdString() << ' ' << torn.toStdString();
    }
  }
}

TEST(DockLayout, StacksStayInsideTheAreaWithoutOverlapping) {
  for (const LayoutSpec& layout : layouts()) {
    const Area root = root_of(layout, true);
    for (const QRect& bounds : {kFreePlace, QRect(8, 8, 1264, 600), QRect(0, 0, 500, 300)}) {
      const DockGeometry geometry = lay_out_plan(root, bounds, 12, least);
      for (std::size_t i = 0; i < geometry.stacks.size(); ++i) {
        EXPECT_TRUE(bounds.contains(geometry.stacks[i].at));
        for (std::size_t j = 0; j < i; ++j) {
          EXPECT_FALSE(geometry.stacks[i].at.intersects(geometry.stacks[j].at));
        }
      }
    }
  }
}

TEST(DockLayout, ASplitterStopsAtItsNeighborsMinimumSize) {
  Area root = row_of({stack_of({u"a"_s}, 1), stack_of({u"b"_s}, 1), stack_of({u"c"_s}, 2)});
  const QRect bounds(0, 0, 824, 300);
  const auto widths = [&] {
    std::vector<int> out;
    for (const PlacedStack& one : lay_out_plan(root, bounds, 12, least).stacks) {
      out.push_back(one.at.width());
    }
    return out;
  };
  EXPECT_EQ(widths(), (std::vector{200, 200, 400}));
  const Splitter second = lay_out_plan(root, bounds, 12, least).seams[1];
  move_seam(root, second, 60, bounds, 12, least);
  EXPECT_EQ(widths(), (std::vector{200, 260, 340}));
  move_seam(root, second, 1000, bounds, 12, least);
  EXPECT_EQ(widths(), (std::vector{200, 450, 150}));
}

}  // namespace
}  // namespace orrery::gui
