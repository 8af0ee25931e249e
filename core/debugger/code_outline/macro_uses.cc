#include "debugger/code_outline/macro_uses.h"

#include <algorithm>
#include <utility>

namespace orrery::code_outline {
namespace {

bool is_standard_macro(const CppTokens& tokens, std::size_t at) {
  return tokens.is_any(
      at, {"assert", "errno", "offsetof", "va_start", "va_arg", "va_copy", "va_end", "NULL",
           "INT64_C", "UINT64_C", "__VA_OPT__", "ORRERY_FIELDS"});
}

bool is_in_capitals(std::string_view word) {
  return word.size() > 2 &&
         word.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789") == std::string_view::npos;
}

// A constant in capitals is neither called nor the start of a statement.
bool is_used_like_macro(const CppTokens& tokens, std::size_t at) {
  if (!is_in_capitals(tokens[at]) || tokens.is_any(at - 1, {".", "->", "::"})) return false;
  if (tokens[at + 1] == "(" || tokens[at].contains("CONSTEXPR")) return true;
  return tokens.is_any(at - 1, {";", "{", "}", ")", "else", "do"}) &&
         (tokens.is_word(at + 1) || tokens.is_any(at + 1, {";", "{", "++", "--"}));
}

bool is_jump_keyword(const CppTokens& tokens, std::size_t at) {
  return tokens.is_any(
      at, {"return", "break", "continue", "goto", "co_return", "co_await", "co_yield"});
}

// Outside brackets.
bool has_statement_syntax(const CppTokens& tokens, std::size_t begin, std::size_t end) {
  return tokens.find(begin, end,
                     {";", "if", "else", "for", "while", "do", "switch", "case", "default", "try",
                      "catch", "return", "break", "continue", "goto", "constexpr", "static"}) < end;
}

}  // namespace

MacroUses::MacroUses(const CppTokens& tokens) : tokens_(tokens) {
  for (const CppTokens::Directive& directive : tokens.directives()) {
    CppTokens line(directive.text.substr(1));
    if (line[0] != "define" || !line.is_word(1)) continue;
    const bool has_parameters = line[2] == "(" && line.begin_of(2) == line.end_of(1);
    const std::string_view name = line[1];
    const std::size_t body = has_parameters ? line.after(2) : 2;
    definitions_.push_back({name, std::move(line), body});
  }
  // A macro may use one that is defined after it.
  for (bool has_grown = true; std::exchange(has_grown, false);) {
    for (const Definition& one : definitions_) {
      if (std::ranges::count(with_statements_, one.name) > 0 || !has_statements(one)) continue;
      with_statements_.push_back(one.name);
      has_grown = true;
    }
  }
}

bool MacroUses::has_statements(const Definition& macro) const {
  const CppTokens& line = macro.tokens;
  if (!line.is_balanced()) return true;
  for (std::size_t at = macro.body; at < line.size(); ++at) {
    // Pasting can spell any other macro.
    if (is_jump_keyword(line, at) || (line[at] == "#" && line[at + 1] == "#") ||
        hides_statements(line, at))
      return true;
  }
  const std::size_t after_block = line.after(macro.body + 1);
  if (line[macro.body] == "do" && line[after_block] == "while")
    return line.after(after_block + 1) != line.size();
  return has_statement_syntax(line, macro.body, line.size()) ||
         line.find(macro.body, line.size(), {"{"}) < line.size();
}

bool MacroUses::is_defined(std::string_view name) const {
  return std::ranges::count(definitions_, name, &Definition::name) > 0;
}

bool MacroUses::hides_statements(const CppTokens& tokens, std::size_t at) const {
  if (!tokens.is_word(at)) return false;
  if (!is_defined(tokens[at]))
    return is_used_like_macro(tokens, at) && !is_standard_macro(tokens, at);
  if (std::ranges::count(with_statements_, tokens[at]) > 0) return true;
  if (tokens[at + 1] != "(") return false;
  const std::size_t close = tokens.after(at + 1) - 1;
  for (std::size_t argument = at + 2; argument < close;
       argument = tokens.find(argument, close, {","}) + 1) {
    if (tokens[argument] == "{") return true;
  }
  return has_statement_syntax(tokens, at + 2, close);
}

bool MacroUses::is_known(std::size_t at) const {
  return is_standard_macro(tokens_, at) || is_defined(tokens_[at]);
}

bool MacroUses::may_hide_statements(std::size_t at) const {
  return hides_statements(tokens_, at);
}

}  // namespace orrery::code_outline
