#include "script/console/syntax/parser.h"

#include <algorithm>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/syntax/as_etcdctl.h"
#include "script/console/syntax/matcher.h"
#include "script/console/syntax/old_spellings.h"
#include "script/console/syntax/txn_text.h"
#include "script/language/text/nesting.h"
#include "script/language/text/placeholders.h"
#include "script/language/text/scanner.h"
#include "script/language/text/shell_commands.h"

namespace orrery::script {

namespace {

// Parses the prefix "as c2:" of a client command. Returns an empty result if there is none.
Result<std::string> client_prefix(Scanner& scanner) {
  if (!scanner.take("as")) return std::string();
  std::string client(scanner.peek());
  if (!client.ends_with(':') || !is_name(client.substr(0, client.size() - 1))) {
    return fail_at(scanner.place(),
                   text("expected a client and a colon (e.g. c2:), found {}", scanner.found()));
  }
  scanner.skip();
  client.pop_back();
  return client;
}

// The error for an unknown command. It suggests a similar name, such as "watch" for "wacth".
std::string unknown_command(std::string_view name) {
  if (auto instead = instead_of_shell_command(name)) return std::move(*instead);
  std::string out = text("expected a command (try help), found {}", excerpt(name));
  if (name.size() > 30) return out;
  if (name == "share") {
    return out +
           "; to make a web page, type `save NAME.orrery`, then run `orrery share NAME.orrery` "
           "in a terminal, which needs Orrery installed";
  }
  if (name == "isolate") return out + "; `partition n1 for 3s` isolates a member";
  if (name.starts_with('c') && name.find_first_of("123456789") == 1)
    return out + "; another client sends a request as in `as c2: put a 1`";
  for (const CommandRow& row : command_table()) {
    if (letters_apart(row.name, name) <= 2) return out + text("; did you mean {}?", row.name);
  }
  return out;
}

struct Head {
  const CommandRow* row = nullptr;
  std::string client;
  TextPlace place;
};

Result<Head> parse_head(Scanner& scanner) {
  Head head;
  head.place = scanner.place();
  auto client = client_prefix(scanner);
  if (!client) return fail(client.error());
  head.client = std::move(*client);
  const TextPlace at = scanner.place();
  const std::string name(scanner.peek());
  head.row = find_command(name);
  if (head.row == nullptr) {
    return fail_at(at, scanner.at_end() ? "expected a command, found the end of the line"
                                        : unknown_command(name));
  }
  if (!head.client.empty() && !head.row->is_call) {
    return fail_at(at, text("expected a client's command (put, get, ...) after \"as\", found {}",
                            excerpt(name)));
  }
  scanner.skip();
  return head;
}

// The line that a command such as `repeat` runs first.
Result<Command> parse_first_turn(const Arguments& arguments) {
  const Capture& inner = *arguments.find("TEXT");
  SourceLine line = line_at(inner.place, inner.text);
  std::ranges::replace(line.text, '%', '1');
  return parse_command(line);
}

Result<CommandBody> body_of(const CommandRow& row, Arguments arguments) {
  // So a line that parses is within the limit of nesting when it runs, too.
  if (row.is(Trait::Nests)) {
    if (const auto inner = parse_first_turn(arguments); !inner) return fail(inner.error());
  }
  if (row.check != nullptr) {
    const auto checked = row.check(arguments);
    if (!checked) return fail(checked.error());
  }
  if (row.build != nullptr) return row.build(arguments);
  if (row.begin != nullptr && row.act == nullptr) {
    const auto begun = row.begin(arguments);
    if (!begun) return fail(begun.error());
  }
  return PlainCommand{.row = &row, .arguments = std::move(arguments)};
}

// A client's flag that takes no value: "--hex", "-i".
bool is_switch(std::string_view word) {
  const auto has = [&](std::span<const FlagRow> rows) {
    return std::ranges::any_of(rows, [&](const FlagRow& row) {
      const bool is_named = word.starts_with("--") ? word.substr(2) == row.name
                                                   : word.substr(1) == std::string{row.letter};
      return is_named && row.is_switch();
    });
  };
  return has(client_flags()) || has(connection_flags()) ||
         std::ranges::any_of(command_table(), [&](const CommandRow& row) {
           return row.group == Group::Client && has(row.flags);
         });
}

// Accepts etcdctl's syntax, with the program name first and flags before the command, by reordering the line.
SourceLine in_order(const SourceLine& line) {
  Scanner scanner(line);
  scanner.take("etcdctl");
  const std::size_t begin = scanner.offset();
  while (scanner.peek().size() > 1 && scanner.peek().front() == '-') {
    const std::string_view flag = scanner.skip();
    const bool is_short = !flag.starts_with("--");
    const bool joined =
        flag.contains('=') || is_switch(flag) || (is_short && flag.size() > 2);  // -wtable
    if (!joined) scanner.skip();
  }
  const std::size_t name = scanner.offset();
  if (begin == name) return line.part(begin);
  const std::size_t end = name + scanner.peek().size();
  SourceLine out = line;
  out.text = line.text.substr(name, end - name) + " " + line.text.substr(begin, name - begin) +
             line.text.substr(end);
  return out;
}

bool is_as_etcdctl(const SourceLine& line) {
  const Scanner scanner(line);
  return scanner.peek() == "etcdctl" || scanner.peek().starts_with("--");
}

// The offset of what follows "as c2:", or else 0.
std::size_t behind_client_prefix(const SourceLine& line) {
  Scanner scanner(line);
  if (!scanner.take("as") || !scanner.skip().ends_with(':')) return 0;
  return scanner.offset();
}

bool names_etcdctl(const SourceLine& line) {
  return Scanner(line, behind_client_prefix(line)).peek() == "etcdctl";
}

// Afterward the command starts with neither a flag nor "etcdctl", unless it is invalid anyway.
SourceLine ordered(const SourceLine& line) {
  const std::size_t begin = behind_client_prefix(line);
  const SourceLine command = line.part(begin);
  if (!is_as_etcdctl(command)) return line;
  SourceLine out = in_order(command);
  if (is_as_etcdctl(out)) return line;
  const std::size_t padding = std::min(begin, out.text.find_first_not_of(' '));
  out.text.replace(0, padding, line.text, 0, begin);
  return out;
}

Result<Command> parse_as_written(const SourceLine& line, const std::vector<SourceLine>& block) {
  // Any row's functions may parse a line within this one.
  thread_local int open_commands = 0;
  const NestingLevel level(open_commands);
  const SourceLine own = ordered(line);
  Scanner scanner(own);
  if (level.is_too_deep()) return nested_too_deeply(scanner.place(), "commands");
  const auto head = parse_head(scanner);
  if (!head) return fail(head.error());
  Matcher matcher(scanner, *head->row);
  const bool connects = head->row->is_call && names_etcdctl(line);
  if (connects) matcher.allow(connection_flags());
  auto captures = matcher.match();
  if (!captures) return fail(captures.error());
  if (!head->client.empty()) {
    captures->insert(
        captures->begin(),
        Capture{.name = "--client", .text = head->client, .place = head->place, .expression = {}});
  }
  Arguments arguments(head->place, std::move(*captures), block);
  if (const auto taken = connects ? take_connection_flags(arguments) : Result<void>(); !taken)
    return fail(taken.error());
  if (names_etcdctl(line)) {
    mark_as_etcdctl(*head->row, arguments);
    // etcdctl gives a transaction no deadline. One that is typed without the prefix keeps its 5 s, even at the prompt.
    if (head->row->name == "txn") arguments.set(kAsEtcdctl, "true");
  }
  auto body = body_of(*head->row, std::move(arguments));
  if (!body) return fail(body.error());
  return Command{.place = head->place, .body = std::move(*body)};
}

}  // namespace

bool is_empty_line(const SourceLine& line) {
  return Scanner(line).at_end();
}

const CommandRow* row_of(const SourceLine& line) {
  const SourceLine own = ordered(line);
  Scanner scanner(own);
  const auto head = parse_head(scanner);
  return head ? head->row : nullptr;
}

Block block_of(const SourceLine& line) {
  const SourceLine own = ordered(line);
  Scanner scanner(own);
  const auto head = parse_head(scanner);
  if (!head) return Block::None;
  const bool says_output = scanner.peek() == "output";
  if (head->row->block == Block::Output && !says_output) return Block::None;
  if (head->row->block != Block::Txn) return head->row->block;
  while (!scanner.at_end()) {
    if (scanner.skip() == "if") return Block::None;
  }
  return Block::Txn;
}

bool BlockParser::is_whole() const {
  if (block_ == Block::None) return true;
  return section_ >= (block_ == Block::Txn ? kTxnSections : 1);
}

void BlockParser::take(SourceLine line) {
  section_ =
      block_ == Block::Txn ? section_behind(section_, line) : section_ + (line.is_blank() ? 1 : 0);
  all_.push_back(std::move(line));
}

Result<Command> parse_command(const SourceLine& line, const std::vector<SourceLine>& block) {
  Result<Command> command = parse_as_written(line, block);
  constexpr std::string_view kHint = "a word in this line has a new name; write: ";
  // The error of a command inside another has the hint already.
  if (command || command.error().detail.contains(kHint)) return command;
  // Looking for it again at each level would take exponential time.
  if (const CommandRow* row = row_of(line); row != nullptr && row->is(Trait::Nests)) return command;
  if (const std::string current = in_current_spelling(line.text); current != line.text) {
    return fail_at(place_of(command.error()).value_or(line.place(0)),
                   text("{}{}", kHint, trimmed(current)));
  }
  return command;
}

bool is_valid_command(const SourceLine& line) {
  return parse_as_written(line, {}).has_value();
}

Result<Command> parse_command_text(std::string_view file, std::string_view text) {
  const std::vector<SourceLine> lines = lines_of(file, text);
  const auto first = std::ranges::find_if_not(lines, is_empty_line);
  if (first == lines.end()) {
    return fail_at({.file = std::string(file)}, "expected a command, found nothing");
  }
  const Block block = block_of(*first);
  const std::vector<SourceLine> rest(first + 1, lines.end());
  const auto stray = std::ranges::find_if_not(rest, is_empty_line);
  if (block == Block::None && stray != rest.end()) {
    return fail_at(stray->place(0), "expected a single command, found more lines");
  }
  return parse_command(*first, block == Block::None ? std::vector<SourceLine>{} : rest);
}

std::optional<CommandBody> nested_command(const CommandBody& body) {
  if (!has_trait(body, Trait::Nests)) return std::nullopt;
  const auto inner = parse_first_turn(get<PlainCommand>(body).arguments);
  return inner ? std::optional(inner->body) : std::nullopt;
}

CommandBody without_quietly(const CommandBody& body) {
  const Arguments* quietly = arguments_of(body, "quietly");
  if (quietly == nullptr) return body;
  const auto inner = parse_command_text("", quietly->text("TEXT"));
  return inner ? without_quietly(inner->body) : body;
}

}  // namespace orrery::script
