// Lays out the tokens that folding leaves. A statement that lost tokens is set again on as few lines as possible, and
// every other line stays as it is written.
#include "debugger/plain_code/plain_code.h"

#include <algorithm>
#include <iterator>

#include "base/strings/split.h"
#include "debugger/plain_code/folded_tokens.h"

namespace orrery::plain_code {
namespace {

// The width of the project's code.
constexpr std::size_t kCodeColumns = 100;

class LineBuilder {
 public:
  explicit LineBuilder(const FoldedTokens& tokens) : tokens_(tokens) {}

  // `range` has the tokens of the file's line `number`.
  void add(unsigned number, TokenRange range) {
    const bool is_blank = range.begin == range.end;
    if (!is_blank && ends_statement(range.begin - 1)) begin_statement(range.begin);
    const bool is_in_cut = continues_cut(range.begin);
    if (is_blank && !is_in_cut) return add_blank(number);
    const std::string code = visible_code(range);
    if (joins_last_line(code, is_in_cut)) {
      PlainLine& last = lines_.back();
      if (!last.code.ends_with('(') && !last.code.ends_with('!') && !hugs_left(code))
        last.code += ' ';
      last.code += code;
    } else if (lines_.empty() || !code.empty() || starts_marker_line(range, is_in_cut)) {
      lines_.push_back({number, number, std::string(indent_of(range), ' ') + code});
    }
    lines_.back().last_line = number;
    for (std::size_t at = range.begin; at < range.end; ++at) {
      std::ranges::copy(tokens_[at].markers, std::back_inserter(lines_.back().markers));
      if (!tokens_.is_hidden(at)) last_visible_ = at;
    }
  }

  std::vector<PlainLine> finish() { return std::move(lines_); }

 private:
  // The blank lines around a hidden function become one.
  void add_blank(unsigned number) {
    const bool follows_hidden = !lines_.empty() && lines_.back().code.empty() &&
                                lines_.back().markers.empty() &&
                                lines_.back().last_line > lines_.back().first_line;
    if (!follows_hidden) lines_.push_back({number});
    lines_.back().last_line = number;
  }

  static bool hugs_left(std::string_view code) { return code.find_first_of("),;") == 0; }

  bool continues_cut(std::size_t at) const {
    return at > 0 && at < tokens_.size() && tokens_.is_hidden(at) &&
           tokens_[at].cut == tokens_[at - 1].cut;
  }

  bool ends_statement(std::size_t at) const {
    const bool is_label = tokens_.is_any(at, {":"});
    return at >= tokens_.size() || tokens_.is_comment(at) || is_label ||
           tokens_.is_any(at, {";", "{", "}"});
  }

  void begin_statement(std::size_t begin) {
    if (continues_cut(begin)) return;
    is_rewritten_ = false;
    statement_indent_ = tokens_[begin].column;
    for (std::size_t at = begin; at < tokens_.size(); ++at) {
      is_rewritten_ = is_rewritten_ || tokens_.is_hidden(at);
      if (at + 1 < tokens_.size() && tokens_.starts_line(at + 1) && ends_statement(at)) break;
    }
  }

  std::size_t indent_of(TokenRange range) const {
    std::size_t first = range.begin;
    while (first + 1 < range.end && tokens_.is_hidden(first)) ++first;
    const std::size_t written = tokens_[range.begin].column;
    std::size_t column = is_rewritten_ ? std::min(written, statement_indent_ + 4) : written;
    // The statement's own first line is gone.
    if (is_rewritten_ && ends_statement(last_visible_)) column = statement_indent_;
    return column - std::min(column, 2 * tokens_[first].outdent);
  }

  // A visible token takes the blank of the hidden tokens before it, so that `(by_rule(X, a` becomes `(a`.
  std::string visible_code(TokenRange range) const {
    std::string code;
    std::size_t blanks = 0;
    for (std::size_t at = range.begin; at < range.end; ++at) {
      const bool follows_hidden = at > range.begin && tokens_.is_hidden(at - 1);
      if (at > range.begin && !follows_hidden) {
        blanks = tokens_[at].column - tokens_[at - 1].column - tokens_.text_at(at - 1).size();
      }
      if (tokens_.is_hidden(at)) continue;
      const std::string_view token =
          tokens_[at].replacement.empty() ? tokens_.text_at(at) : tokens_[at].replacement;
      if (follows_hidden) blanks = blanks_after_cut(at, blanks);
      code.append(code.empty() ? 0 : blanks, ' ').append(token);
    }
    return code;
  }

  std::size_t blanks_after_cut(std::size_t at, std::size_t before_cut) const {
    if (hugs_left(tokens_.text_at(at))) return 0;
    if (tokens_.is_comment(at)) return 2;
    return tokens_.is_any(at, {"&&", "||", "?", ":", "==", "!=", "{"}) ? 1 : before_cut;
  }

  bool joins_last_line(std::string_view code, bool is_in_cut) const {
    if (code.empty() || lines_.empty() || trimmed(lines_.back().code).empty()) return false;
    if (tokens_.is_any(last_visible_, {"else"})) return true;
    if (!is_rewritten_ || ends_statement(last_visible_) || code.starts_with("//")) return false;
    const bool follows_lambda = lines_.back().code.ends_with("},");
    return is_in_cut || (!follows_lambda && lines_.back().code.size() + code.size() < kCodeColumns);
  }

  // A fold that leaves nothing of its line gets a line for its marker.
  bool starts_marker_line(TokenRange range, bool is_in_cut) const {
    if (is_in_cut || !ends_statement(last_visible_)) return false;
    for (std::size_t at = range.begin; at < range.end || continues_cut(at); ++at) {
      if (!tokens_[at].markers.empty()) return true;
    }
    return false;
  }

  const FoldedTokens& tokens_;  // not state: lives for one call
  std::vector<PlainLine> lines_;
  std::size_t last_visible_ = 0;
  std::size_t statement_indent_ = 0;
  bool is_rewritten_ = false;  // the current statement has lost tokens
};

}  // namespace

std::vector<PlainLine> as_written(std::span<const std::string_view> lines) {
  std::vector<PlainLine> out;
  for (unsigned number = 1; number <= lines.size(); ++number) {
    out.push_back({number, number, std::string(lines[number - 1])});
  }
  return out;
}

std::vector<PlainLine> folded(std::span<const std::string_view> lines, const FoldOptions& options) {
  FoldedTokens tokens(lines);
  if (!tokens.is_balanced()) return as_written(lines);
  fold_switches(tokens, options);
  fold_tracing(tokens);
  LineBuilder builder(tokens);
  TokenRange range;
  for (unsigned number = 1; number <= lines.size(); ++number) {
    range.begin = range.end;
    while (range.end < tokens.size() && tokens[range.end].line == number) ++range.end;
    builder.add(number, range);
  }
  return builder.finish();
}

}  // namespace orrery::plain_code
