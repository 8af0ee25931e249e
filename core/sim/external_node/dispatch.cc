#include "sim/external_node/dispatch.h"

#include "sim/external_node/node.h"

namespace orrery::sim {

void boot_member(server::Effects& effects, server::Member& member) {
  if (member.plan().program.empty()) return server::boot(effects, member);
  external_node::start_program(effects, member);
}

void restart_member(server::Effects& effects, server::Member& member) {
  if (member.plan().program.empty()) return server::restart(effects, member);
  external_node::start_program(effects, member);
}

void crash_member(server::Member& member, const disk::CrashOutcome& survivors) {
  if (member.program() == nullptr) return server::crash(member, survivors);
  if (disk::keeps(survivors.writes, 0)) external_node::keep_writes(member);
  member.edit_disk().crash(survivors);
  external_node::stop_program(member);
  member.set_status(server::Status::Down);
}

void panic_member(server::Member& member, const server::MemberPanic& panic) {
  if (member.program() == nullptr) return server::panic(member, panic.text, panic.reason);
  external_node::stop_program(member);
  member.set_status(server::Status::Panicked, panic.text, panic.reason);
}

void deliver_to_member(server::Effects& effects, server::Member& member,
                       const server::Packet& packet) {
  if (member.program() == nullptr) return server::deliver(effects, member, packet);
  external_node::deliver_to_program(effects, member, packet);
}

std::vector<server::LaneId> member_lanes(const server::Member& member) {
  if (member.program() == nullptr) return server::lanes(member);
  return external_node::program_lanes(member);
}

server::Readiness member_readiness(const server::Member& member, const server::LaneId& lane) {
  if (member.program() == nullptr) return server::readiness(member, lane);
  return external_node::program_readiness(member, lane);
}

void run_member_lane(server::Effects& effects, server::Member& member, const server::LaneId& lane) {
  if (member.program() == nullptr) return server::run(effects, member, lane);
  external_node::run_program_lane(effects, member, lane);
}

}  // namespace orrery::sim
