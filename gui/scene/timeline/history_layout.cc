#include "gui/scene/timeline/history_layout.h"

#include <algorithm>
#include <utility>

namespace orrery::scene {
namespace {

template <class Value>
void sort_once(std::vector<Value>& values) {
  std::ranges::sort(values);
  const auto same = std::ranges::unique(values);
  values.erase(same.begin(), same.end());
}

template <class Value>
std::size_t place_of(const std::vector<Value>& sorted, const Value& value) {
  return static_cast<std::size_t>(std::ranges::lower_bound(sorted, value) - sorted.begin());
}

}  // namespace

HistoryLayout plan_history(const linearizability::History& history,
                           linearizability::HistoryVerdict verdict) {
  HistoryLayout out;
  for (const linearizability::KeyVerdict& key : verdict.keys) {
    out.order_violations.insert(out.order_violations.end(), key.order_violations.begin(),
                                key.order_violations.end());
  }
  const auto call_of = [](const linearizability::OrderViolation& one) {
    return one.operation.invoked;
  };
  std::ranges::sort(out.order_violations, {}, call_of);
  for (const linearizability::Operation& one : history.operations) {
    out.clients.push_back(one.process);
    out.lines.push_back(one.invoked);
    if (one.returned != 0) out.lines.push_back(one.returned);
  }
  sort_once(out.clients);
  sort_once(out.lines);
  for (const linearizability::Operation& one : history.operations) {
    // A line has one call.
    const auto order_violation =
        std::ranges::lower_bound(out.order_violations, one.invoked, {}, call_of);
    const bool fits =
        order_violation == out.order_violations.end() || call_of(*order_violation) != one.invoked;
    out.operations.push_back(
        {.operation = one,
         .lane = place_of(out.clients, one.process),
         .from = place_of(out.lines, one.invoked),
         .to = one.returned == 0 ? out.lines.size() : place_of(out.lines, one.returned),
         .order_violation =
             fits ? -1 : static_cast<int>(order_violation - out.order_violations.begin())});
  }
  out.verdict = std::move(verdict);
  return out;
}

bool looks_like_history(std::string_view bytes) {
  if (bytes.contains('\0')) return false;
  const auto has = [&](std::string_view word) { return bytes.contains(word); };
  if (has("\"Call\"") && has("\"Return\"")) return true;  // porcupine's
  if (!has(":invoke") && !has("\"invoke\"")) return false;
  return has("jepsen") || has(":process") || has("\"process\"") || has(":f ") || has("\t:invoke\t");
}

}  // namespace orrery::scene
