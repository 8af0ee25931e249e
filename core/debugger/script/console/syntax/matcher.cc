#include "script/console/syntax/matcher.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include "base/assert.h"
#include "base/strings/ascii.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "debugger/lines/field_path.h"
#include "script/language/text/placeholders.h"

namespace orrery::script {

namespace {

bool is_text_kind(std::string_view name) {
  return name == "TEXT" || name == "ACTION" || name == "QUESTION" || name == "TXN";
}

std::string either(const std::vector<std::string>& parts) {
  std::string out;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (i > 0) out += i + 1 == parts.size() ? " or " : ", ";
    out += parts[i];
  }
  return out;
}

// etcdctl's flag values are case-insensitive.
bool is_same_word(std::string_view a, std::string_view b) {
  return std::ranges::equal(a, b, {}, lower_case, lower_case);
}

// Validates a flag's value, and normalizes a keyword to the table's spelling.
bool take_form(const FlagRow& row, const Expected& expected, std::string& value) {
  if (!row.value.empty()) return placeholder(row.value).fits(value);
  for (const std::string& one : expected.words) {
    if (!is_same_word(one, value)) continue;
    value = one;
    return true;
  }
  return false;
}

Result<Expression> parse_expression_of_kind(std::string_view kind, Scanner& scanner) {
  if (kind == "EXPR") return parse_any(scanner);
  if (kind == "ASSERTION") return parse_invariant(scanner, Temporal::AllowedAtRoot);
  return parse_invariant(scanner);
}

bool may_name_variable(std::string_view path) {
  const std::vector<std::string> names = debugger::names_in_field_path(path);
  if (names.empty()) return false;
  // n1, c1 and w1 belong to the terms.
  const std::string& root = names.front();
  return root.size() == 1 || root.find_first_of("ncw") != 0 ||
         root.find_first_not_of("0123456789", 1) != std::string::npos;
}

// Whether the rest of the line consists of flags of the whole call, with their values and perhaps a last "&".
bool has_only_client_flags(Scanner scanner) {
  const std::span<const FlagRow> rows = client_flags();
  while (!scanner.at_end()) {
    const auto word = scanner.word();
    if (!word) return false;
    if (word->text == "&" && !word->quoted) return scanner.at_end();
    const std::string name = word->text.substr(0, word->text.find('='));
    const auto row = std::ranges::find_if(rows, [&](const FlagRow& one) {
      return name == text("--{}", one.name) || (name.size() > 1 && name[1] == one.letter);
    });
    if (row == rows.end() || scanner.line().text[word->offset] != '-') return false;
    const bool is_joined = name != word->text || (name[1] != '-' && name.size() > 2);
    if (!row->is_switch() && !is_joined && (scanner.at_end() || !scanner.word())) return false;
  }
  return true;
}

// The offset of the flags that follow a one-line transaction. Its requests cannot have such flags of their own.
std::optional<std::size_t> flags_behind_txn(Scanner scanner) {
  while (!scanner.at_end() && scanner.peek() != "--") {
    if (scanner.peek().starts_with('-') && has_only_client_flags(scanner)) return scanner.offset();
    if (!scanner.word()) break;
  }
  return std::nullopt;
}

}  // namespace

bool is_expression(std::string_view name) {
  return name == "EXPR" || name == "CONDITION" || name == "ASSERTION";
}

std::string to_text(const Expected& expected) {
  std::vector<std::string> parts = expected.words;
  for (const std::string& name : expected.placeholders) {
    parts.emplace_back(placeholder(name).expected);
  }
  return parts.empty() ? "the end of the line" : either(parts);
}

Matcher::Matcher(Scanner& scanner, const CommandRow& row)
    : scanner_(scanner), row_(row), flags_(flags_of(row)) {}

std::vector<std::string> Matcher::flag_names() const {
  std::vector<std::string> out;
  out.reserve(flags_.size());
  for (const FlagRow& one : flags_) {
    if (!one.help.empty()) out.push_back("--" + std::string(one.name));
  }
  return out;
}

void Matcher::capture(std::string name, std::string text, TextPlace place, Expression expression) {
  captures_.push_back({std::move(name), std::move(text), std::move(place), std::move(expression)});
}

void Matcher::allow(std::span<const FlagRow> flags) {
  flags_.insert(flags_.end(), flags.begin(), flags.end());
}

Result<std::vector<Capture>> Matcher::match() {
  auto done = sequence(parse_usage(row_.usage)).and_then([&] { return flags(); });
  if (!done) return fail(done.error());
  if (!scanner_.at_end()) return unexpected_here();
  return captures_;
}

Result<void> Matcher::sequence(const Pattern& pattern) {
  const auto is_option = [](const UsageElement& one) { return one.kind == ElementKind::Optional; };
  for (auto at = pattern.begin(); at != pattern.end();) {
    const auto end = std::find_if_not(at, pattern.end(), is_option);
    auto done = end == at ? flags().and_then([&] { return element(*at); }) : options({at, end});
    if (!done) return done;
    at = end == at ? at + 1 : end;
  }
  return {};
}

