#include "script/console/leader_retry.h"

#include <algorithm>

#include "script/console/show/world_terms.h"
#include "sim/invariants/quiescence_check.h"

namespace orrery::script {

namespace {

constexpr int kGrpcUnavailable = 14;

// Each endpoint is asked once, and reports an error if it had no leader or lost it.
bool lacked_leader(const client::CallPart& part) {
  if (part.answer.error) return grpc_code(part.answer.error->code) == kGrpcUnavailable;
  const auto* answer = get_if<rpc::MaintenanceResponse>(&part.answer.response);
  const auto* status = get_if<rpc::StatusResponse>(answer);
  return status != nullptr && status->leader == NodeId(0);
}

}  // namespace

std::optional<LeaderRetry> once_more(const Interpreter& on, const CommandBody& done) {
  const Arguments* settle = arguments_of(done, "settle");
  if (settle != nullptr && !settle->has("election") && !settle->has("quorum") &&
      invariants::why_electing(on.world())) {
    return LeaderRetry{.lines = {"settle election"}, .instead_of = {}};
  }
  const bool asks_endpoints = arguments_of(done, "endpoint") != nullptr;
  const client::Call* call = asks_endpoints ? on.last_request().call(on.world()) : nullptr;
  const bool is_too_early = call != nullptr && call->answer &&
                            std::ranges::any_of(call->parts, lacked_leader) &&
                            invariants::may_elect(on.world());
  if (!is_too_early) return std::nullopt;
  return LeaderRetry{.lines = {"settle", to_text(done)},
                     .instead_of = on.last_request().output(on.world(), {})};
}

}  // namespace orrery::script
