#include "script/console/shell/shell_input.h"

#include <algorithm>
#include <span>
#include <vector>

#include "base/strings/excerpt.h"
#include "base/strings/shell_quote.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/shell/shell_operators.h"
#include "script/language/text/scanner.h"

namespace orrery::script {

namespace {

// A document with an unquoted delimiter expands variables like "...", but its quotes are literal.
std::string as_double_quoted(std::string_view body) {
  std::string out = "\"";
  for (std::size_t at = 0; at < body.size(); ++at) {
    const bool is_escape = body[at] == '\\' && at + 1 < body.size() &&
                           std::string_view("$`\\\n").contains(body[at + 1]);
    if (is_escape) out += body[at++];
    if (!is_escape && (body[at] == '"' || body[at] == '\\')) out += '\\';
    out += body[at];
  }
  return out + '"';
}

// Consumes at most `max_digits` digits, and returns the byte with that number.
char take_byte(std::string_view& rest, int base, std::size_t max_digits) {
  const std::string_view digits = rest.substr(
      0, std::min(max_digits,
                  rest.find_first_not_of(base == 8 ? "01234567" : "0123456789abcdefABCDEF")));
  rest.remove_prefix(digits.size());
  return static_cast<char>(whole_number<unsigned>(digits, base).value_or(0) & 0xffU);
}

// Consumes one character or escape, and returns what it stands for. An unknown escape stands for itself.
Result<char> take_unescaped(std::string_view& rest, Escapes escapes) {
  constexpr std::string_view kLetters = "abeEfnrtv\\\"'?";
  constexpr std::string_view kBytes = "\a\b\x1b\x1b\f\n\r\t\v\\\"'?";
  const char first = rest[0];
  rest.remove_prefix(1);
  if (first != '\\' || rest.empty()) return first;
  const char kind = rest[0];
  const bool is_echo = escapes == Escapes::Echo;
  if (const std::size_t letter = kLetters.substr(0, kLetters.size() - (is_echo ? 3 : 0)).find(kind);
      letter != kLetters.npos) {
    rest.remove_prefix(1);
    return kBytes[letter];
  }
  if (kind == '0' || (kind >= '1' && kind <= '7' && !is_echo))
    return take_byte(rest, 8, is_echo ? 4 : 3);
  if (kind == 'x' && whole_number<unsigned>(rest.substr(1, 1), 16)) {
    rest.remove_prefix(1);
    return take_byte(rest, 16, 2);
  }
  if (!std::string_view("cuUx1234567").contains(kind)) return first;
  return fail(Errc::Syntax,
              text("the escape \\{} is not supported here; write a byte as \\xNN", kind));
}

Result<std::string> echoed(std::span<const Word> argv) {
  std::string flags = "E";
  while (!argv.empty() && argv[0].text.size() > 1 && argv[0].text[0] == '-' &&
         argv[0].text.find_first_not_of("neE", 1) == std::string::npos) {
    flags += argv[0].text;
    argv = argv.subspan(1);
  }
  std::string out;
  for (const Word& word : argv) out += (&word == argv.data() ? "" : " ") + word.text;
  if (!flags.contains('n')) out += '\n';
  return flags[flags.find_last_of("eE")] == 'e' ? unescaped(out, Escapes::Echo) : out;
}

Result<std::string> formatted_argument(std::string_view verb, const std::string& argument) {
  if (verb == "%s") return argument;
  if (verb == "%b") return unescaped(argument, Escapes::Echo);
  if (verb != "%d") {
    return fail(
        Errc::Syntax,
        text("the console's printf command supports %s, %d, %b and %%, not {}", excerpt(verb)));
  }
  // A shell reads 010 as octal and 0x10 as hexadecimal.
  std::string number = std::to_string(leading_number<std::int64_t>(argument));
  if (argument.empty() || argument == number) return number;
  return fail(Errc::Syntax, text("expected a decimal number for %d, found {}", excerpt(argument)));
}

// Applies the format once, and removes the arguments that it consumed.
Result<std::string> formatted_once(std::string_view format, std::span<const Word>& arguments) {
  std::string out;
  while (!format.empty()) {
    const std::string_view verb = format.substr(0, 2);
    if (verb == "%%") format.remove_prefix(1);
    if (verb[0] != '%' || verb == "%%") {
      const auto c = take_unescaped(format, Escapes::Printf);
      if (!c) return fail(c.error());
      out += *c;
      continue;
    }
    const auto more = formatted_argument(verb, arguments.empty() ? "" : arguments[0].text);
    if (!more) return more;
    out += *more;
    format.remove_prefix(verb.size());
    if (!arguments.empty()) arguments = arguments.subspan(1);
  }
  return out;
}

// As in a shell, the format is reused until no argument is left.
Result<std::string> printf_output(const SourceLine& line, std::span<const Word> argv) {
  if (!argv.empty() && argv[0].text == "--") {
    argv = argv.subspan(1);
  } else if (!argv.empty() && argv[0].text.size() > 1 && argv[0].text[0] == '-') {
    return fail_at(
        line.place(argv[0].offset),
        "the console's printf command has no options; put -- before a format that begins with -");
  }
  if (argv.empty()) return fail_at(line.place(line.text.size()), "expected a format after printf");
  const std::string& format = argv[0].text;
  std::span<const Word> arguments = argv.subspan(1);
  std::string out;
  std::size_t before = 0;
  do {
    before = arguments.size();
    const auto more = formatted_once(format, arguments);
    if (!more) return fail_at(line.place(argv[0].offset), more.error().detail);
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
    if (body.empty()) return fail_at(lines.place(start->begin), "this here-document is empty");
    body.pop_back();  // a here-string adds the last newline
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
  const auto argv = all_tokens(line);
  if (!argv) return fail(argv.error());
  const std::span<const Word> arguments = std::span(*argv).subspan(1);
  if (argv->back().text == "&" && !argv->back().quoted) {
    return fail_at(line.place(argv->back().offset),
                   "only a request can run in the background; remove the &");
  }
  if (argv->front().text == "true") return std::string();
  if (argv->front().text == "echo") {
    return echoed(arguments).or_else([&](const Error& error) -> Result<std::string> {
      return fail_at(line.place(argv->front().offset), error.detail);
    });
  }
  if (argv->front().text == "printf") return printf_output(line, arguments);
  if (arguments.empty() || (arguments.size() == 1 && arguments[0].text == "-")) return input;
  return fail_at(line.place(arguments[0].offset),
                 "the built-in cat does not read files; paste the text as a here-document (<<EOF)");
}

Result<std::string> unescaped(std::string_view text, Escapes escapes) {
  std::string out;
  while (!text.empty()) {
    const auto c = take_unescaped(text, escapes);
    if (!c) return fail(c.error());
    out += *c;
  }
  return out;
}

}  // namespace orrery::script