// Matches optional parts in any order. Captures are stored in usage order, so that every order gives the same
// command.
Result<void> Matcher::options(std::span<const UsageElement> row) {
  std::vector<std::vector<Capture>> found(row.size());
  std::vector<bool> is_taken(row.size());
  while (true) {
    auto done = flags();
    if (!done) return done;
    std::size_t next = 0;
    while (next < row.size() && (is_taken[next] || !starts(row[next]))) ++next;
    if (next == row.size()) break;
    const auto before = static_cast<std::ptrdiff_t>(captures_.size());
    done = branch(row[next]);
    if (!done) return done;
    is_taken[next] = true;
    found[next].assign(std::make_move_iterator(captures_.begin() + before),
                       std::make_move_iterator(captures_.end()));
    captures_.erase(captures_.begin() + before, captures_.end());
  }
  for (std::size_t i = 0; i < row.size(); ++i) {
    if (!is_taken[i]) note(row[i]);
    std::ranges::move(found[i], std::back_inserter(captures_));
  }
  return {};
}

Result<void> Matcher::element(const UsageElement& element) {
  switch (element.kind) {
    case ElementKind::Word:
      note(element);
      if (!starts(element)) return unexpected_here();
      capture(element.text, element.text, scanner_.place());
      scanner_.skip();
      return {};
    case ElementKind::Placeholder: return placeholder_value(element);
    case ElementKind::Optional: return options({&element, 1});
    case ElementKind::Choice:
      if (starts(element)) return branch(element);
      note(element);
      return unexpected_here();
    case ElementKind::Repeat: {
      // A flag must not pass for one more of the element.
      const auto take_flags = [&] { return flags(); };
      auto done = sequence(element.branches.front()).and_then(take_flags);
      while (done && starts(element))
        done = sequence(element.branches.front()).and_then(take_flags);
      if (done) note(element);
      return done;
    }
  }
  return {};
}

Result<void> Matcher::branch(const UsageElement& element) {
  for (const Pattern& one : element.branches) {
    if (starts(one.front())) return sequence(one);
  }
  return unexpected_here();
}

Result<void> Matcher::placeholder_value(const UsageElement& element) {
  note(element);
  if (scanner_.at_end() && element.text != "TEXT") return unexpected_here();
  if (is_expression(element.text)) return expression(element);
  if (is_text_kind(element.text)) return whole_rest(element);
  if (element.text == "GROUPS") return groups(element);
  const TextPlace place = scanner_.place();
  const std::size_t before = scanner_.offset();
  auto word = scanner_.word();
  if (!word) return fail(word.error());
  if (!placeholder(element.text).fits(word->text)) {
    scanner_.jump(before);
    return unexpected_here();
  }
  capture(element.text, std::move(word->text), place);
  return {};
}

Result<void> Matcher::whole_rest(const UsageElement& element) {
  const TextPlace place = scanner_.place();
  const std::size_t begin = scanner_.offset();
  if (const auto end = element.text == "TXN" ? flags_behind_txn(scanner_) : std::nullopt) {
    std::string txn = scanner_.line().text.substr(begin, *end - begin);
    txn.erase(txn.find_last_not_of(" \t") + 1);
    capture(element.text, std::move(txn), place);
    scanner_.jump(*end);
    return {};
  }
  std::string rest = scanner_.rest();
  if (row_.is_call && rest.ends_with(" &")) {
    rest.resize(rest.size() - 2);
    capture("--background", "true", place);
  }
  capture(element.text, std::move(rest), place);
  return {};
}

// Matches names separated by "|", up to the end of the line.
Result<void> Matcher::groups(const UsageElement& element) {
  const TextPlace place = scanner_.place();
  std::string all;
  bool name_next = true;
  while (!scanner_.at_end() && !scanner_.peek().starts_with("--") && scanner_.peek() != "for") {
    const std::string word(scanner_.peek());
    if (word == "|" ? name_next : !is_party(word)) return unexpected_here();
    name_next = word == "|";
    all += (all.empty() ? "" : " ") + word;
    scanner_.skip();
    note(element);
  }
  if (name_next) return unexpected_here();
  capture(element.text, all, place);
  return {};
}

Result<void> Matcher::expression(const UsageElement& element) {
  const TextPlace place = scanner_.place();
  const std::size_t begin = scanner_.offset();
  auto parsed = parse_expression_of_kind(element.text, scanner_);
  if (row_.name == "print" && (!parsed || !scanner_.at_end())) {
    // The variables are known only when the command runs.
    Scanner rest(scanner_.line(), begin);
    const auto word = rest.word();
    const std::string path = word ? rest.line().text.substr(begin, word->end - begin) : "";
    if (rest.at_end() && may_name_variable(path)) {
      capture(element.text, path, place);
      scanner_.jump(rest.offset());
      return {};
    }
  }
  if (!parsed) return fail(parsed.error());
  capture(element.text, scanner_.line().text.substr(begin, scanner_.offset() - begin), place,
          std::move(*parsed));
  return {};
}

