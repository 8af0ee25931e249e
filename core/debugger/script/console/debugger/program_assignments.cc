#include "script/console/debugger/program_assignments.h"

#include <algorithm>
#include <array>
#include <map>
#include <string>

#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::script {
namespace {

constexpr std::string_view kIdentifierLetters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";

// Removes comments, strings, subscripts and arguments, and leaves "(" for a call: "s.log[i].add(x)" gives "s.log.add(".
std::string outermost_code(std::string_view line) {
  std::string out;
  std::size_t depth = 0;
  for (std::size_t at = 0; at < line.size() && line[at] != '#'; ++at) {
    const char c = line[at];
    if (c == '"' || c == '\'') {
      at = std::min(line.find(c, at + 1), line.size());
    } else if (c == '(' || c == '[') {
      if (depth++ == 0 && c == '(') out += c;
    } else if (c == ')' || c == ']') {
      depth -= std::min<std::size_t>(depth, 1);
    } else if (depth == 0) {
      out += c;
    }
  }
  return out.substr(0, out.find("//"));
}

// `rest` follows a name in outermost code.
bool continues_as_assignment(std::string_view rest) {
  constexpr auto kMethods = std::to_array<std::string_view>(
      {".append(", ".extend(", ".add(", ".pop(", ".clear(", ".update(", ".remove(", ".discard(",
       ".insert(", ".setdefault(", ".push(", ".push_back(", ".splice(", ".truncate("});
  constexpr auto kOperators = std::to_array<std::string_view>({"=", "+=", "-=", "|=", "++", "--"});
  const auto follows = [&](std::string_view one) { return rest.starts_with(one); };
  if (std::ranges::any_of(kMethods, follows)) return true;
  // Skips its fields, and the other targets of "a, b = 1, 2".
  while (rest.starts_with('.') || rest.starts_with(',')) {
    rest = trimmed(rest.substr(1));
    rest.remove_prefix(std::min(rest.find_first_not_of(kIdentifierLetters), rest.size()));
  }
  rest = trimmed(rest);
  return std::ranges::any_of(kOperators, follows) && !follows("==");
}

// 0 if the line assigns to none of the names.
int assignment_rank(std::string_view line, const std::vector<std::string_view>& names) {
  const std::string outermost = outermost_code(line);
  const std::string_view code = trimmed(outermost);
  int best = 0;
  for (std::size_t at = code.find_first_of(kIdentifierLetters); at < code.size();) {
    const std::size_t end = std::min(code.find_first_not_of(kIdentifierLetters, at), code.size());
    const std::string_view name = code.substr(at, end - at);
    const bool is_annotated = code.find(' ') == end + 1 && code[end] == ':' && code.contains(" =");
    const bool is_assigned =
        is_annotated || code.starts_with("del ") || continues_as_assignment(code.substr(end));
    if (is_assigned && std::ranges::count(names, folded_identifier(name), folded_identifier) > 0) {
      const int as_field = at > 0 && code[at - 1] == '.' ? 3 : 1;
      best = std::max(best, as_field + static_cast<int>(std::ranges::count(names, name) > 0));
    }
    at = code.find_first_of(kIdentifierLetters, end);
  }
  return best;
}

template <class Rank>
ProgramPlace last_best_line(const EventTrace& trace, const Rank& rank_of) {
  std::map<std::string_view, std::vector<std::string_view>> files;
  for (const auto& [path, code] : *trace.sources) files[path] = lines_in(code);
  ProgramPlace out;
  int best = 1;
  for (const ProgramPlace& one : trace.lines) {
    const std::vector<std::string_view>& lines = files[one.file];
    const int rank = one.line == 0 || one.line > lines.size() ? 0 : rank_of(lines[one.line - 1]);
    if (rank < best) continue;
    best = rank;
    out = one;
  }
  return out;
}

}  // namespace

std::string folded_identifier(std::string_view name) {
  std::string out;
  for (const char c : name) {
    if (c != '_') out += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return out;
}

ProgramPlace assignment_line(const EventTrace& trace, const std::vector<std::string_view>& names) {
  return last_best_line(trace, [&](std::string_view line) { return assignment_rank(line, names); });
}

ProgramPlace effect_line(const EventTrace& trace, std::string_view effect) {
  const std::array spellings{text("\"{}\"", effect), text("'{}'", effect), text("({}=", effect)};
  return last_best_line(trace, [&](std::string_view line) {
    const auto is_there = [&](const std::string& one) { return line.contains(one); };
    return std::ranges::any_of(spellings, is_there) ? 1 : 0;
  });
}

}  // namespace orrery::script
