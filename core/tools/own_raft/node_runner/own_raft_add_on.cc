// Lets sessions run students' own Rafts, as `cluster --program` and `--go-raft` ask.
#include "own_raft/node_runner/go_bridge/go_raft_build.h"
#include "own_raft/node_runner/node_process_pool.h"
#include "session/add_ons.h"

namespace orrery::node_runner {
namespace {

Result<void> build_if_go_raft(const std::string& program,
                              const std::function<Result<void>()>& admit,
                              const ProgressCallback& progress) {
  const auto raft = external_node::go_raft_of(program);
  if (!raft) return {};
  if (auto admitted = admit(); !admitted) return admitted;
  const auto built = build_go_raft(*raft, progress);
  return built ? Result<void>() : fail(built.error());
}

course::ProgramLauncher new_process_launcher() {
  return {.programs = NodeProcessPool().programs(), .build = build_if_go_raft};
}

const course::AddOn own_raft_add_on([](course::AddOns& all) {
  all.new_launcher = new_process_launcher;
});

}  // namespace
}  // namespace orrery::node_runner
