// Lists the formats in which a run can be exported for other tools and spreadsheets. User interfaces build their
// choices from formats(). Every format escapes user text and calls its ProgressCallback at each step or row, because
// a long run takes seconds.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "base/progress_callback.h"
#include "exporter/run_trace.h"
#include "sim/timeline.h"

namespace orrery::exporter {

struct Format {
  std::string_view name;         // "shiviz"
  std::string_view ending;       // the file extension, such as "log"
  std::string_view description;  // a one-line description for help texts
  // Returns nothing if canceled. The front ends call it through session/shared_export.h.
  std::optional<std::string> (*write_run)(const sim::Timeline& timeline,
                                          const ProgressCallback& progress_callback) = nullptr;
};

std::span<const Format> formats();
// Null = there is none of this name.
const Format* find_format(std::string_view name);
// Fails if the output would be empty only because the run ends with all members down.
Result<void> check_exportable(const Format& format, const sim::Timeline& timeline);

// Writes two lines per event: its text, and then its host and vector clock. Heartbeats are left out.
// from: bitbucket.org/bestchai/shiviz (log parsing: the default expression)
std::string to_shiviz(const RunTrace& trace, const ProgressCallback& progress_callback);

// Members and clients as processes, lanes as threads, messages as spans from one to the other.
// from: the Trace Event Format, which ui.perfetto.dev and chrome://tracing read
std::string to_perfetto(const RunTrace& trace, const ProgressCallback& progress_callback);

// Writes a sequence diagram of the end of the run, within Mermaid's size limits.
// from: mermaid.js.org/syntax/sequenceDiagram.html
std::string to_mermaid(const RunTrace& trace, const ProgressCallback& progress_callback);

// Writes one JSON object per step.
std::string to_json_lines(const RunTrace& trace, const ProgressCallback& progress_callback);

// Members as lanes, messages as arrows from left to right, as SVG.
std::string to_svg(const RunTrace& trace, const ProgressCallback& progress_callback);

}  // namespace orrery::exporter
