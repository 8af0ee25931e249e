// Draws one watcher against the axis of revisions: its events, the first revision that it needs, and its buffers.
#pragma once

#include <vector>

#include "gui/scene/debugger/revision_axis.h"
#include "gui/scene/debugger/watcher_status.h"

namespace orrery::scene {

// `line` is the watcher's row. What it needs from before `compacted` is drawn as lost.
void draw_watcher_track(Canvas& canvas, const RevisionAxis& axis, const Rect& line,
                        const ShownWatcher& one, std::int64_t compacted);
// As many gauges as fit into the line.
void draw_watch_buffers(Canvas& canvas, Rect line, const std::vector<WatchBuffer>& buffers);
void draw_track_legend(Canvas& canvas, Rect line);

}  // namespace orrery::scene
