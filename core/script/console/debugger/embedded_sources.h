// Gives access to the reference implementation's source text, which is compiled into the program so that the Source
// workspace needs no files and always shows the code that runs.
//   in: a file that embed_sources.cmake generates
#pragma once

#include <span>
#include <string_view>

namespace orrery::script {

struct EmbeddedSource {
  std::string_view path;  // relative to core/
  std::string_view text;
  std::string_view header_comment;  // the opening comment of the file's first header outside base/
};

// Sorted by path.
std::span<const EmbeddedSource> embedded_sources();

}  // namespace orrery::script
