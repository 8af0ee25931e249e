// Draws a report of etcd's robustness tests on one time axis: leaders, outages and data directories, followed by each
// client's requests and watch responses. Row names and the axis stay visible while the rest scrolls.
#pragma once

#include <cstddef>
#include <string>

#include "gui/scene/base/picture.h"
#include "gui/scene/base/text_measurer.h"
#include "real_etcd/robustness/report_check.h"

namespace orrery::scene {

struct ReportFrame {
  Metrics metrics = {};
  Size viewport_size = {};  // the viewport
  Rect visible = {};        // the part of the picture that is seen
  double length = 0;        // of the time axis, which fills at least the viewport
};

// The first items are the violations, starting with the first one of each check. A report can have 100,000 responses,
// so the other items exist only while they are visible, and marks that would cover each other are drawn once.
Picture draw_report(const robustness::CheckedReport& report, const ReportFrame& frame);

std::size_t violation_count(const robustness::CheckedReport& report);
std::string report_legend();

}  // namespace orrery::scene
