// Finds the comparisons that the views Watcher groups and Interval tree draw.
#include <algorithm>
#include <utility>

#include "gui/scene/changes/tree_nodes.h"
#include "gui/scene/comparisons/comparing_step.h"
#include "gui/scene/queries/watch_knowledge.h"
#include "narration/watcher_owners.h"
#include "sim/student_function.h"

namespace orrery::scene {
namespace {

Comparison comparison_of_watcher(const ComparingStep& step, watch::WatcherKey who,
                                 Comparison::Detail detail, bool held,
                                 const GuardRecord* condition) {
  Comparison out = step.comparison(ChangeView::Watchers, std::move(detail), held, condition);
  out.watcher = who;
  out.watcher_name = narration::WatcherOwners(step.after, step.member).find(who).name;
  return out;
}

bool is_placed(const ComparingStep& step, watch::WatcherKey who, watch::Place place) {
  const watch::Watcher* watcher = step.is->watches.find(who);
  return watcher != nullptr && watcher->place == place;
}

std::optional<Comparison> find_watcher_start(const ComparingStep& step) {
  const GuardRecord* starts = step.last_of(SafetyRule::WatchReplaysHistory);
  if (starts == nullptr || signed_operand(*starts, "start_revision") == 0) return std::nullopt;
  const WatcherStart start{signed_operand(*starts, "start_revision"),
                           signed_operand(*starts, "current_revision")};
  std::optional<watch::WatcherKey> created;
  difference(step.was->watches.watchers(), step.is->watches.watchers(),
             [&](watch::WatcherKey who, const watch::Watcher* was, const watch::Watcher* /*is*/) {
               if (was == nullptr) created = who;
             });
  if (!created) return std::nullopt;
  return comparison_of_watcher(step, *created, start,
                               is_placed(step, *created, watch::Place::Synced), starts);
}

// A round tests each of its watchers in their order. The first that it sets aside is the news.
std::optional<Comparison> find_history_need(const ComparingStep& step) {
  const GuardRecord* tested = nullptr;
  for (const GuardRecord& one : step.conditions) {
    if (one.rule != SafetyRule::CancelCompactedWatch) continue;
    if (tested == nullptr || (tested->held && !one.held)) tested = &one;
  }
  if (tested == nullptr) return std::nullopt;
  const HistoryNeed need{signed_operand(*tested, "watcher.min_revision"),
                         signed_operand(*tested, "compact_revision")};
  if (need.compacted <= 0) return std::nullopt;
  for (const auto& [who, watcher] : step.is->watches.watchers()) {
    if (watcher.place == watch::Place::Unsynced && watcher.min_revision == need.needed)
      return comparison_of_watcher(step, who, need, tested->held || tested->ignored, tested);
  }
  return std::nullopt;
}

std::optional<Comparison> comparison_of_send(const ComparingStep& step, watch::WatcherKey who) {
  const GuardRecord* room = step.last_with("channel.slots()");
  if (room == nullptr || step.is->watches.find(who) == nullptr) return std::nullopt;
  const std::vector<std::int64_t> kept = held_revisions(*step.is, who);
  const ChannelRoom slots{unsigned_operand(*room, "channel.used()"),
                          unsigned_operand(*room, "channel.slots()"),
                          room->held || kept.empty() ? 0 : kept.front()};
  return comparison_of_watcher(step, who, slots, room->held, room);
}

std::optional<Comparison> find_scan(const ComparingStep& step) {
  const watch::SyncRound& round = step.is->sync.round;
  if (round.sends.empty() || !round.wants_scan()) return std::nullopt;
  CatchUpScan scan{round.min_revision, round.current_revision, round.sends.size()};
  for (const watch::PendingSend& send : round.sends) {
    if (scan.events == 0 && !send.events->empty()) scan.key = send.events->front().kv.key;
    scan.events += send.events->size();
  }
  return comparison_of_watcher(step, round.sends.front().who, std::move(scan), true, nullptr);
}

std::optional<Comparison> find_in_sync_round(const ComparingStep& step) {
  if (step.was->sync.phase == server::SyncLane::Phase::Scan) return find_scan(step);
  if (step.was->sync.phase != server::SyncLane::Phase::Send) return find_history_need(step);
  const watch::SyncRound& round = step.was->sync.round;
  const watch::WatcherKey who =
      round.notices.empty() ? round.sends.front().who : round.notices.front();
  const watch::Watcher* watcher = step.is->watches.find(who);
  if (is_placed(step, who, watch::Place::Compacted) && !round.notices.empty()) {
    const HistoryNeed need{watcher->min_revision, round.compact_revision, true};
    return comparison_of_watcher(step, who, need, false, step.last_with("channel.slots()"));
  }
  if (is_placed(step, who, watch::Place::Synced) && round.notices.empty()) {
    const CatchUpState state{watcher->min_revision, round.current_revision};
    return comparison_of_watcher(step, who, state, true, step.last_with("next.more_revision"));
  }
  return comparison_of_send(step, who);
}

std::optional<Comparison> find_in_victim_round(const ComparingStep& step) {
  const watch::VictimRound& round = step.was->victims.round;
  if (step.was->victims.phase == server::VictimLane::Phase::Retry)
    return comparison_of_send(step, round.to_try.begin()->first);
  if (step.was->victims.phase != server::VictimLane::Phase::Settle || round.delivered.empty())
    return std::nullopt;
  const watch::WatcherKey who = round.delivered.last()->first;
  const GuardRecord* behind = step.last_with("watcher.min_revision");
  if (behind == nullptr) return std::nullopt;
  const CatchUpState state{signed_operand(*behind, "watcher.min_revision"),
                           signed_operand(*behind, "current_revision")};
  Comparison out =
      comparison_of_watcher(step, who, state, is_placed(step, who, watch::Place::Synced), behind);
  out.is_rule_off = out.held && behind->held;
  return out;
}

std::optional<Comparison> find_range_lookup(const ComparingStep& step) {
  const RangeTree& tree = step.was->watches.synced().ranges();
  const Sequence<mvccpb::KeyValue>& changes = step.was->apply.cursor.txn.changes;
  if (tree.empty() || changes.empty()) return std::nullopt;
  Comparison out = lookup_comparison(step.before, tree, changes.front().key);
  out.member = step.member;
  return out;
}

}  // namespace

Comparison lookup_comparison(const sim::World& world, const RangeTree& tree, const Blob& key) {
  const sim::FunctionScope with_student_function(world);
  const std::vector<RangeTree::Look> looks = tree.looks_of_stab(key);
  RangeLookupCount count{
      .key = key,
      .ranges = tree.size(),
      .visited = looks.size(),
      .matches = static_cast<std::size_t>(std::ranges::count(looks, true, &RangeTree::Look::hit))};
  const auto pruned = std::ranges::find_if(
      looks, [](const RangeTree::Look& one) { return one.left_alone && !one.hit; });
  if (pruned != looks.end()) {
    const TreeNode node = flatten(tree).at(pruned->order);
    if (!before_end(count.key, node.place.largest_end)) count.pruned = node.entry->range;
  }
  const bool has_match = count.matches > 0;
  return {.detail = std::move(count), .view = ChangeView::Tree, .held = has_match};
}

std::optional<Comparison> find_watch_comparison(const ComparingStep& step) {
  using server::LaneKind;
  if (step.on_lane(LaneKind::StreamRecv)) return find_watcher_start(step);
  if (step.on_lane(LaneKind::SyncWatchers)) return find_in_sync_round(step);
  if (step.on_lane(LaneKind::SyncVictims)) return find_in_victim_round(step);
  if (!step.on_lane(LaneKind::Apply)) return std::nullopt;
  const server::ApplyLane& lane = step.was->apply;
  if (lane.phase == server::ApplyLane::Phase::Notify) return find_range_lookup(step);
  if (lane.phase != server::ApplyLane::Phase::SendWatch) return std::nullopt;
  return comparison_of_send(step, lane.notify.sends.front().who);
}

}  // namespace orrery::scene
