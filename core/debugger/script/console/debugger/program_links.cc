#include "script/console/debugger/program_links.h"

#include <algorithm>
#include <array>

#include "base/strings/split.h"
#include "script/console/debugger/program_assignments.h"
#include "script/console/debugger/program_source.h"
#include "script/console/interpreter.h"

namespace orrery::script {
namespace {

// What students usually call the state that a link is about.
struct UsualNames {
  std::string_view subject;
  std::string_view variables;
};

constexpr std::array kUsualNames{
    UsualNames{"vote", "vote voted votedFor voteFor"},
    UsualNames{"role", "role state status currentRole isLeader"},
    UsualNames{"term", "term currentTerm"},
    UsualNames{"commit", "commit committed commitIndex commitIdx commitLength"},
    UsualNames{"log", "log logs entries"},
    UsualNames{"snapshot", "snapshot snap base lastIncludedIndex snapshotIndex"}};

ProgramPlace line_about(const EventTrace& trace, std::string_view subject) {
  ProgramPlace found;
  const auto usual = std::ranges::find(kUsualNames, subject, &UsualNames::subject);
  if (usual != kUsualNames.end()) found = assignment_line(trace, split_fields(usual->variables));
  if (subject == "answer" || subject == "refuse" || subject == "apply")
    found = effect_line(trace, subject);
  return found.file.empty() ? work_line(trace) : found;
}

// A deadlock is reported a while after the goroutine blocked, in a step that runs none of its code.
std::size_t last_step_through(ProgramTracer& tracer, sim::Timeline& timeline, std::size_t from,
                              std::uint32_t member, const ProgramPlace& place) {
  for (std::size_t step = from; step > 0; --step) {
    const sim::Action action = timeline.action_before(step);
    const auto* reply = get_if<sim::Reply>(&action);
    if (reply == nullptr || reply->member != member) continue;
    const EventTrace& trace = tracer.last_event(timeline.world_at(step), member);
    if (!trace.error.empty()) break;
    if (trace.line_at(place.file, place.line) != nullptr) return step;
  }
  return from;
}

}  // namespace

std::string variable_about(const EventTrace& trace, std::string_view subject) {
  const auto usual = std::ranges::find(kUsualNames, subject, &UsualNames::subject);
  if (usual == kUsualNames.end()) return {};
  const auto variables = trace.named_values();
  for (const std::string_view wanted : split_fields(usual->variables)) {
    for (const auto& [name, value] : variables) {
      if (folded_identifier(name) == folded_identifier(wanted)) return name;
    }
  }
  return {};
}

void add_program_lines(const Interpreter& run, explain::WhyAnswer& answer) {
  if (run.timeline().config().program.empty()) return;
  sim::Timeline timeline = run.timeline();
  for (explain::WhyLink& link : answer.links) {
    if (link.step == 0) continue;
    const sim::Action action = timeline.action_before(link.step);
    const auto* reply = get_if<sim::Reply>(&action);
    if (reply == nullptr) continue;
    const EventTrace& trace = run.tracer().last_event(timeline.world_at(link.step), reply->member);
    const ProgramPlace place = line_about(trace, link.fact.id.subject);
    link.file = place.file;
    link.line = place.line;
    if (const auto remark = trace.remarks.find(place); remark != trace.remarks.end())
      link.values = remark->second;
    if (link.fact.id.kind != "own-hang" || place.file.empty()) continue;
    link.step = last_step_through(run.tracer(), timeline, link.step, reply->member, place);
    link.fact.step = link.fact.last_step = link.step;
    link.fact.time = link.time = timeline.world_at(link.step).now();
  }
  std::ranges::stable_sort(answer.links, {}, &explain::WhyLink::step);
}

}  // namespace orrery::script
