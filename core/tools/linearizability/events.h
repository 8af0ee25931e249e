// Reads a history file as a sequence of invocation and completion events. It accepts Jepsen's log ("INFO jepsen.util
// - 3 :invoke :read nil"), history.txt, history.edn and the same maps in JSON, and skips anything else in the file. A
// Porcupine operation, which has a call time and a return time, becomes two events in time order.
//   from: jepsen.print/op->str; knossos.cli/read-history; porcupine's Operation
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "tools/linearizability/edn.h"

namespace orrery::linearizability {

struct ClientEvent {
  enum class Type : std::uint8_t { Invoke, Ok, Fail, Info };
  Type type = Type::Invoke;
  std::int64_t process = 0;
  std::string what = {};                // the operation in lower case: "read", "write", "txn"
  std::optional<std::string> key = {};  // if the event has a separate key field
  Edn value = {};
  std::size_t line = 0;      // in the file, from 1; 0 for events ordered by timestamp
  bool saw_another = false;  // a conditional write that failed because its condition did not hold
  // Pairs a completion with its invocation where the operations of one process may overlap. 0 = by process.
  std::size_t operation = 0;
  // In an invocation, the version that the key must have. In a completion, its version afterward.
  std::optional<std::int64_t> version = {};
  bool is_over = false;  // Info: the outcome is unknown, but it was decided before this event

  bool is_read() const { return what == "read" || what == "get" || what == "r"; }
};

// In lower case and with hyphens for underscores, so that EDN and JSON names compare equal.
std::string normalized_name(std::string_view word);

class EventReader {
 public:
  explicit EventReader(std::string_view bytes) : reader_(bytes) {}

  // Returns nothing at the end of the file. Errors: "column N: ...", on the line that line() returns.
  Result<std::optional<ClientEvent>> next();
  std::size_t line() { return odd_line_ == 0 ? reader_.line() : odd_line_; }
  // The fields of Jepsen events that were read so far and have no known meaning.
  const std::set<std::string>& ignored_fields() const { return ignored_fields_; }

 private:
  Result<std::optional<ClientEvent>> read_next();
  Result<void> take_timed(Edn one);
  bool take_list_bracket();
  void note_ignored_fields(const Edn& map);

  EdnReader reader_;
  std::size_t odd_line_ = 0;        // where a well-formed but invalid event begins
  char list_end_ = '\0';            // closes the list of events; '\0' if they are not in a list
  std::vector<ClientEvent> timed_;  // Porcupine's events, in reverse time order
  std::set<std::string> ignored_fields_;
};

}  // namespace orrery::linearizability
