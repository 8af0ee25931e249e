#include "search/fuzz/go_raft_tally.h"

#include <string>

namespace orrery::fuzz {

void GoRaftTally::add(const sim::World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::ProgramState& program = *world.member(no).program();
    // Some Rafts save an empty record of their own there. The tester's snapshots hold a list that starts with nil.
    const std::string* snapshot = program.disk.find("snapshot");
    add(GoRaftTally{.has_applied = !program.applied.empty(),
                    .has_restarted = program.event_count > program.events.size(),
                    .has_snapshot = snapshot != nullptr && snapshot->contains("[null,"),
                    .reads = external_node::external_reads_of(program)});
  }
}

void GoRaftTally::add(const GoRaftTally& other) {
  has_applied = has_applied || other.has_applied;
  has_restarted = has_restarted || other.has_restarted;
  has_snapshot = has_snapshot || other.has_snapshot;
  reads.insert(other.reads.begin(), other.reads.end());
}

}  // namespace orrery::fuzz
