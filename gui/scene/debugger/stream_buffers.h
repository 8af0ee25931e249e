// Draws the buffers between the store and a watcher's application as slots, each with the revision of its response.
// The buffers belong to the stream, so the responses of other watchers on that stream take slots too.
#pragma once

#include "gui/scene/base/canvas.h"
#include "gui/scene/debugger/watcher_status.h"

namespace orrery::scene {

// At a text size of 100 %: the slots with one line below them, and with a title and two lines.
inline constexpr double kLowBuffers = 44;
inline constexpr double kTallBuffers = 82;

// requires: the shown member is running
void draw_stream_buffers(Canvas& canvas, const Scene& scene, const Rect& area,
                         const ShownWatcher& one);

}  // namespace orrery::scene
