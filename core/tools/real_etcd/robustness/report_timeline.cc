#include "real_etcd/robustness/report_timeline.h"

#include <algorithm>
#include <map>

#include "base/strings/excerpt.h"
#include "base/strings/plural.h"
#include "base/text.h"

namespace orrery::robustness {
namespace {

std::int64_t end_of(const RecordedHistory& history) {
  std::int64_t out = 0;
  for (const RecordedOperation& one : history.operations) {
    out = std::max(out, one.error.empty() || one.returned < INT64_MAX ? one.returned : one.called);
  }
  for (const RecordedWatch& watch : history.watches) {
    for (const RecordedWatchResponse& one : watch.responses) out = std::max(out, one.time);
  }
  return out;
}

// When a client first saw a revision above this one, or `end` if none did.
std::int64_t time_passed(const RecordedHistory& history, std::int64_t revision, std::int64_t end) {
  std::int64_t out = end;
  for (const RecordedOperation& one : history.operations) {
    if (reports_revision(one) && one.response.revision > revision)
      out = std::min(out, one.returned);
  }
  for (const RecordedWatch& watch : history.watches) {
    for (const RecordedWatchResponse& one : watch.responses) {
      if (one.revision > revision) out = std::min(out, one.time);
    }
  }
  return out;
}

// When the last write up to this revision was sent.
std::int64_t time_written(const RecordedHistory& history, std::int64_t revision) {
  std::int64_t out = 0;
  for (const RecordedOperation& one : history.operations) {
    if (one.response.revision <= revision && creates_revision(one)) out = std::max(out, one.called);
  }
  return out;
}

ReportEvent milestone_event(const RecordedHistory& history, const LogMilestone& milestone,
                            std::int64_t end) {
  const std::int64_t one = time_written(history, milestone.revision);
  const std::int64_t other = time_passed(history, milestone.revision, end);
  // The two bounds cross if the cluster lost writes and used their revisions again.
  ReportEvent out{.from = std::min(one, other), .to = std::max(one, other)};
  const std::string place =
      text("entry {}, after revision {}", milestone.entry.value(), milestone.revision);
  if (milestone.term == Term(0)) {
    out.kind = ReportEvent::Kind::Membership;
    out.description = text("the cluster {} ({})", milestone.description, place);
    return out;
  }
  out.member = milestone.description;
  out.term = milestone.term.value();
  out.description = text("{} becomes the leader of term {} ({})",
                         out.member.empty() ? "a member" : out.member, out.term, place);
  return out;
}

// Joins failed requests that overlap or follow each other closely.
void add_outages(const RecordedHistory& history, ReportTimeline& out) {
  constexpr std::int64_t kLongestPause = 250'000'000;
  const auto& all = history.operations;
  for (auto at = all.begin(); at != all.end();) {
    ReportEvent outage{.kind = ReportEvent::Kind::Outage, .from = at->called, .to = at->called};
    std::map<std::string, std::size_t> errors;
    std::size_t count = 0;
    do {
      if (!at->error.empty()) {
        ++errors[at->error];
        ++count;
        outage.to = std::max(outage.to, std::min(at->returned, out.end));
      }
      ++at;
    } while (count > 0 && at != all.end() && at->called - outage.to <= kLongestPause);
    if (count == 0) continue;
    const auto commonest =
        std::ranges::max_element(errors, {}, [](const auto& one) { return one.second; });
    outage.description = text("{}{} with {}", count_text(count, "request fails", "requests fail"),
                              errors.size() == 1 ? "" : text(", {} of them", commonest->second),
                              excerpt(commonest->first));
    out.events.push_back(outage);
  }
}

}  // namespace

ReportTimeline timeline_of(const RecordedHistory& history, const MergedLog& log,
                           std::span<const diagnose::DirectoryScan> members) {
  ReportTimeline out{.end = end_of(history)};
  for (const LogMilestone& one : log.milestones) {
    out.events.push_back(milestone_event(history, one, out.end));
  }
  add_outages(history, out);
  for (const RecordedOperation& one : history.operations) {
    if (one.request.kind != RecordedRequest::Kind::Defragment) continue;
    out.events.push_back({.kind = ReportEvent::Kind::Defragmentation,
                          .from = one.called,
                          .to = std::min(one.returned, out.end),
                          .description = text("client {} requests a defragmentation{}", one.client,
                                              one.error.empty() ? "" : ", which fails")});
  }
  std::ranges::stable_sort(out.events, {}, &ReportEvent::from);
  for (const diagnose::DirectoryScan& one : members) {
    const bool is_readable = one.store.is_readable;
    out.events.push_back(
        {.kind = ReportEvent::Kind::DataDirectory,
         .to = is_readable ? time_passed(history, one.store.revision, out.end) : 0,
         .description =
             text("{}'s data directory: {}, log up to entry {}", one.name,
                  is_readable ? text("store at revision {}", one.store.revision) : "damaged store",
                  one.log.last.value()),
         .member = one.name});
  }
  return out;
}

}  // namespace orrery::robustness
