// Tried is the set of states that the linearizability search has already visited. It stores a 128-bit hash of each
// state, so memory per state does not grow with the history. A collision is less likely than a hardware memory error.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace orrery::linearizability {

struct Print {
  std::uint64_t a = 0;
  std::uint64_t b = 0;

  // Taken in twice, a part is out again.
  void flip(const Print& part) {
    a ^= part.a;
    b ^= part.b;
  }

  friend bool operator==(const Print&, const Print&) = default;
};

class Tried {
 public:
  // False = it was there before.
  bool insert(Print one) {
    if (one == Print()) one.a = 1;  // the zero value marks an empty slot
    if (2 * (size_ + 1) > slots_.size()) grow();
    if (!place(one)) return false;
    ++size_;
    return true;
  }

  std::size_t bytes() const { return slots_.size() * sizeof(Print); }

 private:
  bool place(const Print& one) {
    std::size_t at = one.a & (slots_.size() - 1);
    while (slots_[at] != Print()) {
      if (slots_[at] == one) return false;
      at = (at + 1) & (slots_.size() - 1);
    }
    slots_[at] = one;
    return true;
  }

  void grow() {
    constexpr std::size_t kLeast = 64;
    const std::vector<Print> old =
        std::exchange(slots_, std::vector<Print>(slots_.empty() ? kLeast : 2 * slots_.size()));
    for (const Print& one : old) {
      if (one != Print()) place(one);
    }
  }

  std::vector<Print> slots_;  // a power of two
  std::size_t size_ = 0;
};

}  // namespace orrery::linearizability
