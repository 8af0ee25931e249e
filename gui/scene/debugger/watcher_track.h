// Draws one watcher against the axis of revisions: what its client has read, where it began, its events, and its
// minRev.
#pragma once

#include <set>

#include "gui/scene/debugger/revision_axis.h"
#include "gui/scene/debugger/watcher_status.h"

namespace orrery::scene {

// The height of a row with labels above and below its track, at a text size of 100 %.
inline constexpr double kLabeledTrack = 54;

// What the tracks have drawn, so that the legend explains no more than that.
struct TrackLegend {
  std::set<EventProgress> events = {};
  bool has_bookmark = false;
};

// `row` spans the panel. What the watcher needs from before `compacted` is drawn as lost.
void draw_watcher_track(Canvas& canvas, const RevisionAxis& axis, const Rect& row,
                        const ShownWatcher& one, std::int64_t compacted, TrackLegend& legend);
void draw_track_legend(Canvas& canvas, Rect line, const TrackLegend& legend);

}  // namespace orrery::scene
