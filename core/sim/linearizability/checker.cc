#include "sim/linearizability/checker.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "sim/linearizability/order_search.h"

namespace orrery::linearizability {
namespace {

constexpr std::size_t kMaxViolations = 5;
// The budget for each search that explains a violation. The verdict itself gets the whole budget.
constexpr std::uint64_t kTriesToExplain = 100'000;
constexpr std::size_t kMaxPossible = 5;
// The limit for each key's first search. Keys that are still undecided are retried with a multiple of it.
constexpr std::uint64_t kFirstTries = 1'000'000;
constexpr std::uint64_t kMoreTries = 16;

class KeyChecker {
 public:
  KeyChecker(std::vector<Operation> operations, HeldValue initial, const HistoryBudget& budget)
      : operations_(std::move(operations)),
        initial_(std::move(initial)),
        budget_(budget),
        brief_(budget),
        readings_(operations_.size()) {
    brief_.tries = kTriesToExplain;
  }

  KeyVerdict check(std::uint64_t tries) {
    KeyVerdict out{.operations = operations_.size()};
    search_all(out, tries);
    // Drops one violating operation after another until the rest is linearizable.
    for (Order rest = out.order;
         rest == Order::None && out.order_violations.size() < kMaxViolations; rest = search(0)) {
      const auto last = find_order_violation();
      if (!last) break;
      out.order_violations.push_back(explain(*last));
      readings_[*last] = {.is_answer_known = false};
    }
    return out;
  }

 private:
  // Frees the search's memory before the explanations are computed.
  void search_all(KeyVerdict& out, std::uint64_t tries) const {
    HistoryBudget budget = budget_;
    if (budget.tries == 0 || tries < budget.tries) budget.tries = tries;
    OrderSearch whole(operations_, initial_, 0, readings_, budget);
    out.order = whole.find();
    out.ordered = whole.ordered();
    out.shortage = whole.shortage();
  }

  Order search(std::size_t until) const {
    return OrderSearch(operations_, initial_, until, readings_, brief_).find();
  }

  // Finds the operation whose return ends the shortest non-linearizable prefix. Longer prefixes fail too, so
  // bisection works. Returns nothing if the budget runs out.
  std::optional<std::size_t> find_order_violation() {
    std::vector<std::pair<std::size_t, std::size_t>> returns;
    for (std::size_t i = 0; i < operations_.size(); ++i) {
      if (operations_[i].returned != 0) returns.emplace_back(operations_[i].returned, i);
    }
    std::ranges::sort(returns);
    std::size_t fits = 0;  // so many returns can be ordered
    std::size_t fails = returns.size();
    while (fits + 1 < fails) {
      const std::size_t middle = fits + (fails - fits) / 2;
      const Order found = search(returns[middle - 1].first);
      if (found == Order::NotKnown) return std::nullopt;
      (found == Order::Exists ? fits : fails) = middle;
    }
    return returns[fails - 1].second;
  }

  OrderViolation explain(std::size_t at) {
    OrderViolation out{.operation = operations_[at]};
    std::vector<ResultOverride> readings = readings_;
    readings[at].is_answer_known = false;
    while (out.possible.size() < kMaxPossible) {
      readings[at].ruled_out = out.possible;
      OrderSearch search(operations_, initial_, out.operation.returned, readings, brief_);
      const Order found = search.find();
      out.has_more = found != Order::None;
      if (found != Order::Exists) break;
      const auto met = search.met(at);
      if (!met) break;
      out.possible.push_back(*met);
    }
    std::ranges::sort(out.possible);
    out.never_there =
        out.operation.kind == Operation::Kind::Read && !was_value_proposed(out.operation);
    return out;
  }

  bool was_value_proposed(const Operation& read) const {
    if (read.value == initial_) return true;
    return std::ranges::any_of(operations_, [&](const Operation& one) {
      if (one.invoked > read.returned || one.kind == Operation::Kind::Read) return false;
      if (one.if_version && !one.swapped) return false;
      // For an append, it is enough that the text ends with the value.
      if (one.kind == Operation::Kind::Append)
        return read.value && read.value->ends_with(one.value.value_or(""));
      return one.value == read.value;
    });
  }

  std::vector<Operation> operations_;
  HeldValue initial_;
  const HistoryBudget& budget_;
  HistoryBudget brief_;
  std::vector<ResultOverride> readings_;
};

// Keys that no transaction joins are judged apart.
class Keys {
 public:
  // The first key of all that are joined with this one.
  const std::string& first_of(const std::string& key) {
    std::string* at = &joined_.emplace(key, key).first->second;
    while (joined_[*at] != *at) {
      *at = joined_[*at];
      at = &joined_[*at];
    }
    return *at;
  }

