#include "gui/scene/debugger/tree_lookup.h"

#include <algorithm>

#include "base/text.h"
#include "gui/scene/actions/client_connections.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/changes/shown_changes.h"
#include "gui/scene/comparisons/comparison.h"
#include "gui/scene/debugger/watcher_list.h"
#include "gui/scene/queries/entry_effects.h"
#include "sim/student_function.h"

namespace orrery::scene {
namespace {

void compare_trees(const Scene& scene, TreeLookup& out) {
  const server::VolatileState* before = scene.running_before(scene.member);
  const watch::WatchStore& watches = scene.running(scene.member)->watches;
  out.group = out.is_unsynced ? &watches.unsynced() : &watches.synced();
  out.tree = &out.group->ranges();
  const RangeTree none;
  const RangeTree& old =
      before == nullptr
          ? none
          : (out.is_unsynced ? before->watches.unsynced() : before->watches.synced()).ranges();
  difference(
      old, *out.tree,
      [&](const Interval& range, const watch::WatcherKeySet* was, const watch::WatcherKeySet* is) {
        const bool has_shrunk = was != nullptr && is != nullptr && is->size() < was->size();
        if (is == nullptr) {
          out.removed.push_back(range);
        } else if (has_shrunk) {
          out.shrunk.push_back(range);
        } else {
          out.added.push_back(range);
        }
      });
}

// A synced watcher's minRev passes a revision in two ways: it was notified of that revision, or it
// joined the group later. Only a watcher that covers the key and has had an event was notified.
bool joined_after(const Scene& scene, WatcherOwners& owners, watch::WatcherKey watcher_key,
                  const watch::Watcher& watcher, const TreeLookup& lookup) {
  if (watcher.place != watch::Place::Synced || watcher.min_revision <= lookup.revision)
    return false;
  if (!watcher.covers(lookup.key) || watcher.start_revision != 0) return true;
  const WatcherOwner owner = owners.find(watcher_key);
  return owner.watch == nullptr || owner.watch->resumed > 0 ||
         (owner.watch->events == 0 && owner.watch->unread.empty() &&
          events_under_way(scene.now, owner.client, *owner.watch) == 0);
}

bool has_gained_watcher(const Scene& scene, const TreeLookup& lookup) {
  WatcherOwners owners(scene.now, scene.member);
  const watch::WatcherMap& watchers = scene.running(scene.member)->watches.watchers();
  bool out = false;
  const auto check_one = [&](watch::WatcherKey watcher_key, const watch::Watcher* old,
                             const watch::Watcher* now) {
    if (out || now == nullptr || (old != nullptr && old->place == watch::Place::Synced)) return;
    out = joined_after(scene, owners, watcher_key, *now, lookup);
  };
  if (lookup.is_of_last_step) {
    difference(scene.running_before(scene.member)->watches.watchers(), watchers, check_one);
  } else {
    for (const auto& [watcher_key, watcher] : watchers) check_one(watcher_key, nullptr, &watcher);
  }
  return out;
}

// Finds the write of this moment, unless the group has gained a watcher since. Its lookup would then pass
// through nodes, and find watchers, that the real one never saw.
void find_latest_write(const Scene& scene, TreeLookup& out) {
  using Phase = server::ApplyLane::Phase;
  const server::VolatileState& memory = *scene.running(scene.member);
  const server::VolatileState* before = scene.running_before(scene.member);
  const Sequence<mvccpb::KeyValue>& changes = memory.apply.cursor.txn.changes;
  const bool is_notifying = !changes.empty() && (memory.apply.phase == Phase::SendWatch ||
                                                 memory.apply.phase == Phase::End);
  out.revision =
      is_notifying ? memory.apply.cursor.txn.revision() : memory.store.current_revision();
  const std::vector<mvccpb::KeyValue> stored = changes_of(memory.backend, out.revision, 1);
  if (stored.empty()) return;
  out.key = stored.front().key;
  out.is_of_last_step = before != nullptr && before->store.current_revision() < out.revision;
  // A sentence about a compaction names a revision too, but not its write.
  const bool is_named = out.revision > memory.store.compact_revision() &&
                        scene.evidence.names(narration::NamedItem::Kind::Revision,
                                             static_cast<std::uint64_t>(out.revision));
  // A range that has just joined or left is the news, unless the headline is about the write.
  const bool is_news =
      (out.is_of_last_step || is_notifying) && out.added.empty() && out.removed.empty();
  if (!is_named && !is_news && !(out.is_of_last_step && scene.evidence.items.empty())) return;
  // The tree that was searched is gone if a range has left it since, or if a watcher has changed its group.
  if (is_notifying ? memory.apply.notify.has_victims : !out.removed.empty()) return;
  if (has_watcher_moved_since(scene, out.revision)) return;
  // The store's lock keeps new watchers out while it notifies.
  if (is_notifying || !has_gained_watcher(scene, out)) out.source = TreeLookup::Source::Write;
}

std::string compare_node_with_key(const TreeNode& node, const Blob& key) {
  constexpr std::size_t kCharacters = 48;
  const Interval& range = node.entry->range;
  const std::string name = truncate_text(range_label(range), kCharacters);
  const std::string max = truncate_text(range_end_label(node.place.largest_end, {}), kCharacters);
  const std::string sought = truncate_text(key_text(key), kCharacters);
  if (range.holds(key)) return text("{} contains {}.", name, sought);
  if (key < range.begin)
    return text("{} begins after {}, and so does every range to its right.", name, sought);
  if (!before_end(key, node.place.largest_end)) {
    return text("The max of {} is {}, so every range in its subtree ends before {}.", name, max,
                sought);
  }
  return text("{} ends before {}, but its max is {}, so a range below it may not.", name, sought,
              max);
}

std::string way_on(const TreeNode& node, const TreeLookup& lookup) {
  const auto enters = [&](std::size_t side) {
    return node.children.at(side) && lookup.looks.contains(*node.children.at(side));
  };
  if (enters(0) && enters(1)) return "The lookup goes on at both of its children.";
  if (enters(0) || enters(1))
    return text("The lookup goes on only at its {} child.", enters(0) ? "left" : "right");
  return node.end - node.first > 1 ? "The lookup skips the ranges below it."
                                   : "It has no children.";
}

}  // namespace

TreeLookup find_lookup(const Scene& scene, const SelectionLinks& links) {
  TreeLookup out{.is_unsynced = scene.view.opened.contains("unsynced")};
  compare_trees(scene, out);
  if (!scene.view.lookup.empty()) {
    out.source = TreeLookup::Source::Typed;
    out.key = Blob(parse_key_text(scene.view.lookup));
  } else if (!links.range && !links.keys.empty()) {
    out.source = TreeLookup::Source::Selected;
    out.key = links.keys.front();
  } else if (const auto* scan = compared<CatchUpScan>(scene); scan != nullptr && scan->events > 0) {
    const watch::WatcherGroup& group = scene.running(scene.member)->sync.round.group;
    out = {.is_unsynced = true,
           .group = &group,
           .tree = &group.ranges(),
           .source = TreeLookup::Source::Scan,
           .key = scan->key};
  } else if (!out.is_unsynced) {
    find_latest_write(scene, out);
  }
  if (out.source == TreeLookup::Source::None) return out;
  const sim::FunctionScope with_student_function(scene.now);
  for (const RangeTree::Look& look : out.tree->looks_of_stab(out.key)) {
    out.looks[look.order] = look;
    out.path.push_back(look.order);
  }
  return out;
}

std::vector<std::string> describe_visits(const TreeLookup& lookup,
                                         const std::vector<TreeNode>& nodes) {
  std::vector<std::string> out;
  out.reserve(lookup.path.size());
  for (const std::size_t node : lookup.path) {
    out.push_back(
        text("{} {}", compare_node_with_key(nodes[node], lookup.key), way_on(nodes[node], lookup)));
  }
  return out;
}

}  // namespace orrery::scene
