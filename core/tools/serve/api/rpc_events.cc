#include "serve/api/rpc_events.h"

#include <atomic>

namespace orrery::net {

CallId new_call_id() {
  static std::atomic<CallId> next{1};
  return next.fetch_add(1);
}

}  // namespace orrery::net
