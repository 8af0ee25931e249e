// Serves the long polls of etcd's v2 API. Internal to the server.
#pragma once

#include <vector>

#include "server/context.h"

namespace orrery::server {

void receive_v2_watch(Context& context, const Address& client,
                      const v2watch::V2WatchRequest& request);
void notify_v2_watches(Context& context, const std::vector<mvccpb::Event>& events);

}  // namespace orrery::server
