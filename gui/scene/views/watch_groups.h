// WatchGroups: who watches: up to date, behind, or waiting aside because its client reads slowly.
//   used by: window ("Look inside"), Engine's Watchers, tests    uses: client_card.h, Scene
//   in:      watch_groups.cc, watch_history.cc
//   ideas:   above, the store's history with a mark where each watcher goes on. A watcher that changes its group
//            walks there; where it was, a dashed place stays for that one picture. Only what is seen is made, however
//            many watch.
#pragma once

#include "gui/scene/base/scene.h"

namespace orrery::scene {

struct WatchView {
  // Of all members, and so without the history of one; by etcd's names, each with its figures, however many they are.
  bool is_detailed = false;
};

// Of scene.member, as many as fit.
Picture draw_watch_groups(const Scene& scene, const WatchView& view = {});

// -- its parts

// Over `width` from `left` on; gives where it ends below. requires: scene.member is up
double draw_watch_history(const Scene& scene, double left, double width, Picture& picture);
// "c2"; "nobody" when its stream is gone.
std::string watching_client(const server::VolatileState& run, const watch::WatcherKey& key);

}  // namespace orrery::scene
