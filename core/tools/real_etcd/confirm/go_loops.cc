#include "real_etcd/confirm/go_loops.h"

#include <algorithm>
#include <string_view>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/language/text/scanner.h"

namespace orrery::real_etcd {
namespace {

// Stands for the turn's number. Go code has it only as an escape.
constexpr char kTurnMark = '\0';

std::string with_each(std::string_view code, char letter, std::string_view replacement) {
  std::string out;
  for (const char one : code) out += one == letter ? replacement : std::string_view(&one, 1);
  return out;
}

// `literal` includes its quotes.
std::string go_string_in_loop(std::string_view literal) {
  const auto marks = std::ranges::count(literal, kTurnMark);
  if (marks == 0) return std::string(literal);
  if (literal.size() == 3) return "strconv.Itoa(i)";
  const std::string_view verb = marks == 1 ? "%d" : "%[1]d";
  return text("fmt.Sprintf({}, i)", with_each(with_each(literal, '%', "%%"), kTurnMark, verb));
}

// A mark outside a string is kept.
std::string go_line_in_loop(std::string_view line) {
  std::string out;
  for (std::size_t at = 0; at < line.size();) {
    const std::size_t end = line[at] == '"' ? script::behind_quotes(line, at) : at + 1;
    const std::string_view part = line.substr(at, end - at);
    out += part.size() > 1 ? go_string_in_loop(part) : std::string(part);
    at = end;
  }
  return out;
}

}  // namespace

std::string go_loop_of(const std::vector<std::string>& turns) {
  std::string unrolled = joined(turns, "");
  if (turns.size() < 3 || turns[0].size() != turns[1].size()) return unrolled;
  std::string pattern = turns[0];
  for (std::size_t at = 0; at < pattern.size(); ++at) {
    if (pattern[at] != turns[1][at]) pattern[at] = kTurnMark;
  }
  for (std::size_t turn = 1; turn <= turns.size(); ++turn) {
    if (with_each(pattern, kTurnMark, std::to_string(turn)) != turns[turn - 1]) return unrolled;
  }
  std::string body;
  for (const std::string_view line : lines_in(pattern))
    body += text("\t{}\n", go_line_in_loop(line));
  if (body.contains(kTurnMark)) return unrolled;
  return text("\tfor i := 1; i <= {}; i++ {{\n{}\t}}\n", turns.size(), body);
}

}  // namespace orrery::real_etcd