// Consumes a trailing "&", which runs a call in the background, and returns whether there was one.
bool Matcher::ends_in_background() {
  Scanner ahead = scanner_;
  if (!row_.is_call || !ahead.take("&") || !ahead.at_end()) return false;
  capture("--background", "true", scanner_.place());
  scanner_.skip();
  return true;
}

Result<void> Matcher::flags() {
  if (ends_in_background()) return {};
  if (flags_.empty()) return {};
  while (!flags_ended_ && scanner_.peek().size() > 1 && scanner_.peek().front() == '-') {
    const auto word = scanner_.word();
    if (!word) return fail(word.error());
    if (word->text == "--") {
      flags_ended_ = true;
      return {};
    }
    auto done = flag(*word);
    if (!done) return done;
    if (ends_in_background()) return {};
  }
  return {};
}

// "--name", "--name=value", "-w value", "-w=value", "-wvalue".
Result<void> Matcher::flag(const Word& word) {
  const bool is_long = word.text.starts_with("--");
  std::size_t name_end = is_long ? word.text.find('=') : 2;
  name_end = std::min(name_end, word.text.size());
  const std::string name = is_long ? word.text.substr(2, name_end - 2) : "";
  const auto is_named = [&](const FlagRow& one) {
    return !name.empty() && (one.name == name || one.old_name == name);
  };
  const auto row = is_long ? std::ranges::find_if(flags_, is_named)
                           : std::ranges::find(flags_, word.text[1], &FlagRow::letter);
  // The commands that start members take too many flags to list.
  if (row == flags_.end() && std::ranges::count(flags_, "pre-vote", &FlagRow::name) > 0) {
    return fail_at(scanner_.line().place(word.offset),
                   text("unknown flag {}: the simulator has no such setting; `help {}` lists the "
                        "supported flags",
                        word.text.substr(0, name_end), row_.name));
  }
  if (row == flags_.end()) {
    return fail_at(
        scanner_.line().place(word.offset),
        text("unknown flag {}; expected {}", word.text.substr(0, name_end), either(flag_names())));
  }
  // The value is captured under the current name. This capture lets the command be echoed as it was typed.
  if (is_long && row->name != name) capture("--" + name, "", scanner_.line().place(word.offset));
  if (name_end < word.text.size() && word.text[name_end] == '=') ++name_end;
  return flag_value(*row, word, name_end);
}

Result<void> Matcher::flag_value(const FlagRow& row, const Word& word, std::size_t value_at) {
  Capture capture{.name = "--" + std::string(row.name),
                  .text = word.text.substr(value_at),
                  .place = scanner_.line().place(word.offset + value_at),
                  .expression = {}};
  const bool is_joined = value_at < word.text.size() || word.text.ends_with('=');
  if (!is_joined && row.is_switch()) capture.text = "true";
  Expected expected;
  if (row.is_switch()) expected.words = {"true", "false"};
  for (const std::string_view one : split_fields(row.choices)) expected.words.emplace_back(one);
  if (!row.value.empty()) expected.placeholders.emplace_back(row.value);
  if (!is_joined && !row.is_switch()) {
    expected_ = expected;
    expected_at_ = scanner_.offset();
    capture.place = scanner_.place();
    if (scanner_.at_end()) return unexpected_here();
    auto value = scanner_.word();
    if (!value) return fail(value.error());
    capture.text = std::move(value->text);
  }
  if (!take_form(row, expected, capture.text)) {
    return fail_at(capture.place, text("expected {} for {}, found {}", to_text(expected),
                                       capture.name, excerpt(capture.text)));
  }
  captures_.push_back(std::move(capture));
  return {};
}

bool Matcher::starts(const UsageElement& element) const {
  if (scanner_.at_end()) return false;
  switch (element.kind) {
    case ElementKind::Word: return scanner_.peek() == element.text;
    case ElementKind::Placeholder: return placeholder(element.text).fits(scanner_.peek());
    case ElementKind::Optional:
    case ElementKind::Choice:
    case ElementKind::Repeat:
      return std::ranges::any_of(element.branches,
                                 [&](const Pattern& one) { return starts(one.front()); });
  }
  return false;
}

void Matcher::note(const UsageElement& element) {
  if (scanner_.offset() != expected_at_) {
    expected_ = {};
    expected_at_ = scanner_.offset();
  }
  if (element.kind == ElementKind::Word) expected_.words.push_back(element.text);
  if (element.kind == ElementKind::Placeholder) expected_.placeholders.push_back(element.text);
  for (const Pattern& one : element.branches) note(one.front());
}

std::unexpected<Error> Matcher::unexpected_here() const {
  const bool stale = scanner_.offset() != expected_at_;
  return fail_at(scanner_.place(), text("expected {}, found {}",
                                        to_text(stale ? Expected{} : expected_), scanner_.found()));
}

}  // namespace orrery::script
