// History is the input of the linearizability checker: the operations that clients invoked on a store and their
// results, in real-time order. Each key is a register with read, write, append and compare-and-swap. A lock is a
// register swapped from free to held, and a transaction performs several steps atomically. Times are positions in the
// file, so only their order matters.
//   from: jepsen.history, Operation Semantics: a failed operation has had no effect, whatever the reason
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace orrery::linearizability {

inline constexpr char kItem = '\x1f';

// A history's unit of time: lines of its file, events in it, or steps of a run, whose processes are connections.
enum class Moments : std::uint8_t { Lines, Events, Steps };

struct Operation {
  enum class Kind : std::uint8_t { Read, Write, Append, Swap, Transaction };
  Kind kind = Kind::Read;
  std::string key = {};  // empty where the store has one register
  std::int64_t process = 0;
  std::size_t invoked = 0;  // units: `moments`, from 1
  // 0 if the outcome is unknown: the operation may take effect at any later time, or never.
  std::size_t returned = 0;
  // The value read or expected, or nothing if the key was absent. A list is encoded as kItem, then each item followed
  // by kItem.
  std::optional<std::string> value = {};
  std::optional<std::string> expected = {};  // Swap: the value that the key must have
  bool swapped = true;                       // Swap or conditional Write: whether it succeeded
  // The key's version after this operation, if the history reports it.
  std::optional<std::int64_t> version = {};
  std::vector<Operation> steps = {};  // Transaction: their kind, key and value
  Moments moments = Moments::Lines;
  // Write: it takes effect only if the key has this version, which is the number of writes to it.
  std::optional<std::int64_t> if_version = {};
  bool is_outcome_known = true;  // false = it returned without saying whether its condition held

  friend bool operator==(const Operation&, const Operation&) = default;
};

struct History {
  std::vector<Operation> operations = {};        // sorted by invocation
  std::optional<std::string> initial = {};       // the initial value of every key
  std::vector<std::string> ignored_fields = {};  // in the file's events, with no known meaning
  // Why the file allows no verdict: a line that may be an event could not be read, or
  // the events contradict each other. Empty = no reason.
  std::string doubt = {};
  std::vector<std::string> notes = {};  // what the verdict does not cover, such as skipped lines
  // The operations in the order of their :time fields, if that is not the order of the file.
  std::vector<Operation> by_time = {};

  friend bool operator==(const History&, const History&) = default;
};

// Accepts the formats of EventReader. Errors: "file:line: ...", for the first event that cannot be checked.
Result<History> read_history(std::string_view file, std::string_view bytes);

// Whether any operation completed. Otherwise every order fits, and a verdict would say nothing about the store.
bool has_response(const History& history);

// Formats a value as 4, nil, [1 2] or a quoted string. Of a long value, only the end is shown.
std::string value_text(const std::optional<std::string>& value);
// "reads 4"
std::string what_text(const Operation& operation);
// Returns "process 3 reads 4 (lines 12 to 15)", or for a simulated run "c101 reads 4 (steps 812 to 840)".
std::string to_text(const Operation& operation);

}  // namespace orrery::linearizability
