// EtcdChecks: flags that can be read, and ask for what cannot be: etcd says so before it begins anything.
//   used by: etcd.cc    uses: etcd_options.h, etcd_urls.h
//   errors:  Unmapped: etcd says so itself, in these words, and ends with 1.
//   from: etcd server/embed/config.go (Validate), config_logging.go (setupLogging)
#pragma once

#include "base/result.h"
#include "compat/version.h"
#include "net/etcd/options/etcd_options.h"

namespace orrery::etcd {

// `must_advertise`: somebody has said where clients are let in, and not which URLs are told to them.
Result<void> verify_flags(const EtcdOptions& options, server::Version version, bool must_advertise);

}  // namespace orrery::etcd
