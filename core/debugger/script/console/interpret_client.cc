// Executes client commands: submits the request and, by default, steps the simulation until the response arrives.
#include <algorithm>
#include <optional>

#include "base/overloaded.h"
#include "base/text.h"
#include "script/console/interpreter.h"
#include "script/console/show/world_terms.h"
#include "script/requests/client_submission.h"
#include "script/requests/etcdctl_plan.h"
#include "script/requests/recorded_requests.h"
#include "sim/world_lookups.h"

namespace orrery::script {

namespace {

// As after timeout(1). A shell would still be waiting, so a command after && must not run.
constexpr int kStillRunning = 124;

bool waits_to_run_command(const sim::World& world, const std::string& name) {
  const client::Program* program = find_program(world, name).program;
  const auto* lock = program == nullptr ? nullptr : get_if<client::LockHold>(&program->work);
  return lock != nullptr && !lock->command.empty() && !program->over;
}

std::string_view kind_of(const client::ClientCommand& command) {
  if (holds_alternative<client::BeginWatch>(command)) return "watch";
  return holds_alternative<client::BeginPoll>(command) ? "poll" : "program";
}

// When the next thing happens that may help the last request: a fault's time is up, or its client dials a member that
// is back.
std::optional<Nanos> next_help(Interpreter& on) {
  const sim::World& world = on.world();
  if (on.conditions().endings().has_faults()) return on.conditions().endings().last();
  const client::Client& client = *sim::find_client(world, on.last_request().answered().client);
  return client.promising_dial(*on.last_request().call(world), world.now());
}

// A request ends at its deadline at the latest. One that has none is awaited until nothing is left that could help it,
// and then for long enough to outlast an election, a member's timeouts and a ping's.
Result<RunStop> advance_to_answer(Interpreter& on) {
  constexpr Nanos kGrace = seconds(30);
  const stop_when::Answered goal = on.last_request().answered();
  const client::Call* call = on.last_request().call(on.world());
  if (call == nullptr || !call->plan.waits_forever) return on.advance(goal, std::nullopt);
  Nanos until = on.world().now() + kGrace.value();
  while (true) {
    const std::optional<Nanos> help = next_help(on);
    if (help) until = std::max(until, *help + kGrace.value());
    const auto stop = on.advance(goal, until);
    if (!stop || *stop != RunStop::TimeUp) return stop;
    const std::optional<Nanos> later = next_help(on);
    if (!later || *later + kGrace.value() <= until) return stop;
  }
}

}  // namespace

Result<void> Interpreter::begin(const PlainCommand& command) {
  const auto submit = submission_of(command, world());
  if (!submit) return fail(submit.error());
  if (const auto refusal = refusal_by_etcdctl(command, submit->command, world())) {
    say(Piece::Kind::Error, refusal->err);
    outcome().exit_status = refusal->exit_status;
    return {};
  }
  const std::string* name = client::new_watch_name(submit->command);
  last_request().remember(world(), *submit);
  const auto begun = perform(sim::Action(*submit));
  if (!begun) return begun;
  if (name != nullptr && !command.arguments.has("--name")) {
    note(text("the {} is named {}", kind_of(submit->command), *name));
  }
  if (command.arguments.is_on("--background")) return {};
  auto awaited = await_client(submit->command);
  if (!awaited || break_met() || !command.arguments.is_on("--recorded")) return awaited;
  // A live cluster has finished all that is due at this moment before a real client can send its next request.
  return advance(stop_when::Never{}, world().now() + kRecordedMoment.value())
      .transform([](RunStop) {});
}

Result<void> Interpreter::await_answer() {
  const auto stop = advance_to_answer(*this);
  if (!stop) return fail(stop.error());
  if (*stop == RunStop::Budget) return out_of_budget("no answer");
  if (*stop == RunStop::Reached || *stop == RunStop::Break) return {};
  const client::Call* call = last_request().call(world());
  if (call == nullptr || !call->plan.waits_forever) return {};
  note(text("c{} is still waiting, because this command has no deadline",
            last_request().answered().client));
  outcome().exit_status = kStillRunning;
  return {};
}

// Runs until the point at which a real client command would return.
Result<void> Interpreter::await_client(const client::ClientCommand& command) {
  const auto until = [&](const RunGoal& goal, std::int64_t timeout_seconds,
                         const std::string& failed) {
    const auto stop = advance(goal, world().now() + seconds(timeout_seconds).value());
    if (stop && *stop == RunStop::TimeUp && !failed.empty()) {
      note(text("{} within {}s", failed, timeout_seconds));
      outcome().exit_status = kStillRunning;
    }
    return stop ? Result<void>() : fail(stop.error());
  };
  return visit(
      Overloaded{[&](const client::BeginCall&) { return await_answer(); },
                 [&](const client::BeginWatch& one) {
                   return until(stop_when::WatchDecided{.name = one.name}, 5,
                                one.name + " has not been created");
                 },
                 [&](const client::BeginProgram& one) {
                   auto done = until(stop_when::ProgramRests{.name = one.name}, 30,
                                     one.name + " is still running");
                   if (waits_to_run_command(world(), one.name))
                     outcome().exit_status = kStillRunning;
                   return done;
                 },
                 [&](const client::CancelWatch& one) {
                   const bool is_program = find_program(world(), one.name).program != nullptr;
                   const bool is_watch = find_watch(world(), one.name).watch != nullptr;
                   if (is_program)
                     return until(stop_when::ProgramRests{.name = one.name, .ended = true}, 5, "");
                   if (is_watch)
                     return until(stop_when::WatchDecided{.name = one.name, .ended = true}, 5, "");
                   return Result<void>();
                 },
                 [](const auto& /*is done at once*/) { return Result<void>(); }},
      command);
}

}  // namespace orrery::script
