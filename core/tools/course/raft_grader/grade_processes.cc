// Grades a program that runs in processes. This is the only part of the grader that needs an operating system.
#include "course/raft_grader/grade.h"
#include "own_raft/node_runner/node_process_pool.h"

namespace orrery::course::raft_grader {

Result<function_grader::CodeGrade> grade_program(const Stage& stage, const std::string& program) {
  using node_runner::NodeProcessPool;
  NodeProcessPool pool;
  const auto answer = [&](const sim::World& world, std::uint32_t member) {
    return pool.programs().ask(world, member);
  };
  return grade_program(stage, program,
                       {.programs = {.answer = answer}, .restart_programs = [&] { pool = {}; }});
}

}  // namespace orrery::course::raft_grader
