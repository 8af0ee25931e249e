// Translates requests into calls of etcd's Go client, for an exported test (go_test.h).
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "base/result.h"
#include "proto/rpc/rpc.h"

namespace orrery::real_etcd {

// Real etcd chooses other IDs than the model, so the test keeps them in maps under these names.
struct GoIdNames {
  std::map<std::uint64_t, std::string> members;  // "n2"
  std::map<std::int64_t, std::string> leases;    // "lease1"
};

// Returns an expression that yields a response and an error. `client` is an expression for a *clientv3.Client. An ID
// that `model`, the model's response, introduces is added to `names`. Errors: Unsupported.
Result<std::string> go_call(const std::string& client, const rpc::Request& request,
                            const rpc::Response* model, GoIdNames& names);
// Returns the key and the options of Watch().
std::string go_watch_arguments(const rpc::WatchCreateRequest& request);

}  // namespace orrery::real_etcd
