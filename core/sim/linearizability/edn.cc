#include "sim/linearizability/edn.h"

#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "base/utf8.h"

namespace orrery::linearizability {
namespace {

// Deeper than any history; a text of a million brackets must not use up the stack.
constexpr int kDeepest = 40;

constexpr std::string_view kBrackets = "[](){}";

char closing_of(char opening) {
  if (opening == '[') return ']';
  if (opening == '(') return ')';
  return '}';
}

char lower(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

// Data analysis tools export the integer 3 as 3.0 if its column has missing values.
std::string_view without_zero_fraction(std::string_view word) {
  const std::size_t point = word.find('.');
  if (point == 0 || point == std::string_view::npos) return word;
  const std::string_view whole = word.substr(0, point);
  const bool is_number = whole.find_first_not_of("-0123456789") == std::string_view::npos;
  const bool is_whole = word.find_first_not_of('0', point + 1) == std::string_view::npos;
  return is_number && is_whole ? whole : word;
}

// Parses a leading uNNNN escape. Returns nothing if there is none.
std::optional<std::uint32_t> unicode_escape(std::string_view text) {
  if (text.size() < 5 || text[0] != 'u') return std::nullopt;
  return whole_number<std::uint32_t>(text.substr(1, 4), 16);
}

// Appends the character of a backslash escape, and returns the escape's length.
std::size_t append_escaped(std::string& out, std::string_view name) {
  constexpr std::string_view kNames = "ntrbf";
  constexpr std::string_view kMeant = "\n\t\r\b\f";
  auto letter = unicode_escape(name);
  if (!letter) {
    const std::size_t known = kNames.find(name[0]);
    out += known == std::string_view::npos ? name[0] : kMeant[known];
    return 1;
  }
  // A code point above U+FFFF is written as a UTF-16 surrogate pair.
  const bool is_half = *letter >= 0xd800 && *letter < 0xdc00 && name.substr(5).starts_with('\\');
  const auto other = is_half ? unicode_escape(name.substr(6)) : std::nullopt;
  const bool is_whole = other && *other >= 0xdc00 && *other < 0xe000;
  append_utf8(out,
              is_whole ? 0x10000U + ((*letter - 0xd800U) << 10U) + (*other - 0xdc00U) : *letter);
  return is_whole ? 11 : 5;
}

}  // namespace

const Edn* Edn::find(std::string_view key) const {
  const auto is_key = [&](const Edn& one) {
    const bool is_name = one.kind == Kind::Keyword || one.kind == Kind::Text;
    return is_name && std::ranges::equal(one.text, key, {}, lower, lower);
  };
  for (std::size_t i = 0; i + 1 < items.size(); i += 2) {
    if (is_key(items[i])) return &items[i + 1];
  }
  return nullptr;
}

bool EdnReader::is_blank(char c) const {
  return c == ' ' || c == '\t' || c == ',' || c == '\n' || c == '\r' || (is_json_ && c == ':');
}

char EdnReader::peek() {
  while (at_ < text_.size()) {
    if (text_[at_] == ';') {
      at_ = std::min(text_.find('\n', at_), text_.size());
    } else if (!is_blank(text_[at_])) {
      return text_[at_];
    } else {
      ++at_;
    }
  }
  return '\0';
}

bool EdnReader::begins_list_of_maps() const {
  EdnReader inside(text_.substr(at_));
  const char opening = inside.peek();
  if (opening != '[' && opening != '(') return false;
  inside.take();
  const char first = inside.peek();
  return first == '{' || first == '#' || first == closing_of(opening) ||
         inside.begins_numbered_list();
}

bool EdnReader::begins_numbered_list() const {
  EdnReader inside(text_.substr(at_));
  if (inside.peek() != '[') return false;
  inside.take();
  const char first = inside.peek();
  if (first < '0' || first > '9') return false;
  (void)inside.read_word();
  return inside.peek() == ':';
}

std::string_view EdnReader::rest_of_line() {
  const std::size_t begin = at_;
  at_ = std::min(text_.find('\n', at_), text_.size());
  return text_.substr(begin, at_ - begin);
}

bool EdnReader::is_indented() const {
  if (at_ == 0 || (text_[at_ - 1] != ' ' && text_[at_ - 1] != '\t')) return false;
  const std::size_t before = text_.find_last_not_of(" \t", at_ - 1);
  return before == std::string_view::npos || text_[before] == '\n';
}

std::size_t EdnReader::line() {
  const std::string_view passed = text_.substr(counted_, at_ - std::min(at_, counted_));
  line_ += static_cast<std::size_t>(std::ranges::count(passed, '\n'));
  counted_ = std::max(at_, counted_);
  return line_;
}

std::unexpected<Error> EdnReader::syntax_error(const std::string& what) {
  const std::size_t before = at_ == 0 ? std::string_view::npos : text_.rfind('\n', at_ - 1);
  const std::size_t begin = before == std::string_view::npos ? 0 : before + 1;
  return fail(Errc::Corrupt, text("column {}: {}", at_ - begin + 1, what));
}

std::unexpected<Error> EdnReader::ends_early(const std::string& expected) {
  const std::size_t last = text_.find_last_not_of(" \t\r\n");
  at_ = last == std::string_view::npos ? 0 : last + 1;
  counted_ = 0;
  line_ = 1;
  return syntax_error(expected);
}

Result<std::vector<Edn>> EdnReader::read_until(char closing, int depth) {
  std::vector<Edn> out;
  while (true) {
    const char next = peek();
    if (next == closing) {
      if (closing != '\0') take();
      return out;
    }
    if (next == '\0') return ends_early(text("expected {}", closing));
    auto one = read_one(depth);
    if (!one) return fail(one.error());
    out.push_back(std::move(*one));
  }
}

Result<Edn> EdnReader::read_one(int depth) {
  const char first = peek();
  if (first == '\0') return ends_early("expected a value");
  if (depth == kDeepest) return syntax_error("brackets are nested too deeply");
  if (first == '"') return read_text();
  if (first == '#') return read_marked(depth);
  if (!kBrackets.contains(first)) return read_word();
  const bool is_closing = first == ']' || first == ')' || first == '}';
  if (is_closing) return syntax_error(text("unexpected {}", first));
  take();
  if (first == '{' && depth == 0) {
    is_json_ = false;
    is_json_ = peek() == '"';
  }
  auto items = read_until(closing_of(first), depth + 1);
  if (!items) return fail(items.error());
  if (first == '{' && items->size() % 2 != 0) return syntax_error("a key without a value");
  return Edn{.kind = first == '{' ? Edn::Kind::Map : Edn::Kind::List,
             .text = {},
             .items = std::move(*items)};
}

// Reads a form that begins with '#': a set #{...}, a discarded form #_, or a tagged value.
Result<Edn> EdnReader::read_marked(int depth) {
  take();
  if (at_ < text_.size() && text_[at_] == '{') {
    take();
    auto items = read_until('}', depth + 1);
    if (!items) return fail(items.error());
    return Edn{.kind = Edn::Kind::Set, .text = {}, .items = std::move(*items)};
  }
  if (at_ < text_.size() && text_[at_] == '#') {
    // ##Inf, ##-Inf and ##NaN are values, not tags.
    --at_;
    return read_word();
  }
  if (at_ < text_.size() && text_[at_] == '_') {
    take();
    const auto left_out = read_one(depth + 1);
    if (!left_out) return left_out;
  } else {
    (void)read_word();
  }
  return read_one(depth + 1);
}

Edn EdnReader::read_word() {
  const std::size_t begin = at_;
  // In a character literal such as \( or \a, the character after the backslash is never a delimiter.
  if (text_[at_] == '\\' && at_ + 1 < text_.size()) ++at_;
  do {
    ++at_;
  } while (at_ < text_.size() && !is_blank(text_[at_]) &&
           !std::string_view("[](){}\";").contains(text_[at_]));
  const std::string_view word = without_zero_fraction(text_.substr(begin, at_ - begin));
  if (word == "nil" || (is_json_ && (word == "null" || word == "NaN"))) return {};
  const bool is_keyword = word.starts_with(':');
  return {.kind = is_keyword ? Edn::Kind::Keyword : Edn::Kind::Word,
          .text = std::string(word.substr(is_keyword ? 1 : 0)),
          .items = {}};
}

Result<Edn> EdnReader::read_text() {
  Edn out{.kind = Edn::Kind::Text, .text = {}, .items = {}};
  for (++at_; at_ < text_.size();) {
    const char c = text_[at_++];
    if (c == '"') return out;
    if (c == '\\' && at_ < text_.size()) {
      at_ += append_escaped(out.text, text_.substr(at_));
    } else {
      out.text += c;
    }
  }
  return ends_early("unterminated string");
}

std::string to_text(const Edn& value) {
  using Kind = Edn::Kind;
  if (value.kind == Kind::Nil) return "nil";
  const bool is_plain = value.text.find_first_of(" ,\"[](){}") == std::string::npos;
  if (!value.is_many()) return is_plain ? value.text : quoted(value.text);
  const std::size_t at_once = value.kind == Kind::Map ? 2 : 1;
  std::vector<std::string> parts;
  for (std::size_t i = 0; i + at_once <= value.items.size(); i += at_once) {
    parts.push_back(to_text(value.items[i]));
    if (at_once == 2) parts.back() += " " + to_text(value.items[i + 1]);
  }
  if (value.kind == Kind::List) return "[" + joined(parts, " ") + "]";
  std::ranges::sort(parts);
  return (value.kind == Kind::Set ? "#{" : "{") + joined(parts, " ") + "}";
}

}  // namespace orrery::linearizability
