// Matches a command line against its command's usage and flags.
//
// An [optional] part is taken if the next word can start it. There is no backtracking, so an error has a single
// position. Adjacent optional parts may come in any order. The matcher remembers what it would have accepted at the
// point of failure, which gives both the "expected ..." message and the completions. Flags may appear between any two
// arguments, up to "--".
#pragma once

#include <span>
#include <string>
#include <vector>

#include "script/console/syntax/command_table.h"
#include "script/language/arguments.h"
#include "script/language/grammar.h"
#include "script/language/text/scanner.h"

namespace orrery::script {

// What would have been accepted at the furthest position that the matcher reached.
struct Expected {
  std::vector<std::string> words;         // literal keywords
  std::vector<std::string> placeholders;  // names of placeholders
};

class Matcher {
 public:
  // requires: the scanner is positioned after the command's name and outlives the matcher
  Matcher(Scanner& scanner, const CommandRow& row);

  // Also accepts these flags. Errors do not list those that have no help.
  void allow(std::span<const FlagRow> flags);

  // Returns the arguments of the whole line, or an error at the first word that does not match.
  Result<std::vector<Capture>> match();

  const Expected& expected() const { return expected_; }
  // "--prefix", "--rev", ...
  std::vector<std::string> flag_names() const;

 private:
  Result<void> sequence(const Pattern& pattern);
  Result<void> element(const UsageElement& element);
  Result<void> options(std::span<const UsageElement> row);
  Result<void> branch(const UsageElement& element);
  Result<void> placeholder_value(const UsageElement& element);
  Result<void> whole_rest(const UsageElement& element);
  Result<void> groups(const UsageElement& element);
  Result<void> expression(const UsageElement& element);
  bool ends_in_background();
  Result<void> flags();
  Result<void> flag(const Word& word);
  Result<void> flag_value(const FlagRow& row, const Word& word, std::size_t value_at);

  // Whether the next word can start this element.
  bool starts(const UsageElement& element) const;
  void note(const UsageElement& element);
  void capture(std::string name, std::string text, TextPlace place, Expression expression = {});
  std::unexpected<Error> unexpected_here() const;

  Scanner& scanner_;
  const CommandRow& row_;
  std::vector<FlagRow> flags_;
  bool flags_ended_ = false;  // "--" has been read
  std::vector<Capture> captures_;
  Expected expected_;
  std::size_t expected_at_ = 0;  // the offset to which expected_ refers
};

// Whether the placeholder takes an expression.
bool is_expression(std::string_view name);
// Formats the alternatives as "a, b or c", with each placeholder replaced by its description.
std::string to_text(const Expected& expected);

}  // namespace orrery::script
