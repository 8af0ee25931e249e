#include "debugger/stepping/step_lines.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace orrery::debugger {
namespace {

using FoundEvents = std::vector<std::optional<std::uint32_t>>;

// Finds, for each item of a step, the last event before it appeared or vanished.
class QueueWatcher {
 public:
  QueueWatcher(const flow::StepFlow& step, flow::QueueScope scope)
      : step_(step), scope_(std::move(scope)), put_(step.put.size()), taken_(step.taken.size()) {
    for (const auto* items : {&step.put, &step.taken}) {
      for (const flow::WorkItem& item : *items) {
        if (item.queue == flow::Queue::Handlers || item.queue == flow::Queue::Waiters ||
            item.queue == flow::Queue::OpenCalls)
          scope_.calls.push_back(item.first);
      }
    }
  }

  StepObserver observer() {
    return [this](const LiveStep& live) { look(live); };
  }
  const FoundEvents& put() const { return put_; }
  const FoundEvents& taken() const { return taken_; }

 private:
  bool is_in_queue(const flow::WorkItem& item) const {
    return item.queue != flow::Queue::Network && !(scope_.lane && is_held_by(item, *scope_.lane));
  }

  void look(const LiveStep& live) {
    const std::uint32_t previous = std::exchange(previous_, live.event);
    for (; packets_ < std::min(live.packets_sent, put_.size()); ++packets_)
      put_[packets_] = previous;
    // While a member starts, its memory is not whole.
    if (is_done_ || step_.goroutine.kind == flow::Goroutine::Kind::Start) return;
    const std::vector<flow::WorkItem> items = flow::items_in(live.world, scope_);
    is_done_ = true;
    const auto find = [&](const std::vector<flow::WorkItem>& sought, bool is_there,
                          FoundEvents& found) {
      for (std::size_t i = 0; i < sought.size(); ++i) {
        if (found[i] || !is_in_queue(sought[i])) continue;
        if (has_part_of(items, sought[i]) == is_there) found[i] = previous;
        is_done_ = is_done_ && found[i];
      }
    };
    find(step_.put, true, put_);
    find(step_.taken, false, taken_);
  }

  const flow::StepFlow& step_;  // not state: lives for one call
  flow::QueueScope scope_;
  FoundEvents put_;
  FoundEvents taken_;
  std::uint32_t previous_ = 0;
  std::size_t packets_ = 0;
  bool is_done_ = false;
};

// The lines that ran after these events. Where lines are hidden, each call is one stop.
std::vector<std::optional<StopIndex>> stops_after(const LineTrace& trace, const FoundEvents& events,
                                                  bool hides_lines) {
  std::vector<std::optional<StopIndex>> out(events.size());
  for (std::size_t i = 0; i < events.size(); ++i) {
    if (!events[i]) continue;
    const probes::ProbeEvent& event = trace.recording().events[*events[i]];
    out[i] = event.kind == probes::ProbeEvent::Kind::Leave ? trace.calls()[event.call].called_at
                                                           : trace.stop_of_event(*events[i]);
    if (out[i] && hides_lines) out[i] = trace.stops()[*out[i]].call;
  }
  return out;
}

bool is_in_any(const probes::RecordedCall& call, std::initializer_list<std::string_view> paths) {
  return std::ranges::any_of(
      paths, [&](std::string_view one) { return std::string_view(call.file).starts_with(one); });
}

// A client's retries and resumes are clientv3's, and so part of the subject.
bool is_of_simulator(const probes::RecordedCall& call) {
  return !is_in_any(call, {"core/sim/client/"}) &&
         is_in_any(call,
                   {"core/sim/", "core/cluster/server/simulator/dispatch.cc",
                    "core/cluster/server/simulator/effects.h", "core/cluster/server/context.h"});
}

// The line that calls such a function says more than the one in it that touches the queue.
bool only_stores(const probes::RecordedCall& call) {
  const std::string_view name = call.name;
  return name == "send" || name == "resume_handler" ||
         is_in_any(call, {"core/cluster/raft/log.", "core/cluster/raft/unstable.",
                          "core/cluster/watch/channel.h", "core/cluster/server/http2."});
}

std::optional<StopIndex> stop_of_item(const std::vector<flow::WorkItem>& items,
                                      const std::vector<std::optional<StopIndex>>& stops,
                                      const flow::WorkItem& item) {
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (items[i].overlaps(item)) return stops[i];
  }
  return std::nullopt;
}

}  // namespace

StepLines::StepLines(flow::RunFlow& run, std::size_t step, const CodeAccess& access)
    : flow_(run.at(step)) {
  const sim::World before = run.world_at(step - 1);
  const sim::Action action = run.action(step);
  QueueWatcher watcher(flow_, flow::scope_of(before, action));
  // With the debugger's own options, so that both cut a large step at the same line.
  trace_ = LineTrace(trace_step(before, action, kLinesAndValues, watcher.observer()),
                     access.exercise.get());
  put_at_ = stops_after(trace_, watcher.put(), access.hides_rules);
  taken_at_ = stops_after(trace_, watcher.taken(), access.hides_rules);
  if (access.hides_rules || access.exercise != nullptr) trace_ = shown_trace(trace_.step(), access);
  find_main();
}

