#include "gui/scene/timeline/key_events.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <limits>
#include <map>
#include <span>
#include <utility>

#include "base/text.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/changes/change_text.h"
#include "narration/change_log.h"

namespace orrery::scene {
namespace {

using narration::Bar;
using narration::Landmark;

constexpr std::size_t kLargestUnfolded = 3;  // calls, watches and events between two milestones
constexpr std::size_t kMarkedChanges = 12;   // of each topic

bool is_watch_delivery(const Landmark& mark) {
  return mark.kind == "hears-events" || mark.kind == "old-watch-event";
}

// Every request leaves marks of these kinds. All other marks are milestones.
bool is_routine_mark(const Landmark& mark) {
  return is_watch_delivery(mark) || mark.kind == "committed" || mark.kind == "hears-ok";
}

// A call's bar already shows its outcome. An election is not the outcome of a call that waits for it.
bool lies_in_a_call(std::span<const Bar> calls, const Landmark& mark) {
  if (mark.kind.ends_with("leads")) return false;
  return mark.tone == narration::Tone::Safe && std::ranges::any_of(calls, [&](const Bar& bar) {
           return bar.from <= mark.position && (bar.to == 0 || mark.position <= bar.to);
         });
}

// The elements whose position is in (after, until].
template <class T, class Position>
std::span<const T> part_between(const std::vector<T>& all, std::size_t after, std::size_t until,
                                Position position) {
  const auto first = std::ranges::upper_bound(all, after, {}, position);
  return {first, std::ranges::upper_bound(first, all.end(), until, {}, position)};
}

std::vector<Landmark> faults_and_pauses(const narration::BranchSummary& branch_summary,
                                        const StepIndex& steps) {
  std::vector<Landmark> out = branch_summary.faults();
  for (const ReaderPause& one : steps.pauses()) {
    out.push_back({.position = one.position,
                   .kind = one.paused ? "stops-reading" : "reads-on",
                   .tone = one.paused ? narration::Tone::Lost : narration::Tone::Safe,
                   .label = text("{} {}", one.watch, one.paused ? "paused" : "resumed"),
                   .text = text("c{} {} reading {}.", one.client, one.paused ? "stops" : "resumes",
                                one.watch)});
  }
  std::ranges::stable_sort(out, {}, &Landmark::position);
  return out;
}

// What happened between two milestones.
struct RoutineStretch {
  std::span<const Bar> calls;
  std::span<const Landmark> marks;
  std::span<const std::size_t> watches;
};

WorkloadSpan workload_of(const RoutineStretch& stretch) {
  WorkloadSpan out{.from = std::numeric_limits<std::size_t>::max()};
  std::vector<std::string> counts;
  const auto add = [&](std::size_t from, std::size_t to, std::string count) {
    out.from = std::min(out.from, from);
    out.to = std::max({out.to, from, to});
    counts.push_back(std::move(count));
  };
  const auto& [calls, marks, watches] = stretch;
  if (!calls.empty()) add(calls.front().from, calls.back().from, counted(calls.size(), "request"));
  if (!watches.empty()) {
    add(watches.front(), watches.back(), counted(watches.size(), "watcher"));
  }
  if (!marks.empty()) out.to = std::max(out.to, marks.back().position);
  if (!counts.empty()) {
    out.labels = {"workload: " + joined(counts, ", "), joined(counts, ", "), "workload"};
    return out;
  }
  // The marks come from a watch that catches up, or from client programs, whose requests have no bar.
  out.from = marks.front().position;
  if (std::ranges::all_of(marks, is_watch_delivery)) {
    out.labels = {"clients receive watch events", "watch events", "events"};
  } else {
    out.labels = {"workload: requests in progress", "workload"};
  }
  return out;
}

bool is_pending_at(const Bar& bar, std::size_t position) {
  return bar.to == 0 || position < bar.to;
}

void assign_to_row(const Bar& call, KeyEvents& out) {
  if (out.calls.empty() || !is_pending_at(out.calls.back(), call.from)) {
    return out.calls.push_back(call);
  }
  if (out.concurrent.empty() || !is_pending_at(out.concurrent.back().bar, call.from)) {
    return out.concurrent.push_back({call});
  }
  auto& [bar, count] = out.concurrent.back();
  bar.to = bar.to == 0 || call.to == 0 ? 0 : std::max(bar.to, call.to);
  if (bar.tone != call.tone) bar.tone = narration::Tone::Neutral;
  bar.label = text("{} requests", ++count);
}

void add_stretch(const RoutineStretch& stretch, KeyEvents& out) {
  const auto& [calls, marks, watches] = stretch;
  const std::size_t requests = calls.size() + watches.size();
  // The stretch also holds the repeats of grouped markers, which are no workload.
  const auto is_busy = [&] {
    return static_cast<std::size_t>(std::ranges::count_if(stretch.marks, is_routine_mark)) >
           kLargestUnfolded;
  };
  if (requests > kLargestUnfolded || (requests == 0 && is_busy())) {
    return out.workloads.push_back(workload_of(stretch));
  }
  for (const Bar& call : calls) assign_to_row(call, out);
}

// Between two faults, a marker that repeats keeps only its first occurrence, with a count. Errors of one kind count
// as repeats even if they reach different clients.
std::vector<Landmark> group_repeats(const std::vector<Landmark>& marks,
                                    const std::vector<Landmark>& faults) {
  struct Repeats {
    std::size_t count = 0;
    std::size_t last = 0;
    bool is_listed = false;
  };
  const auto key_of = [&](const Landmark& mark) {
    const auto stretch = std::ranges::upper_bound(faults, mark.position, {}, &Landmark::position);
    return std::pair(stretch - faults.begin(),
                     mark.tone == narration::Tone::Lost ? mark.kind : std::string_view(mark.label));
  };
  std::map<std::pair<std::ptrdiff_t, std::string_view>, Repeats> groups;
  for (const Landmark& mark : marks) {
    Repeats& group = groups[key_of(mark)];
    ++group.count;
    group.last = mark.position;
  }
  std::vector<Landmark> out;
  for (const Landmark& mark : marks) {
    Repeats& group = groups[key_of(mark)];
    if (group.count > kLargestUnfolded && std::exchange(group.is_listed, true)) continue;
    out.push_back(mark);
    if (group.count <= kLargestUnfolded) continue;
    out.back().label += text(" \u00d7{}", group.count);
    out.back().text += text(" {} like it follow, until step {}.",
                            counted(group.count - 1, "more event"), with_commas(group.last));
  }
  return out;
}

// A read, an event and a compaction already have a call's bar or a landmark.
bool needs_own_mark(const narration::StateChange& change) {
  if (const auto* delivered = change.as<narration::WatchDelivered>()) return delivered->events == 0;
  return change.as<narration::RevisionRead>() == nullptr &&
         change.as<narration::RevisionsCompacted>() == nullptr;
}

// Of each topic, the newest changes. A workload's span stands for the routine ones within it.
std::vector<Landmark> change_marks_of(const narration::ChangeLog& log, const KeyEvents& events) {
  using enum narration::ChangeTopic;
  std::vector<Landmark> out;
  for (const narration::ChangeTopic topic : {Log, Group, Tree, Store, Delivery}) {
    const auto all = log.all(topic);
    const bool is_routine = topic != Log && topic != Group;
    for (const narration::StateChange& change : all.last(std::min(all.size(), kMarkedChanges))) {
      const auto covers = [&](const WorkloadSpan& span) {
        return all.size() > kMarkedChanges && span.from <= change.position &&
               change.position <= span.to;
      };
      if (!needs_own_mark(change) || (is_routine && std::ranges::any_of(events.workloads, covers)))
        continue;
      const std::vector<std::string> labels = change_labels(change);
      out.push_back({.position = change.position,
                     .kind = "change",
                     .tone = topic == Log ? narration::Tone::Lost : narration::Tone::Neutral,
                     .label = is_routine ? "" : labels.back(),
                     .text = labels.front()});
    }
  }
  std::erase_if(out, [&](const Landmark& one) {
    return std::ranges::binary_search(events.marks, one.position, {}, &Landmark::position) ||
           std::ranges::binary_search(events.faults, one.position, {}, &Landmark::position);
  });
  std::ranges::stable_sort(out, {}, &Landmark::position);
  return out;
}

KeyEvents calls_and_landmarks(const narration::BranchSummary& branch_summary,
                              const StepIndex& steps) {
  const std::vector<Bar>& calls = branch_summary.calls();
  const std::vector<Landmark>& marks = branch_summary.landmarks();
  KeyEvents out{.faults = faults_and_pauses(branch_summary, steps)};
  for (const Landmark& mark : marks) {
    if (is_snapshot(mark)) out.snapshots.push_back(&mark);
  }
  if (2 * calls.size() <= kTimelinePoints &&
      marks.size() - out.snapshots.size() <= 2 * kTimelinePoints &&
      steps.watch_starts().size() <= kTimelinePoints) {
    for (const Bar& call : calls) assign_to_row(call, out);
    std::ranges::copy_if(marks, std::back_inserter(out.marks), [&](const Landmark& mark) {
      return !is_snapshot(mark) && !lies_in_a_call(calls, mark);
    });
    out.marks = group_repeats(out.marks, out.faults);
    return out;
  }
  std::ranges::remove_copy_if(marks, std::back_inserter(out.marks), [](const Landmark& mark) {
    return is_routine_mark(mark) || is_snapshot(mark);
  });
  out.marks = group_repeats(out.marks, out.faults);
  std::vector<std::size_t> ends{std::numeric_limits<std::size_t>::max()};
  for (const Landmark& one : out.marks) ends.push_back(one.position - 1);
  for (const Landmark& one : out.faults) ends.push_back(one.position - 1);
  // The newest call keeps its own bar, because it is usually the one being stepped through.
  if (!calls.empty()) ends.push_back(calls.back().from - 1);
  std::ranges::sort(ends);
  std::size_t after = 0;
  for (const std::size_t end : ends) {
    RoutineStretch stretch{part_between(calls, after, end, &Bar::from),
                           part_between(marks, after + 1, end, &Landmark::position),
                           part_between(steps.watch_starts(), after, end, std::identity())};
    if (!stretch.calls.empty() && &stretch.calls.front() == &calls.back()) {
      assign_to_row(calls.back(), out);
      stretch.calls = {};
      if (stretch.watches.empty()) stretch.marks = {};
    }
    add_stretch(stretch, out);
    after = end;
  }
  return out;
}

}  // namespace

KeyEvents key_events_of(const narration::BranchSummary& branch_summary, const StepIndex& steps) {
  KeyEvents out = calls_and_landmarks(branch_summary, steps);
  out.changes = change_marks_of(branch_summary.changes(), out);
  return out;
}

}  // namespace orrery::scene
