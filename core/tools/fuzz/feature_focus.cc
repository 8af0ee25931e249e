#include "tools/fuzz/feature_focus.h"

#include <algorithm>
#include <array>

namespace orrery::fuzz {
namespace {

using enum SwarmFeature;

// What clients do, and what goes wrong meanwhile.
constexpr std::array kAims{
    FuzzFocus{{Leases, Stalls}, 3},
    FuzzFocus{{Defrags, Compactions, Crashes}, 3, true},
    FuzzFocus{{Watches, Cuts}, 3},
    FuzzFocus{{Cuts, Crashes, Leaders}, 3, true},
    FuzzFocus{{Leases, Stalls}, 1},
    FuzzFocus{{Members, Crashes, Stalls}, 3},
    FuzzFocus{{Watches, Compactions, Stalls}, 1},
    FuzzFocus{{Leases, Passwords, Cuts, Leaders}, 3},
    FuzzFocus{{Members, Cuts, Stalls}, 3},
    FuzzFocus{{Cuts, Stalls}, 3},
};

bool fits(const FuzzFocus& aim, std::string_view invariant) {
  return aim.features.has(needed_by(invariant)) &&
         (!compares_members(invariant) || aim.members != 1);
}

}  // namespace

// The first seeds have no focus, so that shallow bugs are found there. After that, the last two of every four seeds
// have one, which covers both even and odd seeds.
const FuzzFocus* aim_of(std::uint64_t seed, std::string_view invariant) {
  constexpr std::uint64_t kFirst = 8;
  if (seed <= kFirst || seed % 4 < 2) return nullptr;
  return aim_no(seed / 4 * 2 + seed % 2, invariant);
}

const FuzzFocus* aim_no(std::uint64_t which, std::string_view invariant) {
  const auto can_break = [&](const FuzzFocus& aim) { return fits(aim, invariant); };
  const auto count = static_cast<std::uint64_t>(std::ranges::count_if(kAims, can_break));
  if (count == 0) return nullptr;
  std::uint64_t skip = which % count;
  for (const FuzzFocus& aim : kAims) {
    if (can_break(aim) && skip-- == 0) return &aim;
  }
  return nullptr;
}

SwarmFeatures needed_by(std::string_view invariant) {
  SwarmFeatures out;
  if (invariant.starts_with("Watch")) out.add(SwarmFeature::Watches);
  if (invariant.starts_with("Lease")) out.add(SwarmFeature::Leases);
  if (invariant == "MemberEq" || invariant == "Progress") out.add(SwarmFeature::Members);
  if (invariant == "AuthRevEq") out.add(SwarmFeature::Roles);
  return out;
}

bool compares_members(std::string_view invariant) {
  constexpr std::array<std::string_view, 7> kOfSeveral{
      "StateEq",      "AuthRevEq",           "MembersAgree",        "HashesAgree",
      "Log Matching", "Leader Completeness", "State Machine Safety"};
  return std::ranges::find(kOfSeveral, invariant) != kOfSeveral.end();
}

}  // namespace orrery::fuzz
