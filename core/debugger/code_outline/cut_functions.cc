#include "debugger/code_outline/cut_functions.h"

#include <algorithm>

#include "debugger/code_outline/cpp_tokens.h"
#include "debugger/code_outline/outline.h"

namespace orrery::code_outline {
namespace {

bool is_private_to_file(const CppTokens& tokens, const FunctionOutline& function) {
  for (std::size_t at = 0; at < tokens.size() && tokens.line(at) <= function.first_line; ++at) {
    const bool is_in_head =
        tokens.line(at) + (tokens[at] == "template" ? 1 : 0) >= function.first_line;
    if (is_in_head && tokens.is_any(at, {"static", "inline", "constexpr", "template"})) return true;
    const bool is_unnamed = tokens[at] == "namespace" && tokens[at + 1] == "{";
    if (is_unnamed && tokens.line(tokens.after(at + 1) - 1) >= function.last_line) return true;
  }
  return false;
}

std::string without_lines_of(std::string_view text, const std::vector<FunctionOutline>& functions) {
  std::string out;
  unsigned line = 1;
  const auto holds_line = [&](const FunctionOutline& one) {
    return one.first_line <= line && line <= one.last_line;
  };
  for (std::size_t at = 0; at < text.size(); ++line) {
    const std::size_t end = std::min(text.find('\n', at), text.size());
    if (std::ranges::none_of(functions, holds_line)) out.append(text.substr(at, end - at));
    out += '\n';
    at = end + 1;
  }
  return out;
}

bool is_requested(const CutRequest& request, const FunctionOutline& function) {
  return !function.is_lambda && std::ranges::count(request.functions, function.name) > 0;
}

}  // namespace

std::string without_functions(const CutRequest& request) {
  std::vector<FunctionOutline> cut = outline_of("", request.source).functions;
  std::erase_if(cut, [&](const FunctionOutline& one) { return !is_requested(request, one); });
  return without_lines_of(request.copy, cut);
}

std::string with_only_functions(const CutRequest& request) {
  const CppTokens tokens(request.source);
  std::vector<FunctionOutline> cut = outline_of("", request.source).functions;
  std::erase_if(cut, [&](const FunctionOutline& one) {
    return one.is_lambda || is_requested(request, one) || is_private_to_file(tokens, one);
  });
  return without_lines_of(request.copy, cut);
}

std::vector<std::string> missing_functions(const CutRequest& request) {
  std::vector<std::string> missing = request.functions;
  for (const FunctionOutline& one : outline_of("", request.source).functions)
    std::erase(missing, one.name);
  return missing;
}

}  // namespace orrery::code_outline
