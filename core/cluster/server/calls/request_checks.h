// Checks a call on the member that receives it. request_checks.cc says who may make which call.
#pragma once

#include "server/context.h"

namespace orrery::server {

// Validates, authenticates and authorizes the call, and fills in `handler.user`.
Result<void> check_call(Context& context, HandlerLane& handler);
// Returns the error that the client sees. Old releases do not translate a maintenance call's refusal to a gRPC error.
Error error_for_client(const Context& context, const rpc::Request& request, Error error);

// -- The steps of check_call, in their order

Result<void> check_learner(const Context& context, const HandlerLane& handler);
Result<void> validate_call(const Context& context, const rpc::Request& request);
Result<void> identify(Context& context, HandlerLane& handler);
Result<void> may_call(const Context& context, const auth::AuthInfo& user,
                      const rpc::Request& request);

}  // namespace orrery::server
