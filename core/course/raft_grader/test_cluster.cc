#include "course/raft_grader/test_cluster.h"

#include "script/console/client_submission.h"
#include "sim/invariants/external_node_invariants.h"
#include "tools/fuzz/shrink.h"

namespace orrery::lab::raft_grader {

TestCluster::TestCluster(const sim::WorldConfig& config, sim::Programs programs)
    : world_(config), programs_(programs) {
  hear();
}

bool TestCluster::perform(const sim::Action& action) {
  if (!repeat(action)) return false;
  hear();
  return !found_;
}

bool TestCluster::repeat(const sim::Action& action) {
  if (found_ || !world_.perform(action)) return false;
  actions_.push_back(action);
  answers_ += holds_alternative<sim::Reply>(action) ? 1U : 0U;
  found_ = witness_.look(world_);
  const auto* letter = get_if<sim::Deliver>(&action);
  if (!found_ && letter != nullptr && letter->message.to.kind == server::Address::Kind::Client) {
    const Violations misfits = checks::order_of_answers(world_);
    if (!misfits.empty()) {
      find({.what = SafetyEventKind::NoOrder,
            .why = misfits.front().sentence + ".",
            .step = actions_.size()});
    }
  }
  return !found_;
}

void TestCluster::hear() {
  while (!found_ && programs_.answer != nullptr) {
    const std::uint32_t no = world_.awaited_program();
    if (no == 0) return;
    const auto reply = programs_.ask(world_, no);
    if (!reply) {
      return find({.what = SafetyEventKind::Stopped,
                   .why = reply.error().detail + ".",
                   .step = actions_.size()});
    }
    repeat(*reply);
  }
}

void TestCluster::run(Nanos time) {
  const Nanos end = world_.now() + time.value();
  while (!found_) {
    const auto due = world_.next_due();
    if (!due || *due > end) return;
    if (!perform(*world_.next())) return;
  }
}

bool TestCluster::ask(std::string_view line) {
  const auto action = lang::parse_any_action(line, world_);
  return action && perform(*action);
}

sim::Timeline TestCluster::timeline() const {
  sim::Timeline out(world_.config());
  std::size_t steps = 0;
  for (const sim::Action& action : actions_) {
    if (!holds_alternative<sim::Reply>(action)) {
      const bool is_next = fuzz::is_next(out.world(), action);
      if (!is_next) {
        out.begin_command("perform " + sim::to_text(action));
      } else if (steps == 0) {
        out.begin_command("step phase");
      }
      steps = is_next ? steps + 1 : 0;
    }
    if (!out.perform(action)) break;
  }
  return out;
}

}  // namespace orrery::lab::raft_grader
