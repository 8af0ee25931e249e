// Applies the log entries of the Lease, Auth, Cluster and Maintenance services. An entry that writes is one change
// under the batch tx lock.
// from: etcd server/etcdserver/apply/apply.go (applierV3backend), server/auth/store.go
#include "auth/bcrypt.h"
#include "base/overloaded.h"
#include "base/text.h"
#include "compat/legacy/old_behavior.h"
#include "server/lanes/apply/apply_parts.h"
#include "server/zombie_members.h"

namespace orrery::server {
namespace {

using Outcome = Result<rpc::Response>;

template <class Response, class Done>
Outcome done(const Done& result) {
  if (!result) return fail(result.error());
  return rpc::Response(rpc::AuthResponse(Response{}));
}

Outcome apply(Context& context, const rpc::LeaseGrantRequest& request) {
  return grant_lease(context, request);
}

Outcome apply(Context& context, const rpc::LeaseCheckpointRequest& request) {
  VolatileState& memory = context.memory;
  // A lease's remaining TTL survives restarts once all members run 3.6.
  bool persists = !is_older(memory.membership.version(), "3.6.0");
  if (!context.has_correction(Correction::CheckpointsPersistByClusterVersion)) persists = false;
  if (!context.has_correction(Correction::CheckpointSkipsMissingLeases))
    return old_checkpoint(memory.lessor, memory.backend, request, context.now(), persists);
  for (const rpc::LeaseCheckpoint& one : request.checkpoints) {
    memory.lessor.set_checkpoint(memory.backend, one.id, one.remaining_ttl, context.now(),
                                 persists);
  }
  return rpc::Response(rpc::LeaseResponse(rpc::LeaseCheckpointResponse{}));
}

// The remaining requests never reach this file. A lease's revocation has its own phases in apply_lane.cc.
template <class Other>
Outcome apply(Context& /*context*/, const Other& /*request*/) {
  return fail(Errc::Internal, "internal error: the apply loop has no handler for this request");
}

// Returns the hash that the entry carries. An entry of 3.4 has the password instead, and each member hashes it with its
// own salt.
Result<std::string> hash_of(Context& context, const std::string& hashed,
                            const std::string& password) {
  if (!hashed.empty()) return from_base64(hashed).value_or("");
  const std::uint64_t salt = context.effects.draw(Purpose::PasswordSalt, context.member.no(),
                                                  context.memory.applying.value() << 1U);
  return auth::hash_password(password.substr(0, auth::kLongestPassword),
                             context.settings().users.bcrypt_cost, salt);
}

Outcome apply_auth(Context& context, const rpc::AuthUserAddRequest& request) {
  VolatileState& memory = context.memory;
  const bool bare = request.options && request.options->no_password;
  const auto hash =
      bare ? Result<std::string>("") : hash_of(context, request.hashed_password, request.password);
  if (!hash) return fail(hash.error());
  return done<rpc::AuthUserAddResponse>(memory.auth.add_user(memory.backend, request, *hash));
}

Outcome apply_auth(Context& context, const rpc::AuthUserChangePasswordRequest& request) {
  VolatileState& memory = context.memory;
  const auto hash = hash_of(context, request.hashed_password, request.password);
  if (!hash) return fail(hash.error());
  return done<rpc::AuthUserChangePasswordResponse>(
      memory.auth.change_password(memory.backend, request.name, *hash));
}

// A member that is shown a simple token first waits until it has applied this entry.
Index index_in_token(const Context& context) {
  // etcd #18437: the consistent index has not moved to the login's entry yet.
  if (context.release_does(Change::TokenNamesEarlierEntry)) return context.memory.applying - 1;
  return context.memory.applying;
}

Outcome apply_auth(Context& context, const rpc::InternalAuthenticateRequest& request) {
  VolatileState& memory = context.memory;
  auto token = memory.auth.assign_token(request.name, request.simple_token,
                                        index_in_token(context).value(), context.token_clock());
  if (!token) return fail(token.error());
  return rpc::Response(rpc::AuthResponse(rpc::AuthenticateResponse{{}, std::move(*token)}));
}

template <class Read>
Outcome read_auth(const Read& read) {
  if (!read) return fail(read.error());
  return rpc::Response(rpc::AuthResponse(*read));
}

Outcome apply(Context& context, const rpc::AuthRequest& request) {
  auth::AuthStore& store = context.memory.auth;
  backend::Backend& rows = context.memory.backend;
  return visit(
      Overloaded{
          [&](const rpc::AuthEnableRequest&) {
            context.memory.apply.force_commit = true;
            return done<rpc::AuthEnableResponse>(store.enable(rows));
          },
          [&](const rpc::AuthDisableRequest&) {
            context.memory.apply.force_commit = true;
            store.disable(rows);
            return Outcome(rpc::AuthResponse(rpc::AuthDisableResponse{}));
          },
          [&](const rpc::AuthStatusRequest&) {
            return Outcome(
                rpc::AuthResponse(rpc::AuthStatusResponse{{}, store.enabled(), store.revision()}));
          },
          [&](const rpc::AuthUserGetRequest& r) { return read_auth(store.get_user(r.name)); },
          [&](const rpc::AuthUserListRequest&) {
            return Outcome(rpc::AuthResponse(store.list_users()));
          },
          [&](const rpc::AuthUserDeleteRequest& r) {
            return done<rpc::AuthUserDeleteResponse>(store.delete_user(rows, r.name));
          },
          [&](const rpc::AuthUserGrantRoleRequest& r) {
            return done<rpc::AuthUserGrantRoleResponse>(store.grant_role(rows, r.user, r.role));
          },
          [&](const rpc::AuthUserRevokeRoleRequest& r) {
            return done<rpc::AuthUserRevokeRoleResponse>(store.revoke_role(rows, r.name, r.role));
          },
          [&](const rpc::AuthRoleAddRequest& r) {
            return done<rpc::AuthRoleAddResponse>(store.add_role(rows, r.name));
          },
          [&](const rpc::AuthRoleGetRequest& r) { return read_auth(store.get_role(r.role)); },
          [&](const rpc::AuthRoleListRequest&) {
            return Outcome(rpc::AuthResponse(store.list_roles()));
          },
          [&](const rpc::AuthRoleDeleteRequest& r) {
            return done<rpc::AuthRoleDeleteResponse>(store.delete_role(rows, r.role));
          },
          [&](const rpc::AuthRoleGrantPermissionRequest& r) {
            return done<rpc::AuthRoleGrantPermissionResponse>(store.grant_permission(rows, r));
          },
          [&](const rpc::AuthRoleRevokePermissionRequest& r) {
            return done<rpc::AuthRoleRevokePermissionResponse>(store.revoke_permission(rows, r));
          },
          [&](const rpc::AuthenticateRequest&) {
            return Outcome(fail(Errc::Internal,
                                "internal error: an Authenticate request reached the apply loop, "
                                "but passwords are checked before a proposal"));
          },
          [&](const auto& other) { return apply_auth(context, other); },
      },
      request);
}

Outcome apply(Context& context, const rpc::AlarmRequest& request) {
  VolatileState& memory = context.memory;
  rpc::AlarmResponse out;
  if (context.release_does(Change::AlarmHasHeader)) out.header = rpc::ResponseHeader{};
  switch (request.action) {
    case rpc::AlarmAction::Get: out.alarms = memory.alarms.list(request.alarm); break;
    case rpc::AlarmAction::Activate:
      if (request.alarm == rpc::AlarmType::None) break;
      memory.alarms.raise(memory.backend, request.member_id, request.alarm);
      out.alarms = {{request.member_id, request.alarm}};
      break;
    case rpc::AlarmAction::Deactivate:
      if (!memory.alarms.lower(memory.backend, request.member_id, request.alarm)) break;
      out.alarms = {{request.member_id, request.alarm}};
      break;
  }
  return rpc::Response(rpc::MaintenanceResponse(out));
}

// A member whose --max-learners is lower than the others' rejects a learner that they add, and so does not know it.
// from: etcd server/etcdserver/api/membership/cluster.go (UpdateAttributes)
void check_member_is_known(const Context& context, NodeId id) {
  if (!context.release_does(Change::UnknownMemberPanics)) return;
  const Membership& members = context.memory.membership;
  if (members.find(id) != nullptr || members.removed().contains(id)) return;
  if (!context.settings().members.others_outside) context.panic("failed to update; member unknown");
}

Outcome apply(Context& context, const rpc::ClusterMemberAttrSetRequest& request) {
  check_member_is_known(context, request.member_id);
  context.memory.membership.set_attributes(request.member_id, request.attributes);
  write_member_record(context, request.member_id);
  if (request.member_id == context.member.id()) {
    context.memory.node.republishes = false;
    if (context.release_does(Change::RemovesZombieMembers)) remove_zombie_members(context);
  }
  return rpc::Response(rpc::ClusterResponse(rpc::ClusterChangeResponse{}));
}

Outcome apply(Context& context, const rpc::ClusterVersionSetRequest& request) {
  VolatileState& memory = context.memory;
  memory.membership.set_version(request.version);
  memory.backend.put(backend::Bucket::Cluster, kClusterVersionKey, Blob(request.version));
  return rpc::Response(rpc::ClusterResponse(rpc::ClusterChangeResponse{}));
}

Outcome apply(Context& context, const rpc::DowngradeInfoSetRequest& request) {
  VolatileState& memory = context.memory;
  memory.membership.set_downgrade({.enabled = request.enabled, .target_version = request.version});
  memory.backend.put(backend::Bucket::Cluster, kDowngradeKey,
                     Blob(to_json(memory.membership.downgrade())));
  return rpc::Response(rpc::ClusterResponse(rpc::ClusterChangeResponse{}));
}

}  // namespace

void apply_service(Context& context, const rpc::InternalRequest& request) {
  const Outcome outcome = visit(
      Overloaded{
          [&](const rpc::AuthRequest& group) { return apply(context, group); },
          [&](const rpc::LeaseRequest& group) {
            return visit([&](const auto& held) { return apply(context, held); }, group);
          },
          [&](const rpc::ClusterRequest& group) {
            return visit([&](const auto& held) { return apply(context, held); }, group);
          },
          [&](const rpc::MaintenanceRequest& group) {
            return visit([&](const auto& held) { return apply(context, held); }, group);
          },
          [](const auto&) {
            return Outcome(
                fail(Errc::Internal,
                     "internal error: a KV request reached the code that applies non-KV requests"));
          },
      },
      request.request);
  ApplyLane& lane = context.memory.apply;
  if (!outcome) {
    lane.error = outcome.error();
    return;
  }
  lane.response = *outcome;
  rpc::ResponseHeader* top = rpc::edit_header(lane.response);
  const bool is_cluster = holds_alternative<rpc::ClusterResponse>(lane.response);
  if (top != nullptr && !is_cluster) top->revision = context.memory.store.current_revision();
}

}  // namespace orrery::server
