#include "sim/linearizability/history.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "sim/linearizability/events.h"
#include "sim/linearizability/value_types.h"

namespace orrery::linearizability {
namespace {

using Kind = Operation::Kind;

constexpr const char* kHeld = "held";

// Encodes an item so that appending to a list works like appending to a text.
std::string item_text(const Edn& item) {
  return to_text(item) + kItem;
}

// Returns the empty initial value for this kind of history.
std::optional<std::string> initial_of(const ValueTypes& shape) {
  if (shape.appends_to_lists) return std::string(1, kItem);
  return shape.begins_with_texts ? std::optional<std::string>("") : std::nullopt;
}

// What an invocation has in common with its completion.
using Pairing = std::pair<std::int64_t, std::size_t>;

Pairing pairing_of(const ClientEvent& event) {
  return {event.process, event.operation};
}

class Reader {
 public:
  explicit Reader(const ValueTypes& shape) : shape_(shape) {}

  Result<void> take(const ClientEvent& event, std::size_t moment) {
    if (const auto named = check_alike(has_processes_, event.has_process, "process", event); !named)
      return named;
    if (event.type == ClientEvent::Type::Invoke) return begin(event, moment);
    const auto open = open_.find(pairing_of(event));
    if (open == open_.end()) {
      // An :info event without an invocation comes from the fault injector (Jepsen's nemesis).
      if (event.type == ClientEvent::Type::Info) {
        ++unpaired_;
        return {};
      }
      return fail(Errc::Corrupt,
                  text("the history has a response for process {} without an earlier invocation",
                       event.process));
    }
    const std::size_t at = open->second;
    open_.erase(open);
    if (doubt_.empty() && event.operation == 0 && contradicts(all_[at], event)) {
      doubt_ = text("the response on line {} is not for the operation that process {} invoked",
                    event.line, event.process);
    }
    if (event.type == ClientEvent::Type::Ok) return answer(all_[at], event, moment);
    if (event.type == ClientEvent::Type::Fail) refuse(all_[at], event, moment);
    if (event.is_over) {
      all_[at].returned = moment;
      all_[at].is_outcome_known = false;
    }
    return {};
  }

  History finish(bool is_by_line) {
    History out{.doubt = doubt_};
    if (!open_.empty())
      out.notes.push_back(text("operations without a response: {}", open_.size()));
    if (unpaired_ > 0) {
      out.notes.push_back(text(":info events without an invocation, ignored: {}", unpaired_));
    }
    // A read without an answer says nothing.
    std::erase_if(all_, [](const Operation& one) {
      const bool changes_nothing =
          one.kind == Kind::Read || (one.kind == Kind::Transaction && one.steps.empty());
      return one.invoked == 0 || (changes_nothing && one.returned == 0);
    });
    out.operations = std::move(all_);
    for (Operation& one : out.operations)
      one.moments = is_by_line ? Moments::Lines : Moments::Events;
    out.initial = initial_of(shape_);
    return out;
  }

 private:
  // A history of one client or one key may leave that field out, but then on every event.
  static Result<void> check_alike(std::optional<bool>& earlier, bool has_field,
                                  std::string_view field, const ClientEvent& event) {
    // The fault injector's events belong to no client.
    if (event.type == ClientEvent::Type::Info) return {};
    if (!earlier) earlier = has_field;
    if (earlier == has_field) return {};
    return fail(Errc::Corrupt, text("this event has {} :{} field, unlike the earlier ones; "
                                    "expected it on all of them or on none",
                                    has_field ? "a" : "no", field));
  }

  std::optional<std::string> value_of(const Edn& value) const {
    if (value.kind == Edn::Kind::Nil) return initial_of(shape_);
    const bool is_list = value.kind == Edn::Kind::List;
    if (is_list && shape_.appends_to_lists) {
      std::string out(1, kItem);
      for (const Edn& item : value.items) out += item_text(item);
      return out;
    }
    return value.items.empty() && !is_list ? value.text : to_text(value);
  }

  // Fills in a single-key operation. Returns false if its function cannot be checked.
  bool fill(Operation& one, const std::string& what, const Edn& value) const {
    if (what == "read" || what == "get" || what == "r") {
      one.kind = Kind::Read;
    } else if (what == "write" || what == "put" || what == "w") {
      one.kind = Kind::Write;
      one.value = value_of(value);
    } else if (what == "delete") {
      one.kind = Kind::Write;
      one.value = value_of({});
    } else if (what == "append") {
      one.kind = Kind::Append;
      one.value = shape_.appends_to_lists ? item_text(value) : value_of(value).value_or("");
    } else if (what == "acquire" || what == "release") {
      one.kind = Kind::Swap;
      (what == "acquire" ? one.value : one.expected) = kHeld;
    } else {
      return false;
    }
    return true;
  }

