#include "course/faulty_line.h"

#include "base/strings/split.h"
#include "base/text.h"
#include "compat/bug_lookup.h"
#include "script/console/debugger/embedded_sources.h"
#include "script/console/debugger/source_file.h"
#include "script/language/text/ascii.h"

namespace orrery::course {

namespace {

// Makes a bug's name and its enumerator equal.
std::string without_word_breaks(std::string_view code) {
  std::string out;
  for (const char c : code) {
    if (c != '_') out += script::lower_case(c);
  }
  return out;
}

}  // namespace

Result<std::string> find_faulty_line(std::string_view name) {
  const auto bugs = server::find_bugs(name);
  if (!bugs) {
    const auto place = script::find_place(name);
    if (!place) return fail(place.error());
    return text("{}:{}", script::short_file_name(place->file->path()), place->line);
  }
  const std::string test = without_word_breaks(text("has_bug(Bug::{})", bugs->front()->name));
  for (const script::EmbeddedSource& source : script::embedded_sources()) {
    const std::vector<std::string_view> lines = lines_in(source.text);
    for (std::size_t i = 0; i < lines.size(); ++i) {
      if (lines[i].find("has_bug(") == std::string_view::npos) continue;
      if (without_word_breaks(lines[i]).find(test) == std::string::npos) continue;
      return text("{}:{}", script::short_file_name(source.path), i + 1);
    }
  }
  return fail(
      Errc::NotFound,
      text("no line in the Source layout tests the bug {}; name a function or FILE:LINE", name));
}

}  // namespace orrery::course
