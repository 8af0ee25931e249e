// Parses etcd 3.6's --feature-gates, whose switches replace individual flags of older releases.
//   from: etcd server/features/etcd_features.go, pkg/featuregate/feature_gate.go
#pragma once

#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"
#include "compat/version.h"
#include "serve/etcd/options/etcd_options.h"

namespace orrery::etcd {

// "CompactHashCheck=true,AllAlpha=false". Errors: InvalidArgument, in etcd's words.
Result<void> set_feature_gates(std::string_view list, server::Version version,
                               EtcdOptions& options);

// Returns the feature gate that replaces an experimental flag, or an empty string.
std::string_view gate_of_flag(std::string_view flag);
// Returns the gates that differ from their default but have no effect in Orrery, each with its effect in etcd.
std::vector<std::pair<std::string_view, std::string_view>> idle_gates(const EtcdOptions& options);

}  // namespace orrery::etcd
