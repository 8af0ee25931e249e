#include "course/raft_grader/test_cluster.h"

#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "script/requests/client_submission.h"
#include "search/fuzz/invariant_checked_run.h"
#include "sim/invariants/external_node_invariants.h"
#include "sim/world_lookups.h"

namespace orrery::course::raft_grader {

namespace {

template <class Payload>
const Payload* payload_of(const sim::World& world, const sim::MessageId& message) {
  const sim::InFlight* found = world.network().find(message);
  return found == nullptr ? nullptr : get_if<Payload>(&found->payload);
}

// Acknowledging a put constrains only later operations, so the costly check can wait for those.
bool can_break_linearizability(const sim::World& world, const sim::Action& action) {
  const auto* deliver = get_if<sim::Deliver>(&action);
  const auto* answer =
      deliver == nullptr ? nullptr : payload_of<server::CallAnswer>(world, deliver->message);
  return answer != nullptr &&
         (answer->error || !holds_alternative<rpc::PutResponse>(answer->response));
}

}  // namespace

TestCluster::TestCluster(const sim::WorldConfig& config, sim::ExternalNodeInterface programs)
    : world_(config), programs_(std::move(programs)) {
  process_program_replies();
}

// A member that refuses one copy of a request cannot know whether another copy takes effect. A client would take the
// refusal as final, so the network loses it and the outcome stays unknown.
bool TestCluster::is_ambiguous_refusal(const sim::MessageId& message) const {
  const auto* answer = payload_of<server::CallAnswer>(world_, message);
  if (answer == nullptr || !answer->error) return false;
  if (!duplicated_calls_.contains({message.to.no, answer->call})) return false;
  constexpr std::uint32_t kMaxRedirects = 50;  // a client gives up after some more
  const client::Call* call = sim::find_client(world_, message.to.no)->calls().find(answer->call);
  return answer->elsewhere == 0 || call->fixed_via || call->attempts > kMaxRedirects;
}

bool TestCluster::perform(const sim::Action& action) {
  if (const auto* copy = get_if<sim::Duplicate>(&action)) {
    const auto* request = payload_of<server::CallRequest>(world_, copy->message);
    if (request != nullptr) duplicated_calls_.emplace(copy->message.from.no, request->call);
  }
  const auto* deliver = get_if<sim::Deliver>(&action);
  if (deliver != nullptr && is_ambiguous_refusal(deliver->message)) {
    return take(sim::Drop{.message = deliver->message});
  }
  if (!take(action)) return false;
  process_program_replies();
  return !found_;
}

bool TestCluster::take(const sim::Action& action) {
  const bool checks_history = can_break_linearizability(world_, action);
  if (found_ || !world_.perform(action)) return false;
  actions_.push_back(action);
  answers_ += holds_alternative<sim::Reply>(action) ? 1U : 0U;
  found_ = monitor_.look(world_, action);
  if (found_ || !checks_history) return !found_;
  const Violations violations = invariants::order_of_answers(world_);
  if (violations.empty()) return true;
  find({.what = SafetyEventKind::NoOrder,
        .why = text("Expected a linearizable history, but found a violation on key {}.",
                    violations.front().sentence),
        .step = actions_.size()});
  return false;
}

void TestCluster::process_program_replies() {
  while (!found_) {
    const std::uint32_t no = world_.awaited_program();
    if (no == 0) return;
    const auto reply = programs_.ask(world_, no);
    if (!reply) {
      return find({.what = SafetyEventKind::Stopped,
                   .why = reply.error().detail + ".",
                   .step = actions_.size()});
    }
    take(*reply);
  }
}

bool TestCluster::ask(std::string_view line) {
  const auto action = script::parse_any_action(line, world_);
  check(action.has_value(), "the grader's requests are well-formed");
  return perform(*action);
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

}  // namespace orrery::course::raft_grader
