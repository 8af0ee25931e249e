// LogChecks: can the log be written as the flags have it? Who refuses that says so at the terminal, for the log is not
// there yet.
//   used by: etcd.cc    uses: etcd_options.h, etcd_log.h
//   errors:  Unmapped: etcd says so itself, in these words, and ends with 1.
//   from: etcd server/embed/config_logging.go (setupLogging, setupLogRotation)
#pragma once

#include "base/result.h"
#include "compat/version.h"
#include "net/etcd/options/etcd_options.h"

namespace orrery::etcd {

// A file that is to have the log is there afterwards.
Result<void> check_log(const EtcdOptions& options, server::Version version);

}  // namespace orrery::etcd
