// Lays out a client history that was checked for linearizability, with one row per client and a bar from each
// operation's call to its response. Only the order of events matters, so calls and responses are evenly spaced.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/linearizability/checker.h"

namespace orrery::scene {

struct PlacedOperation {
  linearizability::Operation operation = {};
  std::size_t lane = 0;  // an index into HistoryLayout::clients
  std::size_t from = 0;  // the moment of its call, from 0
  std::size_t to = 0;    // of its response; past the end if there was none
  int order_violation =
      -1;  // an index into HistoryLayout::order_violations; -1 if it is linearizable

  friend bool operator==(const PlacedOperation&, const PlacedOperation&) = default;
};

struct HistoryLayout {
  std::vector<std::int64_t> clients = {};        // their numbers, rising
  std::vector<std::size_t> lines = {};           // the file's line for each moment
  std::vector<PlacedOperation> operations = {};  // by call
  std::vector<linearizability::OrderViolation> order_violations = {};  // by call
  linearizability::HistoryVerdict verdict = {};
};

HistoryLayout plan_history(const linearizability::History& history,
                           linearizability::HistoryVerdict verdict);

// Whether the first bytes of a file look like a client history, as opposed to a log or a script.
bool looks_like_history(std::string_view bytes);

}  // namespace orrery::scene
