#include "script/console/debugger/step_trace.h"

#include <algorithm>
#include <span>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "explain/narration/condition_text.h"
#include "script/console/show/describe.h"
#include "sim/replay.h"

namespace orrery::script {
namespace {

const SourceFunction* function_of(const TracedLine& traced) {
  const SourceFile* file = source_file(traced.file);
  return file == nullptr ? nullptr : file->function_at(traced.line);
}

// A false condition is usually the reason why a function returned early.
const TracedLine* deciding_line(std::span<const TracedLine> lines, const SourceFunction* function) {
  const auto rank = [](const TracedLine& one) {
    if (!one.condition) return 0;
    return one.condition->held ? 1 : 2;
  };
  const TracedLine* best = nullptr;
  for (const TracedLine& one : lines) {
    if (function_of(one) == function && (best == nullptr || rank(one) >= rank(*best))) best = &one;
  }
  return best;
}

}  // namespace

std::uint32_t acting_member(const sim::Action& action) {
  if (const auto* crash = get_if<sim::Crash>(&action)) return crash->member;
  if (const auto* restart = get_if<sim::Restart>(&action)) return restart->member;
  if (const auto* join = get_if<sim::Join>(&action)) return join->member;
  if (const auto* reply = get_if<sim::Reply>(&action)) return reply->member;
  const server::Address place = place_of_action(action);
  return place.kind == server::Address::Kind::Client ? 0 : place.no;
}

StepTrace trace_step(const sim::World& before, const sim::Action& action) {
  StepTrace out{.member = acting_member(action)};
  if (out.member > before.member_count() && !holds_alternative<sim::Join>(action)) return out;
  // An external program runs none of this code; see program_tracer.h.
  if (!before.config().program.empty()) return out;
  if (sim::reads_large_store(before, action)) return out;
  sim::Explanation found;
  try {
    const sim::CallRecorder recorder(before);
    found = before.explain(action);
    out.calls = recorder.calls_in(action, before);
  } catch (const ContractViolation&) {
    return out;  // the timeline reports it when it performs the step itself
  }
  std::size_t next = 0;
  const auto add_conditions_until = [&](std::size_t end) {
    for (; next < end; ++next) {
      GuardRecord& guard = found.guards[next];
      out.lines.push_back({guard.file, guard.line, std::move(guard)});
    }
  };
  for (const CallRecord& call : found.calls) {
    add_conditions_until(call.guards_before);
    out.lines.push_back({std::string(path_from_core(call.where.file_name())), call.where.line()});
  }
  add_conditions_until(found.guards.size());
  if (!out.calls.empty())
    out.lines.push_back({before.config().function->file, before.config().function->line});
  if (!found.calls.empty()) out.first_work = found.calls.front().guards_before;
  return out;
}

StepTrace trace_last_step(const sim::Timeline& timeline) {
  const std::size_t position = timeline.position();
  if (position == 0) return {};
  return trace_step(sim::Timeline(timeline).world_at(position - 1),
                    timeline.action_before(position));
}

const TracedLine* line_matching(const Trigger& trigger, const StepTrace& trace) {
  if (trigger.member != 0 && trigger.member != trace.member) return nullptr;
  const auto found = std::ranges::find_if(trace.lines, [&](const TracedLine& one) {
    if (!trigger.site.contains(one.file, one.line)) return false;
    return !trigger.outcome || (one.condition && one.condition->held == *trigger.outcome);
  });
  return found == trace.lines.end() ? nullptr : &*found;
}

const TracedLine* work_line(const StepTrace& trace) {
  if (trace.lines.empty()) return nullptr;
  std::size_t entry = trace.lines.size() - 1;
  while (entry > 0 && trace.lines[entry].condition) --entry;
  // A step without a handler, such as a delivery to a member that is down, ends at the check that refused it.
  if (trace.lines[entry].condition) return &trace.lines.back();
  return deciding_line(std::span(trace.lines).subspan(entry), function_of(trace.lines[entry]));
}

std::vector<FunctionVisit> functions_of(const StepTrace& trace) {
  const std::span<const TracedLine> work = std::span(trace.lines).subspan(trace.first_work);
  std::vector<const SourceFunction*> seen;
  std::vector<FunctionVisit> out;
  for (const TracedLine& one : work) {
    const SourceFunction* function = function_of(one);
    if (function == nullptr || std::ranges::find(seen, function) != seen.end()) continue;
    seen.push_back(function);
    out.push_back({function->name, {source_file(one.file), deciding_line(work, function)->line}});
  }
  return out;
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

}  // namespace orrery::script
