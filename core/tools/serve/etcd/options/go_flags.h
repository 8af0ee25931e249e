// Parses command-line flags and their environment variables like Go's flag package, with the same error messages.
// `-x` and `--x` are equivalent. A value follows `=` or is the next argument, except that a boolean needs `=`. The
// first non-flag argument ends the flags.
//   from: Go's packages flag, strconv and time; etcd pkg/flags (SetFlagsFromEnv)
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"
#include "base/strings/split.h"
#include "base/strong_types.h"
#include "serve/api/go_formatting.h"

namespace orrery::etcd {

class GoFlags {
 public:
  // Parses and stores a flag's value. Errors: InvalidArgument, with only the reason, such as "parse error".
  using Read = std::function<Result<void>(const std::string& value)>;

  struct Flag {
    std::string name;
    Read read;
    std::string help;
    bool is_switch = false;
  };

  void add(Flag flag);

  struct ParsedArguments {
    std::vector<std::string> rest;  // the arguments after the flags
    bool wants_help = false;
  };
  // Errors: InvalidArgument: an unknown flag, a value that cannot be read.
  Result<ParsedArguments> parse(const std::vector<std::string>& args);

  using Variables = std::vector<std::pair<std::string, std::string>>;

  struct Surroundings {
    std::vector<std::string> unknown;  // "ETCD_FOO=abc": has the prefix but matches no flag
    std::string conflicting;           // a variable that duplicates a given flag; empty = none
  };
  // Sets a flag such as "data-dir" from PREFIX_DATA_DIR. Empty variables are ignored. Errors: InvalidArgument.
  Result<Surroundings> read_variables(std::string_view prefix, const Variables& variables);

  // Sets a flag by name, as a configuration file does. Returns false if there is no such flag. Errors: InvalidArgument.
  Result<bool> set(const std::string& name, const std::string& value);
  bool is_set(const std::string& name) const { return set_.contains(name); }
  // Treats all flags but these as unset.
  void forget_all_but(std::initializer_list<std::string_view> names) {
    std::erase_if(
        set_, [&](const std::string& one) { return std::ranges::find(names, one) == names.end(); });
  }

  const std::map<std::string, Flag>& flags() const { return flags_; }

 private:
  Result<void> take(std::string word, const std::vector<std::string>& args, std::size_t& at);

  std::map<std::string, Flag> flags_;
  std::set<std::string> set_;
};

// -- readers

inline std::unexpected<Error> parse_error() {
  return fail(Errc::InvalidArgument, "parse error");
}

// "10", "-1", "0x10"
template <class T>
std::optional<T> parse_go_number(std::string_view text) {
  const bool is_negative = text.starts_with('-');
  const std::string_view digits = text.substr(is_negative || text.starts_with('+') ? 1 : 0);
  const bool is_hex = digits.starts_with("0x") || digits.starts_with("0X");
  const std::string plain = (is_negative ? "-" : "") + std::string(digits.substr(is_hex ? 2 : 0));
  return whole_number<T>(plain, is_hex ? 16 : 10);
}

// "1", "true", "F": as strconv.ParseBool.
std::optional<bool> parse_go_bool(std::string_view text);

// Each overload parses a value as Go does for the field's type.
GoFlags::Read into(std::string& field);
GoFlags::Read into(bool& field);
GoFlags::Read into(std::optional<bool>& field);
GoFlags::Read into(Nanos& field);

template <class T>
GoFlags::Read into(T& field) {
  return [&field](const std::string& value) -> Result<void> {
    const auto number = parse_go_number<T>(value);
    if (!number) return parse_error();
    field = *number;
    return {};
  };
}

// Parses like etcd's own uint32 flag type, which reports strconv's errors.
GoFlags::Read uint32_into(std::uint32_t& field);
// Parses a signed number, and stores a negative one as 0.
GoFlags::Read count_into(std::uint64_t& field);
// Checks that the value is a Go duration, and stores its text.
GoFlags::Read go_time_into(std::string& field);
GoFlags::Read one_of(std::initializer_list<std::string_view> choices, std::string& field);

}  // namespace orrery::etcd
