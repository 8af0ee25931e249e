// Finds the comparisons that the view Raft logs draws.
#include "gui/scene/comparisons/comparing_step.h"
#include "narration/sentence_conditions.h"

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
  const ReadConfirmations acks{
      .count = static_cast<std::size_t>(unsigned_operand(*quorum, "acks.size()")),
      .voters = static_cast<std::size_t>(
          unsigned_operand(*quorum, "raft.cluster.voters.incoming.size()"))};
  // A late answer is about a read that is no longer pending.
  if (acks.count == 0) return std::nullopt;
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

}  // namespace

std::optional<Comparison> find_log_comparison(const ComparingStep& step) {
  for (const auto find : {find_vote, find_consistency_check, find_commit_count,
                          find_read_confirmations, find_read_index_wait}) {
    if (auto found = find(step)) return found;
  }
  return std::nullopt;
}

}  // namespace orrery::scene
