// History: what clients asked of some store and what they were told, in the order in which it happened.
//   used by: checker.h, cli (check-history), gui/qt/reports    uses: events.h, value_types.h
//   ideas:   a key is a register: read, written, appended to, swapped if it has a value. A lock is a register that is
//            swapped from free to held. A transaction does several such steps at once. Moments are places in the file:
//            only their order counts.
//   from: jepsen.history, Operation Semantics: what failed has had no effect, whatever the reason
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace orrery::checks {

inline constexpr char kItem = '\x1f';

// What a history counts: lines of its file, events in it, or steps of a run, whose processes are connections.
enum class Moments : std::uint8_t { Lines, Events, Steps };

struct Operation {
  enum class Kind : std::uint8_t { Read, Write, Append, Swap, Transaction };
  Kind kind = Kind::Read;
  std::string key = {};  // empty where the store has one register
  std::int64_t process = 0;
  std::size_t invoked = 0;  // units: `moments`, from 1
  // 0 = nobody knows how it ended: it may take effect at any later time, or never.
  std::size_t returned = 0;
  // What was read (none = there was no value), or is to be there. A list is kItem, and each item with one behind it.
  std::optional<std::string> value = {};
  std::optional<std::string> expected = {};  // Swap: what must be there
  bool swapped = true;                       // Swap: the answer
  // How often the key had been changed, with this; none = nobody told.
  std::optional<std::int64_t> version = {};
  std::vector<Operation> steps = {};  // Transaction: their kind, key and value
  Moments moments = Moments::Lines;

  friend bool operator==(const Operation&, const Operation&) = default;
};

struct History {
  std::vector<Operation> operations = {};   // by invocation
  std::optional<std::string> initial = {};  // what every key begins with

  friend bool operator==(const History&, const History&) = default;
};

// Whatever EventReader reads. Errors: the first event that can't be judged, "file:line: ...".
Result<History> read_history(std::string_view file, std::string_view bytes);

// "4", "nil", "[1 2]", or in quotes; of a long one the end.
std::string value_text(const std::optional<std::string>& value);
// "reads 4"
std::string what_text(const Operation& operation);
// "process 3 reads 4 (lines 12 to 15)"; of a run "c101 reads 4 (steps 812 to 840)"
std::string to_text(const Operation& operation);

}  // namespace orrery::checks
