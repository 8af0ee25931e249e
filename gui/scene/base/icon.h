// Defines icons as strokes and fills on a 16 by 16 grid, so that they do not depend on a font. An icon has one color,
// chosen when it is painted, and its line width does not scale with its size.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace orrery::scene {

enum class Icon : std::uint8_t {
  None,
  // Strokes
  Back,
  Forward,
  Down,
  Up,
  Check,
  Cross,
  Plus,
  Minus,
  Search,
  Scissors,
  Clock,
  Logs,
  Disk,
  Store,
  Eye,
  Lease,
  User,
  Client,
  Panels,
  Folder,
  Bolt,
  Restart,
  Pin,
  Hand,
  Warn,
  Copy,
  Hold,
  People,
  Branch,
  Dots,
  Menu,
  Window,
  Flag,
  Zoom,
  Question,
  // Areas
  Play,
  Pause,
  Step,
  Goal,
  Arrow,  // a head that points to the right
};

inline constexpr std::size_t kIcons = static_cast<std::size_t>(Icon::Arrow) + 1;

// The icon's path as space-separated tokens. M, L, Q, C and Z are as in SVG, and "E x y rx ry" is an ellipse.
std::string_view outline(Icon icon);

// Solid icons are filled. The others are stroked with round caps and joins.
constexpr bool is_solid(Icon icon) {
  return icon >= Icon::Play;
}

}  // namespace orrery::scene
