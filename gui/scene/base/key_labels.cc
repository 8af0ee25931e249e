#include "gui/scene/base/key_labels.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <map>
#include <span>

#include "base/text.h"
#include "base/utf8.h"

namespace orrery::scene {
namespace {

constexpr std::string_view kEllipsis = "\u2026";
constexpr std::size_t kShortKey = 14;    // bytes; keys up to this length are shown whole
constexpr std::size_t kShortPrefix = 4;  // a shorter prefix is not worth explaining
constexpr std::size_t kKeptOfPrefix =
    2;  // without a separator, so that "k00017" does not become "7"
constexpr std::size_t kLongSegment = 16;
constexpr int kRefinements = 3;
constexpr double kWidthForTwoBounds = 9;  // characters

bool is_continuation(char byte) {
  return (static_cast<unsigned char>(byte) & 0xc0U) == 0x80;
}

std::size_t common_length(std::string_view a, std::string_view b) {
  return static_cast<std::size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
}

// The smallest key above all keys with this prefix; empty if there is none.
Bytes end_of_prefix(BytesView prefix) {
  Bytes out(prefix);
  while (!out.empty() && out.back() == '\xff') out.pop_back();
  if (!out.empty()) out.back() = static_cast<char>(static_cast<unsigned char>(out.back()) + 1);
  return out;
}

bool is_single_key(const Interval& range) {
  const BytesView end = range.end.view();
  return end.size() == range.begin.view().size() + 1 && end.back() == '\0' &&
         end.starts_with(range.begin.view());
}

bool is_prefix_range(const Interval& range) {
  return !range.end.empty() && range.end.view() == end_of_prefix(range.begin.view());
}

// Builds shortened forms of texts from whole characters. It adds up the widths of single characters,
// because measuring every candidate as a whole would flood the host's text cache.
class Shortener {
 public:
  explicit Shortener(const LabelSpace& space)
      : space_(space), ellipsis_(space.measurer.width(kEllipsis, space.face)) {}

  std::string middle(std::string_view text, double width) {
    if (fits(text, width)) return std::string(text);
    if (std::string whole = by_segments(text, width, text.size()); !whole.empty()) return whole;
    const std::string_view start = head(text, (width - ellipsis_) * 0.45);
    const std::string_view end = tail(text, width - ellipsis_ - measure(start));
    const std::size_t comma = text.ends_with(')') ? text.find(", ") : std::string_view::npos;
    const bool is_range = comma != std::string_view::npos && text.rfind(", ") == comma;
    // The last segment of a path names the object, so the directories are given up first.
    const std::size_t slash = is_range ? text.find("/[") : text.rfind('/');
    const std::string_view name = slash == std::string_view::npos ? "" : text.substr(slash + 1);
    if (name.size() > end.size()) {
      const std::string_view longest = tail(text, width - ellipsis_);
      if (longest.size() >= name.size()) return std::string(kEllipsis).append(longest);
      if (is_range) return middle(name, width);
    }
    // Both bounds of a range are shortened, since without the comma it would look like one key.
    if (is_range && name.empty() && width > kWidthForTwoBounds * measure("0")) {
      const std::string_view upper = text.substr(comma + 2);
      const double free = width - measure(", ");
      const std::string lower =
          middle(text.substr(0, comma), std::max(free / 2, free - measure(upper)));
      return lower + ", " + middle(upper, free - measure(lower));
    }
    return std::string(start).append(kEllipsis).append(end);
  }

