#include "script/console/debugger/breakpoints.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "debugger/lines/step_trace.h"
#include "debugger/source/source_lookup.h"
#include "script/console/show/program_tracer.h"
#include "script/console/show/world_terms.h"
#include "script/language/expression/evaluate.h"
#include "script/language/text/scanner.h"

namespace orrery::script {
namespace {

using KeyStates = std::vector<TriggerSample::KeyState>;

KeyStates key_states(const Trigger& trigger, const sim::World& world) {
  KeyStates out(world.member_count());
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    if (!member.up() || (trigger.member != 0 && trigger.member != no)) continue;
    const mvcc::Store& store = member.running().store;
    const auto found = store.index().find(trigger.key, store.current_revision());
    out[no - 1] = {.store_revision = store.current_revision(),
                   .mod_revision = found ? found->modified.main : 0};
  }
  return out;
}

// Every member applies the same write. Only the first to reach its revision counts, so one write is one hit.
bool key_changed(const KeyStates& before, const KeyStates& after) {
  std::int64_t newest = 0;
  for (const auto& state : before) newest = std::max(newest, state.store_revision);
  for (std::size_t i = 0; i < std::min(before.size(), after.size()); ++i) {
    const bool advanced = before[i].store_revision != 0 && after[i].store_revision > newest;
    if (advanced && before[i].mod_revision != after[i].mod_revision) return true;
  }
  return false;
}

std::string line_trigger_text(const Trigger& trigger) {
  return text("{}{}{}", to_text(trigger.site),
              trigger.outcome ? text(" is {}", *trigger.outcome) : "",
              trigger.member == 0 ? "" : " on " + member_text(trigger.member));
}

}  // namespace

std::string to_text(const Trigger& trigger) {
  switch (trigger.kind) {
    case Trigger::Kind::Condition: return to_text(trigger.expression);
    case Trigger::Kind::Change: return to_text(trigger.expression) + " changes";
    case Trigger::Kind::Key:
      return text("key {} changes{}", word_text(trigger.key),
                  trigger.member == 0 ? "" : " on " + member_text(trigger.member));
    case Trigger::Kind::Message:
      return text("{} delivered{}", trigger.message_type,
                  trigger.link.empty() ? "" : " on " + trigger.link);
    case Trigger::Kind::Violation: return "invariant violated";
    case Trigger::Kind::Line: return line_trigger_text(trigger);
  }
  return {};
}

bool needs_violations(const Trigger& trigger) {
  return trigger.kind == Trigger::Kind::Violation || has_term(trigger.expression, "violations");
}

TriggerSample sample(const Trigger& trigger, const sim::World& world,
                     std::vector<std::string> violated, ProgramTracer& tracer,
                     const RunSoFar& run) {
  TriggerSample out;
  if (trigger.kind == Trigger::Kind::Key) out.key = key_states(trigger, world);
  if (trigger.kind == Trigger::Kind::Violation) {
    out.value = Value(static_cast<std::int64_t>(violated.size()));
  }
  if (trigger.expression.empty()) return out;
  auto value = evaluate(trigger.expression, WorldTerms(world, std::move(violated), &tracer, run));
  if (value) out.value = std::move(*value);
  return out;
}

bool is_matching_step(const Trigger& trigger, const sim::World& world, const sim::Action& action,
                      ProgramTracer& tracer) {
  if (trigger.kind == Trigger::Kind::Line) {
    if (trigger.member != 0 && trigger.member != debugger::acting_member(action)) return false;
    if (!world.config().program.empty()) {
      const EventTrace* trace = tracer.step(world, action);
      return trace != nullptr &&
             trace->line_at(trigger.site.file, trigger.site.first_line) != nullptr;
    }
    return step_matches(trigger.line(), world, action);
  }
  const auto* deliver = get_if<sim::Deliver>(&action);
  if (trigger.kind != Trigger::Kind::Message || deliver == nullptr) return false;
  const sim::MessageId& id = deliver->message;
  const sim::InFlight* message = world.network().find(id);
  if (message == nullptr || !has_type(message->payload, trigger.message_type)) return false;
  return trigger.link.empty() || is_on_link({id.from, id.to, id.channel}, trigger.link);
}

bool fires(const Trigger& trigger, const TriggerSample& before, const TriggerSample& after) {
  switch (trigger.kind) {
    case Trigger::Kind::Condition: return after.value == Value(true) && before.value != Value(true);
    case Trigger::Kind::Change: return before.value != after.value;
    case Trigger::Kind::Key: return key_changed(before.key, after.key);
    case Trigger::Kind::Line:
    case Trigger::Kind::Message: return before.is_matching_step;
    case Trigger::Kind::Violation:
      return get<std::int64_t>(after.value->held) > get<std::int64_t>(before.value->held);
  }
  return false;
}

}  // namespace orrery::script
