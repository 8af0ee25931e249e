// Gets an etcd release from conda-forge, through the user's conda client. Releases before 3.5 are not Go modules, so
// they cannot be built like the later ones. These builds have no failpoints.
#pragma once

#include <string>

#include "base/result.h"

namespace orrery::real_etcd {

// Creates `folder` with the programs etcd and etcdctl of `release` ("v3.4.7"), or else leaves nothing behind.
// Errors: Unavailable, if there is no client or no such build, with the binary that the user can give instead.
Result<void> install_from_conda(const std::string& release, const std::string& folder);

}  // namespace orrery::real_etcd
