// VisitedStates is the set of states that the linearizability search has already visited. It stores a 128-bit hash of
// each state, so memory per state does not grow with the history. A collision is less likely than a hardware memory
// error.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace orrery::linearizability {

struct StateHash {
  std::uint64_t a = 0;
  std::uint64_t b = 0;

  // Adds a part to the hash by XOR, so flipping the same part again removes it when the search backtracks.
  void flip(const StateHash& part) {
    a ^= part.a;
    b ^= part.b;
  }

  friend bool operator==(const StateHash&, const StateHash&) = default;
};

class VisitedStates {
 public:
  // Returns false if the state was already in the set.
  bool insert(StateHash one) {
    if (one == StateHash()) one.a = 1;  // the zero value marks an empty slot
    if (2 * (size_ + 1) > slots_.size()) grow();
    if (!place(one)) return false;
    ++size_;
    return true;
  }

  std::size_t bytes() const { return slots_.size() * sizeof(StateHash); }

 private:
  bool place(const StateHash& one) {
    std::size_t at = one.a & (slots_.size() - 1);
    while (slots_[at] != StateHash()) {
      if (slots_[at] == one) return false;
      at = (at + 1) & (slots_.size() - 1);
    }
    slots_[at] = one;
    return true;
  }

  void grow() {
    constexpr std::size_t kLeast = 64;
    const std::vector<StateHash> old =
        std::exchange(slots_, std::vector<StateHash>(slots_.empty() ? kLeast : 2 * slots_.size()));
    for (const StateHash& one : old) {
      if (one != StateHash()) place(one);
    }
  }

  std::vector<StateHash> slots_;  // open addressing; the size is a power of two
  std::size_t size_ = 0;
};

}  // namespace orrery::linearizability
