// Applies the entries that are not about keys: those of the Lease, Auth, Cluster and Maintenance services. By now the
// entry has been authorized, and one that writes holds the batch tx lock. Each is a single change, so this file only
// takes the request to the right module, and wraps the result in a response. apply_service, at the end, chooses the
// service. A revocation deletes keys, and so has phases of its own (apply_leases.cc).
//   from: etcd server/etcdserver/apply/apply.go (applierV3backend), server/auth/store.go
#include "auth/bcrypt.h"
#include "base/overloaded.h"
#include "base/text.h"
#include "compat/legacy/old_behavior.h"
#include "server/membership/zombie_members.h"
#include "server/writes/apply_parts.h"

namespace orrery::server {
namespace {

using Outcome = Result<rpc::Response>;

Outcome has_no_handler() {
  return fail(Errc::Internal, "internal error: the apply loop has no handler for this request");
}

// ---- Leases

// A checkpoint is stored, and so survives a restart, once all members run 3.6.
bool persists_checkpoints(const Context& context) {
  if (!context.has_correction(Correction::CheckpointsPersistByClusterVersion)) return false;
  return !is_older(context.memory.membership.version(), "3.6.0");
}

// A lease may have been revoked since its checkpoint was proposed. That is no error, and the others still count.
Outcome apply_checkpoints(Context& context, const rpc::LeaseCheckpointRequest& request) {
  VolatileState& memory = context.memory;
  const bool persists = persists_checkpoints(context);
  if (!context.has_correction(Correction::CheckpointSkipsMissingLeases))
    return old_checkpoint(memory.lessor, memory.backend, request, context.now(), persists);
  for (const rpc::LeaseCheckpoint& one : request.checkpoints) {
    memory.lessor.set_checkpoint(memory.backend, one.id, one.remaining_ttl, context.now(),
                                 persists);
  }
  return rpc::LeaseResponse(rpc::LeaseCheckpointResponse{});
}

Outcome apply_lease_request(Context& context, const rpc::LeaseRequest& request) {
  return visit(
      Overloaded{
          [&](const rpc::LeaseGrantRequest& r) { return grant_lease(context, r); },
          [&](const rpc::LeaseCheckpointRequest& r) { return apply_checkpoints(context, r); },
          [](const auto&) { return has_no_handler(); },
      },
      request);
}

// ---- Logins, users and roles

// Turns the auth store's result into an outcome. A change has an empty response, of which only the type matters.
template <class Response>
Outcome changed(const Result<void>& result) {
  if (!result) return fail(result.error());
  return rpc::AuthResponse(Response{});
}

template <class Response>
Outcome looked_up(const Result<Response>& result) {
  if (!result) return fail(result.error());
  return rpc::AuthResponse(*result);
}

// A member that is shown a simple token first waits until it has applied the entry that the token names.
Index index_in_token(const Context& context) {
  // In some releases that is one entry too early, so a member that lags by one rejects the token (etcd #18437).
  if (context.release_does(Change::TokenNamesEarlierEntry)) return context.memory.applying - 1;
  return context.memory.applying;
}

Outcome apply_login(Context& context, const rpc::InternalAuthenticateRequest& request) {
  auto token = context.memory.auth.assign_token(
      request.name, request.simple_token, index_in_token(context).value(), context.token_clock());
  if (!token) return fail(token.error());
  return rpc::AuthResponse(rpc::AuthenticateResponse{{}, std::move(*token)});
}

// Returns the hash that the entry carries. An entry of 3.4 has the password instead, and each member hashes it with a
// salt of its own.
Result<std::string> hash_of(Context& context, const std::string& hashed,
                            const std::string& password) {
  if (!hashed.empty()) return from_base64(hashed).value_or("");
  const std::uint64_t salt = context.effects.draw(Purpose::PasswordSalt, context.member.no(),
                                                  context.memory.applying.value() << 1U);
  return auth::hash_password(password.substr(0, auth::kLongestPassword),
                             context.settings().users.bcrypt_cost, salt);
}

Outcome apply_new_user(Context& context, const rpc::AuthUserAddRequest& request) {
  VolatileState& memory = context.memory;
  const bool has_password = !request.options || !request.options->no_password;
  const auto hash = has_password ? hash_of(context, request.hashed_password, request.password)
                                 : Result<std::string>("");
  if (!hash) return fail(hash.error());
  return changed<rpc::AuthUserAddResponse>(memory.auth.add_user(memory.backend, request, *hash));
}

Outcome apply_new_password(Context& context, const rpc::AuthUserChangePasswordRequest& request) {
  VolatileState& memory = context.memory;
  const auto hash = hash_of(context, request.hashed_password, request.password);
  if (!hash) return fail(hash.error());
  return changed<rpc::AuthUserChangePasswordResponse>(
      memory.auth.change_password(memory.backend, request.name, *hash));
}

// As in etcd, switching auth on or off is committed to the backend at once.
Outcome apply_auth_switch(Context& context, bool is_on) {
  VolatileState& memory = context.memory;
  get<ServiceWork>(memory.apply.work).forces_commit = true;
  if (is_on) return changed<rpc::AuthEnableResponse>(memory.auth.enable(memory.backend));
  memory.auth.disable(memory.backend);
  return rpc::AuthResponse(rpc::AuthDisableResponse{});
}

Outcome apply_auth_request(Context& context, const rpc::AuthRequest& request) {
  auth::AuthStore& auth = context.memory.auth;
  backend::Backend& backend = context.memory.backend;
  return visit(
      Overloaded{
          [&](const rpc::InternalAuthenticateRequest& r) { return apply_login(context, r); },
          [&](const rpc::AuthEnableRequest&) { return apply_auth_switch(context, true); },
          [&](const rpc::AuthDisableRequest&) { return apply_auth_switch(context, false); },

          [&](const rpc::AuthUserAddRequest& r) { return apply_new_user(context, r); },
          [&](const rpc::AuthUserChangePasswordRequest& r) {
            return apply_new_password(context, r);
          },
          [&](const rpc::AuthUserDeleteRequest& r) {
            return changed<rpc::AuthUserDeleteResponse>(auth.delete_user(backend, r.name));
          },
          [&](const rpc::AuthUserGrantRoleRequest& r) {
            return changed<rpc::AuthUserGrantRoleResponse>(
                auth.grant_role(backend, r.user, r.role));
          },
          [&](const rpc::AuthUserRevokeRoleRequest& r) {
            return changed<rpc::AuthUserRevokeRoleResponse>(
                auth.revoke_role(backend, r.name, r.role));
          },

          [&](const rpc::AuthRoleAddRequest& r) {
            return changed<rpc::AuthRoleAddResponse>(auth.add_role(backend, r.name));
          },
          [&](const rpc::AuthRoleDeleteRequest& r) {
            return changed<rpc::AuthRoleDeleteResponse>(auth.delete_role(backend, r.role));
          },
          [&](const rpc::AuthRoleGrantPermissionRequest& r) {
            return changed<rpc::AuthRoleGrantPermissionResponse>(auth.grant_permission(backend, r));
          },
          [&](const rpc::AuthRoleRevokePermissionRequest& r) {
            return changed<rpc::AuthRoleRevokePermissionResponse>(
                auth.revoke_permission(backend, r));
          },

          [&](const rpc::AuthUserGetRequest& r) { return looked_up(auth.get_user(r.name)); },
          [&](const rpc::AuthRoleGetRequest& r) { return looked_up(auth.get_role(r.role)); },
          [&](const rpc::AuthUserListRequest&) {
            return Outcome(rpc::AuthResponse(auth.list_users()));
          },
          [&](const rpc::AuthRoleListRequest&) {
            return Outcome(rpc::AuthResponse(auth.list_roles()));
          },
          [&](const rpc::AuthStatusRequest&) {
            return Outcome(
                rpc::AuthResponse(rpc::AuthStatusResponse{{}, auth.enabled(), auth.revision()}));
          },
          [](const rpc::AuthenticateRequest&) {
            return Outcome(fail(Errc::Internal,
                                "internal error: an Authenticate request reached the apply loop, "
                                "but passwords are checked before a proposal"));
          },
      },
      request);
}

// ---- Alarms

void raise_alarm(const Context& context, const rpc::AlarmRequest& request) {
  Alarms& alarms = context.memory.alarms;
  const bool is_first = !alarms.any(request.alarm);
  alarms.raise(context.memory.backend, request.member_id, request.alarm);
  /// Bug #22386: if the alarm `is_first` of its type, its checks replace those of permissions instead of joining them.
  if (context.has_bug(Bug::AlarmDropsAuthChecks) && is_first) alarms.bug_drop_auth_checks();
}

// The response lists the alarms that were asked for, raised or lowered.
Outcome apply_alarm(Context& context, const rpc::AlarmRequest& request) {
  VolatileState& memory = context.memory;
  rpc::AlarmResponse response;
  if (context.release_does(Change::AlarmHasHeader)) response.header = rpc::ResponseHeader{};
  switch (request.action) {
    case rpc::AlarmAction::Get: response.alarms = memory.alarms.list(request.alarm); break;
    case rpc::AlarmAction::Activate:
      if (request.alarm == rpc::AlarmType::None) break;
      raise_alarm(context, request);
      response.alarms = {{request.member_id, request.alarm}};
      break;
    case rpc::AlarmAction::Deactivate:
      if (!memory.alarms.lower(memory.backend, request.member_id, request.alarm)) break;
      response.alarms = {{request.member_id, request.alarm}};
      break;
  }
  return rpc::MaintenanceResponse(response);
}

// ---- What members tell each other. Changes to the membership itself are in apply_conf_change.cc.

// A member whose --max-learners is lower than the others' rejects a learner that they add, and so does not know it.
// from: etcd server/etcdserver/api/membership/cluster.go (UpdateAttributes)
void check_member_is_known(const Context& context, NodeId id) {
  if (!context.release_does(Change::UnknownMemberPanics)) return;
  const Membership& members = context.memory.membership;
  if (members.find(id) != nullptr || members.removed().contains(id)) return;
  if (!context.settings().members.others_outside) context.panic("failed to update; member unknown");
}

// A member that has started publishes its name and its client URLs.
void apply_attributes(Context& context, const rpc::ClusterMemberAttrSetRequest& request) {
  check_member_is_known(context, request.member_id);
  context.memory.membership.set_attributes(request.member_id, request.attributes);
  write_member_record(context, request.member_id);
  if (request.member_id == context.member.id()) {
    context.memory.node.republishes = false;
    if (context.release_does(Change::RemovesZombieMembers)) remove_zombie_members(context);
  }
}

Outcome apply_cluster_request(Context& context, const rpc::ClusterRequest& request) {
  VolatileState& memory = context.memory;
  if (const auto* attributes = get_if<rpc::ClusterMemberAttrSetRequest>(&request)) {
    apply_attributes(context, *attributes);
  } else if (const auto* agreed = get_if<rpc::ClusterVersionSetRequest>(&request)) {
    memory.membership.set_version(agreed->version);
    memory.backend.put(backend::Bucket::Cluster, kClusterVersionKey, Blob(agreed->version));
  } else if (const auto* downgrade = get_if<rpc::DowngradeInfoSetRequest>(&request)) {
    memory.membership.set_downgrade(
        {.enabled = downgrade->enabled, .target_version = downgrade->version});
    memory.backend.put(backend::Bucket::Cluster, kDowngradeKey,
                       Blob(to_json(memory.membership.downgrade())));
  } else {
    return has_no_handler();
  }
  return rpc::ClusterResponse(rpc::ClusterChangeResponse{});
}

// ---- Choosing the service

Outcome apply_by_service(Context& context, const rpc::Request& request) {
  if (const auto* lease = get_if<rpc::LeaseRequest>(&request))
    return apply_lease_request(context, *lease);
  if (const auto* auth = get_if<rpc::AuthRequest>(&request))
    return apply_auth_request(context, *auth);
  if (const auto* alarm = maintenance_request<rpc::AlarmRequest>(request))
    return apply_alarm(context, *alarm);
  if (const auto* cluster = get_if<rpc::ClusterRequest>(&request))
    return apply_cluster_request(context, *cluster);
  if (holds_alternative<rpc::MaintenanceRequest>(request)) return has_no_handler();
  return fail(Errc::Internal,
              "internal error: a KV request reached the code that applies non-KV requests");
}

}  // namespace

// Leaves the outcome in the lane, from where it reaches the caller if that waits on this member.
void apply_service(Context& context, const ServiceWork& work) {
  const Outcome outcome = apply_by_service(context, work.entry.request);
  ApplyLane& lane = context.memory.apply;
  if (!outcome) {
    lane.error = outcome.error();
    return;
  }
  lane.response = *outcome;
  if (holds_alternative<rpc::ClusterResponse>(lane.response)) return;  // it reports no revision
  rpc::ResponseHeader* top = rpc::edit_header(lane.response);
  if (top != nullptr) top->revision = context.memory.store.current_revision();
}

}  // namespace orrery::server
