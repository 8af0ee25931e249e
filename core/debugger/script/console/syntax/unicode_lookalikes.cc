#include "script/console/syntax/unicode_lookalikes.h"

#include <algorithm>
#include <cstdint>
#include <span>
#include <utility>

#include "base/strings/ascii.h"
#include "base/strings/wide_text.h"
#include "base/utf8.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/scanner.h"

namespace orrery::script {

namespace {

enum class Look : std::uint8_t {
  Other,
  Blank,
  Hidden,  // has no width
  Quote,
  Apostrophe,
  Hyphen,  // as wide as "-"
  Dash,    // the long dash that a word processor makes of "--"
};

Look look_of(std::uint32_t code) {
  switch (code) {
    case ' ':
    case '\t':
    case '\v':
    case '\f':
    case '\r':
    case 0x85:
    case 0xa0:
    case 0x1680:
    case 0x202f:
    case 0x205f:
    case 0x3000: return Look::Blank;
    case 0xad:
    case 0x61c:
    case 0xfeff: return Look::Hidden;
    case 0x201c:
    case 0x201d:
    case 0x201e:
    case 0x201f:
    case 0xff02: return Look::Quote;
    case 0x2018:
    case 0x2019:
    case 0x201a:
    case 0x201b:
    case 0xff07: return Look::Apostrophe;
    case '-':
    case 0x2010:
    case 0x2011:
    case 0x2212:
    case 0x30fc:  // what a Japanese input method writes for the key
    case 0xfe63:
    case 0xff0d: return Look::Hyphen;
    case 0x2012:
    case 0x2013:
    case 0x2014:
    case 0x2015:
    case 0xfe58: return Look::Dash;
    default: break;
  }
  if (code >= 0x2000 && code <= 0x200a) return Look::Blank;
  const bool is_hidden = (code >= 0x200b && code <= 0x200f) || (code >= 0x202a && code <= 0x202e) ||
                         (code >= 0x2060 && code <= 0x2069);
  return is_hidden ? Look::Hidden : Look::Other;
}

struct Letter {
  Look look = Look::Other;
  std::size_t size = 1;  // in bytes

  bool is_dash() const { return look == Look::Hyphen || look == Look::Dash; }
};

Letter letter_at(std::string_view line, std::size_t at) {
  const Rune rune = first_rune(line.substr(at));
  if (rune.length == 0) return {};
  return {.look = look_of(rune.code), .size = rune.length};
}

// Replaces Unicode dashes and full-width forms with ASCII, and removes invisible characters.
std::string plain_letters(std::string_view word) {
  std::string out;
  for (std::size_t at = 0; at < word.size(); at += letter_at(word, at).size) {
    const Letter letter = letter_at(word, at);
    if (letter.look != Look::Hidden) out += letter.is_dash() ? "-" : word.substr(at, letter.size);
  }
  return half_width(out);
}

bool is_about_links(const CommandRow& row) {
  return row.usage.contains("LINK") && !row.usage.contains("KEY");
}

bool has_word(const CommandRow& row, std::string_view word) {
  const std::string usage = " " + std::string(row.usage) + " ";
  return word.find_first_of("[]()| ") == std::string_view::npos &&
         usage.contains(" " + std::string(word) + " ");
}

class LineNormalizer {
 public:
  explicit LineNormalizer(std::string_view line) : line_(line) {}

  NormalizedLine read() {
    while (at_ < line_.size()) {
      const Letter letter = letter_at(line_, at_);
      if (letter.look == Look::Blank) {
        out_.text += line_[at_] == '\t' ? '\t' : ' ';
        at_ += letter.size;
      } else if (row_ != nullptr && row_->is(Trait::HasProse)) {
        out_.text += line_.substr(std::exchange(at_, line_.size()));
      } else {
        word();
      }
    }
    return std::move(out_);
  }

 private:
  bool at_word_end(std::size_t at) const {
    return at == line_.size() || letter_at(line_, at).look == Look::Blank;
  }

  // Whether this character may follow a closing quote, as in value(“k”) = “v”.
  bool is_behind_quote(std::size_t at) const {
    constexpr std::string_view kClosing = ")]},;:";
    return at_word_end(at) || kClosing.contains(line_[at]);
  }

  void word() {
    begin_ = out_.text.size();
    is_quoted_ = false;
    while (!at_word_end(at_) && letter_at(line_, at_).look == Look::Hidden) skip();
    flag_name();
    while (!at_word_end(at_)) {
      if (!quoted_part()) copy();
    }
    if (!is_quoted_) end_plain_word();
  }

