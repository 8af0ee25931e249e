// Shortens user-supplied text of any length so that an error message can quote it.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace orrery {

// The maximum length of an excerpt, which keeps huge input from flooding the screen.
inline constexpr std::size_t kExcerpt = 80;

// Like quoted(), but truncates: "abc", or "abc"... if more follows.
std::string excerpt(std::string_view bytes);

}  // namespace orrery
