#include "server/legacy/old_checks.h"

#include "server/calls/request_checks.h"

namespace orrery::server {

Result<void> old_invalid_call(Context& context, HandlerLane& handler, const Error& why_invalid) {
  if (const auto identified = identify(context, handler); !identified) return identified;
  return fail(why_invalid);
}

}  // namespace orrery::server
