// Starts and ends the calls that a member makes itself. They go through the same phases as a client's, but are not
// answered.
#include <utility>

#include "server/calls/handler_parts.h"

namespace orrery::server {

std::uint64_t begin_own_call(Context& context, rpc::Request request) {
  const std::uint64_t no = context.memory.next_handler++;
  HandlerLane handler;
  handler.client = member_address(0);
  handler.kind = kind_of_call(request);
  handler.request = std::move(request);
  context.memory.handlers.put(no, std::move(handler));
  context.touch_handler(no);
  return no;
}

void raise_no_space(Context& context, std::uint64_t request_id) {
  const std::uint64_t own = begin_own_call(
      context, rpc::MaintenanceRequest(rpc::AlarmRequest{
                   rpc::AlarmAction::Activate, context.member.id(), rpc::AlarmType::NoSpace}));
  get<MaintenanceCall>(context.memory.handlers.edit(own)->kind).over_quota_request = request_id;
}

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
  const auto* alarm = get_if<MaintenanceCall>(&handler.kind);
  if (alarm != nullptr && alarm->over_quota_request != 0)
    wake_handler(context, alarm->over_quota_request, fail(Errc::NoSpace).error(), {});
}

}  // namespace orrery::server
