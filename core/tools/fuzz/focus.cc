#include "tools/fuzz/focus.h"

#include <algorithm>
#include <array>

namespace orrery::hunt {
namespace {

using enum Habit;

// What clients do, and what goes wrong meanwhile.
constexpr std::array kAims{
    Aim{{Leases, Stalls}, 3},
    Aim{{Defrags, Compactions, Crashes}, 3, true},
    Aim{{Watches, Cuts}, 3},
    Aim{{Cuts, Crashes, Leaders}, 3, true},
    Aim{{Leases, Stalls}, 1},
    Aim{{Members, Crashes, Stalls}, 3},
    Aim{{Watches, Compactions, Stalls}, 1},
    Aim{{Leases, Passwords, Cuts, Leaders}, 3},
    Aim{{Members, Cuts, Stalls}, 3},
    Aim{{Cuts, Stalls}, 3},
};

bool fits(const Aim& aim, std::string_view claim) {
  return aim.habits.has(needed_by(claim)) && !(compares_members(claim) && aim.members == 1);
}

}  // namespace

// The first worlds have none: what breaks easily breaks there. Then of four seeds that follow each other the last two
// have one: there are even and odd ones among them.
const Aim* aim_of(std::uint64_t seed, std::string_view claim) {
  constexpr std::uint64_t kFirst = 8;
  if (seed <= kFirst || seed % 4 < 2) return nullptr;
  return aim_no(seed / 4 * 2 + seed % 2, claim);
}

const Aim* aim_no(std::uint64_t which, std::string_view claim) {
  const auto can_break = [&](const Aim& aim) { return fits(aim, claim); };
  const auto count = static_cast<std::uint64_t>(std::ranges::count_if(kAims, can_break));
  if (count == 0) return nullptr;
  std::uint64_t skip = which % count;
  for (const Aim& aim : kAims) {
    if (can_break(aim) && skip-- == 0) return &aim;
  }
  return nullptr;
}

Habits needed_by(std::string_view claim) {
  Habits out;
  if (claim.starts_with("Watch")) out.add(Habit::Watches);
  if (claim.starts_with("Lease")) out.add(Habit::Leases);
  if (claim == "MemberEq" || claim == "Progress") out.add(Habit::Members);
  if (claim == "AuthRevEq") out.add(Habit::Roles);
  return out;
}

bool compares_members(std::string_view claim) {
  constexpr std::array<std::string_view, 7> kOfSeveral{
      "StateEq",      "AuthRevEq",           "MembersAgree",        "HashesAgree",
      "Log Matching", "Leader Completeness", "State Machine Safety"};
  return std::ranges::find(kOfSeveral, claim) != kOfSeveral.end();
}

}  // namespace orrery::hunt
