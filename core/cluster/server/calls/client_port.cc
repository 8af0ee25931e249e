#include "server/calls/client_port.h"

#include "server/context.h"

namespace orrery::server {

void close_client_port(const Context& context) {
  if (!context.has_correction(Correction::ServesAfterPublishing)) return;
  if (context.settings().members.others_outside) return;  // a live server has a real port
  context.memory.client_port.is_open = false;
}

bool client_port_is_open(const ConstContext& context) {
  /// True if the member has caught up with a leader since it started.
  return context.memory.client_port.is_open;
}

void open_client_port_if_caught_up(Member& member, std::optional<Index> leader_commit) {
  VolatileState& memory = member.edit_running();
  ClientPort& port = memory.client_port;
  if (!port.opens_at) port.opens_at = leader_commit;
  if (!port.opens_at || memory.applied < *port.opens_at) return;
  port = {};
  for (const LaneId& lane : lanes(member)) member.touch(lane);
}

}  // namespace orrery::server
