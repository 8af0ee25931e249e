#include "script/language/shell/grep_pattern.h"

#include <algorithm>

namespace orrery::script {

namespace {

// Parses a class such as "[0-9a-f]" and advances past it. Returns false if it is not closed.
bool take_class(std::string_view text, std::size_t& at, std::string& characters) {
  const std::size_t begin = at;
  while (at < text.size() && (text[at] != ']' || at == begin)) {
    const bool is_range = at + 2 < text.size() && text[at + 1] == '-' && text[at + 2] != ']';
    const int first = static_cast<unsigned char>(text[at]);
    const int last = static_cast<unsigned char>(is_range ? text[at + 2] : text[at]);
    for (int c = first; c <= last; ++c) characters += static_cast<char>(c);
    at += is_range ? 3U : 1U;
  }
  return at++ < text.size();
}

}  // namespace

std::optional<LinePattern::Part> LinePattern::parse_part(std::string_view text, std::size_t& at) {
  constexpr std::string_view kUnknown = "(){}|";
  Part part;
  const char c = text[at++];
  if (c == '.') {
    part.is_negated = true;
  } else if (c == '[') {
    part.is_negated = at < text.size() && text[at] == '^';
    if (part.is_negated) ++at;
    if (!take_class(text, at, part.characters)) return std::nullopt;
  } else if (c == '\\' && at < text.size()) {
    part.characters = text[at++];
  } else if (kUnknown.find(c) != std::string_view::npos) {
    return std::nullopt;
  } else {
    part.characters = c;
  }
  const char sign = at < text.size() ? text[at] : '\0';
  part.may_be_none = sign == '*' || sign == '?';
  part.may_repeat = sign == '*' || sign == '+';
  if (part.may_be_none || part.may_repeat) ++at;
  return part;
}

std::optional<LinePattern> LinePattern::parse(std::string_view text) {
  LinePattern out;
  out.from_begin_ = text.starts_with('^');
  if (out.from_begin_) text.remove_prefix(1);
  out.to_end_ = text.ends_with('$') && !text.ends_with("\\$");
  if (out.to_end_) text.remove_suffix(1);
  for (std::size_t at = 0; at < text.size();) {
    auto part = parse_part(text, at);
    if (!part) return std::nullopt;
    out.parts_.push_back(std::move(*part));
  }
  return out;
}

std::vector<bool> LinePattern::Part::advance(const std::vector<bool>& ends,
                                             std::string_view line) const {
  std::vector<bool> next(ends.size());
  for (std::size_t i = 0; i < ends.size(); ++i) {
    if (ends[i] && may_be_none) next[i] = true;
    const bool goes_on = ends[i] || (may_repeat && next[i]);
    if (goes_on && i + 1 < ends.size() && fits(line[i])) next[i + 1] = true;
  }
  return next;
}

// Tracks all possible end positions at once, instead of backtracking.
std::optional<std::size_t> LinePattern::longest_at(std::string_view line, std::size_t at) const {
  std::vector<bool> ends(line.size() - at + 1);
  ends[0] = true;
  for (const Part& part : parts_) {
    ends = part.advance(ends, line.substr(at));
    if (std::ranges::find(ends, true) == ends.end()) return std::nullopt;
  }
  for (std::size_t i = ends.size(); i > 0; --i) {
    if (ends[i - 1] && (!to_end_ || i == ends.size())) return i - 1;
  }
  return std::nullopt;
}

std::optional<std::pair<std::size_t, std::size_t>> LinePattern::find(std::string_view line,
                                                                     std::size_t from) const {
  for (std::size_t at = from; at <= line.size() && (at == 0 || !from_begin_); ++at) {
    const auto length = longest_at(line, at);
    if (length) return std::pair(at, *length);
  }
  return std::nullopt;
}

}  // namespace orrery::script
