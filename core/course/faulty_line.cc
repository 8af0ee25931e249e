#include "course/faulty_line.h"

#include "base/text.h"
#include "compat/bug_lookup.h"
#include "script/console/debugger/source_file.h"

namespace orrery::course {

Result<std::string> find_faulty_line(std::string_view name) {
  const auto bugs = server::find_bugs(name);
  const auto place = bugs ? script::find_bug_line(bugs->front()->name) : script::find_place(name);
  if (!place) return fail(place.error());
  return text("{}:{}", script::short_file_name(place->file->path()), place->line);
}

}  // namespace orrery::course
