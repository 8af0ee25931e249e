#include "script/console/syntax/txn_text.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/script.h"
#include "script/language/text/nesting.h"
#include "script/language/text/placeholders.h"
#include "script/language/text/result_reference.h"
#include "script/language/text/scanner.h"

namespace orrery::script {

namespace {

constexpr std::array<std::pair<std::string_view, rpc::CompareTarget>, 9> kTargets{
    {{"version", rpc::CompareTarget::Version},
     {"ver", rpc::CompareTarget::Version},
     {"create", rpc::CompareTarget::Create},
     {"c", rpc::CompareTarget::Create},
     {"mod", rpc::CompareTarget::Mod},
     {"m", rpc::CompareTarget::Mod},
     {"value", rpc::CompareTarget::Value},
     {"val", rpc::CompareTarget::Value},
     {"lease", rpc::CompareTarget::Lease}}};

constexpr std::array<std::pair<std::string_view, rpc::CompareResult>, 4> kResults{
    {{"=", rpc::CompareResult::Equal},
     {"!=", rpc::CompareResult::NotEqual},
     {">", rpc::CompareResult::Greater},
     {"<", rpc::CompareResult::Less}}};

template <class Table, class Value>
std::string_view name_of(const Table& table, Value value) {
  for (const auto& [name, one] : table) {
    if (one == value) return name;
  }
  return {};
}

std::unexpected<Error> no_comparison(const TextPlace& place, const std::string& found) {
  return fail_at(place, R"(expected a comparison like value("key") = "text", found )" + found);
}

bool compares_prefix(const rpc::Compare& compare) {
  return !compare.key.empty() && compare.range_end.view() == rpc::prefix_end(compare.key.view());
}

// The end of the line if there is none.
std::size_t closing_parenthesis(const std::string& line, std::size_t at) {
  while (at < line.size() && line[at] != ')')
    at = is_quote(line[at]) ? behind_quotes(line, at) : at + 1;
  return std::min(at, line.size());
}

// Splits ("key" "end") op "value" into words, without validating them. The second is empty for a single key.
Result<std::array<Word, 4>> compare_tokens(const SourceLine& line, std::size_t open) {
  // Without the parentheses, the scanner's quoting rules apply to the keys.
  SourceLine plain = line;
  const std::size_t close = closing_parenthesis(line.text, open);
  const bool is_closed = close < line.text.size();
  plain.text[open] = ' ';
  if (is_closed) plain.text[close] = ' ';
  Scanner scanner(plain, open);
  std::array<Word, 4> out;
  for (Word& word : out) {
    if (&word == &out[1] && (!is_closed || scanner.at_end() || scanner.offset() > close)) continue;
    if (scanner.at_end()) return no_comparison(scanner.place(), scanner.found());
    auto read = scanner.word();
    if (!read) return fail(read.error());
    word = std::move(*read);
  }
  if (scanner.at_end()) return out;
  return fail_at(scanner.place(), "expected the end of the comparison, found " + scanner.found());
}

// value("k") = "v", with target and operator as etcdctl names them; quotes may be left out.
Result<rpc::Compare> parse_compare(const SourceLine& line) {
  const std::size_t begin = Scanner(line).offset();
  const std::size_t open = line.text.find('(', begin);
  const std::string_view name = std::string_view(line.text).substr(begin, open - begin);
  if (open == std::string::npos) return no_comparison(line.place(begin), excerpt(name));
  const auto words = compare_tokens(line, open);
  if (!words) return fail(words.error());
  const auto& [key, end, op, value] = *words;
  const bool is_flag = !end.quoted && end.text.starts_with('-');
  if (is_flag && (end.text != "--prefix" || key.text.empty())) {
    return fail_at(line.place(end.offset),
                   text("expected the end of the range, or --prefix after a key that is not empty, "
                        "found {}",
                        excerpt(end.text)));
  }
  rpc::Compare compare;
  compare.key = Blob(key.text);
  compare.range_end = Blob(is_flag ? rpc::prefix_end(key.text) : end.text);
  const auto target =
      std::ranges::find(kTargets, name, &std::pair<std::string_view, rpc::CompareTarget>::first);
  if (target == kTargets.end()) {
    return fail_at(line.place(begin),
                   text("expected version, create, mod, value or lease, found {}", excerpt(name)));
  }
  const auto result =
      std::ranges::find(kResults, op.text, &std::pair<std::string_view, rpc::CompareResult>::first);
  if (result == kResults.end()) {
    return fail_at(line.place(op.offset),
                   text("expected =, !=, > or <, found {}", excerpt(op.text)));
  }
  compare.target = target->second;
  compare.result = result->second;
  const bool is_named = compare.target == rpc::CompareTarget::Lease
                            ? is_lease_name(value.text) || refers_to_id(value.text)
                            : refers_to_revision(value.text);
  if (compare.target == rpc::CompareTarget::Value || is_named) {
    compare.value = Blob(value.text);
    return compare;
  }
  const int base = compare.target == rpc::CompareTarget::Lease ? 16 : 10;
  const auto number = whole_number<std::int64_t>(value.text, base);
  if (!number) {
    return fail_at(line.place(value.offset),
                   text("expected a number, found {}", excerpt(value.text)));
  }
  compare.number = *number;
  return compare;
}

// Only these commands are parsed, because arbitrarily nested lines would overflow the stack.
bool may_be_op(const SourceLine& line) {
  const CommandRow* row = row_of(line);
  return row == nullptr || row->name == "put" || row->name == "get" || row->name == "del";
}

// The client, endpoint and output format belong to the transaction, not to its operations.
bool says_how(const Arguments& arguments) {
  return std::ranges::any_of(client_flags(), [&](const FlagRow& flag) {
    const std::string value = arguments.text("--" + std::string(flag.name));
    return !value.empty() && value != "false" && value != flag.default_value;
  });
}

struct TxnLevel {
  std::size_t depth = 0;
  // A part that fails is read again, to find the error's column. If every level did so each time, an error would take
  // exponential time.
  bool locates_errors = true;
};

Result<TxnParts> parse_line(const std::string& text, const TextPlace& place, TxnLevel level);

// txn 'if ... then ...'. The quotes show where the nested transaction ends.
Result<PlainCommand> parse_nested(const SourceLine& line, TxnLevel level) {
  constexpr std::string_view kIf = "if ";
  Scanner scanner(line);
  const TextPlace place = scanner.place();
  if (level.depth == kDeepestNesting) return nested_too_deeply(place, "transactions");
  scanner.skip();
  const auto body = scanner.at_end() ? Result<Word>(Word()) : scanner.word();
  if (!body) return fail(body.error());
  if (!body->text.starts_with(kIf) || !scanner.at_end()) {
    return fail_at(place, "expected a nested transaction in quotes: txn 'if ... then ...'");
  }
  const auto parts =
      parse_line(body->text.substr(kIf.size()), line.place(body->offset + 1 + kIf.size()),
                 {level.depth + 1, level.locates_errors});
  if (!parts) return fail(parts.error());
  PlainCommand out{.row = row_of(line), .arguments = Arguments(place, {}, {})};
  const std::string spelled = to_text(*parts);
  // Each level doubles the backslashes of those inside it.
  if (spelled.size() > kLongestScript)
    return fail_at(place, "this transaction is too long to be quoted; nest it less deeply");
  out.arguments.set("TXN", spelled);
  return out;
}

// By itself, `get --count-only` needs a format that can print the count. A request in a transaction has no format.
Result<Command> parse_counting(const SourceLine& line) {
  if (!line.text.contains(" --count-only")) return fail(Errc::Syntax);
  auto out = parse_command({line.file, line.number, line.text + " --write-out=fields"});
  if (out) get<PlainCommand>(out->body).arguments.leave_out("--write-out");
  return out;
}

Result<PlainCommand> parse_op(const SourceLine& line, TxnLevel level) {
  if (Scanner(line).peek() == "txn") return parse_nested(line, level);
  if (!may_be_op(line)) {
    return fail_at(Scanner(line).place(), "expected put, get, del or txn inside txn");
  }
  const auto typed = parse_command(line);
  auto command = typed ? typed : parse_counting(line).or_else([&](const Error&) { return typed; });
  if (!command) return fail(command.error());
  auto& op = get<PlainCommand>(command->body);
  if (says_how(op.arguments)) {
    return fail_at(command->place,
                   "a request inside txn cannot set its own client, user, endpoints or output "
                   "format; put such a flag before `if` or at the end of the line");
  }
  return std::move(op);
}

// A piece of a line. It is padded to its column only if it fails to parse, because padding every piece would take
// quadratic time.
struct Part {
  std::size_t begin = 0;  // in the whole line
  SourceLine line;
};

// The sections of the one-line form. Quoted words are never separators.
struct Divided {
  std::vector<Part> parts;
  std::optional<std::size_t> stop;  // after the word that ended the last part; none = end of line
};

// requires: separators are whole words, except ";", which also ends a word
Divided divide(const SourceLine& line, std::size_t offset, std::string_view separator,
               std::string_view stop_word) {
  Divided out;
  const std::string& text = line.text;
  std::size_t begin = offset;
  const auto part = [&](std::size_t end) {
    out.parts.push_back({begin, {line.file, line.number, text.substr(begin, end - begin)}});
  };
  for (std::size_t i = offset; i < text.size(); ++i) {
    if (is_quote(text[i])) {
      i = behind_quotes(text, i) - 1;
      continue;
    }
    const bool word_begins = i == offset || text[i - 1] == ' ' || text[i - 1] == '\t';
    const auto is_word = [&](std::string_view word) {
      const std::size_t end = i + word.size();
      return word_begins && !word.empty() && text.compare(i, word.size(), word) == 0 &&
             (end == text.size() || text[end] == ' ');
    };
    if (is_word(stop_word)) {
      part(i);
      out.stop = i + stop_word.size();
      return out;
    }
    if (separator == ";" ? text[i] == ';' : is_word(separator)) {
      part(i);
      begin = i + separator.size();
    }
  }
  part(text.size());
  return out;
}

// The section that the line starts, if it is one of etcdctl's prompts, such as "compares:".
std::optional<std::size_t> heading(const SourceLine& line) {
  constexpr std::array<std::string_view, kTxnSections> kHeadings{"compares:", "success requests",
                                                                 "failure requests"};
  std::string_view rest = line.text;
  rest.remove_prefix(std::min(rest.find_first_not_of("# \t"), rest.size()));
  rest = rest.substr(0, rest.find_last_not_of(" \t") + 1);
  if (!rest.ends_with(':')) return std::nullopt;
  const auto found =
      std::ranges::find_if(kHeadings, [&](std::string_view one) { return rest.starts_with(one); });
  if (found == kHeadings.end()) return std::nullopt;
  return static_cast<std::size_t>(found - kHeadings.begin());
}

// Parses each part that is not blank with `read`, and appends the results to `to`.
template <class Read, class T>
Result<void> add_all(const std::vector<Part>& parts, Read&& read, TxnLevel level,
                     std::vector<T>& to) {
  for (const Part& part : parts) {
    if (part.line.is_blank()) continue;
    const bool reads_again = level.locates_errors && part.begin > 0;
    auto one = read(part.line, reads_again ? TxnLevel{level.depth, false} : level);
    if (!one && reads_again)
      one = read(line_at(part.line.place(part.begin), part.line.text), level);
    if (!one) return fail(one.error());
    to.push_back(std::move(*one));
  }
  return {};
}

using Sections = std::array<std::vector<Part>, kTxnSections>;

Result<TxnParts> parts_of(const Sections& sections, TxnLevel level) {
  const auto read_compare = [](const SourceLine& line, TxnLevel) { return parse_compare(line); };
  TxnParts parts;
  auto done = add_all(sections[0], read_compare, level, parts.compares);
  if (done) done = add_all(sections[1], parse_op, level, parts.success);
  if (done) done = add_all(sections[2], parse_op, level, parts.failure);
  if (!done) return fail(done.error());
  return parts;
}

Result<TxnParts> parse_block(const std::vector<SourceLine>& lines) {
  Sections sections;
  std::size_t section = 0;
  for (const SourceLine& line : lines) {
    const bool is_content = !line.is_blank() && !heading(line);
    if (is_content && section < sections.size()) sections.at(section).push_back({0, line});
    section = section_behind(section, line);
  }
  return parts_of(sections, {});
}

// Parses the one-line form. `text` is what follows "txn if", and `place` is where it begins.
Result<TxnParts> parse_line(const std::string& text, const TextPlace& place, TxnLevel level) {
  const SourceLine line = line_at(place, text);
  const Divided compares = divide(line, place.column - 1, "and", "then");
  if (!compares.stop) {
    return fail_at(line.place(line.text.size()),
                   "expected \"then\" and requests (put, get, del), found the end of the line");
  }
  const Divided success = divide(line, *compares.stop, ";", "else");
  const Divided failure = divide(line, success.stop.value_or(line.text.size()), ";", "");
  return parts_of({compares.parts, success.parts, failure.parts}, level);
}

std::string ops_text(const std::vector<PlainCommand>& ops) {
  std::string out;
  for (const PlainCommand& op : ops) {
    out += out.empty() ? " " : "; ";
    out += op.row->block == Block::Txn ? "txn " + quoted("if " + op.arguments.text("TXN"))
                                       : to_text(op);
  }
  return out;
}

}  // namespace

std::size_t section_behind(std::size_t section, const SourceLine& line) {
  return line.is_blank() ? section + 1 : heading(line).value_or(section);
}

Result<TxnParts> parse_txn(const Arguments& arguments) {
  const Capture* line = arguments.find("TXN");
  return line == nullptr ? parse_block(arguments.block()) : parse_line(line->text, line->place, {});
}

std::string to_text(const rpc::Compare& compare) {
  const bool is_value = compare.target == rpc::CompareTarget::Value || !compare.value.empty();
  const std::string number = compare.target == rpc::CompareTarget::Lease
                                 ? text("{:x}", compare.number)
                                 : text("{}", compare.number);
  std::string keys = quoted(compare.key.view());
  if (!compare.range_end.empty())
    keys += compares_prefix(compare) ? " --prefix" : " " + quoted(compare.range_end.view());
  return text("{}({}) {} {}", name_of(kTargets, compare.target), keys,
              name_of(kResults, compare.result),
              is_value ? quoted(compare.value.view()) : quoted(number));
}

void set_compared_keys(rpc::Compare& compare, const std::string& key,
                       const std::string& range_end) {
  compare.range_end = Blob(compares_prefix(compare) ? rpc::prefix_end(key) : range_end);
  compare.key = Blob(key);
}

std::string to_text(const TxnParts& parts) {
  std::string out;
  for (const rpc::Compare& compare : parts.compares) {
    out += (out.empty() ? "" : "and ") + to_text(compare) + " ";
  }
  out += "then" + ops_text(parts.success);
  return parts.failure.empty() ? out : out + " else" + ops_text(parts.failure);
}

}  // namespace orrery::script
