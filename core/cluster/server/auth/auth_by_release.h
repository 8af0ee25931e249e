// Collects where other releases of etcd authorize differently from today's, which auth/apply_auth.cc and
// calls/request_checks.cc describe. Most of the differences are holes that were found and closed, and
// compat/release_changes.cc says when. For today's etcd, no function here changes anything. Internal to the server.
#pragma once

#include <cstdint>
#include <optional>

#include "server/context.h"

namespace orrery::server {

// Who may make a call while auth is on.
enum class Clearance : std::uint8_t { Anyone, AnyUser, Root };

// ---- When an entry is applied

// Returns the verdict on an operation of a transaction, if this release checks less than it would outside one.
std::optional<Result<void>> older_release_verdict(const Context& context,
                                                  const auth::AuthInfo& user,
                                                  const rpc::RequestOp& op);
// Reports whether this release lets anyone make this request of the Auth service.
bool is_public_in_release(const Context& context, const rpc::AuthRequest& request);

// ---- When a call arrives

// Returns who may make the call in this release, if that may differ from today.
std::optional<Clearance> older_release_clearance(const Context& context,
                                                 const rpc::Request& request);
// Reports whether this release does not even look at the call's token, so that an invalid one is no error.
bool older_release_ignores_token(const Context& context, const rpc::Request& request);
// Reports whether this release rejects a token from before `auth disable`.
bool checks_token_without_auth(const Context& context, const HandlerLane& handler);
// Reports whether this release turns a refusal of the call into its gRPC error.
bool translates_refusal(const Context& context, const rpc::MaintenanceRequest& request);

}  // namespace orrery::server
