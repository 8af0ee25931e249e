// Histogram counts durations in buckets for export as a Prometheus metric.
//   units: nanoseconds
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace orrery {

class Histogram {
 public:
  // `bounds` are the buckets' inclusive upper limits, in ascending order.
  explicit Histogram(std::vector<std::int64_t> bounds)
      : bounds_(std::move(bounds)), counts_(bounds_.size()) {}
  // Creates buckets whose upper limits start at `first` and double each time.
  static Histogram doubling(std::int64_t first, std::size_t buckets) {
    std::vector<std::int64_t> bounds(buckets);
    for (std::size_t i = 0; i < buckets; ++i) bounds[i] = first << i;
    return Histogram(std::move(bounds));
  }

  void add(std::int64_t time) {
    const auto bucket = std::ranges::lower_bound(bounds_, time);
    if (bucket != bounds_.end()) ++counts_[static_cast<std::size_t>(bucket - bounds_.begin())];
    ++total_;
    sum_ += time;
  }

  const std::vector<std::int64_t>& bounds() const { return bounds_; }
  // Returns the count of each bucket, not cumulative.
  const std::vector<std::uint64_t>& counts() const { return counts_; }
  std::uint64_t total() const { return total_; }
  std::int64_t sum() const { return sum_; }

 private:
  std::vector<std::int64_t> bounds_;
  std::vector<std::uint64_t> counts_;
  std::uint64_t total_ = 0;
  std::int64_t sum_ = 0;
};

}  // namespace orrery
