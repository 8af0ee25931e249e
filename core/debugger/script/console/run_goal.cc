#include "script/console/run_goal.h"

#include "base/overloaded.h"
#include "script/console/debugged_run.h"
#include "script/language/expression/evaluate.h"
#include "sim/invariants/quiescence_check.h"
#include "sim/world_lookups.h"

namespace orrery::script {

namespace {

// Whether the program has finished starting up and is now waiting, for example with its lock held or its watch open.
bool rests(const client::Client& client, const client::Program& program) {
  const auto is_open = [&](std::uint64_t watch) {
    const client::Watch* found = client.watches().find(watch);
    return found != nullptr && found->state == client::Watch::State::Open;
  };
  return visit(
      Overloaded{
          [&](const client::LockHold& hold) {
            if (hold.phase == client::LockHold::Phase::Held) return true;
            return hold.phase == client::LockHold::Phase::WatchOwner && is_open(hold.awaited);
          },
          [&](const client::Observe& observe) { return is_open(observe.watch); },
          [&](const client::ListWatch& list) { return !list.listing && is_open(list.watch); },
          [&](const client::KeepAlive&) { return !program.lines.empty(); },
          [&](const client::Monkey& monkey) { return monkey.operations == 0 && monkey.done > 0; },
          [&](const client::Transfer&) { return false; }},
      program.work);
}

bool is_at_point(const sim::World& world, const stop_when::AtPoint& goal) {
  const auto next = world.next();
  const auto* lane = next ? get_if<sim::RunLane>(&*next) : nullptr;
  if (lane == nullptr || lane->member != goal.member) return false;
  return server::is_at(world.member(goal.member), lane->lane, goal.point,
                       world.settings_of(goal.member));
}

}  // namespace

bool has_reached(const DebuggedRun& on, const RunGoal& goal) {
  if (holds_alternative<stop_when::Settled>(goal)) return invariants::is_settled(on.world());
  if (const auto* call = get_if<stop_when::Answered>(&goal)) {
    return !sim::find_client(on.world(), call->client)->open_calls().contains(call->call);
  }
  if (const auto* decided = get_if<stop_when::WatchDecided>(&goal)) {
    const client::Watch* watch = find_watch(on.world(), decided->name).watch;
    if (watch == nullptr) return true;
    const bool open = watch->state == client::Watch::State::Open;
    return decided->ended ? !open : watch->state != client::Watch::State::Opening;
  }
  if (const auto* program = get_if<stop_when::ProgramRests>(&goal)) {
    const FoundProgram found = find_program(on.world(), program->name);
    if (found.program == nullptr || found.program->over) return true;
    return !program->ended && rests(*sim::find_client(on.world(), found.client), *found.program);
  }
  if (const auto* holds_goal = get_if<stop_when::Holds>(&goal)) {
    return holds(holds_goal->goal, on.terms(holds_goal->goal)).value_or(false);
  }
  if (const auto* step = get_if<stop_when::Stepped>(&goal)) return on.world().steps() > step->from;
  if (const auto* point = get_if<stop_when::AtPoint>(&goal)) return is_at_point(on.world(), *point);
  return false;
}

}  // namespace orrery::script
