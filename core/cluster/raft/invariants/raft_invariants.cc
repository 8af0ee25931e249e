#include "raft/invariants/raft_invariants.h"

#include "base/text.h"

namespace orrery::raft {

namespace {

// Collects what does not hold.
class ViolationCollector {
 public:
  explicit ViolationCollector(NodeId id) : id_(id) {}

  template <class... Args>
  void holds(bool condition, std::string_view invariant, FormatString<Formatted<Args>...> format,
             const Args&... args) {
    if (condition) return;
    out_.push_back({std::string(invariant),
                    text("{}: {}", node_text(id_), text(format, node_text(args)...)),
                    {.nodes = {id_}}});
  }

  void add(Violations more) { out_.insert(out_.end(), more.begin(), more.end()); }

  bool all_hold() const { return out_.empty(); }

  Violations take() { return std::move(out_); }

 private:
  NodeId id_;
  Violations out_;
};

void check_cursors(ViolationCollector& invariants, const Log& log) {
  invariants.holds(log.applied() <= log.applying() && log.applying() <= log.committed() &&
                       log.committed() <= log.last_index(),
                   "applied <= applying <= committed <= last index", "{}, last index {}", log,
                   log.last_index());
  const Unstable& unstable = log.unstable();
  invariants.holds(
      unstable.offset() <= unstable.in_progress() && unstable.in_progress() <= unstable.end(),
      "offset <= in progress <= end of the unstable log", "{}", log);
  invariants.holds(
      unstable.has_snapshot() || log.storage().last_index() + 1 >= unstable.offset(),
      "the stable log reaches to the unstable one",
      "the stable log ends at index {}, which leaves a gap before the unstable log: {}",
      log.storage().last_index(), log);
}

void check_entries(ViolationCollector& invariants, const Raft& raft) {
  const Log& log = raft.log();
  Term last = log.term_or_zero(log.first_index() - 1);
  for (Index index = log.first_index(); index <= log.last_index(); ++index) {
    const raftpb::Entry& entry = log.at(index);
    invariants.holds(entry.index == index, "an entry stands at its index",
                     "the entry with index {} is stored at index {}", entry.index, index);
    invariants.holds(entry.term >= last, "terms in the log never fall",
                     "an entry of term {} at index {} follows an entry of term {}", entry.term,
                     index, last);
    last = entry.term;
  }
  // The WAL has a batch's entries before its term, so a crash can keep them and lose it. Nothing was answered yet.
  const bool is_from_disk = log.unstable().offset() == log.unstable().end() && !raft.is_leader();
  invariants.holds(
      last <= raft.term() || is_from_disk, "no entry is of a later term than the member's",
      "the last entry has term {}, but the member's current term is {}", last, raft.term());
}

void check_progress(ViolationCollector& invariants, const Raft& raft, NodeId id,
                    const Progress& each) {
  invariants.holds(each.match < each.next, "match < next", "{} {}", id, each);
  invariants.holds(each.match <= raft.log().last_index(), "match is within the leader's log",
                   "{} {}, last index {}", id, each, raft.log().last_index());
  const bool in_snapshot = each.state == ProgressState::Snapshot;
  invariants.holds(in_snapshot || each.pending_snapshot == Index(0),
                   "a snapshot is pending only in StateSnapshot", "{} {}", id, each);
  invariants.holds(each.state == ProgressState::Replicate || each.inflights.count() == 0,
                   "appends are in flight only in StateReplicate", "{} {}", id, each);
  invariants.holds(each.is_learner == raft.cluster().is_learner(id), "progress knows the learners",
                   "{} {}", id, each);
}

void check_leader(ViolationCollector& invariants, const Raft& raft) {
  invariants.holds(raft.vote() == raft.id(), "a leader has voted for itself",
                   "its recorded vote is {}", raft.vote());
  const ProgressMap& progress = *raft.progress();
  for (const auto& [id, each] : progress) {
    invariants.holds(raft.cluster().is_member(id), "progress is of members", "{}", id);
    check_progress(invariants, raft, id, each);
  }
  for (const NodeId id : raft.cluster().members()) {
    invariants.holds(progress.contains(id), "every member has progress", "{}", id);
  }
}

}  // namespace

Violations violations(const Raft& raft) {
  ViolationCollector invariants(raft.id());
  check_cursors(invariants, raft.log());
  // If the log's bounds are wrong, reading its entries is unsafe.
  if (!invariants.all_hold()) return invariants.take();
  check_entries(invariants, raft);
  invariants.add(violations(raft.cluster()));
  if (raft.is_leader()) check_leader(invariants, raft);
  if (raft.role() == RoleName::Candidate) {
    invariants.holds(raft.vote() == raft.id(), "a candidate has voted for itself",
                     "its recorded vote is {}", raft.vote());
  }
  return invariants.take();
}

Violations step_violations(const PreviousRaftState& before, const Raft& after) {
  const auto whom = [](NodeId id) { return id == kNobody ? "nobody" : node_text(id); };
  ViolationCollector invariants(after.id());
  invariants.holds(after.term() >= before.term(), "the term never falls",
                   "the term decreased from {} to {}", before.term(), after.term());
  invariants.holds(
      after.term() != before.term() || before.vote() == kNobody || after.vote() == before.vote(),
      "one vote in a term", "in term {} the member voted first for {} and then for {}",
      after.term(), before.vote(), whom(after.vote()));
  invariants.holds(after.log().committed() >= before.committed(), "the commit index never falls",
                   "commitIndex decreased from {} to {}", before.committed(),
                   after.log().committed());
  invariants.holds(after.log().applied() >= before.applied(), "the applied index never falls",
                   "the applied index decreased from {} to {}", before.applied(),
                   after.log().applied());
  // Leader Append-Only (paper Figure 3).
  const EntryId last = before.last_entry();
  const bool still_leads = before.is_leader() && after.is_leader() && before.term() == after.term();
  invariants.holds(!still_leads || after.log().has(last) || last.index < after.log().first_index(),
                   "a leader never overwrites or deletes entries of its log",
                   "the leader lost entry {}/{}", last.term, last.index);
  return invariants.take();
}

}  // namespace orrery::raft
