// Asks the same question about a replay that lacks a cause, and sets its facts beside those of the answer.
#pragma once

#include <vector>

#include "sim/timeline.h"
#include "why/answer.h"

namespace orrery::explain {

class StoryBuilder {
 public:
  // `check` is what the replay did to the result in question.
  StoryBuilder(sim::Timeline timeline, Counterfactual other, OutcomeCheck check);

  bool is_done() const { return played_ == story_.other.actions.size(); }
  // Plays at most this many steps, and returns how many.
  std::size_t advance(std::size_t steps);
  // requires: is_done(), and the answer is about a result and has its final links
  Story story_for(sim::Timeline& timeline, const WhyAnswer& answer);

 private:
  void find_facts(const sim::World& world, const WhyAnswer& answer);

  sim::Timeline timeline_;
  Story story_;
  OutcomeCheck check_;
  std::size_t played_ = 0;
};

}  // namespace orrery::explain
