#include "script/console/shell/pipe_filters.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>
#include <vector>

#include "base/strings/ascii.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "base/utf8.h"
#include "script/console/shell/grep_pattern.h"
#include "script/language/expression/cancellation.h"
#include "script/language/text/scanner.h"

namespace orrery::script {

namespace {

constexpr std::size_t kLongestLine = 10'000;

struct FilterCall {
  std::string name;
  std::map<char, std::string> options = {};  // by letter, with their values
  std::vector<std::string> operands = {};

  std::string option(char letter, std::string_view default_value) const {
    const auto found = options.find(letter);
    return found == options.end() ? std::string(default_value) : found->second;
  }
};

struct FilterRow {
  std::string_view name;
  std::string_view switches;   // the letters of the options without a value
  std::string_view valued;     // and of those with one
  std::string_view supported;  // all that it accepts, for messages
  // Errors: the part of the call that is not supported.
  Result<FilterOutput> (*apply)(std::string_view input, const FilterCall& call);
};

std::unexpected<Error> unsupported(std::string_view part) {
  return fail(Errc::Syntax, excerpt(part));
}

// The pattern's matches in a line, one per output line.
std::string matches(const LinePattern& pattern, std::u32string_view line) {
  std::string out;
  for (std::size_t at = 0; at <= line.size();) {
    const auto found = pattern.find(line, at);
    if (!found) break;
    for (const char32_t c : line.substr(found->first, found->second)) append_utf8(out, c);
    if (found->second > 0) out += '\n';
    at = found->first + std::max<std::size_t>(found->second, 1);
  }
  return out;
}

Result<FilterOutput> grep(std::string_view input, const FilterCall& call) {
  std::vector<std::string> operands = call.operands;
  if (call.options.contains('e')) operands.insert(operands.begin(), call.option('e', ""));
  if (operands.empty()) return fail(Errc::Syntax, "a call without a pattern");
  if (operands.size() > 1) return unsupported(operands[1]);
  const bool only_matches = call.options.contains('o');
  const bool inverts = call.options.contains('v');
  if (only_matches && inverts) return fail(Errc::Syntax, "-o together with -v");
  const bool is_extended = call.name == "egrep" || call.options.contains('E');
  const auto pattern = LinePattern::parse(
      operands[0], is_extended ? LinePattern::Syntax::Extended : LinePattern::Syntax::Basic);
  if (!pattern) return unsupported(pattern.error().detail);
  FilterOutput out{.text = {}, .exit_status = 1};
  for (const std::string_view line : lines_in(input)) {
    if (line.size() > kLongestLine) {
      return fail(Errc::Syntax, text("a line of more than {} bytes", kLongestLine));
    }
    const auto characters = characters_of(line);
    if (!characters) return fail(Errc::Syntax, "binary input");
    if (pattern->find(*characters).has_value() == inverts) continue;
    out.exit_status = 0;
    out.text += only_matches ? matches(*pattern, *characters) : text("{}\n", line);
  }
  return out;
}

// Keeps empty fields.
std::vector<std::string_view> fields_in(std::string_view line, std::string_view separator) {
  std::vector<std::string_view> out;
  for (std::size_t end = line.find(separator); end != line.npos; end = line.find(separator)) {
    out.push_back(line.substr(0, end));
    line.remove_prefix(end + separator.size());
  }
  out.push_back(line);
  return out;
}

// The first and last field of each part of a list such as "1,3-4,6-".
using FieldRanges = std::vector<std::pair<std::uint32_t, std::uint32_t>>;

Result<FieldRanges> field_ranges(std::string_view list) {
  FieldRanges out;
  for (const std::string_view part : fields_in(list, ",")) {
    const std::size_t dash = part.find('-');
    const auto first = dash == 0 ? 1U : whole_number<std::uint32_t>(part.substr(0, dash));
    auto last = dash == part.npos ? first : whole_number<std::uint32_t>(part.substr(dash + 1));
    if (dash != 0 && part.ends_with('-') && dash + 1 == part.size()) last = UINT32_MAX;
    if (!first || !last || *first == 0 || *first > *last) return unsupported(text("-f{}", list));
    out.emplace_back(*first, *last);
  }
  return out;
}

Result<FilterOutput> cut_fields(std::string_view input, const FilterCall& call) {
  if (!call.operands.empty()) return unsupported(call.operands[0]);
  if (!call.options.contains('f')) return fail(Errc::Syntax, "a call without -f");
  const std::string separator = call.option('d', "\t");
  if (separator.size() != 1 || separator == "\n") return unsupported("-d" + separator);
  const auto ranges = field_ranges(call.option('f', ""));
  if (!ranges) return fail(ranges.error());
  FilterOutput out;
  for (const std::string_view line : lines_in(input)) {
    const std::vector<std::string_view> fields = fields_in(line, separator);
    std::vector<std::string> kept;
    for (std::size_t number = 1; number <= fields.size(); ++number) {
      const bool is_listed = std::ranges::any_of(
          *ranges, [&](const auto& one) { return one.first <= number && number <= one.second; });
      // A line without the delimiter is printed whole.
      if (is_listed || fields.size() == 1) kept.emplace_back(fields[number - 1]);
    }
    for (std::size_t i = 0; i < kept.size(); ++i) out.text += (i == 0 ? "" : separator) + kept[i];
    out.text += '\n';
  }
  return out;
}

// The offset after the first `count` lines.
std::size_t after_lines(std::string_view input, std::size_t count) {
  std::size_t at = 0;
  for (; count > 0 && at < input.size(); --count) {
    at = std::min(input.find('\n', at), input.size() - 1) + 1;
  }
  return at;
}

Result<FilterOutput> head_or_tail(std::string_view input, const FilterCall& call) {
  if (!call.operands.empty()) return unsupported(call.operands[0]);
  const std::string number = call.option('n', "10");
  const bool is_first_line = call.name == "tail" && number.starts_with('+');
  const auto count = whole_number<std::uint32_t>(number.substr(is_first_line ? 1 : 0));
  if (!count) return unsupported("-n " + number);
  if (call.name == "head") return FilterOutput{std::string(input, 0, after_lines(input, *count))};
  const std::size_t all = lines_in(input).size();
  const std::size_t skipped =
      is_first_line ? std::max(*count, 1U) - 1 : all - std::min<std::size_t>(*count, all);
  return FilterOutput{std::string(input.substr(after_lines(input, skipped)))};
}

// Returns FIELD of the program "{print $FIELD}", or an empty string for any other program.
std::string_view printed_field(std::string_view program) {
  for (const std::string_view part : {"{", "print", "$"}) {
    program = trimmed(program);
    if (!program.starts_with(part)) return {};
    program.remove_prefix(part.size());
  }
  if (!program.ends_with('}')) return {};
  program = trimmed(program.substr(0, program.size() - 1));
  return program.ends_with(';') ? trimmed(program.substr(0, program.size() - 1)) : program;
}

// A separator of several characters is a regular expression, and awk's versions disagree about -Ft.
bool is_literal_separator(std::string_view separator) {
  const std::string_view special = separator.size() == 1 ? "\\t\n^" : "\\\n^$.[]|()*+?{}";
  return !separator.empty() && separator.find_first_of(special) == separator.npos;
}

Result<FilterOutput> awk(std::string_view input, const FilterCall& call) {
  if (call.operands.empty()) return fail(Errc::Syntax, "a call without a program");
  if (call.operands.size() > 1) return unsupported(call.operands[1]);
  const std::string_view field = printed_field(call.operands[0]);
  const auto number = whole_number<std::uint8_t>(field);
  if (field != "NF" && (!number || (field[0] == '0' && field != "0"))) {
    return unsupported(call.operands[0]);
  }
  const std::string separator = call.option('F', " ");
  if (!is_literal_separator(separator)) return unsupported("-F" + separator);
  if (input.find_first_of(std::string_view("\0\r\v\f", 4)) != input.npos) {
    return fail(Errc::Syntax, "control characters in the input");
  }
  FilterOutput out;
  for (const std::string_view line : lines_in(input)) {
    const auto fields = separator == " " ? split_fields(line, " \t") : fields_in(line, separator);
    const std::size_t field_number = number ? *number : fields.size();
    if (field_number == 0) {
      out.text += line;
    } else if (field_number <= fields.size()) {
      out.text += fields[field_number - 1];
    }
    out.text += '\n';
  }
  return out;
}

constexpr std::string_view kGrepSupports =
    "-o, -v, -E and one pattern of text, ., [a-z], *, +, ?, |, ^ and $";
constexpr std::array kFilters{
    FilterRow{"grep", "ovE", "e", kGrepSupports, grep},
    FilterRow{"egrep", "ovE", "e", kGrepSupports, grep},
    FilterRow{"cut", "", "df", "-d CHARACTER and -f LIST", cut_fields},
    FilterRow{"head", "", "n", "-n COUNT", head_or_tail},
    FilterRow{"tail", "", "n", "-n COUNT and -n +LINE", head_or_tail},
    FilterRow{"awk", "", "F", "-F TEXT with '{print $N}' or '{print $NF}'", awk},
};

// Reads "-o", "-oE", "-f2" or "-d ' '", and advances `at` to a value that is a word of its own.
Result<void> take_options(const FilterRow& row, const std::vector<Word>& argv, std::size_t& at,
                          FilterCall& call) {
  const std::string& word = argv[at].text;
  if (word.starts_with("--")) return unsupported(word);
  for (std::size_t i = 1; i < word.size(); ++i) {
    const std::string option{'-', word[i]};
    if (row.switches.contains(word[i])) {
      call.options[word[i]];
      continue;
    }
    if (!row.valued.contains(word[i])) return unsupported(option);
    if (call.options.contains(word[i])) return fail(Errc::Syntax, "a second " + option);
    const bool is_joined = i + 1 < word.size();
    if (!is_joined && at + 1 == argv.size()) return fail(Errc::Syntax, option + " without a value");
    call.options[word[i]] = is_joined ? word.substr(i + 1) : argv[++at].text;
    break;
  }
  return {};
}

Result<FilterCall> call_of(const FilterRow& row, const std::vector<Word>& argv) {
  FilterCall out{.name = std::string(row.name)};
  bool are_options_over = false;
  for (std::size_t at = 1; at < argv.size(); ++at) {
    const std::string& word = argv[at].text;
    if (are_options_over || word.size() < 2 || word[0] != '-') {
      out.operands.push_back(word);
      are_options_over = are_options_over || row.name == "awk";
    } else if (word == "--") {
      are_options_over = true;
    } else if (row.valued == "n" && argv.size() == 2 && is_digit(word[1])) {
      out.options['n'] = word.substr(1);
    } else if (const auto taken = take_options(row, argv, at, out); !taken) {
      return fail(taken.error());
    }
  }
  return out;
}

}  // namespace

bool is_filter(std::string_view program) {
  return std::ranges::find(kFilters, program, &FilterRow::name) != kFilters.end();
}

Result<FilterOutput> filtered(std::string_view input, const SourceLine& source) {
  const auto argv = all_tokens(source);
  if (!argv) return fail(argv.error());
  if (argv->empty()) return fail_at(source.place(0), "expected a program after |");
  const auto row = std::ranges::find(kFilters, argv->front().text, &FilterRow::name);
  if (row == kFilters.end()) {
    return fail_at(source.place(0),
                   text("expected grep, cut, head, tail or awk '{{print $1}}' after |, found {}",
                        excerpt(argv->front().text)));
  }
  const CancellationScope search([] { return true; });
  auto out = call_of(*row, *argv).and_then([&](const FilterCall& call) {
    return row->apply(input, call);
  });
  if (search.has_canceled()) {
    return fail_at(source.place(argv->front().offset), text("{} was stopped", row->name),
                   Errc::Budget);
  }
  if (out) return out;
  return fail_at(
      source.place(argv->front().offset),
      text("the built-in {} supports {}, not {}", row->name, row->supported, out.error().detail));
}

}  // namespace orrery::script
