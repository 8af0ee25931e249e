#include "debugger/stepping/stack.h"

#include <algorithm>

#include "base/text.h"
#include "debugger/flow/flow_text.h"
#include "debugger/source/source_lookup.h"

namespace orrery::debugger {

flow::CauseChain stack_at(RunLines& run, LinePoint point, const flow::Trail* trail) {
  if (point.step == 0) return {};
  // At a line that hands one item of a batch on, that item's cause is wanted.
  flow::Cargoes wanted;
  const RunLines::Step lines = run.at(point.step);
  for (const flow::WorkItem& item : lines->flow().put) {
    if (wanted.empty() && lines->put_stop(item) == point.stop) wanted = item.cargo;
  }
  flow::CauseChain chain = causes_of(run.flow(), point.step, wanted, trail, kMaxStackHops);
  if (!chain.lost_subject) return chain;
  // Reading a trail replays the subject's whole life, so it is done only if the hand-overs lead elsewhere.
  const flow::Trail& own = run.trail_of(*chain.lost_subject, point.step);
  return causes_of(run.flow(), point.step, std::move(wanted), &own, kMaxStackHops);
}

LinePoint point_of(RunLines& run, const flow::Hop& hop) {
  const RunLines::Step lines = run.at(hop.put_step);
  return {hop.put_step, hop.item ? lines->put_stop(*hop.item) : lines->work_stop()};
}

std::vector<StackFrame> frames_at(RunLines& run, LinePoint point) {
  if (point.step == 0) return {};
  const RunLines::Step lines = run.at(point.step);
  std::vector<StackFrame> out;
  for (const StopIndex stop : lines->frames(point.stop)) {
    const LineStop& at = lines->trace().stops()[stop];
    const probes::RecordedCall& call = lines->trace().recording().calls[at.call];
    out.push_back(
        {{point.step, stop}, call.name, text("{}:{}", short_file_name(call.file), at.line)});
  }
  return out;
}

std::string stack_heading(flow::RunFlow& run, std::size_t step) {
  const flow::StepFlow& one = run.at(step);
  const auto packet = std::ranges::find(one.taken, flow::Queue::Network, &flow::WorkItem::queue);
  const std::string who = to_text(one.goroutine);
  if (one.goroutine.kind == flow::Goroutine::Kind::Start) return who + " starts";
  return packet == one.taken.end() ? who : text("{} receives {}", who, packet->name);
}

std::string hop_text(flow::RunFlow& run, const flow::Hop& hop) {
  const Nanos put = run.at(hop.put_step).when;
  const Nanos taken = run.at(hop.take_step).when;
  std::string what = hop.is_resend ? "a wait to be sent" : "the end of a wait";
  if (hop.item) what = to_text(*hop.item);
  return put == taken ? what : text("{} \u00b7 {}", what, flow::span_text(put, taken));
}

std::string stack_text(RunLines& run, LinePoint point, const flow::Trail* trail) {
  std::string out;
  const auto add = [&](LinePoint at) {
    out += text("{}, step {}\n", stack_heading(run.flow(), at.step), at.step);
    for (const StackFrame& frame : frames_at(run, at))
      out += text("    {}  {}\n", frame.function, frame.place);
  };
  if (point.step != 0) add(point);
  const flow::CauseChain chain = stack_at(run, point, trail);
  for (const flow::Hop& hop : chain.hops) {
    out += text("  ^ {}\n", hop_text(run.flow(), hop));
    add(point_of(run, hop));
  }
  return out + text("  ^ {}\n", origin_text(run.flow(), chain));
}

}  // namespace orrery::debugger
