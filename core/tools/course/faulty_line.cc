#include "course/faulty_line.h"

#include "base/text.h"
#include "compat/bug_lookup.h"
#include "script/console/debugger/exercise_source.h"

namespace orrery::course {

Result<std::string> find_faulty_line(const script::Interpreter& run, std::string_view name) {
  const auto bugs = server::find_bugs(name);
  const auto found =
      bugs ? debugger::find_bug_line(bugs->front()->name) : script::find_shown_place(run, name);
  if (!found) return fail(found.error());
  const debugger::SourcePlace place = script::shown_place(run, found->file->path(), found->line);
  return text("{}:{}", debugger::short_file_name(place.file->path()), place.line);
}

}  // namespace orrery::course
