// Rejects flag values and combinations that parse but are invalid, as etcd does before it starts.
//   errors: Unmapped, with etcd's own message; the process exits with status 1.
//   from: etcd server/embed/config.go (Validate), config_logging.go (setupLogging)
#pragma once

#include "base/result.h"
#include "compat/version.h"
#include "serve/etcd/options/etcd_options.h"

namespace orrery::etcd {

// `must_advertise` is true if the client listen URLs were set but the advertised URLs were not.
Result<void> verify_flags(const EtcdOptions& options, server::Version version, bool must_advertise);

}  // namespace orrery::etcd
