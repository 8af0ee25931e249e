// Tests that the inspector shows what a step changed, keeps the user's folds, and filters its fields.
#include <gtest/gtest.h>

#include "gui/qt/panels/inspector_panel.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

class InspectorOfAMember : public ::testing::Test {
 protected:
  void SetUp() override {
    user_.press(Qt::Key_F7);
    user_.enter(u"until leader != none"_s);
    user_.enter(u"settle"_s);
    user_.session().select({.kind = Ref::Kind::Member, .member = 1});
    user_.window().shell().raise_panel(u"inspector"_s);
    user_.settle();
  }

  InspectorPanel& inspector() { return *user_.window().shell().inspector(); }
  QString subtitle() {
    return user_.window().shell().dock_area()->faces().at(u"inspector"_s).subtitle;
  }

  std::vector<const InspectorNode*> rows_in_sight() {
    std::vector<const InspectorNode*> out;
    const QTreeView* tree = inspector().tree();
    for (QModelIndex row = tree->model()->index(0, 0); row.isValid(); row = tree->indexBelow(row)) {
      if (!tree->viewport()->rect().intersects(tree->visualRect(row))) continue;
      out.push_back(&inspector().model()->node_at(row));
    }
    return out;
  }

  testing::WindowDriver user_;
};

TEST_F(InspectorOfAMember, AChangedFieldIsVisibleAfterEveryStepThatChangesTheMember) {
  user_.enter(u"put a 1 --via n1 &"_s);
  int changed = 0;
  for (int i = 0; i < 60; ++i) {
    user_.press(Qt::Key_F11);
    if (subtitle().endsWith(u"unchanged"_s)) continue;
    ++changed;
    EXPECT_TRUE(std::ranges::any_of(
        rows_in_sight(),
        [](const InspectorNode* node) { return node->change != ItemChange::Same; }))
        << i << ": " << subtitle().toStdString();
  }
  EXPECT_GT(changed, 5);
}

TEST_F(InspectorOfAMember, ACollapsedRowStaysCollapsedAcrossSteps) {
  inspector().tree()->collapse(inspector().tree()->model()->index(0, 0));
  user_.enter(u"put a 1"_s);
  EXPECT_EQ(rows_in_sight().size(), 1U);
}

TEST_F(InspectorOfAMember, TheFilterLeavesTheMatchingFieldsOrSaysThatThereAreNone) {
  inspector().filter()->setText(u"term"_s);
  user_.settle();
  ASSERT_GT(rows_in_sight().size(), 1U);
  EXPECT_TRUE(std::ranges::any_of(rows_in_sight(),
                                  [](const InspectorNode* node) { return node->name == "term"; }));
  inspector().filter()->setText(u"zebra"_s);
  user_.settle();
  EXPECT_EQ(rows_in_sight().size(), 1U);
  EXPECT_TRUE(subtitle().endsWith(u"no field matches"_s));
}

}  // namespace
}  // namespace orrery::gui
