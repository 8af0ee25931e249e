// Starts and ends the calls that a member makes itself. They go through the same phases as a client's, but are not
// answered.
#include <utility>

#include "server/calls/handler_parts.h"

namespace orrery::server {

std::uint64_t begin_own_call(Context& context, rpc::Request request) {
  const std::uint64_t no = context.memory.next_handler++;
  HandlerLane handler;
  handler.client = member_address(0);
  handler.request = std::move(request);
  context.memory.handlers.put(no, std::move(handler));
  context.touch_handler(no);
  return no;
}

void raise_no_space(Context& context, std::uint64_t wakes) {
  const std::uint64_t own = begin_own_call(
      context, rpc::MaintenanceRequest(rpc::AlarmRequest{
                   rpc::AlarmAction::Activate, context.member.id(), rpc::AlarmType::NoSpace}));
  context.memory.handlers.edit(own)->wakes = wakes;
}

// Tells the lane that began the call that it is over.
void end_own_call(Context& context, const HandlerLane& handler) {
  if (lease_request<rpc::LeaseRevokeRequest>(handler.request) != nullptr) {
    --context.memory.lease_lane.workers;
  }
  if (const auto* cluster = get_if<rpc::ClusterRequest>(&handler.request)) {
    const bool publishes = holds_alternative<rpc::ClusterMemberAttrSetRequest>(*cluster);
    (publishes ? context.memory.node.publishing : context.memory.versions.proposing) = false;
  }
  const bool has_failed = handler.error && handler.error->code != Errc::Compacted;
  if (has_failed && holds_alternative<rpc::CompactionRequest>(handler.request))
    retry_compaction(context);
  if (handler.wakes != 0) wake_handler(context, handler.wakes, fail(Errc::NoSpace).value(), {});
}

}  // namespace orrery::server
