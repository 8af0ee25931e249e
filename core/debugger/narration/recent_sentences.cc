#include "narration/recent_sentences.h"

#include <algorithm>
#include <iterator>

#include "sim/replay.h"

namespace orrery::narration {
namespace {

constexpr std::size_t kFirstLook = 256;  // steps

bool matters(const StepNarration& telling, Rank limit) {
  return telling.sentence.rank <= limit ||
         std::ranges::any_of(telling.more, [&](const Sentence& one) { return one.rank <= limit; });
}

}  // namespace

std::vector<NarratedStep> recent_narration(const sim::Timeline& timeline,
                                           const RecentSentences& stretch) {
  sim::Timeline own = timeline;  // a copy, so that the caller's cursor does not move
  std::vector<NarratedStep> out;
  std::size_t end = timeline.position();
  // The window doubles each time, because every window starts with a replay from the nearest checkpoint.
  std::size_t at_once = kFirstLook;
  while (end > stretch.from && out.size() < stretch.max_steps) {
    const std::size_t begin = end - std::min(end - stretch.from, at_once);
    std::vector<NarratedStep> found;
    sim::World world = own.world_at(begin);
    for (std::size_t at = begin; at < end; ++at) {
      if (!stretch.progress_callback.lasts(0, 0)) return {};
      const sim::World before = world;
      const sim::Action& action = own.action_before(at + 1);
      sim::walk_on(own, at, world);
      StepNarration telling = narrate(before, action, world);
      if (!matters(telling, stretch.limit)) continue;
      found.push_back({at + 1, world.now(), std::move(telling)});
    }
    out.insert(out.begin(), std::make_move_iterator(found.begin()),
               std::make_move_iterator(found.end()));
    end = begin;
    at_once *= 2;
  }
  const std::size_t extra = out.size() - std::min(out.size(), stretch.max_steps);
  out.erase(out.begin(), out.begin() + static_cast<std::ptrdiff_t>(extra));
  return out;
}

bool ShownGlosses::are_new(std::string_view kind, std::size_t place) {
  constexpr std::size_t kTimes = 2;
  std::vector<std::size_t>& places = positions_[kind];
  if (std::ranges::find(places, place) != places.end()) return true;
  if (places.size() >= kTimes) return false;
  places.push_back(place);
  return true;
}

}  // namespace orrery::narration
