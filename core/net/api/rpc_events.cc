#include "net/api/rpc_events.h"

#include <atomic>

namespace orrery::net {

Ticket new_ticket() {
  static std::atomic<Ticket> next{1};
  return next.fetch_add(1);
}

}  // namespace orrery::net
