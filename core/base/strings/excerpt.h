// Shortens user-supplied text of any length so that an error message can quote it.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace orrery {

// So many characters say enough, and a megabyte of them would fill the window.
inline constexpr std::size_t kExcerpt = 80;

// As quoted(), of the beginning: "abc" or, where more follows, "abc"...
std::string excerpt(std::string_view bytes);

}  // namespace orrery
