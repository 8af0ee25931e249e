// OrderSearch is the backtracking search for a linearization of the operations on one key, or on keys joined by
// transactions. Invocations and returns form a list in time order. Any operation invoked before the first return may
// come next: it is removed and applied, and the scan restarts. Reaching the return of an operation that is still in
// the list means backtracking. A read-only operation is applied as soon as it fits, since delaying it cannot help.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "sim/linearizability/checker.h"
#include "sim/linearizability/values.h"
#include "sim/linearizability/visited_states.h"

namespace orrery::linearizability {

// Overrides the recorded result of one operation.
struct ResultOverride {
  bool is_answer_known = true;            // if false, it may have returned anything ...
  std::vector<HeldValue> ruled_out = {};  // ... except that it saw one of these values
};

class OrderSearch {
 public:
  // Operations that return after `until` count as pending; 0 = no limit. `readings` is by operation, or empty.
  OrderSearch(const std::vector<Operation>& operations, const HeldValue& initial, std::size_t until,
              const std::vector<ResultOverride>& readings, const HistoryBudget& budget);

  Order find();
  // The most operations that were put in order.
  std::size_t ordered() const { return ordered_; }
  // After Order::NotKnown, returns the limit that was reached.
  ExhaustedLimit shortage() const { return shortage_; }
  // After Order::Exists, returns the value that the operation saw in that order, or nothing if it is not part of it.
  std::optional<HeldValue> met(std::size_t operation) const;

 private:
  struct Event {
    std::size_t operation = 0;
    bool is_return = false;
    std::size_t before = 0;  // the neighbors' indexes in events_; 0 = the head
    std::size_t after = 0;   // 0 = the end
  };

  struct Choice {
    std::size_t event = 0;
    std::size_t changes = 0;  // the number of changes made before it
    bool is_free = true;      // backtracking may try another operation instead
  };

  struct Change {
    std::size_t key = 0;
    std::size_t value = 0;  // the key's previous value
  };

  void list_events(std::size_t until);
  void number_keys(const HeldValue& initial);
  void find_twins();
  bool waits_for_twin(std::size_t operation) const;
  bool is_known(std::size_t operation) const;
  bool is_read_only(std::size_t operation) const;
  bool is_ruled_out(std::size_t operation, std::size_t value) const;
  bool has_budget();
  std::optional<std::size_t> effect(const Operation& step, std::size_t value, bool is_known);
  bool try_apply(std::size_t operation);
  void linearize_reads();
  void set(std::size_t key, std::size_t value);
  void take_back(std::size_t changes);
  void choose(std::size_t event, std::size_t changes, bool is_free);
  bool try_next(std::size_t event);
  std::optional<std::size_t> undo();
  void unlink(std::size_t event);
  void relink(std::size_t event);
  void flip(std::size_t operation);

  const std::vector<Operation>& operations_;
  const std::vector<ResultOverride>& readings_;
  const HistoryBudget& budget_;
  std::vector<Event> events_;           // [0] is the head
  std::vector<std::size_t> return_of_;  // by operation, its return in events_; 0 = pending
  // For each operation, the previous identical one with an unknown outcome, or itself if there is none. Such twins
  // are interchangeable, so only the first is tried.
  std::vector<std::size_t> twin_of_;
  std::vector<bool> done_;
  bool counts_changes_;                 // whether the history reports key versions
  std::vector<std::size_t> keys_;       // the keys of all operations' steps, concatenated
  std::vector<std::size_t> first_key_;  // by operation, its first index in keys_
  std::vector<std::size_t> there_;      // by key, its current value (HistoryValues)
  std::vector<Change> changes_;
  std::vector<Choice> choices_;
  HistoryValues values_;
  VisitedStates tried_;
  StateHash now_;  // the fingerprint of the ordered operations and current values
  std::uint64_t tries_ = 0;
  ExhaustedLimit shortage_ = ExhaustedLimit::None;
  std::size_t ordered_ = 0;
  std::size_t returns_left_ = 0;
};

}  // namespace orrery::linearizability
