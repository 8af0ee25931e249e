// Tests that the sort orders equal elements as Go's does.
#include "base/go_compatible_sort.h"

#include <cstdint>
#include <vector>

#include <gtest/gtest.h>

namespace orrery {
namespace {

struct Card {
  std::uint64_t value = 0;
  std::uint64_t place = 0;  // before the sort
};

// Every kind of disorder: none, steps up and down, sawteeth, a few out of place, two runs mixed.
class Dealer {
 public:
  std::vector<Card> deal() {
    const std::uint64_t size = next() % 400;
    const std::uint64_t values = next() % 40 + 1;
    const std::uint64_t kind = next() % 6;
    std::vector<Card> cards;
    for (std::uint64_t i = 0; i < size; ++i) {
      std::uint64_t value = next() % values;
      if (kind == 1) value = i / values;
      if (kind == 2) value = (size - i) / values;
      if (kind == 3) value = i % values;
      if (kind == 4 && next() % 20 != 0) value = i / 3;
      if (kind == 5) value = i % 2 == 0 ? i : size - i;
      cards.push_back({.value = value, .place = i});
    }
    return cards;
  }

 private:
  std::uint64_t next() {
    state_ = state_ * 6'364'136'223'846'793'005U + 1'442'695'040'888'963'407U;
    return state_ >> 33U;
  }

  std::uint64_t state_ = 1;
};

// The number is that of a Go program (1.19.8) that deals alike and calls sort.Sort.
TEST(GoSort, OrdersEqualElementsExactlyAsGoSortDoes) {
  Dealer dealer;
  std::uint64_t sum = 14'695'981'039'346'656'037U;
  for (int round = 0; round < 2'000; ++round) {
    std::vector<Card> cards = dealer.deal();
    go_sort(std::span(cards), [](const Card& a, const Card& b) { return a.value < b.value; });
    for (const Card& card : cards) sum = (sum ^ card.place) * 1'099'511'628'211U;
  }
  EXPECT_EQ(sum, 13'681'361'533'470'841'249U);
}

// Answers so that every pivot turns out to be among the least: McIlroy, A Killer Adversary for Quicksort.
class Adversary {
 public:
  explicit Adversary(std::uint64_t size) : values_(size, size), open_(size) {
    // So that it does not look nearly sorted, which is tried first.
    for (std::uint64_t i = 0; i < 20; ++i) values_[i] = size + 1 + i % 2;
  }

  bool less(std::uint64_t a, std::uint64_t b) {
    ++looks_;
    if (values_[a] == open_ && values_[b] == open_) values_[a == pivot_ ? a : b] = next_++;
    if (values_[a] == open_) {
      pivot_ = a;
    } else if (values_[b] == open_) {
      pivot_ = b;
    }
    return values_[a] < values_[b];
  }

  std::uint64_t looks() const { return looks_; }

  std::uint64_t value(std::uint64_t of) const { return values_[of]; }

 private:
  std::vector<std::uint64_t> values_;
  std::uint64_t open_;  // larger than all: not decided yet
  std::uint64_t next_ = 0;
  std::uint64_t pivot_ = 0;
  std::uint64_t looks_ = 0;
};

TEST(GoSort, IsNotQuadraticAgainstMcIlroysAdversary) {
  constexpr std::uint64_t kSize = 16'384;
  Adversary adversary(kSize);
  std::vector<std::uint64_t> items(kSize);
  for (std::uint64_t i = 0; i < kSize; ++i) items[i] = i;

  go_sort(std::span(items), [&](std::uint64_t a, std::uint64_t b) { return adversary.less(a, b); });

  for (std::uint64_t i = 1; i < kSize; ++i) {
    ASSERT_LE(adversary.value(items[i - 1]), adversary.value(items[i]));
  }
  EXPECT_LT(adversary.looks(), 60 * kSize);
}

}  // namespace
}  // namespace orrery
