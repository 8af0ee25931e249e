// Tests that RbTree's self-check finds the damage in a tree that was edited wrongly.
#include "base/containers/rb_tree.h"

#include <algorithm>
#include <compare>
#include <cstdint>
#include <string>
#include <vector>

#include <gtest/gtest.h>

namespace orrery {
namespace {

struct ByNumber {
  using Heads = std::uint64_t;
  using Summary = std::uint64_t;

  static Heads heads(std::uint64_t item) { return item; }

  static Summary summary(Heads, std::uint64_t item) { return item; }

  static std::strong_ordering compare(std::uint64_t a, Heads, std::uint64_t b) { return a <=> b; }

  static std::strong_ordering compare(std::uint64_t a, std::uint64_t b) { return a <=> b; }
};

TEST(RbTree, ValidationFindsItemsOutOfOrder) {
  RbTree<std::uint64_t, ByNumber> tree;
  for (std::uint64_t i = 1; i <= 5; ++i) tree.insert_at(tree.way_to(i), i);
  EXPECT_EQ(violations(tree), std::vector<std::string>{});

  tree.edit_at(tree.way_to(std::uint64_t{2})) = 9;

  EXPECT_EQ(std::ranges::count(violations(tree), "items ascend"), 1);
}

}  // namespace
}  // namespace orrery
