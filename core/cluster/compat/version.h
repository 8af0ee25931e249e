// Defines Version, an etcd minor version such as 3.5, and Release, a specific patch release of it.
//   in: release.cc
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

namespace orrery::server {

// A minor version of etcd, also called a release line. docs/reference/differences.md lists how they differ.
enum class Version : std::uint8_t { V3_4, V3_5, V3_6, V3_7 };
inline constexpr std::array kVersions{Version::V3_4, Version::V3_5, Version::V3_6, Version::V3_7};
std::string_view to_text(Version version);

struct Release {
  Version line = Version::V3_6;
  // Absent if only the minor version was named; see modeled_patch() in release.h.
  std::optional<int> patch = {};

  friend bool operator==(const Release&, const Release&) = default;
};

}  // namespace orrery::server
