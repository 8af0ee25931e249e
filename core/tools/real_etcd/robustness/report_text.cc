#include "real_etcd/robustness/report_text.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "base/strings/plural.h"
#include "base/text.h"

namespace orrery::robustness {
namespace {

const char* outcome_text(CheckOutcome outcome) {
  switch (outcome) {
    case CheckOutcome::NothingToCheck: return "-";
    case CheckOutcome::Passed: return "passed";
    case CheckOutcome::Incomplete: return "INCOMPLETE";
    case CheckOutcome::Violated: break;
  }
  return "VIOLATED";
}

std::string contents_text(const RecordedHistory& history) {
  std::set<std::int64_t> clients;
  std::size_t events = 0;
  for (const RecordedOperation& one : history.operations) clients.insert(one.client);
  for (const RecordedWatch& watch : history.watches) {
    clients.insert(watch.client);
    for (const RecordedWatchResponse& one : watch.responses) events += one.events.size();
  }
  return text("{}, {} and {} with {}", count_text(clients.size(), "client"),
              count_text(history.operations.size(), "operation"),
              count_text(history.watches.size(), "watch", "watches"), count_text(events, "event"));
}

std::string violations_text(const CheckedReport& report) {
  std::string out;
  for (const ReportCheck& check : report.checks) {
    if (check.violations.empty()) continue;
    const ReportViolation& first = check.violations.front();
    out += text("{}:\n  {}\n  Reason: {}\n",
                &check == &report.linearizability() ? "First operation that is not linearizable"
                                                    : text("First violation of \"{}\"", check.name),
                first.subject, first.reason);
  }
  return out;
}

std::string checks_text(const CheckedReport& report) {
  std::string out = text("Checks of {}:\n", contents_text(report.history));
  for (const ReportCheck& check : report.checks) {
    out += text("  {:<17} {:<11} {}\n", check.name, outcome_text(check.outcome), check.detail);
  }
  for (const auto* unread : {&report.history.unread_operations, &report.history.unread_watches}) {
    for (const std::string& problem : *unread) out += text("Could not read {}\n", problem);
  }
  return out +
         "The injected fault, panics, the request rate and the members' KV hashes were not "
         "checked, because reports do not record them.\n";
}

std::string timeline_text(const CheckedReport& report) {
  std::vector<std::pair<std::int64_t, std::string>> lines;
  const auto add = [&](std::int64_t time, const std::string& when, const std::string& what) {
    lines.emplace_back(time, text("  {:<27} {}\n", when, what));
  };
  for (const ReportEvent& one : report.timeline.events) {
    if (one.kind == ReportEvent::Kind::DataDirectory) {
      add(one.to, "up to " + time_text(one.to), one.description);
    } else {
      add(one.from, text("{} to {}", time_text(one.from), time_text(one.to)), one.description);
    }
  }
  for (const ReportCheck& check : report.checks) {
    if (check.violations.empty()) continue;
    const ReportViolation& first = check.violations.front();
    add(first.time, time_text(first.time),
        text("client {} receives the first response that violates \"{}\"", first.client,
             check.name));
  }
  std::ranges::stable_sort(lines, {}, [](const auto& line) { return line.first; });
  std::string out = lines.empty() ? "" : "Timeline:\n";
  for (const auto& line : lines) out += line.second;
  return out;
}

}  // namespace

std::string checks_with(const CheckedReport& report, CheckOutcome outcome) {
  std::vector<std::string> names;
  for (const ReportCheck& check : report.checks) {
    if (check.outcome == outcome) names.push_back(check.name);
  }
  return joined(names, ", ");
}

std::string headline_of(const CheckedReport& report) {
  if (report.outcome() == CheckOutcome::Passed) {
    return "The report passes: the client history is linearizable, and no check found a violation.";
  }
  if (report.outcome() != CheckOutcome::Violated) {
    return text(
        "The report has no verdict: no check found a violation, but some checks are incomplete "
        "({}).",
        checks_with(report, CheckOutcome::Incomplete));
  }
  std::vector<std::string> parts;
  std::vector<std::string> guarantees;
  for (const ReportCheck& check : report.checks) {
    if (check.outcome != CheckOutcome::Violated) continue;
    if (check.failure.empty()) {
      guarantees.push_back(check.name);
    } else {
      parts.push_back(check.failure);
    }
  }
  if (!guarantees.empty()) {
    parts.push_back(text("watch guarantees are violated ({})", joined(guarantees, ", ")));
  }
  return text("The report fails: {}.", joined(parts, "; "));
}

std::string to_text(const CheckedReport& report) {
  return text("{}\nReport: {}\n{}{}{}", headline_of(report), report.name, violations_text(report),
              checks_text(report), timeline_text(report));
}

}  // namespace orrery::robustness
