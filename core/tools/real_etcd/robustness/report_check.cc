#include "real_etcd/robustness/report_check.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "real_etcd/robustness/merged_log.h"
#include "real_etcd/robustness/model_adapter.h"
#include "real_etcd/robustness/watch_guarantees.h"

namespace orrery::robustness {
namespace {

// Returns the successful reads at a given revision, in the order of those revisions.
std::vector<std::size_t> past_reads(const RecordedHistory& history) {
  std::vector<std::size_t> out;
  for (std::size_t i = 0; i < history.operations.size(); ++i) {
    const RecordedOperation& one = history.operations[i];
    const bool is_range = one.request.kind == RecordedRequest::Kind::Range;
    if (is_range && one.request.revision != 0 && reports_revision(one)) out.push_back(i);
  }
  std::ranges::stable_sort(out, {},
                           [&](std::size_t i) { return history.operations[i].request.revision; });
  return out;
}

// Empty if the read returned what the model holds.
std::string past_read_problem(const RecordedOperation& read, const ModelAdapter& model) {
  if (read.request.revision > model.revision()) {
    return text("the requested revision is beyond the log, which ends at revision {}",
                model.revision());
  }
  const RecordedResult expected = model.read(read.request.on_success.front());
  const RecordedResult& recorded = read.response.results.front();
  if (is_same_result(recorded, expected)) return {};
  return text("compared with the log, {}", difference_text(recorded, expected));
}

ReportCheck check_past_reads(const RecordedHistory& history, const MergedLog& log) {
  const std::vector<std::size_t> reads = past_reads(history);
  ReportCheck out{.name = "past reads",
                  .failure = "a read at a past revision contradicts the log",
                  .outcome = reads.empty() ? CheckOutcome::NothingToCheck : CheckOutcome::Passed,
                  .detail = text("compared {} at a past revision with the log",
                                 count_text(reads.size(), "read"))};
  if (reads.empty()) out.detail = "no read at a past revision was recorded";
  if (!history.unread_operations.empty()) {
    out.outcome = CheckOutcome::Incomplete;
    out.detail = "some operations in the client files could not be read";
  }
  ModelAdapter model;
  auto next = log.changes.begin();
  for (const std::size_t i : reads) {
    const RecordedOperation& read = history.operations[i];
    if (!log.knows(read.request.revision)) {
      out.outcome = CheckOutcome::Incomplete;
      out.detail = text("not checked after revision {}: {}", log.revision, log.gap);
      break;
    }
    while (next != log.changes.end() && next->revision <= read.request.revision)
      model.redo(*next++);
    std::string problem = past_read_problem(read, model);
    if (problem.empty()) continue;
    out.violations.push_back({.time = read.returned,
                              .client = read.client,
                              .operation = i,
                              .subject = to_text(history, read),
                              .reason = std::move(problem)});
  }
  if (out.violations.empty()) return out;
  std::ranges::stable_sort(out.violations, {}, &ReportViolation::time);
  out.outcome = CheckOutcome::Violated;
  out.detail = text("in {} of {}", out.violations.size(), count_text(reads.size(), "read"));
  return out;
}

bool is_in_log(const RecordedOperation& operation, const MergedLog& log) {
  const std::string other = other_identity(operation.request);
  if (!other.empty()) return log.others.contains(other);
  return std::ranges::all_of(branch_taken(operation), [&](const RecordedTxnOp& op) {
    return op.kind != RecordedTxnOp::Kind::Put || log.puts.contains(put_identity(op.key, op.value));
  });
}

// A lost lease grant or compaction leaves no trace in the revisions, so the history alone may not show it. The tests
// notice it only if a later request in the log depends on it.
ReportCheck check_durable(const RecordedHistory& history, const MergedLog& log) {
  ReportCheck out{.name = "durable",
                  .failure = "an acknowledged request is not in the log",
                  .outcome = CheckOutcome::Passed,
                  .detail = "acknowledged puts, lease requests and compactions are in the log"};
  for (std::size_t i = 0; i < history.operations.size(); ++i) {
    const RecordedOperation& one = history.operations[i];
    if (!one.error.empty() || !one.response.rejection.empty() || is_in_log(one, log)) continue;
    if (!log.is_whole())
      return {.name = out.name, .outcome = CheckOutcome::Incomplete, .detail = log.gap};
    out.violations.push_back(
        {.time = one.returned,
         .client = one.client,
         .operation = i,
         .subject = to_text(history, one),
         .reason = "the request was acknowledged, but is not in the cluster's log"});
  }
  std::ranges::stable_sort(out.violations, {}, &ReportViolation::time);
  if (!out.violations.empty()) {
    out.outcome = CheckOutcome::Violated;
    out.detail = count_text(out.violations.size(), "request is lost", "requests are lost");
  } else if (!history.unread_operations.empty()) {
    out.outcome = CheckOutcome::Incomplete;
    out.detail = "some operations in the client files could not be read";
  }
  return out;
}

// The tests copy the directories of members that are running or were just killed, so a member that is behind or has a
// half-written record is normal.
ReportCheck check_directories(std::span<const diagnose::DirectoryScan> members,
                              const diagnose::Diagnosis& diagnosis) {
  ReportCheck out{.name = "data directories", .outcome = CheckOutcome::Incomplete};
  const auto serious =
      std::ranges::find(diagnosis.findings, false, &diagnose::ScanFinding::is_harmless);
  if (serious != diagnosis.findings.end()) {
    out.outcome = CheckOutcome::Violated;
    out.failure = out.detail = serious->summary;
  } else if (diagnosis.findings.empty() && !diagnosis.unchecked.empty()) {
    out.detail = "a member's state after startup could not be computed";
  } else if (members.empty()) {
    out.detail = "the report has none";
  } else if (const std::size_t all = members.front().identity.members.size();
             members.size() < all) {
    out.detail =
        text("the report has the directories of only {} of {} members", members.size(), all);
  } else {
    out.outcome = CheckOutcome::Passed;
    out.detail = members.size() == 1
                     ? "the single member's directory is intact"
                     : text("all {} directories are intact and agree", members.size());
  }
  return out;
}

// Replaces the IDs in responses with the names that the diagnosis uses.
void name_members(RecordedHistory& history, std::span<const diagnose::DirectoryScan> members) {
  std::map<std::string, std::string> names;
  for (const auto& one : members) names[text("{:x}", one.identity.node.value())] = one.name;
  for (RecordedOperation& one : history.operations) {
    if (one.member.empty()) continue;
    const auto found = names.find(one.member);
    one.member = found != names.end() ? found->second : "member " + excerpt(one.member);
  }
}

}  // namespace

CheckOutcome CheckedReport::outcome() const {
  return std::ranges::max_element(checks, {}, &ReportCheck::outcome)->outcome;
}

CheckedReport check_report(std::string name, RecordedHistory history,
                           std::span<const diagnose::DirectoryScan> members,
                           const diagnose::Diagnosis& diagnosis,
                           const LinearizationLimits& limits) {
  std::ranges::stable_sort(history.operations, {}, &RecordedOperation::called);
  name_members(history, members);
  const MergedLog log = diagnosis.refusal
                            ? MergedLog{.gap = "the data directories do not form one cluster"}
                            : merge_logs(members);
  CheckedReport out{.name = std::move(name), .timeline = timeline_of(history, log, members)};
  out.checks = {check_linearizability(history, log, limits), check_durable(history, log),
                check_past_reads(history, log)};
  for (ReportCheck& one : check_watches(history, log)) out.checks.push_back(std::move(one));
  out.checks.push_back(check_directories(members, diagnosis));
  out.history = std::move(history);
  return out;
}

}  // namespace orrery::robustness
