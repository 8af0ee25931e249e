// Arguments holds the parsed arguments of a command line for the command's handler. Each capture pairs a keyword or
// placeholder of the usage line with the text that matched it. Values are validated during matching, so reading a
// number cannot fail.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/strong_types.h"
#include "script/language/expression/expression.h"
#include "script/language/text/source_location.h"

namespace orrery::script {

struct Capture {
  std::string name;  // the placeholder, keyword or flag ("--prefix")
  std::string text;  // the argument as typed
  TextPlace place;
  Expression expression;  // EXPR only
};

class Arguments {
 public:
  Arguments() = default;

  Arguments(TextPlace command, std::vector<Capture> captures, std::vector<SourceLine> block)
      : command_(std::move(command)), captures_(std::move(captures)), block_(std::move(block)) {}

  // The position of the command's first word.
  const TextPlace& place() const { return command_; }

  const std::vector<SourceLine>& block() const { return block_; }
  // The lines of block() up to the first blank one.
  std::vector<SourceLine> lines_below() const;

  // All arguments that were matched, in order.
  const std::vector<Capture>& captures() const { return captures_; }

  bool has(std::string_view name) const { return find(name) != nullptr; }

  // Null if absent. As with etcdctl's flags, the last occurrence wins.
  const Capture* find(std::string_view name) const;
  // Empty if absent.
  std::string text(std::string_view name) const;
  // The texts of all occurrences, in order.
  std::vector<std::string> texts(std::string_view name) const;
  // Whether a boolean flag is present and not set to false.
  bool is_on(std::string_view flag) const;
  // requires: the placeholder is numeric
  std::int64_t integer(std::string_view name, std::int64_t otherwise) const;
  std::uint64_t count(std::string_view name, std::uint64_t otherwise) const;
  std::optional<Nanos> duration(std::string_view name) const;
  // requires: the argument is mandatory in the usage line
  Expression expression(std::string_view name) const;

  // Adds or removes an argument, as if the line had been written that way.
  void set(std::string_view name, std::string text);
  void leave_out(std::string_view name);
  // Replaces each argument with the result of `other` on its name and text.
  template <class Other>
  void change(Other&& other) {
    for (Capture& one : captures_) one.text = other(one.name, one.text);
  }

 private:
  TextPlace command_;
  std::vector<Capture> captures_;
  std::vector<SourceLine> block_;  // the lines after the command's own, see Block
};

}  // namespace orrery::script
