// Compiles a student's file in the sandbox and links it with Orrery's libraries, or reports the first error.
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"

namespace orrery::lab::code {

struct Sources {
  std::string file;      // the student's
  std::string name;      // of the core's file whose place it takes: "vote.cc"
  std::string function;  // that it must have
  std::string build;     // the folder of a finished build
  std::string program;   // to be made
};

// Errors: one sentence for the student. An error in the student's code starts with its file and line.
Result<void> compile(const Sources& sources);

// The same for a browser: the page's core with the function in it. `build` is that of the page, and compile() has said
// that the file is good. Errors: this build, or its compiler, isn't there.
Result<void> compile_for_page(const Sources& sources);

// What a compiler says first of the file `name`: "12: expected ';' before 'return'", and below it the line itself.
std::string first_error(std::string_view report, std::string_view name, std::string_view source);

}  // namespace orrery::lab::code
