// HistoryValues interns the register values of a history as integers. An appended value is stored as its predecessor
// plus the new piece, which refers to the operation's own text, so memory grows linearly with the number of appends.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::linearizability {

using HeldValue = std::optional<std::string>;

class HistoryValues {
 public:
  static constexpr std::size_t kNothing = 0;  // the number of a key that was never written

  HistoryValues() { (void)number({}); }

  // Returns the number of this value and version. requires: the value's text outlives this object
  std::size_t of(const HeldValue& value, std::int64_t version);
  std::size_t with(std::size_t before, std::string_view piece, std::int64_t version);
  bool is(std::size_t number, const HeldValue& value) const;
  std::int64_t version_of(std::size_t number) const { return all_[number].version; }
  HeldValue text_of(std::size_t number) const;
  std::size_t bytes() const { return all_.size() * (sizeof(One) + kNode); }

 private:
  static constexpr std::size_t kNode = 96;  // the estimated bytes of one std::map node
  struct One {
    bool is_there = false;
    std::size_t before = kNothing;
    std::string_view piece = {};
    std::int64_t version = 0;

    friend auto operator<=>(const One&, const One&) = default;
  };

  std::size_t number(const One& one);

  std::vector<One> all_;
  std::map<One, std::size_t> numbers_;
};

}  // namespace orrery::linearizability
