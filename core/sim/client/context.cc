#include "sim/client/context.h"

#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "compat/release_changes.h"

namespace orrery::client {

bool ClientContext::release_does(switches::Change change) const {
  return server::release_does(effects.endpoints().release, change);
}

Process& ClientContext::process(std::uint64_t number) {
  Process* found = client.processes.edit(number);
  check(found != nullptr, "the process is running");
  touch(number);
  return *found;
}

void ClientContext::touch(std::uint64_t process) {
  if (touched.empty() || touched.back() != process) touched.push_back(process);
}

void ClientContext::send(std::uint32_t member, server::Payload payload) {
  effects.send({server::client_address(client.no), server::member_address(member),
                server::Channel::Calls, std::move(payload)});
}

void ClientContext::set_timer(TimerId id, std::optional<Nanos> due) {
  const Nanos* known = client.timers.find(id);
  const std::optional<Nanos> was = known == nullptr ? std::nullopt : std::optional(*known);
  if (was == due) return;
  if (due) client.timers.put(id, *due);
  if (!due) client.timers.erase(id);
  client.pending_work.timers.push_back({.id = id, .was = was, .is = due});
}

void ClientContext::decide(ClientDecision decision) {
  decision.time = now();
  if (effects.noting())
    effects.note(text("c{} {}: {}", client.no, to_text(decision), to_text(decision.reason)));
  client.decisions.push_back(std::move(decision));
}

std::string_view to_text(TimerId::Kind kind) {
  switch (kind) {
    case TimerId::Kind::Program: return "program";
    case TimerId::Kind::Watch: return "watch";
    case TimerId::Kind::Call: return "call";
    case TimerId::Kind::Ping: return "ping";
  }
  return "";
}

}  // namespace orrery::client
