// Reproduces Go's sort.Sort (pattern-defeating quicksort), so that equal elements of a sorted range response end up
// in the same order as in etcd. That order depends on every pivot choice and swap, so both follow Go. The sort is
// stable for up to twelve elements.
//   from: Go 1.19 and later, package sort; Peters, Pattern-defeating Quicksort (arXiv 2106.05123)
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>

namespace orrery {

template <class T, class Less>
class GoSort {
 public:
  GoSort(std::span<T> data, Less less) : data_(data), less_(std::move(less)) {}

  void run() { sort(0, data_.size(), static_cast<int>(std::bit_width(data_.size()))); }

 private:
  static constexpr std::size_t kInsertedBelow = 13;
  // From this length on, the pivot is chosen from nine samples, and a few misplaced elements are shifted.
  static constexpr std::size_t kLong = 50;

  enum class Looks : std::uint8_t { Ascending, Descending, Mixed };

  struct Pivot {
    std::size_t at = 0;
    Looks looks = Looks::Mixed;
  };

  struct Partition {
    std::size_t pivot = 0;
    bool was_partitioned = false;  // nothing had to move
  };

  bool less(std::size_t a, std::size_t b) const { return less_(data_[a], data_[b]); }

  void swap(std::size_t a, std::size_t b) {
    if (a != b) std::swap(data_[a], data_[b]);
  }

  // `depth_limit` is the number of bad pivots that are tolerated.
  void sort(std::size_t begin, std::size_t end, int depth_limit) {
    bool balanced = true;
    bool partitioned = true;
    while (end - begin >= kInsertedBelow) {
      if (depth_limit == 0) return sort_as_heap(begin, end);
      if (!balanced) {
        scatter(begin, end);
        --depth_limit;
      }
      Pivot pivot = choose_pivot(begin, end);
      if (pivot.looks == Looks::Descending) {
        std::ranges::reverse(data_.subspan(begin, end - begin));
        pivot = {.at = end - 1 - (pivot.at - begin), .looks = Looks::Ascending};
      }
      const bool looks_sorted = balanced && partitioned && pivot.looks == Looks::Ascending;
      if (looks_sorted && sort_nearly_sorted(begin, end)) return;
      // No element of this range is less than the one before it. If the pivot equals that one, it is the range's
      // minimum.
      if (begin > 0 && !less(begin - 1, pivot.at)) {
        begin = partition_equal(begin, end, pivot.at);
        continue;
      }
      const Partition found = partition(begin, end, pivot.at);
      partitioned = found.was_partitioned;
      const std::size_t left = found.pivot - begin;
      const std::size_t right = end - found.pivot;
      balanced = std::min(left, right) >= (end - begin) / 8;
      if (left < right) {
        sort(begin, found.pivot, depth_limit);
        begin = found.pivot + 1;
      } else {
        sort(found.pivot + 1, end, depth_limit);
        end = found.pivot;
      }
    }
    insert(begin, end);
  }

  void insert(std::size_t begin, std::size_t end) {
    for (std::size_t i = begin + 1; i < end; ++i) {
      for (std::size_t j = i; j > begin && less(j, j - 1); --j) swap(j, j - 1);
    }
  }

  // Moves the elements that are less than the pivot before it, and all others after it.
  Partition partition(std::size_t begin, std::size_t end, std::size_t pivot) {
    swap(begin, pivot);
    std::size_t i = begin + 1;
    std::size_t j = end - 1;
    bool moved = false;
    while (true) {
      while (i <= j && less(i, begin)) ++i;
      while (i <= j && !less(j, begin)) --j;
      if (i > j) break;
      swap(i++, j--);
      moved = true;
    }
    swap(j, begin);
    return {.pivot = j, .was_partitioned = !moved};
  }

