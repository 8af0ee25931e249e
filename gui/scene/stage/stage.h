// Draws the stage, the main cluster diagram with members, logs, clients and messages in flight.
//
// The selection and the previous world come from the Scene. Every element is an item with a full accessible name, in
// reading order: members with their logs, clients, messages, links. context_actions.h defines what can be done with
// each. The detailed variant, for readers of etcd's code, gives each member a card with its indexes and lanes, uses
// etcd's exact names, omits nothing, and does not move members when the network is partitioned.
#pragma once

#include <cstddef>
#include <vector>

#include "gui/scene/base/scene.h"
#include "gui/scene/cluster/cause_markers.h"

namespace orrery::scene {

using StageMark = CauseMarker;

struct StageView {
  bool is_lecture = false;  // for a projector; draw with text at 200%
  bool has_votes = true;    // false: they are counted elsewhere
  Ref spotlight = {};       // the member being narrated; lecture view only
  std::vector<StageMark> marks = {};
  bool is_detailed = false;
};

Picture draw_stage(const Scene& scene, const StageView& view = {});

// The minimum height that shows three members in full at the measurer's text size.
// units: pixels
double least_stage_height(const TextMeasurer& measurer);

}  // namespace orrery::scene
