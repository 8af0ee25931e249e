// Fits lines to a panel or a page, so that the reader never scrolls sideways.
#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "debugger/plain_code/plain_code.h"
#include "debugger/plain_code/source_tokens.h"

namespace orrery::plain_code {
namespace {

// A comment line that would have been at most this long with the next line's first word ends its paragraph.
constexpr std::size_t kFullCommentLine = 100;

std::size_t indent_in(std::string_view code) {
  return std::min(code.find_first_not_of(' '), code.size());
}

std::string_view slashes_of(const PlainLine& comment) {
  return trimmed(comment.code).starts_with("///") ? "///" : "//";
}

// The text of a comment line, or nothing for code and for tables and diagrams, which have runs of blanks.
std::string_view prose_of(const PlainLine& line) {
  const std::string_view code = trimmed(line.code);
  const std::size_t slashes = slashes_of(line).size();
  const bool is_prose = code.starts_with("//") && code.find(' ') == slashes && !code.contains("  ");
  return is_prose && line.markers.empty() ? code.substr(slashes + 1) : std::string_view();
}

bool continues_paragraph(const PlainLine& above, const PlainLine& line) {
  const std::string_view prose = prose_of(line);
  if (prose.empty() || prose.starts_with("- ") || prose.starts_with("* ") ||
      prose.starts_with("from:"))
    return false;
  return indent_in(above.code) == indent_in(line.code) && slashes_of(above) == slashes_of(line) &&
         above.code.size() + std::min(prose.find(' '), prose.size()) >= kFullCommentLine;
}

// Each new line takes the number of the line that its first word is from, unless an earlier one has it.
void fill_paragraph(std::span<const PlainLine> paragraph, std::size_t columns,
                    std::vector<PlainLine>& out) {
  const std::string start =
      std::string(std::min(indent_in(paragraph.front().code), columns / 3), ' ')
          .append(slashes_of(paragraph.front()));
  bool has_line = false;
  for (const PlainLine& line : paragraph) {
    const std::vector<std::string_view> words = split_fields(prose_of(line));
    unsigned number = line.first_line;
    for (const std::string_view word : words) {
      if (!has_line || out.back().code.size() + 1 + word.size() > columns) {
        out.push_back({std::exchange(number, 0), line.first_line - 1, start});
      }
      has_line = true;
      out.back().code.append(" ").append(word);
    }
    out.back().last_line = line.last_line;
  }
}

void break_code(const PlainLine& line, std::size_t columns, std::vector<PlainLine>& out) {
  std::string_view rest = std::string_view(line.code).substr(indent_in(line.code));
  const std::size_t indent = std::min(indent_in(line.code), columns / 3);
  std::string start(indent, ' ');
  unsigned number = line.first_line;
  do {
    const std::size_t max_width = columns - start.size();
    const std::size_t end =
        rest.size() <= max_width ? rest.size() : std::min(rest.rfind(' ', max_width), max_width);
    out.push_back(
        {std::exchange(number, 0), line.first_line - 1, start + std::string(rest.substr(0, end))});
    rest.remove_prefix(std::min(rest.find_first_not_of(' ', end), rest.size()));
    const std::vector<SourceToken> tokens = tokens_of(out.back().code);
    const bool is_in_comment = !tokens.empty() && tokens.back().text.starts_with("//");
    start = std::string(indent + 4, ' ') + (is_in_comment ? "// " : "");
  } while (!rest.empty());
  out.back().last_line = line.last_line;
  out.back().markers = line.markers;
}

}  // namespace

std::vector<PlainLine> wrapped(const std::vector<PlainLine>& lines, std::size_t columns) {
  constexpr std::size_t kFewestColumns = 24;
  columns = std::max(columns, kFewestColumns);
  std::vector<PlainLine> out;
  for (std::size_t begin = 0, end = 0; begin < lines.size(); begin = end) {
    end = begin + 1;
    if (prose_of(lines[begin]).empty()) {
      break_code(lines[begin], columns, out);
      continue;
    }
    while (end < lines.size() && continues_paragraph(lines[end - 1], lines[end])) ++end;
    fill_paragraph(std::span(lines).subspan(begin, end - begin), columns, out);
  }
  return out;
}

}  // namespace orrery::plain_code
