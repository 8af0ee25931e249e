// Sends each operation on a member either to the etcd server or to the external node that stands in for it.
// The server knows nothing about external nodes, so code that may meet both kinds calls these functions instead of
// their namesakes in server/member.h, whose contracts they share.
#pragma once

#include <string>
#include <vector>

#include "server/member.h"

namespace orrery::sim {

void boot_member(server::Effects& effects, server::Member& member);
void restart_member(server::Effects& effects, server::Member& member);
void crash_member(server::Member& member, const disk::CrashOutcome& survivors);
void panic_member(server::Member& member, const server::MemberPanic& panic);

void deliver_to_member(server::Effects& effects, server::Member& member,
                       const server::Packet& packet);
std::vector<server::LaneId> member_lanes(const server::Member& member);
server::Readiness member_readiness(const server::Member& member, const server::LaneId& lane);
void run_member_lane(server::Effects& effects, server::Member& member, const server::LaneId& lane);

}  // namespace orrery::sim
