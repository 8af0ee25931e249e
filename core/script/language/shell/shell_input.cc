#include "script/language/shell/shell_input.h"

#include <algorithm>
#include <span>
#include <vector>

#include "base/strings/excerpt.h"
#include "base/strings/shell_quote.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/language/shell/shell_operators.h"
#include "script/language/text/scanner.h"

namespace orrery::script {

namespace {

// A document with an unquoted delimiter expands variables like "...", but its quotes are literal.
std::string as_double_quoted(std::string_view body) {
  std::string out = "\"";
  for (std::size_t at = 0; at < body.size(); ++at) {
    const bool is_escape = body[at] == '\\' && at + 1 < body.size() &&
                           std::string_view("$`\\\n").find(body[at + 1]) != std::string_view::npos;
    if (is_escape) out += body[at++];
    if (!is_escape && (body[at] == '"' || body[at] == '\\')) out += '\\';
    out += body[at];
  }
  return out + '"';
}

std::string echoed(std::span<const Word> words) {
  std::string flags;
  while (!words.empty() && words[0].text.size() > 1 && words[0].text[0] == '-' &&
         words[0].text.find_first_not_of("neE", 1) == std::string::npos) {
    flags += words[0].text;
    words = words.subspan(1);
  }
  std::vector<std::string> texts;
  for (const Word& word : words) texts.push_back(word.text);
  std::string out = joined(texts, " ");
  if (flags.find('e') != std::string::npos) out = unescaped(out);
  return flags.find('n') != std::string::npos ? out : out + "\n";
}

// Applies the format once, and removes the arguments that it consumed.
Result<std::string> formatted_once(std::string_view format, std::span<const Word>& arguments) {
  std::string out;
  for (std::size_t at = 0; at < format.size(); ++at) {
    if (format[at] != '%') {
      out += format[at];
      continue;
    }
    const std::string_view verb = format.substr(at++, 2);
    if (verb == "%%") {
      out += '%';
    } else if (verb != "%s" && verb != "%d" && verb != "%b") {
      return fail(
          Errc::Syntax,
          text("the console's printf command supports %s, %d, %b and %%, not {}", excerpt(verb)));
    } else if (!arguments.empty()) {
      out += verb == "%b" ? unescaped(arguments[0].text) : arguments[0].text;
      arguments = arguments.subspan(1);
    }
  }
  return out;
}

// As in a shell, the format is reused until no argument is left.
Result<std::string> printf_output(const SourceLine& line, std::span<const Word> words) {
  if (!words.empty() && words[0].text == "--") words = words.subspan(1);
  if (words.empty()) return fail_at(line.place(line.text.size()), "expected a format after printf");
  const std::string format = unescaped(words[0].text);
  std::span<const Word> arguments = words.subspan(1);
  std::string out;
  std::size_t before = 0;
  do {
    before = arguments.size();
    const auto more = formatted_once(format, arguments);
    if (!more) return fail_at(line.place(words[0].offset), more.error().detail);
    out += *more;
  } while (!arguments.empty() && arguments.size() < before);
  return out;
}

}  // namespace

Result<SourceLine> with_here_document_inlined(const SourceLine& lines) {
  const std::vector<ShellOperator> operators = operators_of(lines);
  const auto start = std::ranges::find_if(
      operators, [](const ShellOperator& one) { return one.sign == "<<" || one.sign == "<<-"; });
  if (start == operators.end()) return lines;
  const std::size_t head_end = std::min(lines.text.find('\n', start->end), lines.text.size());
  const SourceLine head = lines.part(0, head_end);
  const std::size_t next = start + 1 == operators.end() ? head_end : (start + 1)->begin;
  const SourceLine name = head.part(0, std::min(next, head_end));
  auto delimiter = Scanner(name, start->end).word();
  if (!delimiter) return fail(delimiter.error());
  const bool is_literal = std::erase(delimiter->text, '\\') > 0 || delimiter->quoted;
  if (delimiter->text.empty()) return lines;
  std::string body;
  for (std::string line :
       line_texts(lines.text.substr(std::min(head_end + 1, lines.text.size())))) {
    if (start->sign == "<<-") line.erase(0, line.find_first_not_of('\t'));
    if (line != delimiter->text) {
      body += line + "\n";
      continue;
    }
    if (!body.empty()) body.pop_back();  // a here-string adds the last newline
    SourceLine out = head;
    out.text.replace(start->begin, delimiter->end - start->begin,
                     "<<<" + (is_literal ? shell_word(body) : as_double_quoted(body)));
    return out;
  }
  return fail_at(lines.place(start->begin),
                 text("expected a line {} to end this here-document", excerpt(delimiter->text)));
}

bool is_text_source(std::string_view word) {
  return word == "echo" || word == "printf" || word == "cat" || word == "true";
}

Result<std::string> text_printed_by(const SourceLine& line, const std::string& input) {
  const auto words = all_words(line);
  if (!words) return fail(words.error());
  const std::span<const Word> arguments = std::span(*words).subspan(1);
  if (words->front().text == "true") return std::string();
  if (words->front().text == "echo") return echoed(arguments);
  if (words->front().text == "printf") return printf_output(line, arguments);
  if (arguments.empty() || (arguments.size() == 1 && arguments[0].text == "-")) return input;
  return fail_at(line.place(arguments[0].offset),
                 "the built-in cat does not read files; paste the text as a here-document (<<EOF)");
}

std::string unescaped(std::string_view text) {
  constexpr std::string_view kLetters = "abfnrtv\\\"'";
  constexpr std::string_view kBytes = "\a\b\f\n\r\t\v\\\"'";
  std::string out;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char kind = text[at] == '\\' && at + 1 < text.size() ? text[at + 1] : '\0';
    const auto byte =
        kind == 'x' ? whole_number<std::uint8_t>(text.substr(at + 2, 2), 16) : std::nullopt;
    if (const std::size_t letter = kLetters.find(kind); letter != std::string_view::npos) {
      out += kBytes[letter];
      ++at;
    } else if (byte) {
      out += static_cast<char>(*byte);
      at += 3;
    } else {
      out += text[at];
    }
  }
  return out;
}

}  // namespace orrery::script
