#include "narration/state_change.h"

#include <algorithm>
#include <utility>

#include "datadir/entry_payload.h"
#include "narration/compare_operand.h"
#include "narration/key_and_entry_format.h"
#include "narration/sentence_conditions.h"
#include "narration/watcher_owners.h"
#include "sim/world_lookups.h"

namespace orrery::narration {
namespace {

// One step can drop a long log or move every watcher, and no view has room for all of that.
constexpr std::uint64_t kKeptRemovedEntries = 32;
constexpr std::size_t kMaxChangesOfAStep = 8;

// The first index from which `is` lacks the entries of `was`; 0 if it has them all, or a snapshot in their place.
Index first_removed(const raft::Log& was, const raft::Log& is) {
  const Index floor = std::max(was.first_index(), is.first_index());
  Index out;
  for (Index at = was.last_index(); at >= floor && !is.has({was.term_or_zero(at), at}); --at)
    out = at;
  return out;
}

VoteRefused::Reason refusal_reason(const raft::Raft& voter, const raftpb::Message& request) {
  using enum VoteRefused::Reason;
  if (request.term < voter.term()) return HigherTerm;
  if (request.term == voter.term() && voter.vote() != NodeId(0) && voter.vote() != request.from)
    return HasVoted;
  if (request.term == voter.term() && voter.vote() == NodeId(0) && voter.leader() != NodeId(0))
    return HasLeader;
  return voter.log().is_up_to_date({request.log_term, request.index}) ? HasLeader : NewerLog;
}

class ChangeFinder {
 public:
  explicit ChangeFinder(const StepScene& step) : step_(step) {}

  std::vector<StateChange> find() {
    if (step_.was != nullptr && step_.is == nullptr) find_crash_loss();
    if (step_.runs()) {
      find_overwrite();
      find_refused_vote();
      find_moves();
      find_tree_change(false);
      find_tree_change(true);
    }
    if (step_.runs_on(server::LaneKind::Apply)) find_in_apply();
    if (step_.runs_on(server::LaneKind::Handler)) find_in_handler();
    if (step_.client_was != nullptr && step_.client_is != nullptr) find_deliveries();
    return std::move(changes_);
  }

 private:
  void add(StateChange::Detail detail, std::uint32_t member) {
    changes_.push_back({.position = static_cast<std::size_t>(step_.after.steps()),
                        .when = step_.after.now(),
                        .member = member,
                        .progress = progress_of(step_.after, member),
                        .detail = std::move(detail)});
  }

  void add_removed(EntriesRemoved::Cause cause, Index first) {
    const raft::Log& log = step_.was->raft.log();
    EntriesRemoved out{.cause = cause,
                       .span = {first, log.last_index()},
                       .were_committed = first <= log.committed()};
    const std::uint64_t kept = std::min(log.last_index() - first + 1, kKeptRemovedEntries);
    for (Index at = log.last_index() + 1 - kept; at <= log.last_index(); ++at)
      out.entries.push_back(log.at(at));
    // Another log may still hold them, but cannot win against an entry that is committed in their place.
    const raftpb::Message* append = step_.arrived(raftpb::MessageType::App);
    if (append != nullptr && append->commit >= first) {
      out.dead_from = first;
    } else if (const auto gone = gone_for_good(step_)) {
      out.dead_from = gone->first;
    }
    if (!promises_are_known(step_.after)) out.dead_from = {};
    add(std::move(out), step_.member);
  }

  // Where a crash keeps some unsynced writes, only reading the WAL would tell which entries remain.
  void find_crash_loss() {
    const auto* crash = step_.act<sim::Crash>();
    if (crash == nullptr || !step_.after.config().program.empty()) return;
    const disk::CrashOutcome& kept = crash->survivors;
    if (!kept.files.empty() || !holds_alternative<disk::KeepNone>(kept.writes)) return;
    const raft::Log& log = step_.was->raft.log();
    const Index first = std::max(end_on_disk(*step_.was) + 1, log.first_index());
    if (first <= log.last_index()) add_removed(EntriesRemoved::Cause::Crash, first);
  }

  void find_overwrite() {
    const Index first = first_removed(step_.was->raft.log(), step_.is->raft.log());
    if (first != Index(0)) add_removed(EntriesRemoved::Cause::Overwritten, first);
  }

