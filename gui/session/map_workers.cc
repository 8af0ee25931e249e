#include "gui/session/map_workers.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"

namespace orrery::gui {
namespace {

// Each thread keeps a checkpoint for every line, and the user interface has to take all of their results.
constexpr std::size_t kMaxMapThreads = 8;
// About 200 ms of work for each thread, which lasts until the next look at their results.
constexpr std::size_t kStepsPostedPerThread = 40'000;
constexpr std::size_t kMinCellsPerThread = 4;
constexpr std::size_t kMaxCellsPerThread = 100;

}  // namespace

std::unique_ptr<MapWorkers> MapWorkers::start(const outcomes::Baseline& baseline,
                                              StartThreads start_threads) {
  // The user's own code may keep state outside the world.
  if (start_threads == nullptr || baseline.config().function != nullptr) return nullptr;
  std::unique_ptr<WorkerThreads> threads = start_threads(kMaxMapThreads);
  if (!threads) return nullptr;
  return std::make_unique<MapWorkers>(MappedScenario{baseline.config(), baseline.lines()},
                                      std::move(threads));
}

MapWorkers::MapWorkers(MappedScenario scenario, std::unique_ptr<WorkerThreads> threads)
    : scenario_(std::move(scenario)), players_(threads->size()), threads_(std::move(threads)) {}

bool MapWorkers::advance(outcomes::OutcomeMap& map, std::size_t during) {
  const outcomes::CellPlace place = map.next_cells(during, 1).front().place;
  if (cells_until_posting_ == 0 || !posted_.contains(place)) post_next_cells(map, during);
  const auto posted = posted_.find(place);
  if (!threads_->has_finished(posted->second.task_id)) {
    post_next_cells(map, during);
    return false;
  }
  --cells_until_posting_;
  outcomes::CellTrial trial = std::move(posted_.extract(posted).mapped().trial);
  // A fault that is not possible takes no steps, and says nothing about the next trial.
  if (trial.steps > 0) steps_of_trial_ = trial.steps;
  map.take(place, std::move(trial));
  return true;
}

// A wrong guess is no waste, because every cell has its turn in the end.
void MapWorkers::post_next_cells(outcomes::OutcomeMap& map, std::size_t during) {
  const std::size_t count = threads_->size() * std::clamp(kStepsPostedPerThread / steps_of_trial_,
                                                          kMinCellsPerThread, kMaxCellsPerThread);
  cells_until_posting_ = count / 2;
  for (outcomes::MapCell& cell : map.next_cells(during, count)) {
    const auto [posted, is_new] = posted_.try_emplace(cell.place);
    if (!is_new) continue;
    posted->second.task_id =
        threads_->post([this, cell = std::move(cell), &trial = posted->second.trial](
                           std::size_t thread, const ProgressCallback& progress) {
          trial = play(thread, cell, progress);
        });
  }
}

outcomes::CellTrial MapWorkers::play(std::size_t thread, const outcomes::MapCell& cell,
                                     const ProgressCallback& progress) {
  std::optional<outcomes::CellPlayer>& player = players_[thread];
  if (!player) {
    auto baseline = outcomes::Baseline::play(scenario_.config, scenario_.lines, {}, progress);
    if (!progress.lasts(0, 0)) return {};
    check(baseline.has_value(), "a scenario plays alike on every thread");
    player.emplace(*std::move(baseline));
  }
  return player->play(cell, progress);
}

}  // namespace orrery::gui
