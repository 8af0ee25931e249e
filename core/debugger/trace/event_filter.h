// EventFilter selects events by a line such as `request and key /jobs/*`. Terms are joined by `and`, which may be left
// out, and by `or`, which binds less tightly. `not` negates the next term. The terms are:
//   request, message, disk, timer, fault, step   the kind of event
//   error, waiting                               a request with that outcome
//   n1, c1, member n1, client c1                 an event at, from or to that member or client
//   r12, user NAME, key PATTERN, entry N         an event of such a request; * in PATTERN matches any text
//   any other word, or "quoted text"             the event's text contains it, ignoring case
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "trace/event_index.h"

namespace orrery::trace {

class EventFilter {
 public:
  // An empty line matches every event. Errors: Syntax, which says what is missing.
  static Result<EventFilter> parse(std::string_view line);

  // Returns the places in index.events() of the matches up to `position`, ascending. Outcomes are those at `position`.
  // The search starts at the place `first`.
  std::vector<std::size_t> matches(const EventIndex& index, std::size_t position,
                                   std::size_t first = 0) const;
  // Whether it tests only the kinds of events, so that later steps do not change what matches.
  bool is_by_kind() const;

  struct Term {
    enum class Type : std::uint8_t {
      Kind,
      Failed,
      Waiting,
      Party,
      Request,
      User,
      Key,
      Entry,
      Text
    };
    Type type = Type::Text;
    bool is_negated = false;
    std::uint64_t number = 0;  // Kind, Request, Entry
    server::Address party = {};
    std::string text = {};
  };

 private:
  std::vector<std::vector<Term>> alternatives_;
};

}  // namespace orrery::trace
