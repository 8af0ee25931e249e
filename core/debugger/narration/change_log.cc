#include "narration/change_log.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace orrery::narration {

void ChangeLog::add(StateChange change) {
  positions_.push_back(change.position);
  const auto topic = static_cast<std::size_t>(change.topic());
  topics_[topic].push_back(std::move(change));
}

void ChangeLog::forget_after(std::size_t position) {
  for (std::vector<StateChange>& changes : topics_) {
    while (!changes.empty() && changes.back().position > position) changes.pop_back();
  }
  positions_.erase(std::ranges::upper_bound(positions_, position), positions_.end());
}

std::span<const StateChange> ChangeLog::up_to(ChangeTopic topic, std::size_t position) const {
  const std::span<const StateChange> changes = all(topic);
  return {changes.begin(), std::ranges::upper_bound(changes, position, {}, &StateChange::position)};
}

bool ChangeLog::has_change_at(std::size_t position) const {
  return std::ranges::binary_search(positions_, position);
}

std::optional<std::size_t> ChangeLog::next_after(std::size_t position) const {
  const auto found = std::ranges::upper_bound(positions_, position);
  return found == positions_.end() ? std::nullopt : std::optional(*found);
}

std::optional<std::size_t> ChangeLog::last_before(std::size_t position) const {
  const auto found = std::ranges::lower_bound(positions_, position);
  return found == positions_.begin() ? std::nullopt : std::optional(*std::prev(found));
}

}  // namespace orrery::narration