  void find_refused_vote() {
    const raftpb::Message* request = step_.arrived(raftpb::MessageType::Vote);
    if (request == nullptr) request = step_.arrived(raftpb::MessageType::PreVote);
    if (request == nullptr) return;
    const raft::Raft& voter = step_.is->raft;
    const raftpb::Message* answer = new_answer(step_);
    // A member that hears from its leader does not even answer.
    const bool ignores =
        answer == nullptr && voter.leader() != NodeId(0) && request->term >= voter.term();
    if (!ignores && (answer == nullptr || !answer->reject)) return;
    const auto reason = ignores ? VoteRefused::Reason::HasLeader : refusal_reason(voter, *request);
    const NodeId preferred =
        reason == VoteRefused::Reason::HasVoted ? voter.vote() : voter.leader();
    add(VoteRefused{.reason = reason,
                    .candidate = step_.message->from.no,
                    .is_pre_vote = request->type == raftpb::MessageType::PreVote,
                    .term = voter.term(),
                    .preferred = step_.after.number_of(preferred),
                    .own_last = voter.log().last_entry(),
                    .candidate_last = {request->log_term, request->index}},
        step_.member);
  }

  void find_moves() {
    WatcherOwners owners(step_.after, step_.member);
    difference(step_.was->watches.watchers(), step_.is->watches.watchers(),
               [&](watch::WatcherKey key, const watch::Watcher* was, const watch::Watcher* is) {
                 if (was == nullptr || is == nullptr || changes_.size() >= kMaxChangesOfAStep)
                   return;
                 if (group_name(was->place) == group_name(is->place)) return;
                 add(WatcherMoved{.watcher = key,
                                  .name = owners.find(key).name,
                                  .from = was->place,
                                  .to = is->place,
                                  .min_revision = is->min_revision,
                                  .store_revision = step_.is->store.current_revision()},
                     step_.member);
               });
  }

  void find_tree_change(bool is_unsynced) {
    const auto tree_of = [&](const server::VolatileState& memory) -> const WatchTree& {
      return (is_unsynced ? memory.watches.unsynced() : memory.watches.synced()).ranges();
    };
    if (tree_of(*step_.was).size() == tree_of(*step_.is).size()) return;
    add(TreeChanged{is_unsynced, tree_of(*step_.was), tree_of(*step_.is)}, step_.member);
  }

  void find_in_apply() {
    using Phase = server::ApplyLane::Phase;
    const server::ApplyLane& lane = step_.was->apply;
    const raftpb::Entry* entry = current_entry(lane);
    if (entry == nullptr) return;
    if (lane.phase == Phase::Applied && lane.error) {
      add(EntryRefused{{entry->term, entry->index}, describe_error(*lane.error), lane.error->code},
          step_.member);
    }
    const std::int64_t compacted = step_.is->store.compact_revision();
    if (lane.phase == Phase::Change && compacted > step_.was->store.compact_revision())
      add(RevisionsCompacted{compacted, step_.was->backend}, step_.member);
    const std::vector<mvcc::PlannedOp>& plan = step_.is->apply.cursor.plan->ops;
    if (lane.phase != Phase::Begin || plan.empty() || step_.is->apply.error) return;
    const auto* enters = get_if<mvcc::EnterTxn>(&plan.front().op);
    if (enters == nullptr || enters->succeeded) return;
    if (const auto request = datadir::decode_payload(entry->data)) add_compare(request->request);
  }

  void add_compare(const rpc::Request& request) {
    const auto* txn = get_if<rpc::TxnRequest>(&request);
    if (txn == nullptr) return;
    const auto failed = std::ranges::find_if(
        txn->compare, [&](const rpc::Compare& one) { return !compares_hold(*step_.was, {one}); });
    if (failed == txn->compare.end()) return;
    CompareOperand found = operand_of(*step_.was, *failed);
    add(CompareFailed{*failed, found.key, std::move(found.record), !txn->failure.empty()},
        step_.member);
  }