std::uint32_t StepLines::extent_of(std::uint32_t call) const {
  const std::vector<StopIndex>& stops = trace_.calls()[call].stops;
  return trace_.stops()[stops.back()].end - trace_.stops()[stops.front()].begin;
}

// It is the largest call with which the simulator lets a member or a client act. The others only ask.
void StepLines::find_main() {
  const std::vector<probes::RecordedCall>& calls = trace_.recording().calls;
  for (std::uint32_t call = 0; call < calls.size(); ++call) {
    const probes::RecordedCall& one = calls[call];
    const TracedCall& traced = trace_.calls()[call];
    if (is_of_simulator(one) || !one.changes_first_argument || traced.is_bookkeeping ||
        traced.file == nullptr)
      continue;
    if (!main_ || extent_of(call) > extent_of(*main_)) main_ = call;
  }
  if (!main_) return;
  const bool is_lane = flow_.goroutine.kind == flow::Goroutine::Kind::Lane;
  // run_handler() only chooses the main function for the kind of call, and stores the phase that it returns.
  for (const std::uint32_t callee : trace_.calls()[*main_].callees) {
    const bool serves = calls[callee].changes_first_argument &&
                        std::string_view(calls[callee].name).ends_with("_call");
    if (serves && flow_.goroutine.lane.kind == server::LaneKind::Handler) main_ = callee;
  }
  const std::vector<StopIndex>& stops = trace_.calls()[*main_].stops;
  const auto in_case = std::ranges::find(
      stops, probes::ProbeEvent::Kind::Case,
      [&](StopIndex stop) { return trace_.recording().events[trace_.stops()[stop].begin].kind; });
  first_ = is_lane && in_case != stops.end() ? *in_case : stops.front();
}

StopIndex StepLines::last() const {
  return main_ ? trace_.calls()[*main_].stops.back() : 0;
}

bool StepLines::is_own(StopIndex stop) const {
  return main_ && stop < trace_.stops().size() &&
         trace_.is_within(trace_.stops()[stop].call, *main_);
}

std::vector<StopIndex> StepLines::frames(StopIndex stop) const {
  if (stop >= trace_.stops().size()) return {};
  std::vector<StopIndex> out{stop};
  while (is_own(out.back()) && trace_.stops()[out.back()].call != main_)
    out.push_back(*trace_.out(out.back()));
  return out;
}

std::optional<StopIndex> StepLines::next_line(StopIndex stop) const {
  std::optional<StopIndex> next = trace_.into(stop);
  const auto is_passed = [&](StopIndex frame) {
    const std::uint32_t call = trace_.stops()[frame].call;
    return is_of_simulator(trace_.recording().calls[call]) && call != trace_.stops()[stop].call;
  };
  while (next && is_own(*next) && std::ranges::any_of(frames(*next), is_passed))
    next = trace_.into(*next);
  return next && is_own(*next) ? next : std::nullopt;
}

StopIndex StepLines::shown_for(std::optional<StopIndex> stop, StopIndex otherwise) const {
  if (!stop || !is_own(*stop)) return otherwise;
  for (const StopIndex frame : frames(*stop)) {
    const std::uint32_t call = trace_.stops()[frame].call;
    const probes::RecordedCall& recorded = trace_.recording().calls[call];
    const TracedCall& traced = trace_.calls()[call];
    if (traced.file != nullptr && !traced.is_bookkeeping && !is_of_simulator(recorded) &&
        !only_stores(recorded))
      return frame;
  }
  return otherwise;
}

StopIndex StepLines::put_stop(const flow::WorkItem& item) const {
  return shown_for(stop_of_item(flow_.put, put_at_, item), last());
}

StopIndex StepLines::take_stop(const flow::WorkItem& item) const {
  // A lane takes its job from the queue only when it has finished.
  if (flow_.goroutine.kind == flow::Goroutine::Kind::Lane) return first_;
  return shown_for(stop_of_item(flow_.taken, taken_at_, item), first_);
}

StopIndex StepLines::work_stop() const {
  std::optional<std::uint32_t> largest;
  const bool uses_module =
      flow_.work != flow::PhaseWork::None && flow_.work != flow::PhaseWork::Refuse;
  for (std::uint32_t call = 0; uses_module && main_ && call < trace_.calls().size(); ++call) {
    const bool is_module = is_in_any(
        trace_.recording().calls[call],
        {"core/cluster/wal/", "core/cluster/mvcc/", "core/cluster/lease/", "core/cluster/auth/"});
    if (is_module && trace_.is_within(call, *main_) &&
        (!largest || extent_of(call) > extent_of(*largest)))
      largest = call;
  }
  if (largest) return shown_for(trace_.calls()[*largest].called_at, first_);
  const std::optional<TracedLine> line = work_line(trace_.step());
  return std::max(
      first_,
      shown_for(line && line->event ? trace_.stop_of_event(*line->event) : std::nullopt, first_));
}

}  // namespace orrery::debugger
