// Executes client commands: submits the request and, by default, steps the simulation until the response arrives.
#include "base/overloaded.h"
#include "base/text.h"
#include "script/console/client_submission.h"
#include "script/console/interpreter.h"
#include "script/console/show/world_terms.h"
#include "script/etcdctl/etcdctl.h"
#include "sim/world_lookups.h"

namespace orrery::script {

namespace {

std::string_view kind_of(const client::ClientCommand& command) {
  if (holds_alternative<client::BeginWatch>(command)) return "watch";
  return holds_alternative<client::BeginPoll>(command) ? "poll" : "program";
}

}  // namespace

Result<void> Interpreter::begin(const PlainCommand& command) {
  const auto submit = submission_of(command, world());
  if (!submit) return fail(submit.error());
  const std::string* name = client::new_watch_name(submit->command);
  remember(*submit);
  const auto begun = perform(sim::Action(*submit));
  if (!begun) return begun;
  if (name != nullptr && !command.arguments.has("--name")) {
    note(text("the {} is named {}", kind_of(submit->command), *name));
  }
  return command.arguments.is_on("--background") ? Result<void>() : await(submit->command);
}

// Records the call, watch or program being submitted, for last_output() and await().
void Interpreter::remember(const sim::Submit& submit) {
  const auto* client = sim::find_client(world(), submit.client);
  const std::uint64_t next = client == nullptr ? 1 : client->next_call();
  visit(Overloaded{[&](const client::BeginCall&) { last_ = Answered{submit.client, next}; },
                   [&](const client::BeginWatch& one) { last_ = one.name; },
                   [&](const client::BeginProgram& one) { last_ = one.name; },
                   [&](const client::AskProgress& one) { last_ = one.name; },
                   [](const auto& /*has nothing to print*/) {}},
        submit.command);
}

// Runs until the point at which a real client command would return.
Result<void> Interpreter::await(const client::ClientCommand& command) {
  const auto until = [&](const Goal& goal, std::int64_t timeout_seconds,
                         const std::string& failed) {
    const auto stop = advance(goal, world().now() + seconds(timeout_seconds).value());
    if (stop && *stop == Stop::TimeUp && !failed.empty()) {
      note(text("{} within {}s", failed, timeout_seconds));
    }
    return stop ? Result<void>() : fail(stop.error());
  };
  return visit(
      Overloaded{[&](const client::BeginCall&) -> Result<void> {
                   const auto stop = advance(get<Answered>(last_), std::nullopt);
                   if (!stop) return fail(stop.error());
                   if (*stop == Stop::Budget) return out_of_budget("no answer");
                   return {};
                 },
                 [&](const client::BeginWatch& one) {
                   return until(WatchDecided{.name = one.name}, 5,
                                one.name + " has not been created");
                 },
                 [&](const client::BeginProgram& one) {
                   return until(ProgramRests{.name = one.name}, 30, one.name + " is still running");
                 },
                 [&](const client::CancelWatch& one) {
                   const bool is_program = find_program(world(), one.name).program != nullptr;
                   const bool is_watch = find_watch(world(), one.name).watch != nullptr;
                   if (is_program)
                     return until(ProgramRests{.name = one.name, .ended = true}, 5, "");
                   if (is_watch) return until(WatchDecided{.name = one.name, .ended = true}, 5, "");
                   return Result<void>();
                 },
                 [](const auto& /*is done at once*/) { return Result<void>(); }},
      command);
}

const client::Call* Interpreter::last_call() const {
  const auto* last = get_if<Answered>(&last_);
  const auto* client = last == nullptr ? nullptr : sim::find_client(world(), last->client);
  return client == nullptr ? nullptr : client->calls().find(last->call);
}

// Prints the clients' responses again from the world, so the result is correct at any timeline position.
std::string Interpreter::last_output(std::string_view watch) const {
  const auto of_watch = [&](std::string_view name) {
    std::string out;
    if (const client::Program* program = find_program(world(), name).program) {
      for (const client::ProgramLine& line : program->lines) out += line.text + "\n";
    }
    const client::Watch* found = find_watch(world(), name).watch;
    if (found == nullptr) return out;
    for (const rpc::WatchResponse& response : found->responses) {
      const Printed printed = print_response(*found, response);
      out += printed.out + printed.err;
    }
    return out;
  };
  if (!watch.empty()) return of_watch(watch);
  return visit(Overloaded{[](std::monostate) { return std::string(); },
                          [&](const std::string& name) { return of_watch(name); },
                          [&](const Answered&) {
                            const client::Call* call = last_call();
                            if (call == nullptr || !call->answer) return std::string();
                            const Printed printed = print_call(*call, world().config().places);
                            return printed.out + printed.err;
                          }},
               last_);
}

}  // namespace orrery::script
