#include "sim/linearizability/order_search.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>

#include "base/digest.h"

namespace orrery::linearizability {
namespace {

using Kind = Operation::Kind;

constexpr std::uint64_t kTriesBetweenLooks = 4096;

StateHash print_of(std::uint64_t what, std::uint64_t which) {
  return {.a = combine(what, which), .b = combine(~what, which)};
}

std::size_t step_count(const Operation& one) {
  return one.kind == Kind::Transaction ? one.steps.size() : 1;
}

const Operation& step_of(const Operation& one, std::size_t i) {
  return one.kind == Kind::Transaction ? one.steps[i] : one;
}
// The result would dangle.
const Operation& step_of(Operation&& one, std::size_t i) = delete;

}  // namespace

OrderSearch::OrderSearch(const std::vector<Operation>& operations, const HeldValue& initial,
                         std::size_t until, const std::vector<ResultOverride>& readings,
                         const HistoryBudget& budget)
    : operations_(operations),
      readings_(readings),
      budget_(budget),
      return_of_(operations.size()),
      done_(operations.size()),
      counts_changes_(std::ranges::any_of(
          operations, [](const Operation& one) { return one.version || one.if_version; })) {
  list_events(until);
  number_keys(initial);
  find_twins();
}

void OrderSearch::list_events(std::size_t until) {
  const auto is_in = [&](std::size_t moment) {
    return moment != 0 && (until == 0 || moment <= until);
  };
  std::vector<std::pair<std::size_t, Event>> all;
  for (std::size_t i = 0; i < operations_.size(); ++i) {
    const Operation& one = operations_[i];
    if (!is_in(one.invoked)) continue;
    const bool has_returned = is_in(one.returned);
    // A read that has not returned within this prefix constrains nothing.
    if (one.kind == Kind::Read && !has_returned) continue;
    all.emplace_back(one.invoked, Event{.operation = i});
    if (has_returned) all.emplace_back(one.returned, Event{.operation = i, .is_return = true});
  }
  std::ranges::stable_sort(all, {}, [](const auto& one) { return one.first; });
  events_.reserve(all.size() + 1);
  events_.push_back({});
  for (const auto& [moment, event] : all) {
    const std::size_t at = events_.size();
    events_.push_back(event);
    events_.back().before = at - 1;
    events_[at - 1].after = at;
    if (!event.is_return) continue;
    return_of_[event.operation] = at;
    ++returns_left_;
  }
}

void OrderSearch::number_keys(const HeldValue& initial) {
  std::map<std::string_view, std::size_t> numbers;
  for (const Operation& one : operations_) {
    first_key_.push_back(keys_.size());
    for (std::size_t i = 0; i < step_count(one); ++i) {
      keys_.push_back(numbers.emplace(step_of(one, i).key, numbers.size()).first->second);
    }
  }
  there_.assign(numbers.size(), values_.of(initial, 0));
}

void OrderSearch::find_twins() {
  using OptionalText = std::optional<std::string_view>;
  using Question =
      std::tuple<Kind, std::string_view, OptionalText, OptionalText, std::optional<std::int64_t>>;
  std::map<Question, std::size_t> open;  // the last that asks for it
  for (std::size_t i = 0; i < operations_.size(); ++i) {
    twin_of_.push_back(i);
    const Operation& one = operations_[i];
    if (return_of_[i] != 0 || one.kind == Kind::Transaction) continue;
    const auto [at, is_first] =
        open.emplace(Question(one.kind, one.key, one.value, one.expected, one.if_version), i);
    if (!is_first) twin_of_[i] = std::exchange(at->second, i);
  }
}

bool OrderSearch::waits_for_twin(std::size_t operation) const {
  const std::size_t twin = twin_of_[operation];
  return twin != operation && !done_[twin];
}

bool OrderSearch::is_known(std::size_t operation) const {
  return return_of_[operation] != 0 && operations_[operation].is_outcome_known &&
         (readings_.empty() || readings_[operation].is_answer_known);
}

bool OrderSearch::is_read_only(std::size_t operation) const {
  const Operation& one = operations_[operation];
  if (one.kind == Kind::Swap || one.if_version) return !one.swapped && is_known(operation);
  const auto is_read = [](const Operation& step) { return step.kind == Kind::Read; };
  return one.kind == Kind::Transaction ? std::ranges::all_of(one.steps, is_read) : is_read(one);
}

bool OrderSearch::is_ruled_out(std::size_t operation, std::size_t value) const {
  if (readings_.empty() || return_of_[operation] == 0) return false;
  return std::ranges::any_of(readings_[operation].ruled_out,
                             [&](const HeldValue& one) { return values_.is(value, one); });
}

// Returns the value after the operation, or nothing if its response is impossible in this state.
std::optional<std::size_t> OrderSearch::effect(const Operation& step, std::size_t value,
                                               bool is_known) {
  const std::int64_t next = counts_changes_ ? values_.version_of(value) + 1 : 0;
  std::size_t out = value;
  switch (step.kind) {
    // requires: what is appended is there; the values keep no text of their own
    case Kind::Append: out = values_.with(value, *step.value, next); break;
    case Kind::Write:
    case Kind::Swap: {
      const bool fits = step.kind == Kind::Swap
                            ? values_.is(value, step.expected)
                            : !step.if_version || *step.if_version == values_.version_of(value);
      const bool is_conditional = step.kind == Kind::Swap || step.if_version;
      if (is_conditional && is_known && fits != step.swapped) return std::nullopt;
      if (fits) out = values_.of(step.value, next);
      break;
    }
    case Kind::Read:
      if (is_known && !values_.is(value, step.value)) return std::nullopt;
      break;
    case Kind::Transaction: break;  // has steps of its own
  }
  const bool is_counted = is_known && step.version;
  return is_counted && values_.version_of(out) != *step.version ? std::nullopt : std::optional(out);
}

// Applies the operation. Returns false, and changes nothing, if its response is impossible in the current state.
bool OrderSearch::try_apply(std::size_t operation) {
  const Operation& one = operations_[operation];
  const std::size_t changes = changes_.size();
  for (std::size_t i = 0; i < step_count(one); ++i) {
    const std::size_t key = keys_[first_key_[operation] + i];
    const auto after = is_ruled_out(operation, there_[key])
                           ? std::nullopt
                           : effect(step_of(one, i), there_[key], is_known(operation));
    if (!after) {
      take_back(changes);
      return false;
    }
    if (*after != there_[key]) set(key, *after);
  }
  return true;
}

void OrderSearch::set(std::size_t key, std::size_t value) {
  changes_.push_back({.key = key, .value = there_[key]});
  now_.flip(print_of(key + 1, there_[key]));
  now_.flip(print_of(key + 1, value));
  there_[key] = value;
}

void OrderSearch::take_back(std::size_t changes) {
  for (; changes_.size() > changes; changes_.pop_back()) {
    const Change& last = changes_.back();
    now_.flip(print_of(last.key + 1, there_[last.key]));
    now_.flip(print_of(last.key + 1, last.value));
    there_[last.key] = last.value;
  }
}

void OrderSearch::flip(std::size_t operation) {
  done_[operation] = !done_[operation];
  now_.flip(print_of(0, operation));
}

void OrderSearch::unlink(std::size_t event) {
  const Event& one = events_[event];
  events_[one.before].after = one.after;
  if (one.after != 0) events_[one.after].before = one.before;
}

void OrderSearch::relink(std::size_t event) {
  const Event& one = events_[event];
  events_[one.before].after = event;
  if (one.after != 0) events_[one.after].before = event;
}

void OrderSearch::choose(std::size_t event, std::size_t changes, bool is_free) {
  const std::size_t answer = return_of_[events_[event].operation];
  choices_.push_back({.event = event, .changes = changes, .is_free = is_free});
  if (answer != 0) {
    unlink(answer);
    --returns_left_;
  }
  unlink(event);
  ordered_ = std::max(ordered_, choices_.size());
}

// Backtracks to the last free choice. Returns the next candidate there, or nothing if no choice is left.
std::optional<std::size_t> OrderSearch::undo() {
  while (!choices_.empty()) {
    const Choice last = choices_.back();
    choices_.pop_back();
    const std::size_t operation = events_[last.event].operation;
    relink(last.event);
    if (return_of_[operation] != 0) {
      relink(return_of_[operation]);
      ++returns_left_;
    }
    flip(operation);
    take_back(last.changes);
    if (last.is_free) return events_[last.event].after;
  }
  return std::nullopt;
}

// Linearizes every pending read-only operation that matches the current state. Doing so early never rules out an order.
void OrderSearch::linearize_reads() {
  for (std::size_t at = events_.front().after; at != 0 && !events_[at].is_return;
       at = events_[at].after) {
    const std::size_t operation = events_[at].operation;
    if (!is_read_only(operation) || !try_apply(operation)) continue;
    flip(operation);
    choose(at, changes_.size(), false);
  }
}

// Linearizes this operation next. Returns false if it cannot be next, or if the resulting state was already explored.
bool OrderSearch::try_next(std::size_t event) {
  const std::size_t operation = events_[event].operation;
  const std::size_t changes = changes_.size();
  if (is_read_only(operation) || waits_for_twin(operation) || !try_apply(operation)) return false;
  flip(operation);
  if (tried_.insert(now_)) {
    choose(event, changes, true);
    return true;
  }
  flip(operation);
  take_back(changes);
  return false;
}

bool OrderSearch::has_budget() {
  const std::size_t bytes = tried_.bytes() + values_.bytes() + events_.size() * sizeof(Event) +
                            operations_.size() * (sizeof(Operation) + 3 * sizeof(std::size_t)) +
                            (choices_.size() + changes_.size()) * sizeof(Choice);
  if (bytes > budget_.bytes) {
    shortage_ = ExhaustedLimit::Memory;
  } else if (budget_.go_on && !budget_.go_on()) {
    shortage_ = ExhaustedLimit::Time;
  } else if (budget_.tries != 0 && tries_ > budget_.tries) {
    shortage_ = ExhaustedLimit::Tries;
  }
  return shortage_ == ExhaustedLimit::None;
}

Order OrderSearch::find() {
  if (!has_budget()) return Order::NotKnown;
  linearize_reads();
  for (std::size_t at = events_.front().after; returns_left_ > 0;) {
    if (++tries_ % kTriesBetweenLooks == 0 && !has_budget()) return Order::NotKnown;
    if (at == 0 || events_[at].is_return) {
      const auto next = undo();
      if (!next) return Order::None;
      at = *next;
    } else if (try_next(at)) {
      linearize_reads();
      at = events_.front().after;
    } else {
      at = events_[at].after;
    }
  }
  return Order::Exists;
}

std::optional<HeldValue> OrderSearch::met(std::size_t operation) const {
  const auto is_it = [&](const Choice& one) { return events_[one.event].operation == operation; };
  const auto found = std::ranges::find_if(choices_, is_it);
  if (found == choices_.end() || operations_[operation].kind == Kind::Transaction) {
    return std::nullopt;
  }
  const std::size_t key = keys_[first_key_[operation]];
  for (std::size_t i = found->changes; i < changes_.size(); ++i) {
    if (changes_[i].key == key) return values_.text_of(changes_[i].value);
  }
  return values_.text_of(there_[key]);
}

}  // namespace orrery::linearizability