  Result<std::vector<Operation>> steps_of(const Edn& transaction, bool is_answered) const {
    if (transaction.kind != Edn::Kind::List) {
      return fail(Errc::Corrupt, text("expected an :f field that names the operation, or a :value "
                                      "that lists the steps of a transaction, found the value {}",
                                      excerpt(to_text(transaction))));
    }
    std::vector<Operation> out;
    for (const Edn& step : transaction.items) {
      Operation one;
      const bool is_whole = step.kind == Edn::Kind::List && step.items.size() >= 2;
      const Edn value = is_whole && step.items.size() > 2 ? step.items[2] : Edn();
      const bool is_known = is_whole && fill(one, step.items[0].text, value);
      const bool needs_value =
          one.kind == Kind::Read ? is_answered : is_known && step.items[0].text != "delete";
      if (!is_known || (needs_value && step.items.size() < 3)) {
        return fail(Errc::Corrupt, text("expected each step of a transaction to be [:r KEY VALUE], "
                                        "[:w KEY VALUE] or [:append KEY VALUE], found {}",
                                        excerpt(to_text(step))));
      }
      one.key = to_text(step.items[1]);
      if (one.kind == Kind::Read) one.value = value_of(value);
      // A read without a response constrains nothing.
      if (is_answered || one.kind != Kind::Read) out.push_back(std::move(one));
    }
    return out;
  }

  // A response may leave out the function, the key or the value, and may acknowledge a write with any word.
  bool contradicts(const Operation& request, const ClientEvent& response) const {
    if (request.kind == Kind::Transaction) {
      return response.type == ClientEvent::Type::Ok && has_other_writes(request, response);
    }
    const ValueParts parts = parts_of(response, shape_);
    if (!parts.key.empty() && parts.key != request.key) return true;
    if (response.what == "txn") return false;
    if (is_swap(response)) {
      if (request.kind != Kind::Swap) return true;
      return response.type == ClientEvent::Type::Ok && parts.value.is_pair() &&
             (value_of(parts.value.items[0]) != request.expected ||
              value_of(parts.value.items[1]) != request.value);
    }
    Operation completion;
    if (!fill(completion, response.what, parts.value) || completion.kind != request.kind)
      return true;
    if (request.kind == Kind::Swap) return completion.value != request.value;
    const std::string word = normalized_name(parts.value.text);
    const bool is_acknowledgment = word.empty() || word == "ok" || word == "true";
    return request.kind == Kind::Write && response.type == ClientEvent::Type::Ok &&
           !is_acknowledgment && completion.value != request.value;
  }

  bool has_other_writes(const Operation& transaction, const ClientEvent& response) const {
    return steps_of(response.value, false).value_or(transaction.steps) != transaction.steps;
  }

  Result<void> begin(const ClientEvent& event, std::size_t moment) {
    if (open_.contains(pairing_of(event))) {
      return fail(
          Errc::Corrupt,
          text("process {} invokes an operation while its previous one is pending", event.process));
    }
    const ValueParts parts = parts_of(event, shape_);
    Operation one{.key = parts.key, .process = event.process, .invoked = moment};
    if (event.what == "txn") {
      one.kind = Kind::Transaction;
      auto steps = steps_of(event.value, false);
      if (!steps) return fail(steps.error());
      one.steps = std::move(*steps);
    } else if (is_swap(event) && parts.value.is_pair()) {
      one.kind = Kind::Swap;
      one.expected = value_of(parts.value.items[0]);
      one.value = value_of(parts.value.items[1]);
    } else if (is_swap(event)) {
      return fail(Errc::Corrupt, text("expected the :value of a {} to be [OLD NEW], found {}",
                                      event.what, excerpt(to_text(parts.value))));
    } else if (!fill(one, event.what, parts.value)) {
      return fail(Errc::Corrupt,
                  text("the checker does not support the operation {}: expected read, write, cas, "
                       "get, put, append, delete, acquire, release or txn",
                       excerpt(event.what)));
    }
    const bool needs_value =
        (one.kind == Kind::Write && event.what != "delete") || one.kind == Kind::Append;
    if (needs_value && !event.has_value) {
      return fail(
          Errc::Corrupt,
          text("the {} has no :value field; expected the value that it writes", event.what));
    }
    if (one.kind != Kind::Transaction) {
      if (const auto keyed = check_alike(has_keys_, event.key.has_value(), "key", event); !keyed)
        return keyed;
    }
    one.if_version = event.version;
    open_.emplace(pairing_of(event), all_.size());
    all_.push_back(std::move(one));
    return {};
  }

