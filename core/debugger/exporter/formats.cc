#include "exporter/formats.h"

#include <algorithm>
#include <array>

#include "exporter/requests.h"
#include "exporter/tables.h"
#include "sim/world_lookups.h"

namespace orrery::exporter {
namespace {

// Reports progress over work that has two halves of equal length.
class TwoPhaseProgress {
 public:
  explicit TwoPhaseProgress(const ProgressCallback& progress_callback)
      : progress_callback_(progress_callback) {}

  ProgressCallback half() {
    ++half_;
    return {[this](std::uint64_t done, std::uint64_t all) { return lasts(done, all); }};
  }

  bool has_ended() const { return has_ended_; }

 private:
  bool lasts(std::uint64_t done, std::uint64_t all) {
    const std::uint64_t before = half_ == 1 ? 0 : all;
    has_ended_ = has_ended_ || !progress_callback_.lasts(before + done, 2 * all);
    return !has_ended_;
  }

  const ProgressCallback& progress_callback_;
  int half_ = 0;
  bool has_ended_ = false;
};

template <std::string (*kWrite)(const RunTrace&, const ProgressCallback&)>
std::optional<std::string> of_trace(const sim::Timeline& timeline,
                                    const ProgressCallback& progress_callback) {
  TwoPhaseProgress phases(progress_callback);
  const RunTrace trace = trace_of(timeline, phases.half());
  if (phases.has_ended()) return std::nullopt;
  std::string out = kWrite(trace, phases.half());
  if (phases.has_ended()) return std::nullopt;
  return out;
}

template <std::string (*kWrite)(const sim::Timeline&, const ProgressCallback&)>
std::optional<std::string> of_world(const sim::Timeline& timeline,
                                    const ProgressCallback& progress_callback) {
  TwoPhaseProgress phases(progress_callback);
  std::string out = kWrite(timeline, phases.half());
  if (phases.has_ended()) return std::nullopt;
  return out;
}

constexpr std::array kFormats{
    Format{"shiviz", "log", "a log with vector clocks for ShiViz", of_trace<to_shiviz>},
    Format{"perfetto", "json", "a trace for ui.perfetto.dev or chrome://tracing",
           of_trace<to_perfetto>},
    Format{"mermaid", "mmd", "a Mermaid sequence diagram of the end of the run",
           of_trace<to_mermaid>},
    Format{"jsonl", "jsonl", "JSON lines, one object per step", of_trace<to_json_lines>},
    Format{"svg", "svg", "a picture of the messages over time", of_trace<to_svg>},
    Format{"steps", "csv", "a table of the steps", of_trace<steps_table>},
    Format{"members", "csv", "a table of the members' metrics", of_world<members_table>},
    Format{"keys", "csv", "a table of the keys and their values", of_world<keys_table>},
    Format{"changes", "csv", "a table of every change in the store's history",
           of_world<changes_table>},
    Format{"calls", "csv", "a table of the simulated clients' calls", of_world<calls_table>},
    Format{"requests", "csv", "a table of the requests from real clients, such as etcdctl",
           of_world<requests_table>},
    Format{"answers", "csv",
           "a table of the requests from real clients, with their responses and times",
           of_world<answers_table>},
};

}  // namespace

std::span<const Format> formats() {
  return kFormats;
}

Result<void> check_exportable(const Format& format, const sim::Timeline& timeline) {
  const bool reads_store = format.name == "keys" || format.name == "changes";
  if (!reads_store || sim::find_furthest(timeline.world()) != nullptr) return {};
  return fail(Errc::InvalidState,
              "no etcd member is running at this step of the run, so there is no store to export; "
              "restart a member first");
}

const Format* find_format(std::string_view name) {
  const auto found = std::ranges::find(kFormats, name, &Format::name);
  return found == kFormats.end() ? nullptr : &*found;
}

}  // namespace orrery::exporter
