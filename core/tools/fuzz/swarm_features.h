// Habits: what the hunter does to a cluster besides writing and reading, as a set.
//   used by: fuzzer.h, cli (hunt --only)    uses: nothing of the hunter's
//   ideas:   a cluster to which everything happens at once hardly gets anywhere, and some defects show only where
//            something never happens. So the set changes along a run: half of all habits at a time, chosen by the seed.
//   from:    Groce, Zhang, Eide, Chen, Regehr: Swarm Testing
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

#include "base/result.h"

namespace orrery::hunt {

enum class Habit : std::uint8_t {
  // Fate's:
  Crashes,
  Cuts,
  Stalls,  // a lane or a channel stands still for a while: a slow disk, a long pause, a full buffer
  Delays,
  Clocks,
  Favours,  // who is next goes by rank, not by time
  // Clients':
  Compactions,
  Watches,
  Roles,
  Passwords,
  Leases,
  Members,
  Leaders,
  Defrags,
};

constexpr std::size_t kHabits = 14;

std::string_view to_text(Habit habit);

class Habits {
 public:
  static constexpr Habits all() { return Habits((1U << kHabits) - 1); }
  // Each with a chance of one half, by the bits of a random number; now and then all.
  static constexpr Habits some(std::uint64_t random) {
    constexpr std::uint64_t kAllOfThem = 7;  // one in eight
    return (random >> kHabits & kAllOfThem) == 0 ? all() : Habits(random & all().bits_);
  }

  constexpr Habits() = default;
  constexpr Habits(std::initializer_list<Habit> some) {
    for (const Habit one : some) add(one);
  }

  constexpr bool has(Habit habit) const {
    return (bits_ >> static_cast<unsigned>(habit) & 1U) != 0;
  }
  constexpr bool has(Habits all_of_them) const { return (all_of_them.bits_ & ~bits_) == 0; }
  constexpr void add(Habits more) { bits_ |= more.bits_; }
  constexpr void add(Habit habit) { bits_ |= std::uint64_t{1} << static_cast<unsigned>(habit); }
  constexpr void drop(Habit habit) { bits_ &= ~(std::uint64_t{1} << static_cast<unsigned>(habit)); }

  friend bool operator==(const Habits&, const Habits&) = default;

 private:
  constexpr explicit Habits(std::uint64_t bits) : bits_(bits) {}

  std::uint64_t bits_ = 0;
};

// "crashes,leases", "all", "none". Errors: WrongUse, naming those that there are.
Result<Habits> parse_habits(std::string_view words);

}  // namespace orrery::hunt
