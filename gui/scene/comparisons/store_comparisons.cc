// Finds the comparisons that the view Revisions draws.
#include "gui/scene/comparisons/comparing_step.h"
#include "gui/scene/queries/entry_effects.h"
#include "narration/compare_operand.h"
#include "narration/sentence_conditions.h"

namespace orrery::scene {
namespace {

std::optional<Comparison> comparison_of_read(const ComparingStep& step,
                                             const narration::RevisionRead& read) {
  const GuardRecord* history = step.last_of(SafetyRule::RejectCompactedRead);
  if (history != nullptr && !history->held) {
    const ReadBound bound{read.revision, signed_operand(*history, "compact_revision_")};
    return step.comparison(ChangeView::Revisions, bound, !read.error, history);
  }
  if (const GuardRecord* future = step.last_with("now"); future != nullptr && read.error) {
    const ReadBound bound{read.revision, signed_operand(*future, "now")};
    return step.comparison(ChangeView::Revisions, bound, false, future);
  }
  const auto* response =
      get_if<rpc::RangeResponse>(&step.is->handlers.find(step.lane->no)->response);
  if (read.error || response == nullptr) return std::nullopt;
  if (!response->kvs.empty()) {
    const mvccpb::KeyValue& kv = response->kvs.front();
    return step.comparison(ChangeView::Revisions,
                           RecordChoice{read.revision, kv.key, kv.mod_revision}, true,
                           step.last_with("first"));
  }
  if (response->count > 0 || !read.range_end.empty()) return std::nullopt;
  const GuardRecord* deleted = step.last_with("tombstone");
  if (deleted != nullptr && !deleted->held) deleted = nullptr;
  const RecordChoice choice{read.revision, read.key,
                            deleted == nullptr ? 0 : signed_operand(*deleted, "tombstone")};
  return step.comparison(ChangeView::Revisions, choice, false,
                         deleted != nullptr ? deleted : step.last_with("first"));
}

// Of compares that all hold, the first is shown.
std::optional<Comparison> find_passed_compare(const ComparingStep& step) {
  const server::ApplyLane& lane = step.was->apply;
  const raftpb::Entry* entry = narration::current_entry(lane);
  if (!step.on_lane(server::LaneKind::Apply) || entry == nullptr ||
      lane.phase != server::ApplyLane::Phase::Begin || step.is->apply.error)
    return std::nullopt;
  const GuardRecord* holds = step.last_with("compare.number");
  const std::vector<mvcc::PlannedOp>& plan = step.is->apply.cursor.plan->ops;
  const auto* enters = plan.empty() ? nullptr : get_if<mvcc::EnterTxn>(&plan.front().op);
  const auto request = request_in(*entry);
  const auto* txn = request ? get_if<rpc::TxnRequest>(&request->request) : nullptr;
  if (enters == nullptr || !enters->succeeded || txn == nullptr || txn->compare.empty())
    return std::nullopt;
  narration::CompareOperand found = narration::operand_of(*step.was, txn->compare.front());
  const TxnCompare compare{{txn->compare.front(), found.key, std::move(found.record)}};
  return step.comparison(ChangeView::Revisions, compare, true, holds);
}

std::optional<Comparison> find_survivors(const ComparingStep& step) {
  const auto& was = step.was->compact.jobs;
  const auto& is = step.is->compact.jobs;
  if (!step.on_lane(server::LaneKind::Compact) || was.empty() || is.empty() ||
      was.front().job.index_done || !is.front().job.index_done)
    return std::nullopt;
  const mvcc::CompactionJob& job = is.front().job;
  const std::size_t records = step.is->backend.range(
      backend::View::Batch, backend::Bucket::Key, mvcc::BucketKeyBytes({1, 0}),
      mvcc::BucketKeyBytes({job.revision + 1, 0}), 0, [](BytesView, BytesView) {});
  const std::size_t kept = job.keep.sorted().size();
  if (records == 0 || kept > records) return std::nullopt;
  return step.comparison(ChangeView::Revisions, SurvivorCount{job.revision, records, kept}, true,
                         nullptr);
}

}  // namespace

std::optional<Comparison> find_store_comparison(const ComparingStep& step) {
  for (const narration::StateChange& change :
       narration::find_changes(step.before, step.action, step.after)) {
    if (const auto* read = change.as<narration::RevisionRead>())
      return comparison_of_read(step, *read);
    if (const auto* failed = change.as<narration::CompareFailed>()) {
      return step.comparison(ChangeView::Revisions, TxnCompare{*failed}, false,
                             step.last_with("compare.number"));
    }
  }
  return find_passed_compare(step).or_else([&] { return find_survivors(step); });
}

}  // namespace orrery::scene
