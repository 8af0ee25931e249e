// excerpt(): what a message quotes of a text that somebody brought, however long it is.
//   used by: errors about files, scripts, histories and lines    uses: text.h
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
