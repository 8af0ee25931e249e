// Starts the threads on which the Qt application runs the trials of Why? and of the map.
#pragma once

#include <cstddef>
#include <memory>

#include "gui/session/worker_threads.h"

namespace orrery::gui {

// Both return null if the system refuses the threads.
std::unique_ptr<WorkerThreads> start_threads(std::size_t count);
std::unique_ptr<WorkerThreads> start_thread_per_core(std::size_t max_count);

}  // namespace orrery::gui
