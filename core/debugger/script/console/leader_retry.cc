#include "script/console/leader_retry.h"

#include <algorithm>

#include "script/console/show/world_terms.h"
#include "sim/invariants/quiescence_check.h"
#include "sim/world_lookups.h"

namespace orrery::script {

namespace {

constexpr int kGrpcUnavailable = 14;

bool is_running(const sim::World& world, std::uint32_t no) {
  return world.member(no).up() && !world.member(no).faults().paused;
}

// No election helps a member that is down, paused or in a minority.
bool is_with_majority(const sim::World& world, std::uint32_t no) {
  const auto reaches = [&](std::uint32_t other) {
    const server::Address one = server::member_address(no);
    const server::Address peer = server::member_address(other);
    return is_running(world, other) && !world.network().is_cut(one, peer) &&
           !world.network().is_cut(peer, one);
  };
  return is_running(world, no) &&
         sim::is_majority(world, world.member(no).running().membership, reaches);
}

// Each endpoint is asked once, and reports an error if it had no leader or lost it.
bool lacked_leader(const sim::World& world, const client::CallPart& part) {
  if (!is_with_majority(world, part.via)) return false;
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
  const auto waits_for_election = [&](const client::CallPart& part) {
    return lacked_leader(on.world(), part);
  };
  const bool is_too_early = call != nullptr && call->answer &&
                            std::ranges::any_of(call->parts, waits_for_election) &&
                            invariants::may_elect(on.world());
  if (!is_too_early) return std::nullopt;
  return LeaderRetry{.lines = {"settle", to_text(done)},
                     .instead_of = on.last_request().output(on.world(), {})};
}

}  // namespace orrery::script
