#include "course/raft_grader/first_fault.h"

#include <algorithm>
#include <iterator>

namespace orrery::course::raft_grader {

bool is_saving(const server::ProgramState& program) {
  const auto is_save = [](const server::ProgramOperation& operation) {
    return operation.kind == server::ProgramOperation::Kind::Save;
  };
  return std::ranges::any_of(program.waiting, is_save);
}

void FirstRaftFault::find(std::size_t step) {
  if (step_ == 0) step_ = step;
}

bool FirstRaftFault::has_entry(const server::Member& member, Index index) const {
  const raft::Log& log = member.running().raft.log();
  return index < log.first_index() || log.term_or_zero(index) == committed_.at(index);
}

void FirstRaftFault::note_step(const sim::World& world, std::uint32_t no, std::size_t step) {
  const server::Member& member = world.member(no);
  if (step_ != 0 || !member.up()) return;
  SavedLog& saved = logs_[no];
  saved.life = member.restarts();
  if (saved.committed > Index(0) && !has_entry(member, saved.committed)) return find(step);
  const Index last = member.running().raft.log().last_index();
  saved.last = is_saving(*member.program()) ? std::min(saved.last, last) : last;
  const auto after = committed_.upper_bound(saved.last);
  if (after != committed_.begin() && has_entry(member, std::prev(after)->first)) {
    saved.committed = std::max(saved.committed, std::prev(after)->first);
  }
}

// A candidate of an earlier term may still collect votes that were cast before the commit.
void FirstRaftFault::note_election(const sim::World& world, std::uint32_t no, std::size_t step) {
  const server::Member& member = world.member(no);
  const Term term = member.running().raft.term();
  if (committed_.empty() || term <= committed_in_) return;
  const Index index = committed_.rbegin()->first;
  if (!has_entry(member, index)) find(step);
}

void FirstRaftFault::note_commit(const sim::World& world, std::uint32_t no, std::size_t step,
                                 Index index) {
  const raft::Raft& raft = world.member(no).running().raft;
  const Term term = raft.log().term_or_zero(index);
  if (step_ != 0 || term == Term(0)) return;
  committed_[index] = term;
  committed_in_ = raft.term();
  std::uint32_t copies = 0;
  for (std::uint32_t other = 1; other <= world.member_count(); ++other) {
    const server::Member& member = world.member(other);
    SavedLog& saved = logs_[other];
    // A member that is down reports no log, so it gets the benefit of the doubt.
    const bool is_shown = member.up() && saved.life == member.restarts();
    const bool is_saved = saved.last >= index || other == no;
    if (!is_saved || (is_shown && !has_entry(member, index))) continue;
    ++copies;
    if (is_shown && saved.last >= index) saved.committed = std::max(saved.committed, index);
  }
  if (copies <= world.member_count() / 2) find(step);
}

}  // namespace orrery::course::raft_grader
