#include "server/legacy/old_checks.h"

#include "server/calls/request_checks.h"

namespace orrery::server {

Result<void> old_check_call(Context& context, HandlerLane& handler) {
  if (const auto served = check_learner(context, handler); !served) return served;
  if (const auto identified = identify(context, handler); !identified) return identified;
  if (const auto valid = validate_call(context, handler.request); !valid) return valid;
  return may_call(context, handler.user, handler.request);
}

}  // namespace orrery::server