  char plain_at(std::size_t at) const {
    return half_width(line_.substr(at, letter_at(line_, at).size)).front();
  }

  void skip() { at_ += letter_at(line_, at_).size; }

  void copy() {
    const std::size_t size = letter_at(line_, at_).size;
    out_.text += line_.substr(at_, size);
    at_ += size;
  }

  // Normalizes a flag's leading dashes and its name, up to "=".
  void flag_name() {
    std::size_t at = at_;
    std::size_t dashes = 0;
    bool is_long = false;
    for (; at < line_.size(); at += letter_at(line_, at).size) {
      const Look look = letter_at(line_, at).look;
      if (look != Look::Hyphen && look != Look::Dash) break;
      ++dashes;
      is_long = is_long || look == Look::Dash;
    }
    if (dashes == 0 || at == line_.size() || !is_letter(plain_at(at))) return;
    const std::size_t dashes_end = at;
    while (!at_word_end(at) && plain_at(at) != '=') at += letter_at(line_, at).size;
    const std::string name = plain_letters(line_.substr(dashes_end, at - dashes_end));
    const bool has_wide_sign = !at_word_end(at) && line_[at] != '=';
    if (at - at_ == dashes + name.size() && dashes_end - at_ == dashes && !has_wide_sign) return;
    const bool is_short = dashes == 1 && (!is_long || begins_with_letter_flag(name));
    out_.text += (is_short ? "-" : "--") + name;
    out_.has_new_flag = true;
    at_ = at;
    if (!has_wide_sign) return;
    out_.text += '=';
    skip();
  }

  // A long dash may have been "-" or "--", so look for a one-letter flag, as in "w json" or "wtable".
  bool begins_with_letter_flag(std::string_view name) const {
    const std::span<const FlagRow> own = row_ == nullptr ? std::span<const FlagRow>() : row_->flags;
    bool is_short = false;
    for (const auto& rows : {own, client_flags()}) {
      for (const FlagRow& row : rows) {
        if (row.name == name) return false;
        is_short = is_short || row.letter == name.front();
      }
    }
    return is_short;
  }

  // Consumes a part in any kind of quotes. Returns false if there is none here.
  bool quoted_part() {
    const Letter letter = letter_at(line_, at_);
    const char ascii = line_[at_];
    const bool is_double = ascii == '"' || letter.look == Look::Quote;
    if (!is_double && ascii != '\'' && letter.look != Look::Apostrophe) return false;
    constexpr std::string_view kOpening = "=([{,:";
    const bool is_typed = is_quote(ascii);
    const bool may_open = out_.text.size() == begin_ || kOpening.contains(out_.text.back());
    if (!is_typed && !may_open) return false;
    const std::size_t begin = at_ + letter.size;
    std::size_t end = is_typed ? typed_end(begin, ascii) : shown_end(begin, is_double);
    if (end == line_.size())
      end = is_typed ? shown_end(begin, is_double) : typed_end(begin, is_double ? '"' : '\'');
    if (end == line_.size()) return false;
    const std::string_view inside = line_.substr(begin, end - begin);
    at_ = end + letter_at(line_, end).size;
    is_quoted_ = true;
    const char quote = is_double ? '"' : '\'';
    const bool as_it_is = is_typed || !inside.contains(quote);
    out_.text +=
        as_it_is ? quote + std::string(inside) + quote : in_double_quotes(inside, is_double);
    return true;
  }

  // The position of the closing ASCII quote, or the line's size if neither this nor any later quote is closed.
  std::size_t typed_end(std::size_t at, char quote) {
    bool& is_missing = quote == '"' ? no_typed_.first : no_typed_.second;
    if (is_missing) return line_.size();
    const std::size_t end = closing_quote(line_, at, quote);
    is_missing = end == line_.size();
    return end;
  }

  std::size_t shown_end(std::size_t at, bool is_double) {
    bool& is_missing = is_double ? no_shown_.first : no_shown_.second;
    const Look expected = is_double ? Look::Quote : Look::Apostrophe;
    while (at < line_.size() && !is_missing) {
      const Letter letter = letter_at(line_, at);
      if (letter.look == expected && is_behind_quote(at + letter.size)) return at;
      at += letter.size;
    }
    is_missing = true;
    return line_.size();
  }

