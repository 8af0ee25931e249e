// Finds the compiler, headers and libraries with which a student's function is built against Orrery's archives.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"

namespace orrery::course::function_grader {

struct Toolchain {
  std::string compiler;                     // its path
  std::vector<std::string> headers = {};    // folders that the compiler does not search by itself
  std::vector<std::string> libraries = {};  // the same for libraries

  std::vector<std::string> compile_flags() const;
  // They follow the archives on the command line.
  std::vector<std::string> link_flags() const;
  // The folders from which the compiler runs programs and reads headers. They contain no personal files.
  std::vector<std::string> folders() const;
};

// Reads BUILD/core/toolchain.txt (core/cmake/toolchain_file.cmake describes it). The compiler is the one that the file
// names, or else c++, g++ or clang++ in PATH. Errors: Errc::Io if there is none.
Result<Toolchain> find_toolchain(const std::string& build);

// Where the system keeps compilers, headers and libraries.
std::vector<std::string> system_compiler_folders();

}  // namespace orrery::course::function_grader
