#include "trace/decision.h"

#include <algorithm>
#include <ranges>

#include "datadir/entry_payload.h"
#include "narration/sentence_conditions.h"
#include "proto/codec.h"
#include "server/membership/membership.h"
#include "trace/run_past.h"

namespace orrery::trace {
namespace {

// The log holds a membership change in Raft's form, not as the request that the client sent.
rpc::Request request_of_change(const raftpb::ConfChange& change) {
  using Type = raftpb::ConfChangeType;
  const auto context = server::parse_change_context(change.context.view());
  if (!context) return rpc::ClusterRequest(rpc::MemberRemoveRequest{change.node_id});
  if (context->is_promote) return rpc::ClusterRequest(rpc::MemberPromoteRequest{change.node_id});
  const std::vector<std::string>& urls = context->member.peer_urls;
  if (change.type == Type::UpdateNode) {
    return rpc::ClusterRequest(rpc::MemberUpdateRequest{change.node_id, urls});
  }
  return rpc::ClusterRequest(rpc::MemberAddRequest{urls, change.type == Type::AddLearnerNode});
}

void read_entry(Decision& out, const raftpb::Entry& entry) {
  if (entry.type != raftpb::EntryType::Normal) {
    const auto change = raftpb::decode<raftpb::ConfChange>(entry.data);
    if (change) out.request = request_of_change(*change);
  } else if (const auto logged = datadir::decode_payload(entry.data.view())) {
    out.request = logged->request;
    out.user = {.username = logged->username, .revision = logged->auth_revision};
  }
}

void read_stream(Decision& out, const server::StreamLane& stream) {
  const auto* create =
      stream.inbox.empty() ? nullptr : get_if<rpc::WatchCreateRequest>(&stream.inbox.front());
  if (create == nullptr) return;
  rpc::RangeRequest keys;
  keys.key = create->key;
  keys.range_end = create->range_end;
  out.request = keys;
  out.token = stream.token;
  auth::AuthStore auth = out.run().auth;  // a copy, because looking up a token extends it
  const Nanos offset =
      auth.rules().jwt ? out.world.member(out.member).faults().wall_offset : Nanos(0);
  const auto user = auth.info_of(stream.token, out.world.clock_of(out.member) + offset.value());
  if (user) out.user = *user;
}

void read_lane(Decision& out, const narration::StepScene& scene) {
  using server::LaneKind;
  if (scene.on_lane(LaneKind::Handler)) {
    const server::HandlerLane* handler = scene.is->handlers.find(scene.lane->no);
    if (handler == nullptr) handler = scene.was->handlers.find(scene.lane->no);
    out.request = handler->request;
    out.user = handler->user;
    out.token = handler->token;
    out.error = handler->error;
  } else if (scene.on_lane(LaneKind::Apply)) {
    if (const raftpb::Entry* entry = narration::current_entry(scene.was->apply))
      read_entry(out, *entry);
    out.error = scene.is->apply.error;
  } else if (scene.on_lane(LaneKind::StreamRecv)) {
    read_stream(out, *scene.was->streams.find(scene.lane->no));
  } else {
    out.error = scene.is->read.error;
  }
}

TokenLoss find_token_loss(sim::Timeline& timeline, const Decision& decision, Index issued) {
  const std::uint32_t no = decision.member;
  const auto has_token = [&](const server::VolatileState& memory) {
    return memory.auth.tokens().rows().contains(decision.token);
  };
  const auto has_lost_it = of_member(no, [&](const server::VolatileState& memory) {
    return std::max(memory.applied, memory.consistent_on_disk) >= issued && !has_token(memory);
  });
  for (std::size_t until = decision.step - 1;;) {
    std::size_t step = first_step_since(timeline, until, has_lost_it);
    if (step == 0) return {};
    const sim::Action action = timeline.action_before(step);
    const bool is_restart = holds_alternative<sim::Restart>(action);
    if (is_restart) {
      step = step_behind({.kind = Blocker::Kind::Down, .at = server::member_address(no)}, timeline,
                         step - 1);
    }
    if (step != 0 && of_member(no, has_token)(timeline.world_at(step - 1))) {
      if (is_restart) return {TokenLoss::Kind::Restarted, step};
      const auto* run = get_if<sim::RunLane>(&action);
      const bool is_timer = run != nullptr && run->lane.kind == server::LaneKind::Tokens;
      return {is_timer ? TokenLoss::Kind::Expired : TokenLoss::Kind::Revoked, step};
    }
    if (!is_restart || step == 0) return {};
    until = step - 1;
  }
}

// Old releases let some errors out without their gRPC code.
void restore_code(Error& error) {
  if (error.detail == kContextDeadline) error.code = Errc::Timeout;
  if (error.code != Errc::Unmapped || !error.detail.starts_with("auth: ")) return;
  const std::string_view message = std::string_view(error.detail).substr(error.detail.find(' '));
  for (const Errc code : {Errc::UserEmpty, Errc::PermissionDenied, Errc::InvalidAuthToken}) {
    if (wire_text(code).ends_with(message)) error.code = code;
  }
}

// The auth package has other words for an unknown caller than its gRPC error has.
bool lacks_caller(const Decision& decision) {
  const auth::AuthStore& auth = decision.run().auth;
  const Error& error = *decision.error;
  const bool is_of_auth = error.code == Errc::Unmapped && error.detail.starts_with("auth: ");
  return is_of_auth && auth.enabled() && !decision.user.username.empty() &&
         !auth.users().contains(decision.user.username);
}

}  // namespace

const GuardRecord* Decision::failed_guard(std::string_view fact) const {
  for (const GuardRecord& guard : guards | std::views::reverse) {
    const auto matches = [&](const auto& one) { return one.first == fact; };
    if (!guard.held && (fact.empty() || std::ranges::any_of(guard.facts, matches))) return &guard;
  }
  return nullptr;
}

std::int64_t Decision::failed_fact(std::string_view fact) const {
  const GuardRecord* guard = failed_guard(fact);
  if (guard == nullptr) return 0;
  return std::ranges::find_if(guard->facts, [&](const auto& one) { return one.first == fact; })
      ->second;
}

LeaseId Decision::failed_lease() const {
  if (failed_guard("lease") != nullptr) return LeaseId(failed_fact("lease"));
  return LeaseId(failed_guard("request.id") != nullptr ? failed_fact("request.id")
                                                       : failed_fact("id"));
}

std::optional<Decision> decision_at(sim::Timeline& timeline, std::size_t step) {
  Decision out;
  out.world = timeline.world_at(step - 1);
  out.step = step;
  const sim::Action action = timeline.action_before(step);
  sim::World after = out.world;
  if (!after.perform_guarded(action, &out.guards, nullptr)) return std::nullopt;
  const narration::StepScene scene(out.world, action, after);
  if (!scene.runs()) return std::nullopt;
  out.member = scene.member;
  out.leases = LeaseNames(out.world);
  read_lane(out, scene);
  if (out.error) restore_code(*out.error);
  if (out.error && lacks_caller(out)) out.error->code = Errc::UserNotFound;
  const auto issued = auth::token_index(out.token);
  if (issued && !out.run().auth.tokens().rows().contains(out.token))
    out.token_loss = find_token_loss(timeline, out, Index(*issued));
  return out;
}

std::uint64_t request_id_of(const raftpb::Entry& entry) {
  if (entry.data.empty()) return 0;
  if (entry.type == raftpb::EntryType::Normal) {
    const auto request = datadir::decode_payload(entry.data.view());
    return request ? request->id : 0;
  }
  const auto change = raftpb::decode<raftpb::ConfChange>(entry.data);
  return change && entry.type == raftpb::EntryType::ConfChange ? change->id : 0;
}

std::int64_t auth_revision_of(const server::VolatileState& memory) {
  return memory.auth.enabled() ? static_cast<std::int64_t>(memory.auth.revision()) : 0;
}

}  // namespace orrery::trace
