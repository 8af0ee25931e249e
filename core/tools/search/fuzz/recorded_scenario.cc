#include "search/fuzz/recorded_scenario.h"

#include <string>
#include <utility>

#include "base/text.h"
#include "script/console/syntax/parser.h"
#include "script/faults/fault_actions.h"
#include "script/language/text/duration.h"
#include "search/fuzz/scenario_player.h"

namespace orrery::fuzz {
namespace {

// "n1->n2 #2": a position in the queue stays valid when earlier lines go, unlike the message's number.
std::string queue_position(const sim::World& world, const sim::MessageId& message) {
  const sim::InFlight* own = world.network().find(message);
  std::size_t position = 1;
  for (const auto& [id, channel] : world.network().channels()) {
    if (own == nullptr || id.from != message.from || id.to != message.to) continue;
    for (const sim::InFlight& other : channel.queue) {
      const sim::MessageId other_id{id.from, id.to, id.channel, other.number};
      position += std::pair(other.due, other_id) < std::pair(own->due, message) ? 1U : 0U;
    }
  }
  const std::string link = server::to_text(message.from) + "->" + server::to_text(message.to);
  return position == 1 ? link : text("{} #{}", link, position);
}

// An action's text is nearly what a person types.
std::string likely_command(const sim::World& world, const sim::Action& action) {
  if (const auto* one = get_if<sim::Deliver>(&action)) {
    return "deliver " + queue_position(world, one->message);
  }
  if (const auto* one = get_if<sim::Drop>(&action)) {
    return "drop " + queue_position(world, one->message);
  }
  if (const auto* one = get_if<sim::Duplicate>(&action)) {
    return "duplicate " + queue_position(world, one->message);
  }
  if (const auto* one = get_if<sim::Delay>(&action)) {
    return text("delay {} {}", queue_position(world, one->message), script::duration_text(one->by));
  }
  const auto* crash = get_if<sim::Crash>(&action);
  if (crash != nullptr && crash->survivors == disk::CrashOutcome())
    return text("crash n{}", crash->member);
  std::string line = sim::to_text(action);
  if (line.starts_with("mend ")) return "heal " + line.substr(5);
  const std::size_t torn = line.find("torn:");
  if (torn != std::string::npos) line[torn + 4] = ' ';
  return line;
}

bool performs_exactly(const std::string& line, const sim::World& world, const sim::Action& action) {
  const auto command = script::parse_command_text("", line);
  const auto* plain = command ? get_if<script::PlainCommand>(&command->body) : nullptr;
  if (plain == nullptr || plain->row->actions == nullptr) return false;
  const auto actions = plain->row->actions(world, plain->arguments);
  return actions && actions->all.size() == 1 && actions->all.front() == action;
}

ScenarioLine line_of_action(const sim::World& world, const sim::Action& action) {
  const std::string action_text = sim::to_text(action);
  const auto* submit = get_if<sim::Submit>(&action);
  if (submit == nullptr || holds_alternative<client::ExternalClientCommand>(submit->command)) {
    std::string command = likely_command(world, action);
    if (!performs_exactly(command, world, action)) command = "perform " + action_text;
    return {.command = command, .text = command};
  }
  std::string command = action_text.substr(action_text.find(' ') + 1);
  const bool waits = holds_alternative<client::BeginCall>(submit->command) ||
                     client::new_watch_name(submit->command) != nullptr;
  if (waits && submit->client != 1) command = text("as c{}: {}", submit->client, command);
  if (holds_alternative<client::CancelWatch>(submit->command)) command = "perform " + action_text;
  return {.command = command, .text = waits ? command + " &" : command};
}

}  // namespace

void ScenarioRecorder::perform(const sim::Action& action) {
  // External nodes reply by themselves.
  if (run_.found() || holds_alternative<sim::Reply>(action)) return;
  std::vector<ScenarioLine>& lines = scenario_.lines;
  if (!is_next(run_.world(), action)) {
    ScenarioLine line = line_of_action(run_.world(), action);
    if (run_.perform(action)) lines.push_back(std::move(line));
    return;
  }
  run_.perform(action);
  if (lines.empty() || lines.back().wait.kind != WaitKind::Steps) {
    lines.push_back({.wait = {WaitKind::Steps}});
  }
  lines.back().text = text("step {}", ++lines.back().wait.count);
}

void ScenarioRecorder::settle() {
  if (run_.found()) return;
  auto line = ScenarioPlayer().play(run_, {.wait = {WaitKind::Settled}, .limit = kSettleLimit});
  if (line) scenario_.lines.push_back(*std::move(line));
}

std::optional<FuzzFind> ScenarioRecorder::finish() {
  ScenarioPlayer::finish(run_);
  if (!run_.found()) return std::nullopt;
  return FuzzFind{scenario_, run_.invariants(), *run_.found(), run_.world().steps()};
}

}  // namespace orrery::fuzz
