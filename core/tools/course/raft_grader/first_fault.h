// FirstRaftFault finds the first step at which a committed entry is lost or lacks a majority. The safety monitor blames
// Figure 8 only if that has not happened before, so this decides which rule loses its points and must stay as it is.
// The explanation that a student reads comes from core/debugger/why/program_failure.h.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>

#include "sim/world.h"

namespace orrery::course::raft_grader {

class FirstRaftFault {
 public:
  // Each of these reports what member `no` did in this step.
  void note_step(const sim::World& world, std::uint32_t no, std::size_t step);
  void note_election(const sim::World& world, std::uint32_t no, std::size_t step);
  // No member has applied this index before.
  void note_commit(const sim::World& world, std::uint32_t no, std::size_t step, Index index);

  // 0 if there was no fault.
  std::size_t step() const { return step_; }

 private:
  struct SavedLog {
    Index last;       // as of the member's last step with no unfinished save
    Index committed;  // the last committed entry that it is known to have
    std::uint64_t life = 0;
  };

  bool has_entry(const server::Member& member, Index index) const;
  void find(std::size_t step);

  std::map<Index, Term> committed_;  // only the entries whose term was reported
  Term committed_in_;                // the term of the member that committed the last of them
  std::map<std::uint32_t, SavedLog> logs_;
  std::size_t step_ = 0;
};

// Whether a save has not reached the disk yet.
bool is_saving(const server::ProgramState& program);

}  // namespace orrery::course::raft_grader
