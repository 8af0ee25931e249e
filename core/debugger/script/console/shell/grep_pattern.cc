#include "script/console/shell/grep_pattern.h"

#include <algorithm>

#include "base/utf8.h"
#include "script/language/expression/cancellation.h"

namespace orrery::script {

namespace {

bool is_among(char32_t c, std::u32string_view all) {
  return all.contains(c);
}

// Other ranges depend on the locale.
bool is_plain_range(char32_t first, char32_t last) {
  const auto is_within = [&](char32_t low, char32_t high) { return low <= first && last <= high; };
  return first <= last && (is_within('0', '9') || is_within('a', 'z') || is_within('A', 'Z'));
}

// Consumes one character or range of a class. Returns false if it is not supported.
bool take_class_item(std::u32string_view& rest, std::u32string& characters) {
  if (rest.size() > 1 && rest[0] == '[' && is_among(rest[1], U":.=")) return false;
  const bool is_range = rest.size() > 2 && rest[1] == '-' && rest[2] != ']';
  if (is_range && !is_plain_range(rest[0], rest[2])) return false;
  if (rest[0] == '-' && !characters.empty() && !rest.starts_with(U"-]")) return false;
  for (char32_t c = rest[0]; c <= rest[is_range ? 2 : 0]; ++c) characters += c;
  rest.remove_prefix(is_range ? 3 : 1);
  return true;
}

// Consumes the rest of a class such as "[0-9a-f]". Returns false if it is not closed or not supported.
bool take_class(std::u32string_view& rest, std::u32string& characters) {
  if (rest.starts_with(U':') && rest.find(U":]", 1) != rest.npos) return false;
  while (!rest.empty() && (rest[0] != ']' || characters.empty())) {
    if (!take_class_item(rest, characters)) return false;
  }
  if (rest.empty()) return false;
  rest.remove_prefix(1);
  return true;
}

}  // namespace

std::optional<std::u32string> characters_of(std::string_view text) {
  std::u32string out;
  while (!text.empty()) {
    const Rune rune = first_rune(text);
    if (rune.length == 0 || rune.code == 0) return std::nullopt;
    out += static_cast<char32_t>(rune.code);
    text.remove_prefix(rune.length);
  }
  return out;
}

bool LinePattern::take_operator(char32_t sign) {
  if (sign == '|') {
    alternatives_.emplace_back();
    return true;
  }
  std::vector<Part>& parts = alternatives_.back().parts;
  if (!is_among(sign, U"*+?") || parts.empty()) return false;
  parts.back().may_be_none = parts.back().may_be_none || sign != '+';
  parts.back().may_repeat = parts.back().may_repeat || sign != '?';
  return true;
}

bool LinePattern::take_element(std::u32string_view& rest, Syntax syntax) {
  const bool is_basic = syntax == Syntax::Basic;
  const bool is_escaped = rest[0] == '\\';
  if (is_escaped && rest.size() == 1) return false;
  const char32_t c = rest[is_escaped ? 1 : 0];
  rest.remove_prefix(is_escaped ? 2 : 1);
  if (is_among(c, U"+?|(){}") ? is_escaped == is_basic : c == '*' && !is_escaped) {
    return take_operator(c);
  }
  if (!is_escaped) return take_unescaped(c, rest, is_basic);
  // \w, \b, \1 and \< are not literals.
  if (!is_among(c, U"+?|(){}*.[]^$\\/-\":,= ")) return false;
  alternatives_.back().parts.push_back({.characters = std::u32string(1, c)});
  return true;
}

bool LinePattern::take_unescaped(char32_t c, std::u32string_view& rest, bool is_basic) {
  Alternative& last = alternatives_.back();
  if (c == '^' && last.parts.empty() && !last.from_begin) {
    last.from_begin = true;
    return true;
  }
  if (c == '$' && (rest.empty() || rest.starts_with(is_basic ? U"\\|" : U"|"))) {
    last.to_end = true;
    return true;
  }
  Part part{.characters = std::u32string(1, c)};
  if (c == '^' || c == '$' || c == '\n') {
    if (!is_basic || c == '\n' || rest.starts_with(U'|')) return false;
  } else if (c == '.') {
    part = {.is_negated = true};
  } else if (c == '[') {
    part = {.is_negated = rest.starts_with(U'^')};
    rest.remove_prefix(static_cast<std::size_t>(part.is_negated));
    if (!take_class(rest, part.characters)) return false;
  }
  last.parts.push_back(std::move(part));
  return true;
}

Result<LinePattern> LinePattern::parse(std::string_view text, Syntax syntax) {
  const auto characters = characters_of(text);
  if (!characters) return fail(Errc::Syntax, std::string(text));
  LinePattern out;
  out.alternatives_.emplace_back();
  for (std::u32string_view rest = *characters; !rest.empty();) {
    const std::u32string_view element = rest;
    if (out.take_element(rest, syntax)) continue;
    std::string unsupported;
    for (const char32_t c : element) append_utf8(unsupported, c);
    return fail(Errc::Syntax, std::move(unsupported));
  }
  return out;
}

std::vector<bool> LinePattern::Part::advance(const std::vector<bool>& ends,
                                             std::u32string_view line) const {
  std::vector<bool> next(ends.size());
  for (std::size_t i = 0; i < ends.size(); ++i) {
    if (ends[i] && may_be_none) next[i] = true;
    const bool goes_on = ends[i] || (may_repeat && next[i]);
    if (goes_on && i + 1 < ends.size() && fits(line[i])) next[i + 1] = true;
  }
  return next;
}

// Tracks all possible end positions at once, instead of backtracking.
std::optional<std::size_t> LinePattern::Alternative::longest_at(std::u32string_view line,
                                                                std::size_t at) const {
  if (from_begin && at > 0) return std::nullopt;
  std::vector<bool> ends(line.size() - at + 1);
  ends[0] = true;
  for (const Part& part : parts) {
    ends = part.advance(ends, line.substr(at));
    if (std::ranges::find(ends, true) == ends.end()) return std::nullopt;
  }
  for (std::size_t i = ends.size(); i > 0; --i) {
    if (ends[i - 1] && (!to_end || i == ends.size())) return i - 1;
  }
  return std::nullopt;
}

std::optional<std::pair<std::size_t, std::size_t>> LinePattern::find(std::u32string_view line,
                                                                     std::size_t from) const {
  for (std::size_t at = from; at <= line.size(); ++at) {
    if (!CancellationScope::poll()) break;
    std::optional<std::size_t> length;
    for (const Alternative& one : alternatives_)
      length = std::max(length, one.longest_at(line, at));
    if (length) return std::pair(at, *length);
  }
  return std::nullopt;
}

}  // namespace orrery::script