  // In “say "hi"”, the inner quotes are part of the value.
  static std::string in_double_quotes(std::string_view inside, bool has_escapes) {
    std::string out = "\"";
    for (std::size_t i = 0; i < inside.size(); ++i) {
      if (inside[i] == '"' || (inside[i] == '\\' && !has_escapes)) out += '\\';
      out += inside[i];
      if (inside[i] == '\\' && has_escapes && i + 1 < inside.size()) out += inside[++i];
    }
    return out + '"';
  }

  // Keywords are fully normalized. Other words are only trimmed at their edges.
  void end_plain_word() {
    const std::string raw = out_.text.substr(begin_);
    const std::string plain = plain_letters(raw);
    const bool is_own = row_ == nullptr ? find_command(plain) != nullptr : has_word(*row_, plain);
    if (row_ == nullptr) row_ = find_command(plain);
    if (is_own) {
      out_.text.replace(begin_, std::string::npos, plain);
      return;
    }
    constexpr std::string_view kArrow = "\u2192";  // what a font makes of "->"
    const std::size_t arrow = raw.find(kArrow);
    if (arrow != std::string::npos && row_ != nullptr && is_about_links(*row_)) {
      out_.text.replace(begin_ + arrow, kArrow.size(), "->");
      return;
    }
    std::size_t seen_end = 0;
    for (std::size_t at = 0; at < raw.size(); at += letter_at(raw, at).size) {
      if (letter_at(raw, at).look != Look::Hidden) seen_end = at + letter_at(raw, at).size;
    }
    out_.text.resize(begin_ + seen_end);
    if (has_hidden(raw.substr(0, seen_end))) out_.hidden = raw.substr(0, seen_end);
  }

  // A joiner is legitimate between letters of other scripts and inside emoji.
  static bool has_hidden(std::string_view word) {
    for (std::size_t at = 0; at < word.size(); at += letter_at(word, at).size) {
      if (letter_at(word, at).look != Look::Hidden) continue;
      const bool is_foreign = at > 0 && static_cast<std::uint8_t>(word[at - 1]) >= 0x80;
      if (!is_foreign) return true;
    }
    return false;
  }

  std::string_view line_;
  std::size_t at_ = 0;
  NormalizedLine out_;
  std::size_t begin_ = 0;            // start of the current word in the output
  bool is_quoted_ = false;           // part of the word is quoted
  std::pair<bool, bool> no_typed_;   // no closing " or ' remains
  std::pair<bool, bool> no_shown_;   // the same for their lookalikes
  const CommandRow* row_ = nullptr;  // the line's command, once known
};

}  // namespace

NormalizedLine as_it_looks(std::string_view line) {
  const bool is_plain =
      std::ranges::all_of(line, [](char c) { return (c >= ' ' && c < '\x7f') || c == '\t'; });
  return is_plain ? NormalizedLine{.text = std::string(line), .hidden = {}}
                  : LineNormalizer(line).read();
}

bool is_meant_literally(const SourceLine& typed, const NormalizedLine& looks) {
  SourceLine normalized = typed;
  normalized.text = looks.text;
  if (typed.text == looks.text || parse_command(normalized)) return false;
  const auto literal = parse_command(typed);
  if (!literal) return false;
  // As the end of a range, a misspelled flag would read or delete nearly every key.
  const auto* plain = get_if<PlainCommand>(&literal->body);
  return !looks.has_new_flag || plain == nullptr || !plain->arguments.has("RANGE_END");
}

std::string as_meant(std::string_view command) {
  std::vector<SourceLine> lines = lines_of("", command);
  if (lines.empty()) return {};
  const NormalizedLine looks = as_it_looks(lines.front().text);
  if (!is_meant_literally(lines.front(), looks)) lines.front().text = looks.text;
  const bool is_txn = block_of(lines.front()) == Block::Txn;
  std::string out = lines.front().text;
  for (const SourceLine& line : std::span(lines).subspan(1))
    out += "\n" + (is_txn ? as_it_looks(line.text).text : line.text);
  return out;
}

bool has_joined_dashes(std::string_view line) {
  constexpr std::size_t kMaxDashes = 4;
  std::size_t dashes = 0;
  for (bool is_joined = false; dashes <= kMaxDashes; ++dashes) {
    if (line.empty()) return is_joined && dashes > 1;
    const Letter letter = letter_at(line, 0);
    if (!letter.is_dash()) return false;
    is_joined = is_joined || letter.look == Look::Dash;
    line.remove_prefix(letter.size);
  }
  return false;
}

}  // namespace orrery::script
