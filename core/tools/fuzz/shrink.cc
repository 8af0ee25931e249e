#include "tools/fuzz/shrink.h"

#include <algorithm>
#include <utility>

#include "tools/fuzz/action_retiming.h"
#include "tools/fuzz/scenario_player.h"
#include "tools/fuzz/schedule_normalization.h"

namespace orrery::fuzz {
namespace {

using sim::Action;
using Items = std::vector<StoryItem>;
using ItemKind = bool (*)(const StoryItem& item);

bool is_stretch(const StoryItem& item) {
  return holds_alternative<DefaultSteps>(item);
}

bool is_pick(const StoryItem& item) {
  return !is_stretch(item) && !is_operation(item);
}

class Shrinker {
 public:
  Shrinker(FuzzScenario story, std::uint64_t budget, const ProgressCallback& progress_callback)
      : story_(std::move(story)),
        budget_(budget),
        whole_budget_(budget),
        progress_callback_(progress_callback) {}

  FuzzScenario shrunk() && {
    for (std::uint64_t before = 0; before != size() && budget_ > 0;) {
      before = size();
      for (std::size_t places = story_.items.size(); places > 0; places /= 2) {
        leave_out([](const StoryItem&) { return true; }, places);
        leave_out(is_pick, places);
        leave_out(is_operation, places);
        leave_out(is_stretch, places);
      }
      halve_stretches();
    }
    return std::move(story_);
  }

 private:
  std::uint64_t size() const { return size_of(story_); }

  bool tries(const Items& items) {
    if (budget_ == 0) return false;
    ScenarioPlayer player(story_, items,
                          {whole_budget_, whole_budget_ - budget_, progress_callback_});
    budget_ -= player.is_awaited() ? std::min(budget_, player.steps()) : budget_;
    if (!player.is_awaited()) return false;
    auto told = std::move(player).told();
    if (!told) return false;
    story_ = *std::move(told);
    return true;
  }

  // Tries to remove the items of one kind among `places` items from `begin` on.
  bool leave_out_of(std::size_t begin, std::size_t places, ItemKind is_kind) {
    // For a long scenario, even copying takes minutes.
    if (budget_ == 0) return false;
    Items rest;
    for (std::size_t i = 0; i < story_.items.size(); ++i) {
      const bool goes = i >= begin && i < begin + places && is_kind(story_.items[i]);
      if (!goes) rest.push_back(story_.items[i]);
    }
    return rest.size() < story_.items.size() && tries(rest);
  }

  void leave_out(ItemKind is_kind, std::size_t places) {
    for (std::size_t begin = 0; begin < story_.items.size();) {
      if (!leave_out_of(begin, places, is_kind)) begin += places;
    }
  }

  void halve_stretches() {
    for (std::size_t i = 0; i < story_.items.size(); ++i) {
      while (i < story_.items.size() && halve(i)) {
      }
    }
  }

  bool halve(std::size_t i) {
    if (budget_ == 0) return false;
    Items shorter = story_.items;
    auto* stretch = get_if<DefaultSteps>(&shorter[i]);
    if (stretch == nullptr || stretch->steps < 2) return false;
    stretch->steps /= 2;
    const std::uint64_t before = size();
    return tries(shorter) && size() < before;
  }

  FuzzScenario story_;
  std::uint64_t budget_;  // units: steps
  std::uint64_t whole_budget_;
  const ProgressCallback& progress_callback_;
};

}  // namespace

void add_steps(std::vector<StoryItem>& items, std::uint64_t steps) {
  if (steps == 0) return;
  if (items.empty() || !holds_alternative<DefaultSteps>(items.back())) {
    items.emplace_back(DefaultSteps{});
  }
  get<DefaultSteps>(items.back()).steps += steps;
}

bool is_next(const sim::World& world, const Action& action) {
  const auto next = world.next();
  return next && *next == action;
}

bool is_operation(const StoryItem& item) {
  const auto* action = get_if<Action>(&item);
  return action != nullptr && is_act(*action);
}

std::uint64_t length_of(const FuzzScenario& story) {
  std::uint64_t out = 0;
  for (const StoryItem& item : story.items) {
    const auto* stretch = get_if<DefaultSteps>(&item);
    out += stretch != nullptr ? stretch->steps : 1;
  }
  return out;
}

std::uint64_t size_of(const FuzzScenario& story) {
  return story.items.size() + length_of(story);
}

FuzzScenario story_of(const CheckedRun& trial, const ProgressCallback& progress_callback) {
  FuzzScenario out{trial.config(), {}, *trial.found(), trial.found_at_rest(), trial.invariants()};
  sim::World world(trial.config());
  for (const Action& action : trial.actions()) {
    // Who waits for nothing gets it as it was.
    (void)progress_callback.lasts(world.steps(), trial.actions().size());
    // External programs' replies follow automatically, so they are not items.
    const bool is_item = !holds_alternative<sim::Reply>(action);
    if (is_item && is_next(world, action)) {
      add_steps(out.items, 1);
    } else if (is_item) {
      out.items.emplace_back(action);
    }
    (void)world.perform(action);
  }
  return out;
}

FuzzScenario shrink(const FuzzScenario& story, std::uint64_t budget,
                    const ProgressCallback& progress_callback) {
  const FuzzScenario plain = normalize_schedule(story, budget, progress_callback);
  const FuzzScenario once_again = retold(plain, budget, progress_callback);
  return Shrinker(once_again, budget, progress_callback).shrunk();
}

}  // namespace orrery::fuzz
