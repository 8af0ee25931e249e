#include "why/visible_effect.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "why/step_link.h"

namespace orrery::explain {
namespace {

// Narrating a step costs several times as much as performing it.
constexpr std::size_t kMaxNarratedSteps = 3'000;

// Performs the action. Returns its sentence if the member rejects or loses something in it.
std::optional<std::string> perform_and_find_loss(sim::World& world, const sim::Action& action,
                                                 std::uint32_t member) {
  const auto* lane = get_if<sim::RunLane>(&action);
  std::optional<sim::World> before;
  if (lane != nullptr && lane->member == member) before = world;
  check(world.perform(action).has_value(), "a recorded action can be performed again");
  if (!before) return std::nullopt;
  narration::Sentence sentence = narration::narrate(*before, action, world).sentence;
  if (sentence.tone != narration::Tone::Lost) return std::nullopt;
  return std::move(sentence.text);
}

}  // namespace

std::optional<WhyLink> first_visible_effect(sim::Timeline& timeline, const WhyLink& faulty,
                                            const Counterfactual& with_fix, std::size_t end) {
  if (faulty.about.members.empty()) return std::nullopt;
  const std::uint32_t member = faulty.about.members.front();
  std::vector<std::pair<std::size_t, std::string>> losses;
  sim::World world = timeline.world_at(with_fix.fork);
  sim::World fixed = world;
  for (std::size_t step = with_fix.fork + 1;
       step < std::min(end, with_fix.fork + kMaxNarratedSteps); ++step) {
    auto loss = perform_and_find_loss(world, timeline.action_before(step), member);
    if (loss && step > faulty.step) losses.emplace_back(step, *std::move(loss));
  }
  // The fix shifts the timing, so the same loss may come a little later there.
  const Nanos latest = world.now() + seconds(1).value();
  for (const sim::Action& action : with_fix.actions) {
    if (losses.empty() || fixed.now() > latest) break;
    if (const auto loss = perform_and_find_loss(fixed, action, member))
      std::erase_if(losses, [&](const auto& one) { return one.second == *loss; });
  }
  if (losses.empty()) return std::nullopt;
  WhyLink out = link_of_step(timeline, losses.front().first, LinkRole::Spread);
  out.test = "With the fix, this does not happen.";
  return out;
}

std::optional<WhyLink> rejection_at(sim::Timeline& timeline, std::size_t step) {
  const sim::Action action = timeline.action_before(step);
  const auto* lane = get_if<sim::RunLane>(&action);
  for (int runs = 0; lane != nullptr && runs < 2 && step > 0; --step) {
    if (!(timeline.action_before(step) == action)) continue;
    ++runs;
    sim::World world = timeline.world_at(step - 1);
    if (perform_and_find_loss(world, action, lane->member))
      return link_of_step(timeline, step, LinkRole::Spread);
  }
  return std::nullopt;
}

}  // namespace orrery::explain
