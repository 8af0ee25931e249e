// Implements `orrery check-history`, which checks a client history for linearizability.
#include <algorithm>
#include <chrono>

#include "base/json_string.h"
#include "base/text.h"
#include "cli/files/file_commands.h"
#include "cli/print.h"
#include "course/file_session.h"
#include "platform/archive/unpack.h"
#include "platform/files.h"
#include "script/console/runs/run_in_html.h"
#include "script/language/text/encoding.h"
#include "sim/narration/key_and_entry_format.h"
#include "tools/linearizability/checker.h"
#include "tools/linearizability/run_history.h"

namespace orrery::cli {
namespace {

using checks::HistoryVerdict;
using checks::KeyVerdict;
using checks::Order;

using Clock = std::chrono::steady_clock;

bool is_before(void* deadline) {
  return Clock::now() < *static_cast<const Clock::time_point*>(deadline);
}

std::string key_words(const KeyVerdict& one) {
  return one.key.empty() ? std::string() : text("key {}: ", quoted(one.key));
}

// Names the limit that was exhausted.
std::string limit_of(const HistoryVerdict& verdict, const CheckHistoryOptions& options) {
  const auto lacks_memory = [](const KeyVerdict& one) {
    return one.shortage == checks::ExhaustedLimit::Memory;
  };
  return std::ranges::any_of(verdict.keys, lacks_memory)
             ? text("{} MB (--memory)", options.megabytes)
             : text("{} s (--seconds)", options.seconds);
}

// Summarizes the verdict in one sentence, followed by a line for each response that is not linearizable.
std::string words_of(const HistoryVerdict& verdict, const CheckHistoryOptions& options) {
  std::string out = checks::to_text(verdict);
  if (verdict.order == Order::NotKnown) {
    out += text("; it could not be checked within {}", limit_of(verdict, options));
  }
  out += "\n";
  if (verdict.order == Order::Exists) return out;
  for (const KeyVerdict& one : verdict.keys) {
    for (const checks::OrderViolation& order_violation : one.misfits) {
      out += "  " + checks::to_text(order_violation) + "\n";
    }
    if (one.order != Order::NotKnown) continue;
    out += text("  {}{} of {} were linearized\n", key_words(one), one.ordered,
                narration::count_words(one.operations, "operation"));
  }
  return out;
}

std::string_view order_text(Order order) {
  if (order == Order::Exists) return "linearizable";
  return order == Order::None ? "not linearizable" : "not known";
}

std::string json_of(const std::string& file, const HistoryVerdict& verdict) {
  std::string keys;
  for (const KeyVerdict& one : verdict.keys) {
    std::string misfits;
    for (const checks::OrderViolation& order_violation : one.misfits) {
      misfits += text(R"({}{{"process":{},"invoked":{},"returned":{},"why":{}}})",
                      misfits.empty() ? "" : ",", order_violation.operation.process,
                      order_violation.operation.invoked, order_violation.operation.returned,
                      json_string(valid_utf8(checks::to_text(order_violation))));
    }
    keys += text(R"({}{{"key":{},"verdict":"{}","operations":{},"ordered":{},"misfits":[{}]{}}})",
                 keys.empty() ? "" : ",", json_string(valid_utf8(one.key)), order_text(one.order),
                 one.operations, one.ordered, misfits,
                 one.begins_with_zero ? R"(,"begins_with":"0")" : "");
  }
  return text("{{\"file\":{},\"verdict\":\"{}\",\"keys\":[{}]}}\n", json_string(valid_utf8(file)),
              order_text(verdict.order), keys);
}

// Accepts a recorded run, or a history written by another tool.
Result<checks::History> history_in(const std::string& file, const std::string& bytes) {
  if (!lang::names_saved_run(file) &&
      !lang::utf8_text(bytes.substr(0, 64)).starts_with("orrery ")) {
    return checks::read_history(file, lang::utf8_text(bytes));
  }
  const auto run = lab::read_and_replay(file);
  if (!run) return fail(run.error());
  checks::History out = checks::history_of(*run);
  if (!out.operations.empty()) return out;
  return fail(Errc::WrongUse, text("{}: this run contains no key requests from external clients, "
                                   "so there is no history to check",
                                   file));
}

Order judge_and_print(const std::string& file, const checks::History& history,
                      const CheckHistoryOptions& options) {
  if (!checks::has_response(history)) {
    out(options.json ? json_of(file, {.order = Order::NotKnown})
                     : text("{}: nothing was checked: no client operation completed\n", file));
    return Order::NotKnown;
  }
  Clock::time_point deadline =
      Clock::now() + std::chrono::seconds(std::min<std::uint64_t>(options.seconds, 1'000'000'000));
  const std::uint64_t megabytes = std::min<std::uint64_t>(options.megabytes, 1'000'000);
  const HistoryVerdict verdict = checks::judge(
      history, {.bytes = megabytes * 1'000'000, .go_on = is_before, .whose = &deadline});
  out(options.json ? json_of(file, verdict) : text("{}: {}", file, words_of(verdict, options)));
  return verdict.order;
}

}  // namespace

int check_history(const CheckHistoryOptions& options) {
  int status = kHolds;
  for (const std::string& file : options.files) {
    const auto bytes = platform::read_unpacked(file, platform::kMostRead);
    if (!bytes) return stopped(bytes.error());
    const auto history = history_in(file, *bytes);
    if (!history) return stopped(history.error());
    if (!history->ignored_fields.empty()) {
      err(text("{}: the verdict does not take these fields into account: {}\n", file,
               quoted(joined(history->ignored_fields, ", "))));
    }
    const Order order = judge_and_print(file, *history, options);
    if (order == Order::None) status = kDoesNotHold;
    if (order == Order::NotKnown && status == kHolds) status = kInconclusive;
  }
  return status;
}

}  // namespace orrery::cli
