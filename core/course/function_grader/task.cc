#include "course/function_grader/task.h"

#include <algorithm>
#include <array>

namespace orrery::course::function_grader {

std::span<const Task> all_tasks() {
  static const std::array all{
      Task{"vote", "on_vote_request", vote_points()},
      Task{"repair", "Log::maybe_append", repair_points()},
      Task{"commit", "maybe_commit", commit_points()},
      Task{"survivors", "KeyIndex::survivors", survivors_points()},
      Task{"catch_up", "WatchStore::send_one", catch_up_points()},
      Task{"search", "turn_at", search_points()},
      Task{"countdown", "count_down", countdown_points(), 5},
      Task{"restore_index", "add_row", restore_index_points(), 5},
      Task{"save_index", "must_save_index", save_index_points(), 3},
      Task{"allows", "Permissions::allows", allows_points(), 3},
  };
  return all;
}

const Task* find_task(std::string_view name) {
  const std::span<const Task> tasks = all_tasks();
  const auto task = std::ranges::find(tasks, name, &Task::name);
  return task == tasks.end() ? nullptr : &*task;
}

}  // namespace orrery::course::function_grader
