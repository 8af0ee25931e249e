// Draws the logs of diverged members, one row each, around the first entry at which they differ. Color shows the
// term, as in the cluster diagram. Differing entries are highlighted and labeled with their requests.
#pragma once

#include "gui/scene/base/picture.h"
#include "gui/scene/base/text_measurer.h"
#include "real_etcd/diagnose/log_comparison.h"

namespace orrery::scene {

Picture draw_diverged(const diagnose::LogComparison& logs, const Metrics& metrics,
                      Size viewport_size);

}  // namespace orrery::scene
