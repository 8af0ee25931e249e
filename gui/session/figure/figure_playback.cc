// Paces a figure's Play. A short run is read stop by stop. In a long one, only the stops that matter get the time to be
// read, and the work between them passes as a time lapse.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "gui/session/figure/figure.h"

namespace orrery::gui {
namespace {

constexpr int kTimeLapseMillis = 120;     // of each picture
constexpr std::size_t kRoutineCount = 4;  // landmarks of one kind, from which on they are bulk work

// At most `count` of the positions, evenly spread and ending with the last.
std::vector<std::size_t> evenly_spread(const std::vector<std::size_t>& all, int count) {
  const auto wanted = static_cast<std::size_t>(std::max(count, 0));
  if (all.size() <= wanted) return all;
  std::vector<std::size_t> out;
  for (std::size_t i = 1; i <= wanted; ++i) out.push_back(all[i * all.size() / wanted - 1]);
  return out;
}

std::set<std::size_t> rare_events_of(const narration::BranchSummary& summary) {
  std::map<std::string_view, std::size_t> counts;
  for (const narration::Landmark& mark : summary.landmarks()) ++counts[mark.kind];
  std::set<std::size_t> out;
  for (const narration::Landmark& mark : summary.faults()) out.insert(mark.position);
  for (const narration::Landmark& mark : summary.landmarks()) {
    if (counts[mark.kind] < kRoutineCount) out.insert(mark.position);
  }
  return out;
}

}  // namespace

std::vector<PlayedStop> Figure::playback(int reading_millis) const {
  const std::vector<std::size_t> all = fixed_stops();
  std::set<std::size_t> notable = rare_events_of(run().branch_summary());
  for (const PlacedCaption& one : state_.captions) notable.insert(one.position);
  notable.insert({all.front(), all.back()});
  const bool has_time = std::cmp_less_equal(all.size(), kMaxPlayMillis / reading_millis);
  std::vector<std::size_t> read;
  std::vector<std::size_t> passed;
  for (const std::size_t stop : all)
    (has_time || notable.contains(stop) ? read : passed).push_back(stop);
  if (!has_time) read = evenly_spread(read, kMaxPlayMillis / 2 / reading_millis);
  const int spare = kMaxPlayMillis - reading_millis * static_cast<int>(read.size());
  passed = evenly_spread(passed, std::min(spare, kMaxPlayMillis / 2) / kTimeLapseMillis);

  std::vector<PlayedStop> out;
  out.reserve(read.size() + passed.size());
  for (const std::size_t stop : read) out.push_back({stop, reading_millis});
  // Few stops between the notable ones can have more time each.
  for (const std::size_t stop : passed) {
    const int share = std::min(spare, kMaxPlayMillis * 2 / 3) / static_cast<int>(passed.size());
    out.push_back({stop, std::min(share, reading_millis)});
  }
  std::ranges::sort(out, {}, &PlayedStop::position);
  return out;
}

}  // namespace orrery::gui
