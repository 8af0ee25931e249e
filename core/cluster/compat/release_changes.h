// Says which etcd releases have each change (base/switches/changes.h) and each flag that came in a patch release.
//   from: etcd's pull requests, as each row names them, and its source at each tag
#pragma once

#include <array>
#include <optional>
#include <span>
#include <string_view>

#include "base/switches/switch_sets.h"
#include "compat/version.h"

namespace orrery::server {

using switches::Change;
using switches::ChangeSet;

// The first patch of 3.4, 3.5, 3.6 and 3.7 that has a change or a flag, or kNever if no patch of that version has it.
using FirstPatches = std::array<int, 4>;
inline constexpr int kNever = 1'000'000;

struct ChangeRow {
  Change change = {};
  std::string_view name;  // of the enumerator
  FirstPatches since = {};
  std::string_view source;    // pull requests ("#15814 #15815"), an advisory, or a file and symbol
  std::string_view sentence;  // what a release that has the change does
  // For a bug without a switch, or for its fix: whether a minor version alone, which has no bugs, has the change.
  std::optional<bool> unless_exact = std::nullopt;
};

// The rows are in the order of the enumerators.
std::span<const ChangeRow> change_table();
// A release without a patch number is taken as modeled_patch() of its minor version, except for `unless_exact`.
bool release_does(const Release& release, Change change);

// A flag of `etcd` that was added in a patch release.
struct ReleasedFlag {
  std::string_view name;  // without dashes
  FirstPatches since = {};
};

std::span<const ReleasedFlag> late_flags();
// Returns false if the flag was added in a later patch release. Differences between minor versions are in the flag
// table.
bool has_flag(const Release& release, std::string_view name);

}  // namespace orrery::server
