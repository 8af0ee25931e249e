// PastedOutput follows what the last command of a transcript has printed. A stored value can be any text, even
// `del a`, so only its position tells it from a command.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "script/console/shell/shell.h"
#include "script/console/syntax/command.h"

namespace orrery::script {

// Recognizes etcdctl's fixed messages, and the headings of documentation.
bool is_known_output(std::string_view line);

class PastedOutput {
 public:
  // Whether the next line is output.
  enum class Chance : std::uint8_t {
    Unlikely,  // the command prints only fixed messages, or has finished
    Possible,  // any text may come, such as a value's second line
    Likely,    // a value without its key, which is missing if there was no such key
    Certain,   // the value after a key
  };

  // Until expect() has described it, a command after a prompt may print anything.
  void begin_command(bool has_prompt);
  void expect(const ShellLine& line);
  // What the command has printed in the simulator, which the real one probably printed too.
  void take_printed(std::string_view output);
  // Moves past a line of output.
  void take(std::string_view line);

  Chance chance_of(std::string_view line) const;
  // Whether the command has printed this very line, or an earlier one has stored it.
  bool has_printed(std::string_view line) const { return printed_.contains(line); }
  bool has_stored(std::string_view line) const { return stored_.contains(line); }
  bool is_the_key(std::string_view line) const;
  // Whether a value may come without its key, and nothing tells what it is, or whether the key exists.
  bool awaits_unknown_value() const { return awaits_unknown_value_; }
  // Whether the output has had a value that is not known in full. Nothing shows where such a value ends.
  bool is_in_unknown_value() const { return is_in_unknown_value_; }

 private:
  // Each line of some texts, and whether it ends its text.
  using TextLines = std::map<std::string, bool, std::less<>>;
  struct PrintedKeys {
    std::string begin;
    std::string end;  // empty = none was given
    bool is_prefix = false;
    bool is_endless = false;
    bool has_values = true;

    bool contains(std::string_view key) const;
  };

  static void add_lines(std::string_view lines, TextLines& out);
  void expect_command(const ShellCommand& command);
  void expect_keys(const PlainCommand& command);
  void count_lines_due(std::string_view line, bool is_value);
  const PrintedKeys* range_with(std::string_view line) const;
  bool is_value_due() const { return lines_due_ == 1 && !is_deletion_; }
  // Whether this line of output is part of a value, and neither the paste nor the simulator accounts for it.
  bool is_of_unknown_value(std::string_view line) const;

  TextLines printed_;
  TextLines stored_;
  std::set<std::string> written_keys_;  // put or deleted by an earlier command
  std::vector<std::string>
      replaced_keys_;  // by this command, which prints the values that they had before
  std::vector<PrintedKeys> ranges_;
  std::string key_;           // the last line of output, which is a key if a value is due
  int lines_due_ = 0;         // of keys and values
  bool is_deletion_ = false;  // so only a key is due
  bool has_prompt_ = false;
  bool is_described_ = true;
  bool is_free_text_ = false;
  bool awaits_bare_value_ = false;
  bool awaits_unknown_value_ = false;
  bool has_loose_values_ = false;  // any line may be a value, as after a txn or a filter
  bool is_in_value_ = false;       // the last line was part of a value, and not known to end it
  bool is_in_unknown_value_ = false;
  bool has_several_commands_ = false;  // so the position of a bare value in their output is unknown
  bool is_inside_text_ = false;        // the last line may not have been the end of its value
};

}  // namespace orrery::script
