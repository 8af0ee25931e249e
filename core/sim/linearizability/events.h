// Reads a history file as a sequence of invocation and completion events. It accepts Jepsen's log ("INFO jepsen.util
// - 3 :invoke :read nil"), history.txt, history.edn and the same maps in JSON. It counts the other lines, and reports
// those that resemble events. A Porcupine operation, which has a call time and a return time, becomes two events in
// time order.
//   from: jepsen.print/op->str; knossos.cli/read-history; porcupine's Operation
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"
#include "sim/linearizability/edn.h"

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
  // Its :time, as a whole part and billionths. Nothing if that is missing or not a number.
  std::optional<std::pair<std::int64_t, std::int64_t>> time = {};

  // Whether it has these fields. A nil value is one that is there.
  bool has_value = true;
  bool has_process = true;

  bool is_read() const { return what == "read" || what == "get" || what == "r"; }
};

// In lower case and with hyphens for underscores, so that EDN and JSON names compare equal.
std::string normalized_name(std::string_view word);

struct TimedEvent {
  std::int64_t time = 0;
  ClientEvent event = {};
};

// The lines of a file that are not events.
struct SkippedLines {
  std::size_t count = 0;
  std::size_t first = 0;  // its number
  std::string doubt;      // names the first one that resembles an event; empty = none does
};

class EventReader {
 public:
  explicit EventReader(std::string_view bytes);

  // Returns nothing at the end of the file. Errors: "column N: ...", on the line that line() returns.
  Result<std::optional<ClientEvent>> next();
  std::size_t line() { return odd_line_ == 0 ? reader_.line() : odd_line_; }
  // The fields of Jepsen events that were read so far and have no known meaning.
  const std::set<std::string>& ignored_fields() const { return ignored_fields_; }
  const SkippedLines& skipped() const { return skipped_; }

 private:
  Result<std::optional<ClientEvent>> read_next();
  Result<std::optional<ClientEvent>> read_form(std::size_t line);
  Result<std::optional<ClientEvent>> read_line(std::size_t line);
  bool begins_form();
  void skip(std::size_t line, std::string_view line_text, bool resembles_event);
  void sort_timed();
  bool take_list_bracket();
  void note_ignored_fields(const Edn& map);

  EdnReader reader_;
  std::size_t odd_line_ = 0;    // where a well-formed but invalid event begins
  char list_end_ = '\0';        // closes the list of events; '\0' if they are not in a list
  bool is_log_ = false;         // some events are lines such as "3 :invoke :read nil"
  bool is_in_message_ = false;  // the last line was another message of the log
  bool has_untimed_ = false;    // an event was read that is not Porcupine's
  bool has_ended_ = false;
  std::vector<TimedEvent>
      timed_;  // Porcupine's events; in reverse time order once the file has ended
  SkippedLines skipped_;
  std::set<std::string> ignored_fields_;
};

}  // namespace orrery::linearizability