  void find_in_handler() {
    const server::HandlerLane* was = step_.was->handlers.find(step_.lane->no);
    const server::HandlerLane* is = step_.is->handlers.find(step_.lane->no);
    if (was == nullptr || is == nullptr) return;
    if (phase_of(*was) != server::CallPhase::Serve && held_read_of(*was) == nullptr) return;
    if (phase_of(*is) != server::CallPhase::Answer || is->is_own()) return;
    const auto* txn = get_if<rpc::TxnResponse>(&is->response);
    if (txn != nullptr && !is->error && !txn->succeeded) add_compare(is->request);
    if (const auto* range = get_if<rpc::RangeRequest>(&is->request)) add_read(*is, *range);
  }

  void add_read(const server::HandlerLane& handler, const rpc::RangeRequest& range) {
    const server::HeldRead* held = held_read_of(*step_.was->handlers.find(step_.lane->no));
    const std::int64_t now =
        held != nullptr ? held->txn.revision : step_.was->store.current_revision();
    RevisionRead out{.client = handler.client.no,
                     .key = range.key,
                     .range_end = range.range_end,
                     .revision = range.revision > 0 ? range.revision : now};
    if (handler.error) {
      out.error = handler.error->code;
      if (out.error != Errc::Compacted && out.error != Errc::FutureRev) return;
    } else if (const auto* found = get_if<rpc::RangeResponse>(&handler.response)) {
      out.count = found->count;
      if (found->count == 1 && found->kvs.size() == 1 && !range.keys_only)
        out.value = found->kvs.front().value;
    }
    add(std::move(out), step_.member);
  }

  void find_deliveries() {
    difference(step_.client_was->watches(), step_.client_is->watches(),
               [&](std::uint64_t, const client::Watch* was, const client::Watch* is) {
                 if (was != nullptr && is != nullptr && changes_.size() < kMaxChangesOfAStep)
                   add_delivery(*was, *is);
               });
  }

  void add_delivery(const client::Watch& was, const client::Watch& is) {
    WatchDelivered out{.client = step_.client};
    for (std::size_t i = was.responses.size(); i < is.responses.size(); ++i) {
      const rpc::WatchResponse& response = is.responses[i];
      if (!response.events.empty()) {
        out.events += response.events.size();
        out.last = response.events.back();
        out.revision = out.last.kv.mod_revision;
      } else if (out.events == 0 && !response.created && !response.canceled) {
        out.revision = response.header.revision;
      }
    }
    if (out.revision == 0) return;
    out.name = watch_name(*step_.client_is, is);
    out.watcher = watcher_of(step_.after, step_.client, is);
    add(std::move(out), is.via);
  }

  const StepScene& step_;
  std::vector<StateChange> changes_;
};

}  // namespace

RunProgress progress_of(const sim::World& world, std::uint32_t member) {
  RunProgress out;
  const auto order = [](raft::EntryId id) { return std::pair(id.term, id.index); };
  for (const server::VolatileState* memory : sim::all_running(world)) {
    out.newest_entry =
        std::ranges::max(out.newest_entry, memory->raft.log().last_entry(), {}, order);
  }
  if (sim::find_running(world, member) != nullptr) out.restarts = world.member(member).restarts();
  return out;
}

ChangeTopic StateChange::topic() const {
  if (as<TreeChanged>() != nullptr) return ChangeTopic::Tree;
  if (as<WatchDelivered>() != nullptr) return ChangeTopic::Delivery;
  if (as<WatcherMoved>() != nullptr) return ChangeTopic::Group;
  const bool is_of_store = as<RevisionsCompacted>() != nullptr || as<RevisionRead>() != nullptr ||
                           as<CompareFailed>() != nullptr;
  return is_of_store ? ChangeTopic::Store : ChangeTopic::Log;
}

std::vector<StateChange> find_changes(const sim::World& before, const sim::Action& action,
                                      const sim::World& after) {
  const StepScene step(before, action, after);
  return ChangeFinder(step).find();
}

std::string_view group_name(watch::Place place) {
  switch (place) {
    case watch::Place::Synced: return "synced";
    case watch::Place::Unsynced: return "unsynced";
    case watch::Place::Victim:
    case watch::Place::Moving: return "victims";
    case watch::Place::Compacted: break;
  }
  return "canceled";
}

}  // namespace orrery::narration
