// Compiles a student's file in the sandbox and links it with Orrery's libraries, or reports the first error.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace orrery::course::function_grader {

struct Sources {
  std::string file;      // the student's source file
  std::string name;      // the core file that it replaces: "vote.cc"
  std::string function;  // the function that the submission must define
  std::string build;     // the folder of a finished build
  std::string program;   // the path of the executable to create
  bool is_sanitized = false;
};

// `source` is the text of the student's file.
// Errors: one sentence for the student. An error in the student's code starts with its file and line.
// Errc::Io means that this computer cannot grade, whatever the student wrote.
Result<void> compile(const Sources& sources, const std::string& source);

// The same for the browser: links the function into the web app's WebAssembly module. `build` is the web app's build,
// and compile() must have accepted the file. Errors: that build or its compiler is missing.
Result<void> compile_for_page(const Sources& sources);
// What that compiles: the file, with probes if it compiles so, and a copy of its text for Source to show
// (script/console/debugger/exercise_source.h: link_student_file).
std::string linked_copy(const std::string& name, std::string_view source, bool has_probes);

// The compiler's first error in the file `name`, such as "12: expected ';' before 'return'", followed by the source
// line.
std::string first_error(std::string_view report, std::string_view name, std::string_view source);

// The prerequisites in the compiler's make dependency output.
std::vector<std::string> included_files(std::string_view rules);

}  // namespace orrery::course::function_grader
