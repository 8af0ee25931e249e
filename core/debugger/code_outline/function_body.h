// Follows the statements of one function, and adds them and their probes (base/probes/probe.h) to an outline.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "debugger/code_outline/cpp_tokens.h"
#include "debugger/code_outline/declarations.h"
#include "debugger/code_outline/macro_uses.h"
#include "debugger/code_outline/outline.h"

namespace orrery::code_outline {

struct FunctionHead {
  std::string name;
  // Indexes into the tokens.
  std::size_t first = 0;
  std::size_t parameters = 0;  // the opening parenthesis; 0 for a lambda without one
  std::size_t brace = 0;
  std::string result_type = {};  // empty if it is void or deduced
};

struct FileFacts {
  const CppTokens& tokens;
  std::string_view path;
  const MacroUses& macros;
  const FileTypes& types;
};

// Adds the body's statements and probes to the outline's last function. If it cannot be sure of the body, it only marks
// that function as NotUnderstood.
void add_function_body(const FileFacts& file, const FunctionHead& head, Outline& outline);

// The tokens [begin, end) as a type that can be written again in the body; empty if they are not one.
std::string result_type_in(const CppTokens& tokens, std::size_t begin, std::size_t end);

}  // namespace orrery::code_outline
