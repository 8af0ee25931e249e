// SwarmFeatures is a set of operation and fault types that the fuzzer may use besides reads and writes. Each scenario
// uses a random subset (scenario_generator.h), and `orrery fuzz --only` restricts the choice.
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string_view>

#include "base/result.h"

namespace orrery::fuzz {

enum class SwarmFeature : std::uint8_t {
  // Faults:
  Crashes,
  Cuts,
  Stalls,  // a lane pauses: a slow disk, a long pause, a full buffer
  Delays,  // messages are held, delayed, dropped, duplicated or reordered
  Clocks,
  Favours,  // a lane is preempted in the middle of its work
  // Client operations:
  Compactions,
  Watches,
  Roles,
  Passwords,
  Leases,
  Members,
  Leaders,
  Defrags,
  // Faults that include an operator's repair:
  Disks,       // a disk is full, fails or is slow
  Recoveries,  // an operator forces a new cluster
  Alarms,      // the backend's quota runs out, and an operator disarms the alarm
  // Work that overlaps writes:
  Overlaps,  // a read or a catch-up round is held in its middle
};

constexpr std::size_t kFeatures = 18;

class SwarmFeatures {
 public:
  static constexpr SwarmFeatures all() { return SwarmFeatures((1U << kFeatures) - 1); }

  constexpr SwarmFeatures() = default;
  constexpr SwarmFeatures(std::initializer_list<SwarmFeature> some) {
    for (const SwarmFeature one : some) add(one);
  }

  constexpr bool has(SwarmFeature feature) const {
    return (bits_ >> static_cast<unsigned>(feature) & 1U) != 0;
  }
  // Reports whether the two sets intersect, or `some` is empty.
  constexpr bool has_any(SwarmFeatures some) const {
    return some.bits_ == 0 || (some.bits_ & bits_) != 0;
  }
  constexpr void keep_only(SwarmFeatures allowed) { bits_ &= allowed.bits_; }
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

// Parses a list such as "crashes,leases", or "all" or "none". Errors: InvalidArgument, listing the features.
Result<SwarmFeatures> parse_features(std::string_view list);

}  // namespace orrery::fuzz
