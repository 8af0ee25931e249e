// Checks whether a client history is linearizable: whether some order of the operations respects real time and
// explains every response. Keys are checked independently, except those joined by a transaction, and each gets a
// small budget first because one violation suffices. The search tries every permitted order and memoizes the states
// that it has visited. For a failing history it finds the shortest non-linearizable prefix, and the responses that
// would have been valid at its end.
//   note: this checker knows only values, so it also checks students' programs and other databases. etcd's robustness
//            reports have revisions that span all keys, and need the search in real_etcd/robustness/linearization.h.
//   from: Wing and Gong (1993); Lowe, Testing for linearizability (2017); Horn and Kroening (2015): by key; Porcupine
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/linearizability/history.h"

namespace orrery::linearizability {

// The limits of the search. go_on is called every few thousand attempts, so the caller can enforce a time limit
// there.
struct HistoryBudget {
  std::size_t bytes = std::size_t{1} << 30;  // the memory limit for visited states
  std::function<bool()> go_on = {};          // returns false to cancel the search
  std::uint64_t tries = 0;                   // the limit for one search; 0 = unlimited
};

enum class Order : std::uint8_t { Exists, None, NotKnown };

// The limit that ended a search before it reached a verdict.
enum class ExhaustedLimit : std::uint8_t { None, Tries, Time, Memory };

// A response that no linearization can explain.
struct OrderViolation {
  Operation operation = {};
  // The values that the operation could legally have seen; at least one if they were determined.
  std::vector<std::optional<std::string>> possible = {};
  bool has_more = false;     // there may be others
  bool never_there = false;  // no client ever wrote the value returned

  friend bool operator==(const OrderViolation&, const OrderViolation&) = default;
};

struct KeyVerdict {
  std::string key = {};  // the smallest key, if transactions join several
  Order order = Order::Exists;
  std::size_t operations = 0;
  std::size_t ordered = 0;  // the most operations that could be ordered
  ExhaustedLimit shortage = ExhaustedLimit::None;
  // At most a few violations, each independent of the earlier ones.
  std::vector<OrderViolation> order_violations = {};

  friend bool operator==(const KeyVerdict&, const KeyVerdict&) = default;
};

struct HistoryVerdict {
  // None as soon as one key is not linearizable; other keys may be undecided
  Order order = Order::Exists;
  std::vector<KeyVerdict> keys = {};
  std::string doubt = {};  // why the file allows no verdict, if that is why the order is NotKnown

  friend bool operator==(const HistoryVerdict&, const HistoryVerdict&) = default;
};

HistoryVerdict check_history(const History& history, const HistoryBudget& budget = {});

// Returns a sentence such as "linearizable: a valid order exists for 85 operations".
std::string to_text(const HistoryVerdict& verdict);
// Returns a clause such as "the value could only have been 1 or 2".
std::string reason_text(const OrderViolation& order_violation);
// Returns "process 3 reads 4 (lines 12 to 15): " and the reason.
std::string to_text(const OrderViolation& order_violation);

}  // namespace orrery::linearizability
