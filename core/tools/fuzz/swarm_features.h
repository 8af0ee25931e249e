// SwarmFeatures is the set of operation and fault types that the fuzzer currently uses besides reads and writes. A
// cluster under every fault at once makes little progress, and some bugs appear only when a feature is absent. The
// set therefore changes during a run, with the seed choosing about half of the features each time.
//   from:    Groce, Zhang, Eide, Chen, Regehr: Swarm Testing
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

#include "base/result.h"

namespace orrery::fuzz {

enum class SwarmFeature : std::uint8_t {
  // Faults:
  Crashes,
  Cuts,
  Stalls,  // a lane or channel pauses: a slow disk, a long pause, a full buffer
  Delays,
  Clocks,
  Favours,  // the next actor is chosen by priority, not by time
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

constexpr std::size_t kFeatures = 14;

std::string_view to_text(SwarmFeature feature);

class SwarmFeatures {
 public:
  static constexpr SwarmFeatures all() { return SwarmFeatures((1U << kFeatures) - 1); }
  // Each with a chance of one half, by the bits of a random number; now and then all.
  static constexpr SwarmFeatures some(std::uint64_t random) {
    constexpr std::uint64_t kAllOfThem = 7;  // one in eight
    return (random >> kFeatures & kAllOfThem) == 0 ? all() : SwarmFeatures(random & all().bits_);
  }

  constexpr SwarmFeatures() = default;
  constexpr SwarmFeatures(std::initializer_list<SwarmFeature> some) {
    for (const SwarmFeature one : some) add(one);
  }

  constexpr bool has(SwarmFeature feature) const {
    return (bits_ >> static_cast<unsigned>(feature) & 1U) != 0;
  }
  constexpr bool has(SwarmFeatures all_of_them) const { return (all_of_them.bits_ & ~bits_) == 0; }
  constexpr void add(SwarmFeatures more) { bits_ |= more.bits_; }
  constexpr void add(SwarmFeature feature) {
    bits_ |= std::uint64_t{1} << static_cast<unsigned>(feature);
  }
  constexpr void drop(SwarmFeature feature) {
    bits_ &= ~(std::uint64_t{1} << static_cast<unsigned>(feature));
  }

  friend bool operator==(const SwarmFeatures&, const SwarmFeatures&) = default;

 private:
  constexpr explicit SwarmFeatures(std::uint64_t bits) : bits_(bits) {}

  std::uint64_t bits_ = 0;
};

// "crashes,leases", "all", "none". Errors: WrongUse, naming those that there are.
Result<SwarmFeatures> parse_features(std::string_view words);

}  // namespace orrery::fuzz
