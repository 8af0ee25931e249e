// Exports a run as a self-contained HTML page with its narration, a diagram, the script and the saved run (`orrery
// share`). The page fetches nothing, so it keeps working offline, and Orrery can load the run from it
// (script/runs/run_in_html.h). With the web app that labs/page builds, the cluster also runs in the page.
// The text remains for browsers without scripting.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "base/result.h"
#include "session/shared_marks.h"
#include "session/shared_run.h"
#include "sim/timeline.h"

namespace orrery::course {

// A text-only page of the run, up to its cursor.
std::string shared_page(const SharedRun& shared);

// The body for one run, for a page that shows several. `level` is the heading level, with 2 for <h2>.
std::string run_html(const SharedRun& shared, int level);
// Wraps an HTML body in a full page. `more_style` is appended to the default CSS.
std::string whole_page(const std::string& title, const std::string& body,
                       std::string_view more_style = {});

// An interactive page that opens at step `at`. `shell` is the built web app (gui/browser). Errors: `shell` is not
// valid.
Result<std::string> living_page(std::string_view shell, const SharedRun& shared, std::size_t at);

// The step to show first: the one that violated an invariant, else the one with a remark, else the last.
std::size_t moment_that_matters(const sim::Timeline& timeline);

// A sentence that warns of data in the run from opened data directories or external clients. Empty if there is none.
std::string data_within(const sim::Timeline& timeline);

}  // namespace orrery::course