  // The start of the text, and a window that begins shortly before byte `at`.
  std::string around(std::string_view text, std::size_t at) {
    at = std::min(at, text.size());
    if (std::string whole = by_segments(text, space_.width, at); !whole.empty()) return whole;
    while (at > 0 && at < text.size() && is_continuation(text[at])) --at;
    const double free = space_.width - 2 * ellipsis_;
    const std::string_view before = text.substr(0, at);
    const std::string_view start = head(before, free * 0.25);
    const std::string_view lead = tail(before.substr(start.size()), free * 0.2);
    std::string out(start);
    if (start.size() + lead.size() < at) out += kEllipsis;
    out += lead;
    const std::string_view rest = text.substr(at);
    const double left = space_.width - measure(out);
    if (head(rest, left).size() == rest.size()) return out.append(rest);
    return out.append(head(rest, left - ellipsis_)).append(kEllipsis);
  }

  // The start of the text, or else of the field in which byte `at` lies.
  std::string from_field(std::string_view text, std::size_t at) {
    if (fits(text, space_.width)) return std::string(text);
    const std::string_view start = head(text, space_.width - ellipsis_);
    if (at < start.size() || at >= text.size()) return std::string(start).append(kEllipsis);
    const std::size_t separator = text.substr(0, at).find_last_of(",; &/{");
    const double free = space_.width - ellipsis_;
    const std::string_view rest =
        separator == std::string_view::npos ? tail(text, free) : text.substr(separator + 1);
    const bool is_whole = head(rest, free).size() == rest.size();
    return std::string(kEllipsis)
        .append(is_whole ? rest : head(rest, free - ellipsis_))
        .append(is_whole ? "" : kEllipsis);
  }

  std::string numbered(std::string_view text, std::size_t number) {
    const std::string tag = "#" + std::to_string(number);
    const double left = space_.width - measure(tag);
    return left < ellipsis_ ? tag : middle(text, left) + tag;
  }

 private:
  // The characters' widths add up to a little more than the text's, so a close call is measured whole.
  bool fits(std::string_view text, double width) {
    if (head(text, width).size() == text.size()) return true;
    return head(text, 1.2 * width).size() == text.size() &&
           space_.measurer.width(text, space_.face) <= width;
  }

  // Leaves out whole directories of a path. It keeps the last segment, the one in which byte `at` lies, and as many
  // before the last as fit. Returns nothing if even those two do not fit.
  std::string by_segments(std::string_view text, double width, std::size_t at) {
    // The name includes the star of a prefix and the bounds of a range.
    const std::size_t end = std::min(text.find("/["), text.find_last_not_of("/*"));
    const std::size_t name = text.rfind('/', end);
    if (name == std::string_view::npos || text.substr(0, name).contains(' ')) return {};
    std::string start(kEllipsis);
    std::size_t floor = 0;
    if (at < name) {
      const std::size_t from = at == 0 ? 0 : text.rfind('/', at - 1) + 1;  // npos + 1 is 0
      floor = text.find('/', at);
      start = from <= 1 ? std::string(text.substr(0, floor))
                        : start.append(text.substr(from - 1, floor - from + 1));
    }
    std::string out;
    for (std::size_t from = name; from != std::string_view::npos && from >= floor && from > 0;
         from = text.rfind('/', from - 1)) {
      const bool has_gap = at < name && from > floor;
      std::string longer =
          (has_gap ? start + "/" + std::string(kEllipsis) : start).append(text.substr(from));
      if (measure(longer) > width) break;
      out = std::move(longer);
    }
    return out;
  }

  double character_width(std::string_view character) {
    const auto first = static_cast<unsigned char>(character.front());
    if (first >= ascii_.size()) return space_.measurer.width(character, space_.face);
    if (ascii_[first] == 0) ascii_[first] = space_.measurer.width(character, space_.face);
    return ascii_[first];
  }

  static std::size_t next(std::string_view text, std::size_t at) {
    for (++at; at < text.size() && is_continuation(text[at]);) ++at;
    return at;
  }

  double measure(std::string_view text) {
    double out = 0;
    for (std::size_t at = 0; at < text.size(); at = next(text, at)) {
      out += character_width(text.substr(at, next(text, at) - at));
    }
    return out;
  }

