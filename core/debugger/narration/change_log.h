// ChangeLog holds the state changes of one branch in the order of their steps. Each topic has its own list, so that a
// view finds its latest change without reading through thousands of other views' changes.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "narration/state_change.h"

namespace orrery::narration {

class ChangeLog {
 public:
  // requires: no change in the log has a later position
  void add(StateChange change);
  void forget_after(std::size_t position);

  std::span<const StateChange> all(ChangeTopic topic) const {
    return topics_[static_cast<std::size_t>(topic)];
  }
  std::span<const StateChange> up_to(ChangeTopic topic, std::size_t position) const;

  // These three look at the changes of all topics.
  bool has_change_at(std::size_t position) const;
  std::optional<std::size_t> next_after(std::size_t position) const;
  std::optional<std::size_t> last_before(std::size_t position) const;

 private:
  std::array<std::vector<StateChange>, kChangeTopics> topics_;
  std::vector<std::size_t> positions_;
};

}  // namespace orrery::narration
