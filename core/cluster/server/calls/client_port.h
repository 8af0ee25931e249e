// ClientPort keeps clients waiting while a member starts. etcd serves them only after it has published its name and
// URLs through Raft, so a member that restarts without a quorum answers nothing, not even a serializable read.
// A simulated member opens its port once it has applied what the first leader that it could reach had committed.
//   note: it follows from the steps so far, and is therefore not part of any digest.
//   differs: a simulated member with an imported data directory serves clients without a quorum, so that its data can
//            be inspected. So does an initial member at its first start. etcd does neither.
//   from: etcd server/embed/serve.go (serve), server/etcdserver/server.go (publishV3)
#pragma once

#include <optional>

#include "proto/raftpb.h"
#include "server/simulator/lane.h"

namespace orrery::server {

class Member;

struct ClientPort {
  bool is_open = true;
  std::optional<Index> opens_at;  // an applied index; absent until the member reaches a leader

  ORRERY_FIELDS(is_open, opens_at);
  friend bool operator==(const ClientPort&, const ClientPort&) = default;
};

void close_client_port(const Context& context);
bool client_port_is_open(const ConstContext& context);
// The simulator calls this after each step of a member whose port is closed. `leader_commit` is the commit index of a
// leader that the member can reach, if that leader has committed an entry of its own term.
void open_client_port_if_caught_up(Member& member, std::optional<Index> leader_commit);

}  // namespace orrery::server
