// Finds the comparisons that the view Raft logs draws.
#include "base/big_endian.h"
#include "gui/scene/comparisons/comparing_step.h"
#include "gui/scene/queries/member_status.h"
#include "narration/sentence_conditions.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

// Without a majority, the entry in question is the first that is not committed.
std::optional<Comparison> find_commit_count(const ComparingStep& step) {
  const GuardRecord* majority = step.last_with("on_majority");
  const raft::ProgressMap* progress = step.is->raft.progress();
  if (majority == nullptr || progress == nullptr) return std::nullopt;
  const raft::Log& log = step.is->raft.log();
  const Index committed = step.was->raft.log().committed();
  const bool commits = log.committed() > committed;
  const GuardRecord* own_term = step.last_of(SafetyRule::CommitOwnTerm);
  Index index =
      own_term == nullptr ? committed + 1 : Index(unsigned_operand(*majority, "on_majority"));
  if (commits) index = log.committed();
  if (index > log.last_index()) return std::nullopt;
  CommitCount count{.entry = {log.term_or_zero(index), index}, .leader_term = step.is->raft.term()};
  for (const auto& [id, one] : *progress) {
    if (one.is_learner && one.match >= index) count.learner = step.after.number_of(id);
    if (one.is_learner) continue;
    ++count.voters;
    count.copies += one.match >= index ? 1U : 0U;
  }
  return step.comparison(ChangeView::Logs, count, commits,
                         own_term != nullptr ? own_term : majority);
}

std::optional<Comparison> find_vote(const ComparingStep& step) {
  const GuardRecord* is_free = step.last_of(SafetyRule::OneVotePerTerm);
  const GuardRecord* logs = step.last_of(SafetyRule::ElectionRestriction);
  if (is_free == nullptr || logs == nullptr || step.raft_message == nullptr) return std::nullopt;
  const raftpb::Message& request = *step.raft_message;
  const std::uint32_t candidate = step.after.number_of(request.from);
  const bool is_granted = (is_free->held || is_free->ignored) && (logs->held || logs->ignored);
  if (!is_free->held && (is_granted || !is_free->ignored)) {
    const std::uint64_t vote = unsigned_operand(*is_free, "raft.vote");
    const std::uint64_t leader = unsigned_operand(*is_free, "raft.known_leader()");
    const SpentVote spent{.candidate = candidate,
                          .preferred = static_cast<std::uint32_t>(vote != 0 ? vote : leader),
                          .has_voted = vote != 0,
                          .term = step.is->raft.term()};
    if (spent.preferred > step.after.member_count()) return std::nullopt;
    return step.comparison(ChangeView::Logs, spent, is_granted, is_free);
  }
  const LastEntries last{.candidate = candidate,
                         .theirs = {request.log_term, request.index},
                         .own = {Term(unsigned_operand(*logs, "raft.log.last_entry().term")),
                                 Index(unsigned_operand(*logs, "raft.log.last_index()"))}};
  return step.comparison(ChangeView::Logs, last, is_granted, logs);
}

std::optional<Comparison> find_consistency_check(const ComparingStep& step) {
  const GuardRecord* matches = step.last_of(SafetyRule::LogConsistencyCheck);
  const raftpb::Message* append = step.arrived(raftpb::MessageType::App);
  if (matches == nullptr || append == nullptr) return std::nullopt;
  const ConsistencyCheck check{.leader = step.after.number_of(append->from),
                               .previous = {Term(unsigned_operand(*matches, "previous.term")),
                                            Index(unsigned_operand(*matches, "previous.index"))},
                               .own_term = Term(unsigned_operand(*matches, "here")),
                               .own_last = step.was->raft.log().last_index()};
  // Most messages only pass on the leader's commitIndex.
  if (check.previous.index == Index(0) || (matches->held && append->entries.empty()))
    return std::nullopt;
  const bool accepts = matches->held || (matches->ignored && check.own_term != Term(0));
  return step.comparison(ChangeView::Logs, check, accepts, matches);
}

std::optional<Comparison> find_read_confirmations(const ComparingStep& step) {
  const GuardRecord* quorum = step.last_of(SafetyRule::ReadIndexQuorum);
  if (quorum == nullptr) return std::nullopt;
  ReadConfirmations acks{
      .count = static_cast<std::size_t>(unsigned_operand(*quorum, "acks.size()")),
      .voters = static_cast<std::size_t>(
          unsigned_operand(*quorum, "raft.cluster.voters.incoming.size()"))};
  // A late answer is about a read that is no longer pending.
  if (acks.count == 0 || step.raft_message == nullptr || !step.was->raft.is_leader())
    return std::nullopt;
  for (const raft::PendingRead& read : step.was->raft.state().leader().reads.queue()) {
    if (read.context() == step.raft_message->context) acks.read_index = read.index;
  }
  return step.comparison(ChangeView::Logs, acks, quorum->held || quorum->ignored, quorum);
}

std::optional<Comparison> find_read_index_wait(const ComparingStep& step) {
  using Phase = server::ReadLane::Phase;
  if (!step.on_lane(server::LaneKind::Read) || step.was->read.error) return std::nullopt;
  const server::ReadLane& lane = step.is->read;
  const ReadIndexWait wait{.read_index = lane.index, .applied = step.is->applied};
  const bool goes_on =
      step.was->read.phase == Phase::WaitApplied || step.was->read.phase == Phase::Release;
  const bool waits = lane.phase == Phase::WaitApplied && wait.applied < wait.read_index;
  if (!goes_on && !waits) return std::nullopt;
  Comparison out =
      step.comparison(ChangeView::Logs, wait, goes_on, step.last_of(SafetyRule::ReadWaitsForApply));
  out.is_rule_off = goes_on && wait.applied < wait.read_index;
  return out;
}