  std::string_view head(std::string_view text, double width) {
    std::size_t at = 0;
    for (; at < text.size(); at = next(text, at)) {
      width -= character_width(text.substr(at, next(text, at) - at));
      if (width < 0) break;
    }
    return text.substr(0, at);
  }

  std::string_view tail(std::string_view text, double width) {
    std::size_t at = text.size();
    while (at > 0) {
      std::size_t from = at - 1;
      while (from > 0 && is_continuation(text[from])) --from;
      width -= character_width(text.substr(from, at - from));
      if (width < 0) break;
      at = from;
    }
    return text.substr(at);
  }

  const LabelSpace& space_;
  double ellipsis_;
  std::array<double, 128> ascii_{};
};

using LabelOfText = std::map<std::string_view, std::string>;

// The groups of texts that have the same label, each in ascending order.
std::vector<std::vector<std::string_view>> label_collisions(const LabelOfText& labels) {
  std::map<std::string_view, std::vector<std::string_view>> by_label;
  for (const auto& [whole, label] : labels) by_label[label].push_back(whole);
  std::vector<std::vector<std::string_view>> out;
  for (auto& [label, group] : by_label) {
    if (group.size() > 1) out.push_back(std::move(group));
  }
  return out;
}

BytesView without_prefix(BytesView key, BytesView prefix) {
  return key.starts_with(prefix) ? key.substr(prefix.size()) : key;
}

// The number of hexadecimal digits that follow the letter of an escape.
std::size_t escape_digits(char letter) {
  if (letter == 'x') return 2;
  if (letter == 'u') return 4;
  return letter == 'U' ? 8 : 0;
}

}  // namespace

std::string key_text(BytesView key) {
  if (key.empty()) return "\"\"";
  const std::string escaped = quoted(key);
  std::string out;
  for (std::size_t at = 1; at + 1 < escaped.size(); ++at) {
    const bool is_escape = escaped[at] == '\\';
    if (is_escape && escaped[at + 1] != '"') out += '\\';
    out += escaped[is_escape ? ++at : at];
  }
  // A blank at either end could not be seen.
  if (out.ends_with(' ')) out.replace(out.size() - 1, 1, "\\x20");
  if (out.starts_with(' ')) out.replace(0, 1, "\\x20");
  return out;
}

std::string value_label(BytesView value) {
  constexpr std::size_t kShownBytes = 40;
  if (value.size() <= kShownBytes) return key_text(value);
  const BytesView start = value.substr(0, kShownBytes);
  return key_text(start.substr(0, std::max<std::size_t>(1, start.find_last_not_of('.') + 1)))
      .append(kEllipsis);
}

Bytes parse_key_text(std::string_view text) {
  constexpr std::string_view kLetters = "abfnrtv\\";
  constexpr std::string_view kMeanings = "\a\b\f\n\r\t\v\\";
  Bytes out;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char kind = text[at] == '\\' && at + 1 < text.size() ? text[at + 1] : '\0';
    const std::size_t digits = escape_digits(kind);
    const std::string_view number = text.substr(std::min(at + 2, text.size()), digits);
    std::uint32_t code = 0;
    const char* const end = number.data() + number.size();
    if (digits > 0 && number.size() == digits &&
        std::from_chars(number.data(), end, code, 16).ptr == end) {
      if (kind == 'x') out += static_cast<char>(code);
      if (kind != 'x') append_utf8(out, code);
      at += 1 + digits;
    } else if (const std::size_t letter = kLetters.find(kind); letter != std::string_view::npos) {
      out += kMeanings[letter];
      ++at;
    } else {
      out += text[at];
    }
  }
  return out;
}

