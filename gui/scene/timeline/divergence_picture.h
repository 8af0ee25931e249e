// PartedPicture: the logs of members that have parted, a row a member, around the entry from which on they differ.
//   used by: PartedPage    uses: datadir (log_comparison.h), picture.h
//   ideas:   hue means term, as on the stage. What differs lies on a tinted ground and says what it asks for.
#pragma once

#include "tools/diagnose/log_comparison.h"
#include "gui/scene/base/picture.h"
#include "gui/scene/base/text_measurer.h"

namespace orrery::pictures {

Picture draw_parted(const datadir::Strips& logs, const Metrics& metrics, Size room);

}  // namespace orrery::pictures
