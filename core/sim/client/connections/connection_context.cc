#include "sim/client/connections/connection_context.h"

#include <utility>

#include "base/text.h"
#include "compat/correction_table.h"
#include "compat/release_changes.h"

namespace orrery::client {

bool ConnectionContext::release_does(Change change) const {
  return server::release_does(effects.endpoints().release, change);
}

bool ConnectionContext::has_correction(Correction correction) const {
  return server::model_has(settings().model(), correction);
}

void ConnectionContext::send(std::uint32_t member, server::Payload payload) {
  effects.send({server::client_address(shared.no), server::member_address(member),
                server::Channel::Calls, std::move(payload)});
}

void ConnectionContext::set_timer(TimerId id, std::optional<Nanos> due) {
  const Nanos* known = shared.timers.find(id);
  const std::optional<Nanos> was = known == nullptr ? std::nullopt : std::optional(*known);
  if (was == due) return;
  if (due) shared.timers.put(id, *due);
  if (!due) shared.timers.erase(id);
  shared.moved_timers.push_back({.id = id, .was = was, .is = due});
}

void ConnectionContext::record(ClientDecision decision) {
  decision.time = now();
  if (effects.noting())
    effects.note(text("c{} {}: {}", shared.no, to_text(decision), to_text(decision.reason)));
  shared.decisions.push_back(std::move(decision));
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
