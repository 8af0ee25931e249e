// Gives access to the reference implementation's source text, which is compiled into the program so that the Source
// layout needs no files and always shows the code that runs.
//   in: a file that core/debugger/code_outline/add_probes.cc generates
#pragma once

#include <span>
#include <string_view>

namespace orrery::debugger {

struct EmbeddedSource {
  std::string_view path;  // from core/ on
  std::string_view text;
  bool has_probes = false;
};

// Sorted by path.
std::span<const EmbeddedSource> embedded_sources();

// A function that a student writes in a lab (core/cmake/exercises.cmake).
struct ExerciseFunction {
  std::string_view path;
  std::string_view name;
  std::string_view student_file;  // "vote.cc"
};

std::span<const ExerciseFunction> exercise_functions();

}  // namespace orrery::debugger
