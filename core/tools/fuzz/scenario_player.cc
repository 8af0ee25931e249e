#include "tools/fuzz/scenario_player.h"

#include <algorithm>
#include <utility>

#include "script/console/client_submission.h"

namespace orrery::fuzz {

using sim::Action;

ScenarioPlayer::ScenarioPlayer(const FuzzScenario& story, const std::vector<StoryItem>& items,
                               const StepBudget& effort)
    : story_(story), effort_(effort), trial_(story.config, story.invariants) {
  for (const StoryItem& item : items) {
    if (trial_.found() || !goes_on()) return;
    if (const auto* stretch = get_if<DefaultSteps>(&item)) {
      play(*stretch);
    } else {
      play(get<Action>(item));
    }
  }
  if (story.at_rest && !trial_.found()) trial_.come_to_rest();
}

std::optional<FuzzScenario> ScenarioPlayer::told() && {
  if (!trial_.found() || trial_.found()->invariant != story_.found.invariant) return std::nullopt;
  if (trial_.found_at_rest() != story_.at_rest) return std::nullopt;
  return FuzzScenario{story_.config, std::move(played_), *trial_.found(), story_.at_rest,
                      story_.invariants};
}

bool ScenarioPlayer::goes_on() {
  const std::uint64_t tried = std::min(effort_.used + steps(), effort_.budget);
  is_awaited_ = is_awaited_ && effort_.progress_callback.lasts(tried, effort_.budget);
  return is_awaited_;
}

void ScenarioPlayer::play(const DefaultSteps& stretch) {
  for (std::uint64_t i = 0; i < stretch.steps && !trial_.found() && goes_on(); ++i) {
    const auto next = trial_.world().next();
    if (!next) return;
    trial_.perform(*next);
    add_steps(played_, 1);
  }
}

void ScenarioPlayer::play(const Action& action) {
  const bool is_default = is_next(trial_.world(), action);
  if (is_act(action) && !can_be_said(action)) return;
  if (!trial_.perform(action)) return;
  if (is_default) return add_steps(played_, 1);
  played_.emplace_back(action);
}

// Reports whether the action is valid as a script line. For example, a script cannot cancel a watch that no longer
// exists.
bool ScenarioPlayer::can_be_said(const Action& action) const {
  return lang::parse_any_action(sim::to_text(action), trial_.world()).has_value();
}

}  // namespace orrery::fuzz