  // Moves the elements that equal the pivot, which is the minimum, to the front. Returns where the greater ones begin.
  std::size_t partition_equal(std::size_t begin, std::size_t end, std::size_t pivot) {
    swap(begin, pivot);
    std::size_t i = begin + 1;
    std::size_t j = end - 1;
    while (true) {
      while (i <= j && !less(begin, i)) ++i;
      while (i <= j && less(begin, j)) --j;
      if (i > j) return i;
      swap(i++, j--);
    }
  }

  // Gives up after five pairs in the wrong order. Returns whether all is sorted.
  bool sort_nearly_sorted(std::size_t begin, std::size_t end) {
    std::size_t i = begin + 1;
    for (int pairs = 0; pairs < 5; ++pairs) {
      while (i < end && !less(i, i - 1)) ++i;
      if (i == end) return true;
      if (end - begin < kLong) return false;
      swap(i, i - 1);
      if (i - begin >= 2) {
        for (std::size_t j = i - 1; j >= 1 && less(j, j - 1); --j) swap(j, j - 1);
      }
      if (end - i >= 2) {
        for (std::size_t j = i + 1; j < end && less(j, j - 1); ++j) swap(j, j - 1);
      }
    }
    return false;
  }

  // Swaps three elements near the middle with pseudorandom ones, to break the pattern that caused a bad pivot.
  void scatter(std::size_t begin, std::size_t end) {
    const std::size_t length = end - begin;
    std::uint64_t random = length;
    const std::size_t middle = begin + length / 4 * 2;
    for (std::size_t at = middle - 1; at <= middle + 1; ++at) {
      random ^= random << 13U;
      // differs: if many keys tie in a sorted range, Orrery orders them as older Go does; newer Go differs.
      random ^= random >> 17U;
      random ^= random << 5U;
      std::size_t other = random & ((std::size_t{1} << std::bit_width(length)) - 1);
      if (other >= length) other -= length;
      swap(at, begin + other);
    }
  }

  // Chooses the median of three elements, or in a long range the median of three such medians.
  Pivot choose_pivot(std::size_t begin, std::size_t end) const {
    const std::size_t quarter = (end - begin) / 4;
    std::size_t a = begin + quarter;
    std::size_t b = begin + quarter * 2;
    std::size_t c = begin + quarter * 3;
    int swaps = 0;
    if (end - begin >= kLong) {
      for (std::size_t* one : {&a, &b, &c}) *one = median(*one - 1, *one, *one + 1, swaps);
    }
    const std::size_t at = median(a, b, c, swaps);
    if (swaps == 0) return {.at = at, .looks = Looks::Ascending};
    return {.at = at, .looks = swaps == 12 ? Looks::Descending : Looks::Mixed};
  }

  std::size_t median(std::size_t a, std::size_t b, std::size_t c, int& swaps) const {
    const auto order = [&](std::size_t& low, std::size_t& high) {
      if (!less(high, low)) return;
      ++swaps;
      std::swap(low, high);
    };
    order(a, b);
    order(b, c);
    order(a, b);
    return b;
  }

  void sort_as_heap(std::size_t begin, std::size_t end) {
    const std::size_t length = end - begin;
    for (std::size_t i = (length - 1) / 2 + 1; i-- > 0;) sift_down(begin, i, length);
    for (std::size_t i = length; i-- > 0;) {
      swap(begin, begin + i);
      sift_down(begin, 0, i);
    }
  }

  void sift_down(std::size_t begin, std::size_t root, std::size_t length) {
    while (true) {
      std::size_t child = 2 * root + 1;
      if (child >= length) return;
      if (child + 1 < length && less(begin + child, begin + child + 1)) ++child;
      if (!less(begin + root, begin + child)) return;
      swap(begin + root, begin + child);
      root = child;
    }
  }

  std::span<T> data_;
  Less less_;
};

template <class T, class Less>
void go_sort(std::span<T> data, Less less) {
  GoSort<T, Less>(data, std::move(less)).run();
}

}  // namespace orrery
