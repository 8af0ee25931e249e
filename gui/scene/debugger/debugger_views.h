// Declares the Debugger's four views.
//   in: raft_logs_view.cc, revisions_view.cc, watcher_groups_view.cc, interval_tree_view.cc
#pragma once

#include "gui/scene/base/scene.h"

namespace orrery::scene {

// Every member's Raft log as a row, aligned by index.
Picture draw_raft_logs(const Scene& scene);
// One member's MVCC store: keys down, revisions across.
Picture draw_revisions(const Scene& scene);
// One member's synced, unsynced and victim watchers.
Picture draw_watchers(const Scene& scene);
// The interval tree of one member's watched ranges, with the path of a lookup.
Picture draw_interval_tree(const Scene& scene);

}  // namespace orrery::scene