// The leader decides to send a snapshot.
std::optional<Comparison> find_snapshot_need(const ComparingStep& step) {
  const raft::ProgressMap* was = step.was->raft.progress();
  const raft::ProgressMap* is = step.is->raft.progress();
  const GuardRecord* in_log = nullptr;
  for (const GuardRecord& one : step.conditions) {
    if (!one.held && signed_operand(one, "raft.log.first_index()") != 0) in_log = &one;
  }
  if (was == nullptr || is == nullptr || in_log == nullptr) return std::nullopt;
  for (const auto& [id, one] : *is) {
    const raft::Progress* old = was->find(id);
    if (one.pending_snapshot == Index(0) || old == nullptr || old->pending_snapshot != Index(0))
      continue;
    const SnapshotNeed need{.leader = step.member,
                            .follower = step.after.number_of(id),
                            .needed = Index(unsigned_operand(*in_log, "previous") + 1),
                            .first = step.is->raft.log().first_index(),
                            .snapshot = one.pending_snapshot};
    if (need.follower != 0) return step.comparison(ChangeView::Logs, need, true, in_log);
  }
  return std::nullopt;
}

// The follower takes it in the place of its log.
std::optional<Comparison> find_snapshot_arrival(const ComparingStep& step) {
  const raft::Log& log = step.is->raft.log();
  if (log.first_index() <= step.was->raft.log().last_index() + 1) return std::nullopt;
  const std::uint32_t leader = step.after.number_of(step.is->raft.leader());
  const server::VolatileState* sender = sim::find_running(step.after, leader);
  if (sender == nullptr) return std::nullopt;
  const SnapshotNeed need{.leader = leader,
                          .follower = step.member,
                          .needed = step.was->raft.log().last_index() + 1,
                          .first = sender->raft.log().first_index(),
                          .snapshot = log.last_index()};
  if (need.needed >= need.first) return std::nullopt;
  return step.comparison(ChangeView::Logs, need, true, nullptr);
}

// Raft's answer lies in one of two queues before the read lane takes it.
std::optional<Index> known_read_index(const server::VolatileState& memory) {
  if (memory.read.phase != server::ReadLane::Phase::WaitIndex) return memory.read.index;
  for (const auto* answers : {&memory.read_states, &memory.raft.state().read_states}) {
    for (const raft::ReadState& answer : *answers) {
      const auto is_answered = [&](std::uint64_t id) {
        return answer.context == Blob(big_endian(id));
      };
      if (std::ranges::any_of(memory.read.ids, is_answered)) return answer.index;
    }
  }
  return std::nullopt;
}

std::optional<Comparison> standing_read(const sim::World& world, std::uint32_t no) {
  const server::VolatileState* memory = sim::find_running(world, no);
  if (waiting_reader(memory) == 0) return std::nullopt;
  if (const std::optional<Index> index = known_read_index(*memory)) {
    return Comparison{.detail = ReadIndexWait{*index, memory->applied},
                      .member = no,
                      .held = memory->applied >= *index};
  }
  const std::uint32_t asked = world.number_of(memory->raft.leader());
  const server::VolatileState* leader = sim::find_running(world, asked);
  if (leader == nullptr || !leader->raft.is_leader()) return std::nullopt;
  for (const raft::PendingRead& read : leader->raft.state().leader().reads.queue()) {
    if (read.request.from != world.member(no).id() && asked != no) continue;
    const ReadConfirmations acks{read.acks.size(), leader->raft.cluster().voters.incoming.size(),
                                 read.index};
    return Comparison{.detail = acks, .member = asked};
  }
  return std::nullopt;
}

std::optional<Comparison> standing_snapshot_need(const sim::World& world, std::uint32_t no) {
  const std::uint32_t leader = sim::leader_number(world);
  if (leader == 0 || leader == no) return std::nullopt;
  const raft::Raft& raft = world.member(leader).running().raft;
  const raft::Progress* progress = raft.progress()->find(world.member(no).id());
  if (progress == nullptr || progress->match + 1 >= raft.log().first_index()) return std::nullopt;
  const MemberLog log(world.member(no));
  SnapshotNeed need{leader, no, Index(log.last() + 1), raft.log().first_index()};
  // Raft asks for its last snapshot, but the member sends all that it has applied since then too.
  for (const auto& [id, transfer] : world.member(leader).running().snap_send.transfers) {
    if (transfer.to_no == no && progress->pending_snapshot != Index(0))
      need.snapshot = transfer.index;
  }
  if (!log.is_readable() || need.needed >= need.first) return std::nullopt;
  return Comparison{.detail = need, .member = leader};
}

}  // namespace

std::optional<Comparison> standing_log_comparison(const sim::World& world) {
  if (!world.config().program.empty()) return std::nullopt;
  for (const auto find : {standing_read, standing_snapshot_need}) {
    for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
      if (auto found = find(world, no)) return found;
    }
  }
  return std::nullopt;
}

std::optional<Comparison> find_log_comparison(const ComparingStep& step) {
  for (const auto find :
       {find_vote, find_consistency_check, find_snapshot_need, find_snapshot_arrival,
        find_commit_count, find_read_confirmations, find_read_index_wait}) {
    if (auto found = find(step)) return found;
  }
  return std::nullopt;
}

}  // namespace orrery::scene
