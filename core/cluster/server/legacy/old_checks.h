// What earlier releases of Orrery did where no etcd does so, for the runs that they saved. It is the part of
// compat/legacy/old_behavior.h that needs the server.
#pragma once

#include "server/context.h"

namespace orrery::server {

// Before ValidationPrecedesAuthentication, a bad token was reported ahead of an invalid request.
Result<void> old_invalid_call(Context& context, HandlerLane& handler, const Error& why_invalid);

}  // namespace orrery::server
