// Decides which watcher group's interval tree to show and which key to look up in it, and runs that
// lookup with the tree's own search, so that the view shows the path that etcd's code would take.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "gui/scene/base/scene.h"
#include "gui/scene/debugger/folded_tree.h"
#include "gui/scene/debugger/selection_links.h"

namespace orrery::scene {

struct TreeLookup {
  enum class Source : std::uint8_t {
    None,
    Typed,     // into the view's lookup box
    Selected,  // the key of the selected entry or revision
    Write,     // the member really looked it up, in this tree, for `revision`
    Scan,      // a round of catching up did, in the tree that it built of its own watchers
  };

  bool is_unsynced = false;
  const watch::WatcherGroup* group = nullptr;
  const RangeTree* tree = nullptr;
  std::vector<Interval> added = {};   // by the last step, or with more watchers than before
  std::vector<Interval> shrunk = {};  // fewer watchers than before, but still there
  std::vector<Interval> removed = {};

  Source source = Source::None;
  Blob key = {};
  std::int64_t revision = 0;
  bool is_of_last_step = false;
  std::map<std::size_t, RangeTree::Look> looks = {};  // by node
  std::vector<std::size_t> path = {};                 // those nodes, in the order of their visits
};

// requires: the shown member is running
TreeLookup find_lookup(const Scene& scene, const SelectionLinks& links);

// One sentence for each node on the path: how it compares with the key, and where the lookup went from there.
std::vector<std::string> describe_visits(const TreeLookup& lookup,
                                         const std::vector<TreeNode>& nodes);

}  // namespace orrery::scene