  Result<void> answer(Operation& one, const ClientEvent& event, std::size_t moment) const {
    one.returned = moment;
    if (one.kind == Kind::Transaction) {
      auto steps = steps_of(event.value, true);
      if (!steps) return fail(steps.error());
      one.steps = std::move(*steps);
      return {};
    }
    if (one.kind == Kind::Read && !event.has_value) {
      return fail(Errc::Corrupt,
                  "the response to a read has no :value field; expected the value, or nil for an "
                  "absent key");
    }
    const ValueParts parts = parts_of(event, shape_);
    one.version = event.version ? event.version : parts.version;
    if (one.kind == Kind::Read) one.value = value_of(parts.value);
    return {};
  }

  // A failed operation had no effect, whatever the reason.
  static void refuse(Operation& one, const ClientEvent& event, std::size_t moment) {
    if (event.saw_another && (one.kind == Kind::Swap || one.if_version)) {
      one.version = event.version;
      one.returned = moment;
      one.swapped = false;
    } else {
      one.invoked = 0;
    }
  }

  ValueTypes shape_;
  std::vector<Operation> all_;           // invoked at 0: it has not happened
  std::map<Pairing, std::size_t> open_;  // the pending operations, as indexes into all_
  std::size_t unpaired_ = 0;
  std::string doubt_;
  std::optional<bool> has_processes_;
  std::optional<bool> has_keys_;
};

std::unexpected<Error> fail_in(std::string_view file, std::size_t line, const Error& error) {
  return fail(error.code, text("{}:{}: {}", file, line, error.detail));
}

// The results of the first pass over the history.
struct Overview {
  ValueTypes shape = {};
  std::size_t events = 0;
  bool is_by_line = true;  // every event has its own line
  bool has_times = true;   // every event has a :time
  bool is_in_time_order = true;
};

Result<Overview> look_through(std::string_view file, std::string_view bytes) {
  Overview out;
  ValueTypeInference finder;
  EventReader reader(bytes);
  decltype(ClientEvent::time) last_time;
  for (std::size_t last = 0;;) {
    const auto event = reader.next();
    if (!event) return fail_in(file, reader.line(), event.error());
    if (!*event) break;
    finder.see(**event);
    ++out.events;
    out.is_by_line = out.is_by_line && (*event)->line > last;
    last = (*event)->line;
    out.has_times = out.has_times && (*event)->time;
    out.is_in_time_order = out.is_in_time_order && last_time <= (*event)->time;
    last_time = (*event)->time;
  }
  out.shape = finder.shape();
  return out;
}

// The time of each event, with its moment.
using EventTimes = std::vector<std::pair<decltype(ClientEvent::time), std::size_t>>;

// Jepsen stamps an event a little before it logs it, and per-client logs may have been concatenated.
void add_order_by_time(History& history, EventTimes times) {
  std::ranges::sort(times);
  std::map<std::size_t, std::size_t> rank;
  for (const auto& [time, moment] : times) rank.emplace(moment, rank.size() + 1);
  history.by_time = history.operations;
  for (Operation& one : history.by_time) {
    const std::size_t line = one.returned;
    one.invoked = rank[one.invoked];
    if (one.returned != 0) one.returned = rank[one.returned];
    if (one.returned == 0 || one.returned > one.invoked) continue;
    history.doubt = text("the :time of the response in {} {} is before that of its invocation",
                         one.moments == Moments::Lines ? "line" : "event", line);
    history.by_time.clear();
    return;
  }
  std::ranges::sort(history.by_time, {}, &Operation::invoked);
}

void add_skipped(History& history, const SkippedLines& skipped) {
  if (!skipped.doubt.empty()) history.doubt = skipped.doubt;
  if (skipped.count == 0) return;
  history.notes.push_back(text("lines that are not events, skipped: {} (the first is line {})",
                               skipped.count, skipped.first));
}

}  // namespace

Result<History> read_history(std::string_view file, std::string_view bytes) {
  if (const std::size_t zero = bytes.find('\0'); zero != std::string_view::npos) {
    return fail(Errc::InvalidArgument,
                text("{}: not a text file: byte {} is zero", file, zero + 1));
  }
  const auto overview = look_through(file, bytes);
  if (!overview) return fail(overview.error());
  // A history that has only injected faults is valid, and trivially linearizable.
  const bool has_faults = bytes.contains("nemesis");
  if (overview->events == 0 && !has_faults) {
    return fail(
        Errc::InvalidArgument,
        text(
            "{}: not a history of client operations: expected lines like \"INFO  jepsen.util - 3 "
            ":invoke :read nil\" or {{:process 0, :type :invoke, :f :get, :key \"a\", :value nil}}",
            file));
  }
  if (overview->shape.is_odd) {
    return fail_in(
        file, overview->shape.odd_line,
        {Errc::Unsupported,
         "can't check this history: its reads return lists, but its writes store single values"});
  }
  Reader reader(overview->shape);
  EventReader events(bytes);
  const bool has_other_order = overview->has_times && !overview->is_in_time_order;
  EventTimes times;
  // The last call reads the lines after the last event.
  for (std::size_t number = 1;; ++number) {
    const auto event = events.next();
    if (!event || !*event) break;
    const std::size_t line = (*event)->line == 0 ? number : (*event)->line;
    const std::size_t moment = overview->is_by_line ? line : number;
    const auto taken = reader.take(**event, moment);
    if (!taken) return fail_in(file, line, taken.error());
    if (has_other_order) times.emplace_back((*event)->time, moment);
  }
  History out = reader.finish(overview->is_by_line);
  if (has_other_order) add_order_by_time(out, std::move(times));
  add_skipped(out, events.skipped());
  out.ignored_fields.assign(events.ignored_fields().begin(), events.ignored_fields().end());
  return out;
}

namespace {

constexpr std::size_t kMaxShown = 60;

// Formats a list as "[1 2]", or a single item as "2".
std::string list_text(std::string_view items) {
  items.remove_suffix(1);
  const bool is_item = !items.starts_with(kItem) && !items.empty();
  if (is_item) return value_text(std::string(items));
  std::string out(items.substr(std::min<std::size_t>(items.size(), 1)));
  std::ranges::replace(out, kItem, ' ');
  const bool is_long = out.size() > kMaxShown;
  return text("[{}{}]", is_long ? "... " : "",
              is_long ? std::string_view(out).substr(out.size() - kMaxShown) : out);
}

const char* moment_unit_name(Moments moments) {
  if (moments == Moments::Steps) return "step";
  return moments == Moments::Lines ? "line" : "event";
}

}  // namespace

bool has_response(const History& history) {
  return std::ranges::any_of(history.operations,
                             [](const Operation& one) { return one.returned != 0; });
}

std::string what_text(const Operation& one) {
  const auto at = [&](const char* word) {
    return one.key.empty() ? std::string() : text(" {} key {}", word, excerpt(one.key));
  };
  switch (one.kind) {
    case Kind::Read: return text("reads {}{}", value_text(one.value), at("from"));
    case Kind::Write:
      return text("{} {}{}{}", one.swapped ? "writes" : "fails to write", value_text(one.value),
                  at("to"), one.if_version ? text(" at version {}", *one.if_version) : "");
    case Kind::Append: return text("appends {}{}", value_text(one.value), at("to"));
    case Kind::Swap: break;
    case Kind::Transaction: {
      constexpr std::size_t kMaxSteps = 4;
      std::vector<std::string> steps;
      for (const Operation& step : one.steps) {
        if (steps.size() < kMaxSteps) steps.push_back(what_text(step));
      }
      const std::size_t more = one.steps.size() - steps.size();
      if (more > 0) return text("{} and {} more steps at once", joined(steps, ", "), more);
      return joined(steps, ", ") + (steps.size() > 1 ? " at once" : "");
    }
  }
  return text("{} {} for {}{}", one.swapped ? "swaps" : "can't swap", value_text(one.expected),
              value_text(one.value), at("in"));
}

std::string value_text(const std::optional<std::string>& value) {
  if (!value) return "nil";
  if (value->ends_with(kItem)) return list_text(*value);
  const bool is_number =
      !value->empty() && value->find_first_not_of("0123456789-") == std::string::npos;
  if (is_number) return *value;
  const bool is_long = value->size() > kMaxShown;
  return quoted(is_long ? "..." + value->substr(value->size() - kMaxShown) : *value);
}

std::string to_text(const Operation& one) {
  const bool is_run = one.moments == Moments::Steps;
  const char* const unit = moment_unit_name(one.moments);
  const std::string place = one.returned == 0
                                ? text("{} {}, no answer", unit, one.invoked)
                                : text("{}s {} to {}", unit, one.invoked, one.returned);
  return text("{}{} {} ({})", is_run ? "c" : "process ", one.process, what_text(one), place);
}

}  // namespace orrery::linearizability
