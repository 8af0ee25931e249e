#include "debugger/lines/step_trace.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "debugger/lines/deciding_line.h"
#include "debugger/lines/live_world.h"
#include "debugger/source/source_lookup.h"
#include "debugger/source/student_file.h"
#include "narration/condition_text.h"
#include "sim/replay.h"
#include "trace/step_event.h"
#include "trace/step_work.h"

namespace orrery::debugger {
namespace {

using probes::ProbeEvent;

struct ObservedStep {
  StepObserver observer;
  const sim::World& world;             // not state: lives for one call
  const probes::Recording& recording;  // not state
  std::vector<server::Packet> sent = {};

  void notify(std::size_t at) const {
    const ProbeEvent& event = recording.events[at];
    if (event.begins_line() || event.kind == ProbeEvent::Kind::Leave)
      observer({world, sent.size(), static_cast<std::uint32_t>(at)});
  }
};

StepTrace record_step(const sim::World& before, const sim::Action& action,
                      probes::RecorderOptions options, bool has_guards,
                      const StepObserver& observer = {}) {
  StepTrace out{.member = acting_member(action)};
  if (out.member > before.member_count() && !holds_alternative<sim::Join>(action)) return out;
  // An external program runs none of this code; see program_tracer.h.
  if (!before.config().program.empty()) return out;
  sim::World world = before;
  const sim::CallRecorder student(before);
  ObservedStep observed{observer, world, out.recording};
  const probes::EventObserver notify = [&](std::size_t at) { observed.notify(at); };
  if (observer) options.observer = &notify;
  try {
    const StepRoot live(world, action, out.member);
    const probes::Recorder recorder(out.recording, live.added_to(options), &out.guards);
    const bool is_guarded = has_guards && !sim::reads_large_store(before, action);
    static_cast<void>(
        world.perform_guarded(action, is_guarded ? &out.guards : nullptr, nullptr, &observed.sent));
  } catch (const ContractViolation& violation) {
    // The timeline reports it when it performs the step itself. The lines that led to it are kept.
    out.recording.notice = violation.what();
  }
  for (GuardRecord& guard : out.guards) before.name_members(guard);
  out.calls = student.calls_in(action, before);
  if (!out.calls.empty()) out.student_site = site_of(*before.config().function);
  return out;
}

TracedLine line_of_event(const StepTrace& trace, std::uint32_t at) {
  const ProbeEvent& event = trace.recording.events[at];
  if (event.kind == ProbeEvent::Kind::Guard) {
    const GuardRecord& guard = trace.guards[event.detail];
    return {guard.file, guard.line, at, guard.held, &guard};
  }
  TracedLine out{trace.recording.calls[event.call].file, event.detail, at};
  if (event.kind == ProbeEvent::Kind::If) out.outcome = is_taken(trace.recording, at);
  return out;
}

std::optional<TracedLine> guard_matching(const LineTrigger& trigger, const StepTrace& trace) {
  for (std::uint32_t at = 0; at < trace.recording.events.size(); ++at) {
    const ProbeEvent& event = trace.recording.events[at];
    if (event.kind != ProbeEvent::Kind::Guard || event.detail >= trace.guards.size()) continue;
    const GuardRecord& guard = trace.guards[event.detail];
    if (trigger.site.contains(guard.file, guard.line) &&
        trigger.outcome.value_or(guard.held) == guard.held)
      return line_of_event(trace, at);
  }
  return std::nullopt;
}

std::optional<TracedLine> statement_matching(const LineTrigger& trigger, const StepTrace& trace) {
  for (std::uint32_t at = 0; at < trace.recording.events.size(); ++at) {
    const ProbeEvent& event = trace.recording.events[at];
    if (!event.begins_line() || event.detail != trigger.site.first_line ||
        trace.recording.calls[event.call].file != trigger.site.file) {
      continue;
    }
    TracedLine line = line_of_event(trace, at);
    if (!trigger.outcome || trigger.outcome == line.outcome) return line;
  }
  return std::nullopt;
}

// Where a student's function ran without probes, each of its lines stands for the function.
bool stands_for_call(const LineTrigger& trigger, const StepTrace& trace) {
  if (trace.calls.empty() || trigger.outcome || trigger.site.file != trace.student_site.file)
    return false;
  return trigger.site.first_line == trace.student_site.first_line ||
         trace.recording.spliced.empty();
}

}  // namespace

std::uint32_t acting_member(const sim::Action& action) {
  if (const auto* crash = get_if<sim::Crash>(&action)) return crash->member;
  if (const auto* restart = get_if<sim::Restart>(&action)) return restart->member;
  if (const auto* join = get_if<sim::Join>(&action)) return join->member;
  if (const auto* reply = get_if<sim::Reply>(&action)) return reply->member;
  const server::Address place = trace::place_of_action(action);
  return place.kind == server::Address::Kind::Client ? 0 : place.no;
}

StepTrace trace_step(const sim::World& before, const sim::Action& action,
                     const probes::RecorderOptions& options, const StepObserver& observer) {
  return record_step(before, action, options, true, observer);
}

StepTrace trace_last_step(const sim::Timeline& timeline, const probes::RecorderOptions& options) {
  const std::size_t position = timeline.position();
  if (position == 0) return {};
  return trace_step(sim::Timeline(timeline).world_at(position - 1),
                    timeline.action_before(position), options);
}

std::optional<TracedLine> line_matching(const LineTrigger& trigger, const StepTrace& trace) {
  if (trigger.member != 0 && trigger.member != trace.member) return std::nullopt;
  if (trigger.site.is_guard) {
    if (auto guard = guard_matching(trigger, trace); guard || trigger.outcome) return guard;
  }
  if (auto statement = statement_matching(trigger, trace)) return statement;
  if (!stands_for_call(trigger, trace)) return std::nullopt;
  return TracedLine{trace.student_site.file, trace.student_site.first_line};
}

bool step_matches(const LineTrigger& trigger, const sim::World& before, const sim::Action& action) {
  const StepTrace trace =
      record_step(before, action, {.only_file = trigger.site.file}, trigger.site.is_guard);
  return line_matching(trigger, trace).has_value();
}

TracedLine line_of_student_call(const StepTrace& trace, std::size_t call) {
  const probes::Recording& recording = trace.recording;
  const auto first = recording.spliced.find(call);
  if (first == recording.spliced.end())
    return {trace.student_site.file, trace.student_site.first_line};
  std::uint32_t shown = first->second;
  // The member stopped in this call, so no later line is of the student's file.
  for (std::uint32_t at = shown; !trace.calls[call].trouble.empty() && at < recording.events.size();
       ++at) {
    const ProbeEvent& event = recording.events[at];
    if (event.begins_line() && recording.calls[event.call].file == trace.student_site.file)
      shown = at;
  }
  return line_of_event(trace, shown);
}

std::optional<TracedLine> work_line(const StepTrace& trace) {
  if (!trace.calls.empty()) {
    const auto wrong = std::ranges::find_if(trace.calls, &sim::FunctionCall::is_wrong);
    return line_of_student_call(trace, wrong == trace.calls.end()
                                           ? 0
                                           : static_cast<std::size_t>(wrong - trace.calls.begin()));
  }
  const SourceFile* linked = linked_student_file().get();
  for (std::uint32_t at = 0; linked != nullptr && at < trace.recording.events.size(); ++at) {
    const ProbeEvent& event = trace.recording.events[at];
    if (event.begins_line() && trace.recording.calls[event.call].file == linked->path())
      return line_of_event(trace, at);
  }
  if (const auto refusal = refusing_event(trace.recording)) return line_of_event(trace, *refusal);
  const auto work = trace::work_line(trace.recording, trace.guards);
  return work ? std::optional(
                    line_of_event(trace, reason_of_early_return(trace.recording, work->event)))
              : std::nullopt;
}

bool is_taken(const probes::Recording& recording, std::size_t event) {
  const std::uint32_t call = recording.events[event].call;
  for (++event; event < recording.events.size(); ++event) {
    const ProbeEvent& next = recording.events[event];
    if (next.call != call || next.kind == ProbeEvent::Kind::Guard) continue;
    return next.kind == ProbeEvent::Kind::Taken;
  }
  return false;
}

std::string outcome_text(const GuardRecord& condition, const SourceSite& site) {
  const std::string operands = narration::operands_text(condition);
  const std::string fact =
      text("{}{}", condition.held ? "" : "it is false that ", condition.description);
  const std::optional<bool> branches = source_file(site.file)->outcome_that_branches(site);
  if (!branches || condition.ignored) {
    return text("{}{}{}", fact, condition.ignored ? ", but the rule is off" : "",
                operands.empty() ? "" : text(" ({})", operands));
  }
  const std::string_view branch = condition.held == *branches ? "taken" : "not taken";
  return operands.empty() ? text("{}, because {}", branch, fact) : text("{}: {}", branch, operands);
}

}  // namespace orrery::debugger
