// DivergencePicture: the logs of members that have parted, a row a member, around the entry from which on they differ.
//   used by: DivergencePage    uses: datadir (log_comparison.h), picture.h
//   ideas:   hue means term, as on the stage. What differs lies on a tinted ground and says what it asks for.
#pragma once

#include "gui/scene/base/picture.h"
#include "gui/scene/base/text_measurer.h"
#include "tools/diagnose/log_comparison.h"

namespace orrery::scene {

Picture draw_diverged(const datadir::Strips& logs, const Metrics& metrics, Size room);

}  // namespace orrery::scene
