// Makes user-supplied text of any length and content fit to be shown.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace orrery {

// The maximum length of an excerpt, which keeps huge input from flooding the screen.
inline constexpr std::size_t kExcerpt = 80;

// Like quoted(), but truncates: "abc", or "abc"... if more follows.
std::string excerpt(std::string_view bytes);

// Writes control characters, invisible ones and bytes that are no text as quoted() does, and keeps lines and tabs.
std::string with_escapes(std::string_view lines);
// The same for a script. Outside quotes, an escape gets its own, so that the line reads back the same.
std::string script_with_escapes(std::string_view lines);

}  // namespace orrery