Bytes shared_prefix(const std::vector<BytesView>& keys) {
  if (keys.empty()) return {};
  BytesView common = keys.front();
  std::size_t longest = 0;
  for (const BytesView key : keys) {
    const std::size_t all_but_one = key.empty() ? 0 : key.size() - 1;
    common = common.substr(0, std::min(common_length(common, key), all_but_one));
    longest = std::max(longest, key.size());
  }
  if (longest <= kShortKey) return {};
  std::size_t length = common.rfind('/') + 1;  // npos + 1 is 0
  const bool are_equal = std::ranges::all_of(keys, [&](BytesView key) { return key == keys[0]; });
  if (common.size() - length > kLongSegment && !are_equal) length = common.size() - kKeptOfPrefix;
  while (length > 0 && is_continuation(keys.front()[length])) --length;
  return length < kShortPrefix ? Bytes() : Bytes(common.substr(0, length));
}

Bytes shared_prefix(const std::vector<Interval>& ranges) {
  std::vector<BytesView> keys;
  for (const Interval& range : ranges) {
    keys.push_back(range.begin.view());
    if (!range.end.empty() && !is_single_key(range) && !is_prefix_range(range)) {
      keys.push_back(range.end.view());
    }
  }
  return shared_prefix(keys);
}

std::string range_end_label(BytesView end, BytesView prefix) {
  if (end.empty()) return "end";
  return key_text(end.size() > prefix.size() ? without_prefix(end, prefix) : end);
}

std::string range_label(const Interval& range, BytesView prefix) {
  std::string begin = key_text(without_prefix(range.begin.view(), prefix));
  if (is_single_key(range)) {
    // A key must not be mistaken for a prefix or a range.
    if (begin.ends_with('*')) begin.replace(begin.size() - 1, 1, "\\x2a");
    const std::size_t bracket = begin.find('[');
    if (bracket == 0 || (bracket != std::string::npos && begin.ends_with(')')))
      begin.replace(bracket, 1, "\\x5b");
    return begin;
  }
  if (is_prefix_range(range)) return begin + "*";
  if (range.end.empty() && range.begin.view() == BytesView("\0", 1)) return "*";
  std::string end = range_end_label(range.end.view(), prefix);
  // A directory that both bounds share is written once.
  const std::size_t common =
      std::min({common_length(begin, end), begin.size() - 1, end.size() - 1});
  std::string directory = begin.substr(0, std::string_view(begin).substr(0, common).rfind('/') + 1);
  // A slash alone would read as part of the bracket.
  if (directory.size() == 1) directory.clear();
  end.erase(0, directory.size());
  return text("{}[{}, {})", directory, begin.substr(directory.size()),
              !range.end.empty() && end == "end" ? "\"end\"" : end);
}

std::string elide_middle(std::string_view text, const LabelSpace& space) {
  return Shortener(space).middle(text, space.width);
}

std::string elide_value(std::string_view value, std::string_view other, const LabelSpace& space) {
  return Shortener(space).from_field(value, common_length(value, other));
}

std::vector<std::string> distinct_labels(const std::vector<std::string>& texts,
                                         const LabelSpace& space) {
  Shortener shortener(space);
  LabelOfText labels;
  for (const std::string& one : texts) labels[one] = shortener.middle(one, space.width);
  for (int round = 0; round < kRefinements; ++round) {
    for (const std::vector<std::string_view>& group : label_collisions(labels)) {
      const std::size_t differs_at = common_length(group.front(), group.back());
      for (const std::string_view one : group) labels[one] = shortener.around(one, differs_at);
    }
  }
  // Texts can differ in more places than a narrow column has room for.
  std::size_t number = 0;
  for (const std::vector<std::string_view>& group : label_collisions(labels)) {
    for (const std::string_view one : group) labels[one] = shortener.numbered(one, ++number);
  }
  std::vector<std::string> out;
  out.reserve(texts.size());
  for (const std::string& one : texts) out.push_back(labels[one]);
  return out;
}

bool matches_filter(BytesView key, BytesView filter) {
  const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c; };
  return filter.empty() || !std::ranges::search(key, filter, {}, lower, lower).empty();
}

}  // namespace orrery::scene
