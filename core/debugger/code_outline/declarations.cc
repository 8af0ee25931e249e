#include "debugger/code_outline/declarations.h"

#include <algorithm>

namespace orrery::code_outline {
namespace {

struct DeclaredType {
  std::size_t end = 0;  // 0 if the tokens are not a type
  DeclaredVariable qualities = {};
  bool is_shown = true;
};

bool is_builtin_part(const CppTokens& tokens, std::size_t at) {
  return tokens.is_any(at, {"unsigned", "signed", "long", "short", "int", "char", "double"});
}

// The index after a name such as std::vector<int>::iterator, or 0.
std::size_t after_type_name(const CppTokens& tokens, std::size_t at) {
  if (is_builtin_part(tokens, at)) {
    while (is_builtin_part(tokens, at)) ++at;
    return at;
  }
  if (tokens[at] == "::") ++at;
  while (tokens.is_word(at)) {
    ++at;
    if (tokens[at] == "<") at = tokens.after_angles(at);
    if (at == 0 || tokens[at] != "::") return at;
    ++at;
  }
  return 0;
}

DeclaredType declared_type(const CppTokens& tokens, std::size_t at) {
  while (tokens[at] == "[" && tokens[at + 1] == "[") at = tokens.after(at);
  DeclaredType type;
  for (; tokens.is_any(at, {"const", "typename"}); ++at)
    type.qualities.is_const = type.qualities.is_const || tokens[at] == "const";
  if (tokens.is_any(at, {"return",       "throw",     "delete",    "new",    "goto",   "using",
                         "typedef",      "static",    "constexpr", "struct", "class",  "enum",
                         "union",        "namespace", "extern",    "not",    "sizeof", "volatile",
                         "thread_local", "asm",       "__asm__",   "compl"})) {
    return {};
  }
  at = after_type_name(tokens, at);
  if (at == 0) return {};
  // These carry the simulator and the debugger into a function.
  type.is_shown = !tokens.is_any(
      at - 1, {"Context", "ConstContext", "Io", "Effects", "ActionContext", "source_location"});
  for (; tokens.is_any(at, {"const", "*", "&", "&&"}); ++at) {
    (tokens[at] == "const" ? type.qualities.is_const : type.qualities.is_indirect) = true;
  }
  type.end = at;
  return type;
}

// A destructor, a constructor that copies or moves, or a field that can do neither.
bool begins_special_member(const CppTokens& tokens, std::size_t at) {
  if (tokens[at] == "~") return tokens[at + 2] == "(" && tokens[at + 3] == ")";
  if (tokens[at + 1] != "(")
    return tokens[at - 1] == "::" && tokens.is_any(at, {"mutex", "atomic"});
  const std::size_t type = at + (tokens[at + 2] == "const" ? 3 : 2);
  return tokens[type] == tokens[at] && tokens.is_any(type + 1, {"&", "&&", "const"});
}

}  // namespace

std::vector<DeclaredVariable> variables_declared(const CppTokens& tokens, std::size_t at) {
  const DeclaredType type = declared_type(tokens, at);
  if (type.end == 0 || !type.is_shown) return {};
  DeclaredVariable variable = type.qualities;
  std::vector<DeclaredVariable> out;
  const bool is_binding = tokens[type.end] == "[" && tokens.find(at, type.end, {"auto"}) < type.end;
  if (is_binding) {
    for (std::size_t name = type.end + 1; name < tokens.after(type.end); name += 2) {
      variable.name = tokens[name];
      variable.token = name;
      variable.is_binding = true;
      out.push_back(variable);
    }
    return out;
  }
  const std::size_t next = type.end + 1;
  if (!tokens.is_word(type.end) || !tokens.is_any(next, {"=", "{", "(", ";", ",", ":", ")"}))
    return {};
  if (tokens[next] == "=" && tokens[next + 1] == "[") return {};
  if (tokens.is_any(type.end, {"and", "or", "xor", "bitand", "bitor", "not_eq", "operator"}))
    return {};
  // `ok && f(n);` and `a & b;` are expressions.
  if (variable.is_indirect &&
      (tokens[next] == "(" || (tokens[next] == ";" && tokens[type.end - 1] != "*")))
    return {};
  variable.name = tokens[type.end];
  variable.token = type.end;
  variable.is_initialized = !tokens.is_any(next, {";", ","});
  return {variable};
}

std::vector<DeclaredVariable> parameters_declared(const CppTokens& tokens, std::size_t open) {
  std::vector<DeclaredVariable> out;
  const std::size_t close = tokens.after(open) - 1;
  for (std::size_t at = open + 1; at < close;) {
    for (DeclaredVariable& one : variables_declared(tokens, at)) {
      one.is_initialized = true;
      out.push_back(one);
    }
    const std::size_t type_end = declared_type(tokens, at).end;
    at = tokens.find(type_end == 0 ? at : type_end, close, {","}) + 1;
  }
  return out;
}

bool changes_first_parameter(const CppTokens& tokens, std::size_t open) {
  const DeclaredType type = declared_type(tokens, open + 1);
  return type.end != 0 && !type.qualities.is_const && tokens[type.end - 1] == "&";
}

bool is_only_read(const CppTokens& tokens, const DeclaredVariable& variable, std::size_t end) {
  const auto is_pure_operator = [&](std::size_t at) {
    return tokens.is_any(at,
                         {"==", "!=", "<", "<=", ">=", "+", "-", "*", "/", "%", "!", "&&", "||"});
  };
  for (std::size_t at = variable.token + 1; at < end; ++at) {
    if (tokens[at] != variable.name || tokens.is_any(at - 1, {".", "->", "::"})) continue;
    if (tokens[at + 1] == "->" && variable.is_indirect) continue;
    if (tokens[at + 1] == "." && tokens.is_any(at + 2, {"size", "empty", "substr"}) &&
        tokens[at + 3] == "(")
      continue;
    const bool is_left = is_pure_operator(at + 1) && !tokens.is_any(at - 1, {"&", "++", "--", ">"});
    const bool is_right = (is_pure_operator(at - 1) || tokens.is_any(at - 1, {"return", "["})) &&
                          (variable.is_indirect || tokens[at - 1] != "*") &&
                          tokens.is_any(at + 1, {")", ";", ",", "]", "?"});
    if (!is_left && !is_right) return false;
  }
  return true;
}

FileTypes::FileTypes(const CppTokens& tokens) {
  for (std::size_t at = 0; at < tokens.size(); ++at) {
    uses_orrery_ = uses_orrery_ || tokens[at] == "orrery";
    has_special_members_ = has_special_members_ || begins_special_member(tokens, at);
    if (tokens.is_any(at, {"struct", "class", "union", "using", "typename"}))
      own_types_.push_back(tokens[at + 1]);
    if (tokens[at] == ":" && (tokens.is_word(at - 2) || tokens[at - 2] == ",") &&
        tokens[at - 2] != "case" && tokens[at - 2] != "class" &&
        tokens.is_any(at + 2, {";", ",", "="})) {
      bit_fields_.push_back(tokens[at - 1]);
    }
  }
}

bool FileTypes::is_bit_field(std::string_view name) const {
  return std::ranges::count(bit_fields_, name) > 0;
}

bool FileTypes::moves_unnoticed(const CppTokens& type) const {
  for (std::size_t at = 0; at < type.size(); ++at) {
    if (type[at].starts_with('"') || type[at].starts_with("__"))
      return false;  // a linkage or an attribute
    if (!type.is_word(at) || is_builtin_part(type, at) ||
        type.is_any(at, {"bool", "float", "const", "std", "size_t", "int64_t", "uint64_t", "string",
                         "string_view", "vector", "optional", "pair"})) {
      continue;
    }
    const bool is_own = std::ranges::count(own_types_, type[at]) > 0;
    const bool is_indirect = type.is_any(type.size() - 1, {"*", "&"});
    if (!uses_orrery_ || (is_own && has_special_members_ && !is_indirect)) return false;
  }
  return true;
}

}  // namespace orrery::code_outline
