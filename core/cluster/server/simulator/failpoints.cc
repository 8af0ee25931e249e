#include "server/simulator/failpoints.h"

#include <algorithm>

#include "base/text.h"
#include "server/context.h"
#include "server/simulator/crash_points.h"

namespace orrery::server {
namespace {

void count_trigger(InjectedFaults& faults, const std::string& name) {
  FailpointTerm* term = faults.failpoints.edit(name);
  if (term->count == 0) return;
  --term->count;
  if (term->count == 0) faults.failpoints.erase(name);
}

// The cases of a watch stream's select belong to one goroutine, so they sleep and wake together.
void touch_goroutine(Context& context, const LaneId& lane) {
  if (lane.kind == LaneKind::StreamSend) return context.member.touch_stream(lane.no);
  context.member.touch(lane);
}

}  // namespace

bool holds_reads(const Member& member) {
  const auto& failpoints = member.faults().failpoints;
  return !failpoints.empty() && failpoints.contains(std::string(kHeldReadPoint));
}

bool stops_at_failpoint(Context& context, const LaneId& lane) {
  InjectedFaults& faults = context.member.edit_faults();
  if (faults.sleeping.erase(lane)) {
    touch_goroutine(context, lane);
    return false;
  }
  std::int64_t sleep = 0;
  const auto failpoints = faults.failpoints;  // a copy, because the loop removes exhausted terms
  for (const auto& [name, term] : failpoints) {
    if (term.kind == FailpointTerm::Kind::Return) continue;
    if (!is_at_failpoint(context.member, lane, name, context.settings())) continue;
    count_trigger(faults, name);
    context.note("reaches the failpoint {}: {}", name, to_text(term));
    if (term.kind == FailpointTerm::Kind::Panic) {
      context.panic("failpoint panic: " + (term.message.empty() ? name : term.message),
                    StopReason::Failpoint);
    }
    sleep += term.sleep.value();
  }
  if (sleep == 0) return false;
  faults.sleeping.put(lane, context.now() + sleep);
  touch_goroutine(context, lane);
  return true;
}

Readiness after_failpoint_sleep(const ConstContext& context, const LaneId& lane, Readiness ready) {
  for (const auto& [sleeper, until] : context.member.faults().sleeping) {
    if (!ready.enabled || sleeper.kind != lane.kind || sleeper.no != lane.no) continue;
    ready.due = std::max(ready.due, until);
  }
  return ready;
}

std::optional<std::string> failpoint_error(Context& context, std::string_view name) {
  if (context.member.faults().failpoints.empty()) return std::nullopt;
  const std::string key(name);
  const FailpointTerm* term = context.member.faults().failpoints.find(key);
  if (term == nullptr || term->kind != FailpointTerm::Kind::Return) return std::nullopt;
  std::string error = term->message.empty() ? key : term->message;
  count_trigger(context.member.edit_faults(), key);
  return error;
}

}  // namespace orrery::server
