// Implements v2 discovery (--discovery), by which the members of a new cluster find each other. The operator creates
// a key directory with the cluster size, and each member registers there and waits for the others.
//   differs: if discovery finds the cluster full, Orrery exits; etcd 3.4 and 3.5 can become a v2 proxy.
//   from: etcd server/etcdserver/api/v2discovery/discovery.go (JoinCluster)
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "base/result.h"

namespace orrery::etcd {

struct JoiningMember {
  std::string url;          // the discovery folder's URL
  std::string proxy;        // the HTTP proxy; empty = none
  std::string id;           // the member's key there
  std::string member_urls;  // this member's name and URLs
};

// A log message, with the arguments of EtcdLog::say.
struct DiscoveryLogLine {
  bool is_warning = false;
  std::string message;
  std::string fields;
  std::string plain;
};

// Returns every member's registration, in order of arrival. Errors: Unmapped, with etcd's message.
Result<std::vector<std::string>> meet_others(
    const JoiningMember& self, const std::function<void(const DiscoveryLogLine& line)>& on_log);

// Returns etcd's error for a member that cannot join the discovery cluster.
std::unexpected<Error> no_place(std::string_view why);

}  // namespace orrery::etcd
