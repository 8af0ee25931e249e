// MapWorkers plays the cells of a map on other threads, ahead of their turn. The map still takes them one by one in its
// own order, so it passes through the same states with any number of threads.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "gui/session/worker_threads.h"
#include "search/outcomes/outcome_map.h"

namespace orrery::gui {

// All that a thread needs for its own baseline.
struct MappedScenario {
  sim::WorldConfig config;
  scenario::UserLines lines;
};

class MapWorkers {
 public:
  // Returns null if there are no threads.
  static std::unique_ptr<MapWorkers> start(const outcomes::Baseline& baseline,
                                           StartThreads start_threads);
  MapWorkers(MappedScenario scenario, std::unique_ptr<WorkerThreads> threads);

  // Gives the map the next cell of this line's sheet. Returns false if that cell is still being played.
  // requires: the sheet has an untried cell, and the map has the baseline that start() was given
  bool advance(outcomes::OutcomeMap& map, std::size_t during);

 private:
  struct PostedCell {
    WorkerThreads::TaskId task_id = 0;
    outcomes::CellTrial trial;  // it belongs to the task until that has finished
  };

  void post_next_cells(outcomes::OutcomeMap& map, std::size_t during);
  outcomes::CellTrial play(std::size_t thread, const outcomes::MapCell& cell,
                           const ProgressCallback& progress);

  const MappedScenario scenario_;
  std::vector<std::optional<outcomes::CellPlayer>> players_;  // each thread uses only its own
  std::map<outcomes::CellPlace, PostedCell> posted_;
  std::size_t steps_of_trial_ = SIZE_MAX;  // of the last one
  std::size_t cells_until_posting_ = 0;
  std::unique_ptr<WorkerThreads> threads_;  // last, so that they end before what they use
};

}  // namespace orrery::gui
