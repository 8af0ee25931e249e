// Parses the "datadriven" format of etcd's Raft test scripts. Each directive is a command with arguments, input lines
// up to "----", and the expected output up to an empty line. Output that contains empty lines is enclosed in doubled
// "----" lines.
//   from: cockroachdb datadriven
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace orrery::raft_script {

struct Argument {
  std::string key;
  std::vector<std::string> values;

  friend bool operator==(const Argument&, const Argument&) = default;
};

struct Directive {
  int line = 0;  // line number in the file, from 1
  std::string command;
  std::vector<Argument> arguments;
  std::string input;
  std::string expected;
  std::size_t answer_begin = 0;  // the bytes of the file that hold "----" and the expected text
  std::size_t answer_end = 0;

  const Argument* find(std::string_view key) const;
  // The first value of an argument; nothing if it is absent or has none.
  const std::string* value(std::string_view key) const;
  // The arguments without values, in order.
  std::vector<std::string> words() const;
};

Result<std::vector<Directive>> parse(std::string_view file, std::string_view text);

// "----" and the text, in the form that parse() reads back.
std::string answer_block(std::string_view answer);

Result<std::uint64_t> parse_number(std::string_view word);

}  // namespace orrery::raft_script
