// Implements `orrery check-history`, which checks a client history for linearizability.
#include <algorithm>
#include <chrono>

#include "base/json_string.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "cli/files/file_commands.h"
#include "cli/json/json_output.h"
#include "cli/print.h"
#include "platform/archive/unpack.h"
#include "platform/files.h"
#include "real_etcd/importer/import_cluster.h"
#include "real_etcd/robustness/client_files.h"
#include "script/language/text/encoding.h"
#include "script/runs/run_in_html.h"
#include "session/file_session.h"
#include "sim/linearizability/checker.h"
#include "sim/linearizability/run_history.h"

namespace orrery::cli {
namespace {

using linearizability::HistoryVerdict;
using linearizability::KeyVerdict;
using linearizability::Order;

using Clock = std::chrono::steady_clock;

std::string describe_key_verdict(const KeyVerdict& one) {
  return one.key.empty() ? std::string() : text("key {}: ", quoted(one.key));
}

// Names the limit that was exhausted.
std::string limit_of(const HistoryVerdict& verdict, const CheckHistoryOptions& options) {
  const auto lacks_memory = [](const KeyVerdict& one) {
    return one.shortage == linearizability::ExhaustedLimit::Memory;
  };
  return std::ranges::any_of(verdict.keys, lacks_memory)
             ? text("{} MB (--memory)", options.megabytes)
             : text("{} s (--seconds)", options.seconds);
}

// Summarizes the verdict in one sentence, followed by a line for each response that is not linearizable.
std::string describe_verdict(const HistoryVerdict& verdict, const CheckHistoryOptions& options) {
  std::string out = linearizability::to_text(verdict);
  if (verdict.order == Order::NotKnown && verdict.doubt.empty()) {
    out += text("; it could not be checked within {}", limit_of(verdict, options));
  }
  out += "\n";
  if (verdict.order == Order::Exists) return out;
  for (const KeyVerdict& one : verdict.keys) {
    for (const linearizability::OrderViolation& order_violation : one.order_violations) {
      out += "  " + linearizability::to_text(order_violation) + "\n";
    }
    if (one.order != Order::NotKnown) continue;
    out += text("  {}{} of {} were linearized\n", describe_key_verdict(one), one.ordered,
                count_text(one.operations, "operation"));
  }
  return out;
}

std::string_view order_text(Order order) {
  if (order == Order::Exists) return "linearizable";
  return order == Order::None ? "not linearizable" : "not known";
}

OrderedJson json_of(const KeyVerdict& key) {
  OrderedJson violations = OrderedJson::array();
  for (const linearizability::OrderViolation& one : key.order_violations) {
    violations.push_back({{"process", one.operation.process},
                          {"invoked", one.operation.invoked},
                          {"returned", one.operation.returned},
                          {"why", linearizability::to_text(one)}});
  }
  return {{"key", valid_utf8(key.key)},
          {"verdict", order_text(key.order)},
          {"operations", key.operations},
          {"ordered", key.ordered},
          {"misfits", violations}};
}

std::string json_of(const std::string& file, const HistoryVerdict& verdict) {
  OrderedJson keys = OrderedJson::array();
  for (const KeyVerdict& one : verdict.keys) keys.push_back(json_of(one));
  OrderedJson object = {{"file", file}, {"verdict", order_text(verdict.order)}, {"keys", keys}};
  if (!verdict.doubt.empty()) object["detail"] = verdict.doubt;
  return serialize(object) + "\n";
}

// Accepts a recorded run, or a history written by another tool.
Result<linearizability::History> history_in(const std::string& file, const std::string& bytes) {
  if (!script::names_saved_run(file) &&
      !script::utf8_text(bytes.substr(0, 64)).starts_with("orrery ")) {
    return linearizability::read_history(file, script::utf8_text(bytes));
  }
  const auto run = course::read_and_replay(file);
  if (!run) return fail(run.error());
  linearizability::History out = linearizability::history_of(*run);
  if (!out.operations.empty()) return out;
  return fail(Errc::InvalidArgument,
              text("{}: this run contains no key requests from external clients, "
                   "so there is no history to check",
                   file));
}

Clock::time_point deadline_of(const CheckHistoryOptions& options) {
  return Clock::now() +
         std::chrono::seconds(std::min<std::uint64_t>(options.seconds, 1'000'000'000));
}

std::uint64_t memory_of(const CheckHistoryOptions& options) {
  return std::min<std::uint64_t>(options.megabytes, 1'000'000) * 1'000'000;
}

bool reads_zero_for_nil(const HistoryVerdict& verdict) {
  const auto is_zero = [](const linearizability::Operation& one) {
    return one.kind == linearizability::Operation::Kind::Read ? one.value == "0"
                                                              : one.expected == "0";
  };
  for (const KeyVerdict& key : verdict.keys) {
    for (const linearizability::OrderViolation& one : key.order_violations) {
      const bool could_be_absent =
          std::ranges::count(one.possible, std::optional<std::string>()) > 0;
      if (is_zero(one.operation) && could_be_absent) return true;
    }
  }
  return false;
}

Order check_and_print(const std::string& file, const linearizability::History& history,
                      const CheckHistoryOptions& options) {
  if (!linearizability::has_response(history)) {
    out(options.json ? json_of(file, {.order = Order::NotKnown})
                     : text("{}: nothing was checked: no client operation completed\n", file));
    return Order::NotKnown;
  }
  Clock::time_point deadline = deadline_of(options);
  const HistoryVerdict verdict = linearizability::check_history(
      history, {.bytes = memory_of(options), .go_on = [&] { return Clock::now() < deadline; }});
  out(options.json ? json_of(file, verdict)
                   : text("{}: {}", file, describe_verdict(verdict, options)));
  if (!options.initial && reads_zero_for_nil(verdict))
    err(text("{}: if the keys began with the value 0, add --initial 0\n", file));
  return verdict.order;
}

robustness::LinearizationLimits report_limits(const CheckHistoryOptions& options,
                                              const Clock::time_point& deadline) {
  const auto go_on = [&deadline](std::uint64_t, std::uint64_t) { return Clock::now() < deadline; };
  return {.bytes = memory_of(options), .steps = UINT64_MAX, .progress = {go_on}};
}

// etcd's model spans all keys, so the JSON form has a single entry, with an empty key.
std::string report_json(const robustness::CheckedReport& report, Order order) {
  const robustness::ReportCheck& check = report.linearizability();
  OrderedJson violations = OrderedJson::array();
  if (!check.violations.empty()) {
    const robustness::ReportViolation& one = check.violations.back();
    const auto& operation = report.history.operations[one.operation.value_or(0)];
    violations.push_back({{"process", one.client},
                          {"invoked", operation.called},
                          {"returned", operation.returned},
                          {"why", text("{}: {}", one.subject, one.reason)}});
  }
  const OrderedJson key = {{"key", ""},
                           {"verdict", order_text(order)},
                           {"operations", report.history.operations.size()},
                           {"misfits", violations}};
  return serialize({{"file", report.name},
                    {"verdict", order_text(order)},
                    {"detail", check.detail},
                    {"keys", OrderedJson::array({key})}}) +
         "\n";
}

Order print_report(const robustness::CheckedReport& report, const CheckHistoryOptions& options) {
  const robustness::ReportCheck& check = report.linearizability();
  Order order = Order::NotKnown;
  if (check.outcome == robustness::CheckOutcome::Passed) order = Order::Exists;
  if (check.outcome == robustness::CheckOutcome::Violated) order = Order::None;
  std::string output = text("{}: {}: {}\n", report.name, order_text(order), check.detail);
  for (const auto& one : check.violations) output += text("  {}: {}\n", one.subject, one.reason);
  out(options.json ? report_json(report, order) : output);
  for (const std::string& problem : report.history.unread_operations) {
    err(text("{}: could not read {}\n", report.name, problem));
  }
  if (!report.history.watches.empty()) {
    err(
        text("{}: the linearizability check ignores the watch events in this report; `orrery open` "
             "checks them\n",
             report.name));
  }
  return order;
}

Result<std::vector<Order>> check_reports(const std::vector<importer::ReportPlace>& places,
                                         const CheckHistoryOptions& options) {
  std::vector<Order> orders;
  for (const importer::ReportPlace& place : places) {
    Clock::time_point deadline = deadline_of(options);
    const auto found = importer::read_report(place, report_limits(options, deadline));
    if (!found) return fail(found.error());
    orders.push_back(print_report(*found->report, options));
  }
  return orders;
}

// Checks one operations.json of a report, or several that were concatenated.
Order check_operations(const std::string& file, std::string_view utf8,
                       const CheckHistoryOptions& options) {
  robustness::RecordedHistory history;
  robustness::read_operations(history, file, utf8, std::nullopt);
  Clock::time_point deadline = deadline_of(options);
  return print_report(
      robustness::check_report(file, std::move(history), {}, {}, report_limits(options, deadline)),
      options);
}

// Returns one verdict for each history, because a folder or an archive can hold several reports.
Result<std::vector<Order>> check_path(const std::string& file, const CheckHistoryOptions& options) {
  const auto bytes = platform::read_unpacked(file, platform::kMaxReadBytes);
  if (!bytes) {
    const auto places = importer::places_of({file}, {});
    if (!places || places->reports.empty()) return fail(bytes.error());
    return check_reports(places->reports, options);
  }
  if (const std::string utf8 = script::utf8_text(*bytes); robustness::is_operations_file(utf8)) {
    return std::vector{check_operations(file, utf8, options)};
  }
  auto history = history_in(file, *bytes);
  if (!history) return fail(history.error());
  if (options.initial) history->initial = options.initial;
  if (!history->ignored_fields.empty()) {
    err(text("{}: the verdict does not take these fields into account: {}\n", file,
             quoted(joined(history->ignored_fields, ", "))));
  }
  for (const std::string& note : history->notes) err(text("{}: {}\n", file, note));
  return std::vector{check_and_print(file, *history, options)};
}

}  // namespace

int check_history(const CheckHistoryOptions& options) {
  int status = kHolds;
  for (const std::string& file : options.files) {
    const auto orders = check_path(file, options);
    if (!orders) return stopped(orders.error());
    for (const Order order : *orders) {
      if (order == Order::None) status = kDoesNotHold;
      if (order == Order::NotKnown && status == kHolds) status = kInconclusive;
    }
  }
  return status;
}

}  // namespace orrery::cli
