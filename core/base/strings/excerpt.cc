#include "base/strings/excerpt.h"

#include <algorithm>

#include "base/text.h"
#include "base/utf8.h"

namespace orrery {

std::string excerpt(std::string_view bytes) {
  std::size_t end = 0;
  // An unprintable byte takes several characters to show.
  for (std::size_t shown = 0; end < bytes.size();) {
    const std::size_t length = std::max<std::size_t>(first_rune(bytes.substr(end)).length, 1);
    const std::size_t wide = quoted(bytes.substr(end, length)).size() - 2;
    shown += wide == length ? 1 : wide;
    if (shown > kExcerpt) return quoted(bytes.substr(0, end)) + "...";
    end += length;
  }
  return quoted(bytes);
}

}  // namespace orrery
