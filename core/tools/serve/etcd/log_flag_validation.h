// Validates the logging flags. Errors go to the terminal, because the log does not exist yet.
//   errors: Unmapped, with etcd's own message; the process exits with status 1.
//   from: etcd server/embed/config_logging.go (setupLogging, setupLogRotation)
#pragma once

#include "base/result.h"
#include "compat/version.h"
#include "serve/etcd/options/etcd_options.h"

namespace orrery::etcd {

// Rejects what etcd rejects, and creates the log files that do not exist yet.
Result<void> check_log(const EtcdOptions& options, server::Version version);

}  // namespace orrery::etcd