  void join(const Operation& transaction) {
    for (const Operation& step : transaction.steps) {
      const std::string& one = first_of(transaction.steps.front().key);
      const std::string& other = first_of(step.key);
      if (one < other) {
        joined_[other] = one;
      } else {
        joined_[one] = other;
      }
    }
  }

 private:
  std::map<std::string, std::string> joined_;
};

std::map<std::string, std::vector<Operation>> by_key(const std::vector<Operation>& operations) {
  Keys keys;
  for (const Operation& one : operations) keys.join(one);
  std::map<std::string, std::vector<Operation>> out;
  for (const Operation& one : operations) {
    out[keys.first_of(one.steps.empty() ? one.key : one.steps.front().key)].push_back(one);
  }
  return out;
}

HistoryVerdict check_operations(const std::vector<Operation>& all, const HeldValue& initial,
                                const HistoryBudget& budget) {
  HistoryVerdict out;
  std::vector<KeyChecker> judges;
  for (auto& [key, operations] : by_key(all)) {
    judges.emplace_back(std::move(operations), initial, budget);
    out.keys.push_back({.key = key, .order = Order::NotKnown, .shortage = ExhaustedLimit::Tries});
  }
  const auto is_broken = [](const KeyVerdict& one) { return one.order == Order::None; };
  const auto wants_more = [](const KeyVerdict& one) {
    return one.shortage == ExhaustedLimit::Tries;
  };
  for (std::uint64_t tries = kFirstTries; std::ranges::any_of(out.keys, wants_more);
       tries *= kMoreTries) {
    for (std::size_t i = 0; i < judges.size(); ++i) {
      if (!wants_more(out.keys[i])) continue;
      KeyVerdict verdict = judges[i].check(tries);
      verdict.key = std::move(out.keys[i].key);
      out.keys[i] = std::move(verdict);
    }
    const bool is_last = budget.tries != 0 && tries >= budget.tries;
    if (is_last || std::ranges::any_of(out.keys, is_broken)) break;
  }
  for (const KeyVerdict& one : out.keys) {
    if (is_broken(one) || out.order == Order::Exists) out.order = one.order;
  }
  return out;
}

}  // namespace

HistoryVerdict check_history(const History& history, const HistoryBudget& budget) {
  HistoryVerdict out = check_operations(history.operations, history.initial, budget);
  // A line that could not be read may also be the write that would explain a violation.
  if (out.order != Order::NotKnown) out.doubt = history.doubt;
  if (!history.by_time.empty() && out.order != Order::NotKnown && out.doubt.empty()) {
    const Order by_time = check_operations(history.by_time, history.initial, budget).order;
    const bool is_linearizable = out.order == Order::Exists;
    if (is_linearizable ? by_time != Order::Exists : by_time == Order::Exists) {
      out.doubt = text(
          "the events are not in the order of their :time fields, and a valid order was found "
          "only for {}",
          is_linearizable ? "the order of the file" : "the order of the times");
    }
  }
  if (!out.doubt.empty()) out.order = Order::NotKnown;
  return out;
}

std::string to_text(const HistoryVerdict& verdict) {
  if (!verdict.doubt.empty()) return "not decided: " + verdict.doubt;
  std::size_t operations = 0;
  std::size_t sound = 0;
  for (const KeyVerdict& one : verdict.keys) {
    operations += one.operations;
    if (one.order == Order::Exists) ++sound;
  }
  const std::size_t keys = verdict.keys.size();
  const std::string all = count_text(operations, "operation");
  const std::string of_keys = keys < 2 ? "" : text(" on {} keys", keys);
  switch (verdict.order) {
    case Order::Exists: return text("linearizable: a valid order exists for {}{}", all, of_keys);
    case Order::None:
      return text("not linearizable: {}{} {} no order that is consistent with every response", all,
                  of_keys, plural(operations, "has", "have"));
    case Order::NotKnown: break;
  }
  return text("not decided: the search limit was reached; a valid order was found for {} of {}",
              sound, count_text(keys, "key"));
}

std::string reason_text(const OrderViolation& order_violation) {
  const std::string out =
      order_violation.never_there ? "no operation had written that value; " : "";
  if (order_violation.possible.empty())
    return out + "no order of the earlier operations produces this result";
  std::string values;
  for (std::size_t i = 0; i < order_violation.possible.size(); ++i) {
    if (i > 0) values += i + 1 == order_violation.possible.size() ? " or " : ", ";
    values += value_text(order_violation.possible[i]);
  }
  if (order_violation.has_more)
    return out + text("the value could have been {}, and possibly others", values);
  return out + text("the value could only have been {}", values);
}

std::string to_text(const OrderViolation& order_violation) {
  return text("{}: {}", to_text(order_violation.operation), reason_text(order_violation));
}

}  // namespace orrery::linearizability
