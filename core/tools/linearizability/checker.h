// Judge: is there an order of all operations that fits what clients were told, and each operation's time?
//   used by: cli (check-history), gui/qt/reports    uses: history.h
//   ideas:   each key by itself, since a history is linearizable if it is so for each key; a little of each first, as
//            one broken key is enough. Keys that a transaction joins are judged as one. For one key operations
//            are tried in every order that time allows; what was tried once, the same operations done and the same
//            value there, is not tried again. Of a broken history the shortest beginning that no order fits is looked
//            for: its last answer is what can't be, and which answers could have been is found by asking again.
//   from: Wing and Gong (1993); Lowe, Testing for linearizability (2017); Horn and Kroening (2015): by key; Porcupine
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/linearizability/history.h"

namespace orrery::checks {

// What the search may use up. Whoever has a clock looks at it in go_on, which is asked every few thousand tries.
struct HistoryBudget {
  std::size_t bytes = std::size_t{1} << 30;  // of remembered tries
  bool (*go_on)(void* whose) = nullptr;      // false = it ends here
  void* whose = nullptr;
  std::uint64_t tries = 0;  // of one search; 0 = as many as it takes
};

enum class Order : std::uint8_t { Exists, None, NotKnown };

// Of what there was too little to know.
enum class Shortage : std::uint8_t { None, Tries, Time, Memory };

// An answer that fits no order.
struct OrderViolation {
  Operation operation = {};
  // What could have been there instead; at least one when that was found out.
  std::vector<std::optional<std::string>> possible = {};
  bool has_more = false;     // there may be others
  bool never_there = false;  // nobody had asked for the value that it tells of

  friend bool operator==(const OrderViolation&, const OrderViolation&) = default;
};

struct KeyVerdict {
  std::string key = {};  // the first of those that transactions join
  Order order = Order::Exists;
  std::size_t operations = 0;
  std::size_t ordered = 0;  // the most for which an order was found
  Shortage shortage = Shortage::None;
  // Each fits no order even without the ones before it; at most a few.
  std::vector<OrderViolation> misfits = {};
  bool begins_with_zero = false;  // there is an order if 0 was there before anybody wrote

  friend bool operator==(const KeyVerdict&, const KeyVerdict&) = default;
};

struct HistoryVerdict {
  Order order = Order::Exists;  // None as soon as one key has none: others may not be known then
  std::vector<KeyVerdict> keys = {};

  friend bool operator==(const HistoryVerdict&, const HistoryVerdict&) = default;
};

HistoryVerdict judge(const History& history, const HistoryBudget& budget = {});

// "not linearizable: 85 operations have no order that fits every answer"
std::string to_text(const HistoryVerdict& verdict);
// "only 1 or 2 could have been there"
std::string reason_text(const OrderViolation& order_violation);
// "process 3 reads 4 (lines 12 to 15): only 1 or 2 could have been there"
std::string to_text(const OrderViolation& order_violation);

}  // namespace orrery::checks
