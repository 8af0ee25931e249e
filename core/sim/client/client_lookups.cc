// Finds things in a client for the simulator and the debugger. Nothing here changes it.
#include <algorithm>
#include <vector>

#include "base/overloaded.h"
#include "sim/client/client.h"
#include "sim/client/streams/watch_stream.h"

namespace orrery::client {

std::optional<Nanos> Client::promising_dial(const Call& call, Nanos now) const {
  const Process* process = state_.processes.find(call.process);
  if (process == nullptr) return std::nullopt;
  std::optional<Nanos> first;
  for (const Connection& one : process->conn.connections) {
    if (one.state != Connection::State::Backoff || one.reach == MemberReach::Refusing) continue;
    if (one.dials_at >= now) first = std::min(first.value_or(one.dials_at), one.dials_at);
  }
  return first;
}

const Watch* Client::find_watch(std::string_view name) const {
  const std::uint64_t* number = state_.named_watches.find(name);
  return number == nullptr ? nullptr : state_.watches.find(*number);
}

const Watch* Client::watch_on(std::uint64_t stream) const {
  const std::vector<std::uint64_t> all = watches_on(state_, stream);
  return all.empty() ? nullptr : state_.watches.find(all.front());
}

const Poll* Client::find_poll(std::string_view name) const {
  for (const auto& [number, poll] : state_.polls) {
    if (poll.name == name) return &poll;
  }
  return nullptr;
}

const Program* Client::find_program(std::string_view name) const {
  for (const auto& [number, program] : state_.programs) {
    if (program.name == name) return &program;
  }
  return nullptr;
}

bool Client::has(std::string_view name) const {
  return find_watch(name) != nullptr || find_poll(name) != nullptr || find_program(name) != nullptr;
}

std::string line_of(const ClientCommand& command) {
  return visit(Overloaded{[](const ExternalClientCommand& external_client) {
                            return to_text(external_client);
                          },
                          [](const auto& held) { return held.line; }},
               command);
}

const std::string* new_watch_name(const ClientCommand& command) {
  if (const auto* watch = get_if<BeginWatch>(&command)) return &watch->name;
  if (const auto* poll = get_if<BeginPoll>(&command)) return &poll->name;
  if (const auto* program = get_if<BeginProgram>(&command)) return &program->name;
  return nullptr;
}

}  // namespace orrery::client
