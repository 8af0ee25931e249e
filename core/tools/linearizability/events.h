// Reads a history file as a sequence of invocation and completion events. It accepts Jepsen's log ("INFO jepsen.util
// - 3 :invoke :read nil"), history.txt, history.edn and the same maps in JSON, and skips anything else in the file. A
// Porcupine operation, which has a call time and a return time, becomes two events in time order.
//   from: jepsen.print/op->str; knossos.cli/read-history; porcupine's Operation
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "tools/linearizability/edn.h"

namespace orrery::checks {

struct ClientEvent {
  enum class Type : std::uint8_t { Invoke, Ok, Fail, Info };
  Type type = Type::Invoke;
  std::int64_t process = 0;
  std::string what = {};  // "read", "write", "txn": the function's name, in small letters
  std::optional<std::string> key = {};  // where the event names it beside the value
  Edn value = {};
  std::size_t line = 0;      // of the file, from 1; 0 = its place is its time
  bool saw_another = false;  // a swap that failed since another value was there
};

class EventReader {
 public:
  explicit EventReader(std::string_view bytes) : reader_(bytes) {}

  // Nothing = the file is over. Errors: "column N: ..." of line().
  Result<std::optional<ClientEvent>> next();
  std::size_t line() { return odd_line_ == 0 ? reader_.line() : odd_line_; }

 private:
  Result<std::optional<ClientEvent>> read_next();
  Result<void> take_timed(Edn one);

  EdnReader reader_;
  std::size_t odd_line_ = 0;        // on which what can be read, but means nothing, begins
  char list_end_ = '\0';            // of the list that holds the events; '\0' = they stand alone
  std::vector<ClientEvent> timed_;  // the next one last
};

}  // namespace orrery::checks
