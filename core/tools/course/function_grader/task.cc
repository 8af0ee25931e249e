#include "course/function_grader/task.h"

#include <algorithm>
#include <array>

namespace orrery::course::function_grader {

// NOLINTNEXTLINE(readability-function-size): it is one table
std::span<const Task> all_tasks() {
  static const std::array all{
      Task{.name = "vote",
           .function = "on_vote_request",
           .core_file = "cluster/raft/election.cc",
           .points = vote_points(),
           .trivial = {{"", "-+--+---"},
                       {"return;", "--------"},
                       {"return answer_vote(raft, io, m, true);", "--+--+-+"}},
           .strict_edition = 5},
      Task{.name = "repair",
           .function = "Log::maybe_append",
           .core_file = "cluster/raft/log.cc",
           .points = repair_points(),
           .trivial = {{"", "+--+----"}, {"return Index(0);", "---+----"}}},
      Task{.name = "commit",
           .function = "maybe_commit",
           .core_file = "cluster/raft/replication.cc",
           .points = commit_points(),
           .trivial = {{"", "++-++++"}, {"return false;", "-++-+--"}, {"return true;", "-++----"}},
           .strict_edition = 3},
      Task{.name = "survivors",
           .function = "KeyIndex::survivors",
           .core_file = "cluster/mvcc/key_index.cc",
           .points = survivors_points(),
           .trivial = {{"", "-+-+-+-+"}},
           .strict_edition = 4},
      Task{.name = "catch_up",
           .function = "WatchStore::send_one",
           .core_file = "cluster/watch/store.cc",
           .points = catch_up_points(),
           .trivial = {{"", "----+---"},
                       {"return {who, SendKind::NothingToSend};", "----+---"},
                       {"return {who, SendKind::Delivered};", "----+---"}}},
      Task{.name = "search",
           .function = "turn_at",
           .core_file = "base/containers/range_search.cc",
           .points = search_points(),
           .trivial = {{"", "--+-+++-+"},
                       {"return {false, false, false};", "--+-+++-+"},
                       {"return {false, false, true};", "--+-+++-+"},
                       {"return {false, true, false};", "-----++-+"},
                       {"return {false, true, true};", "-+---++-+"},
                       {"return {true, false, false};", "--+-+++-+"},
                       {"return {true, false, true};", "---------"},
                       {"return {true, true, false};", "+----++-+"},
                       {"return {true, true, true};", "---------"}},
           .strict_edition = 5},
      Task{.name = "countdown",
           .function = "count_down",
           .core_file = "cluster/lease/countdown.cc",
           .points = countdown_points(),
           .trivial = {{"", "--++---+"},
                       {"return {};", "--++----"},
                       {"return {.revoke = true};", "--+--+--"}},
           .first_edition = 5,
           .strict_edition = 6},
      Task{.name = "restore_index",
           .function = "add_row",
           .core_file = "cluster/mvcc/restore_index.cc",
           .points = restore_index_points(),
           .trivial = {{"", "-++++--"}, {"return;", "--++---"}},
           .first_edition = 5,
           .strict_edition = 6},
      Task{.name = "save_index",
           .function = "must_save_index",
           .core_file = "cluster/server/consistent_index.cc",
           .points = save_index_points(),
           .trivial = {{"", "+---+--"}, {"return false;", "----+--"}, {"return true;", "++++-++"}},
           .first_edition = 3,
           .strict_edition = 4},
      Task{.name = "allows",
           .function = "Permissions::allows",
           .core_file = "cluster/auth/permissions.cc",
           .points = allows_points(),
           .trivial = {{"", "---++++"}, {"return true;", "-++--+-"}},
           .first_edition = 3,
           .strict_edition = 4},
  };
  return all;
}

const Task* find_task(std::string_view name) {
  const std::span<const Task> tasks = all_tasks();
  const auto task = std::ranges::find(tasks, name, &Task::name);
  return task == tasks.end() ? nullptr : &*task;
}

}  // namespace orrery::course::function_grader
