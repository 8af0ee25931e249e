// Parses --as and --preset for `serve`, `etcd` and the fuzzer, which select the etcd release that the members imitate.
#pragma once

#include <string>

#include "base/result.h"
#include "compat/release.h"
#include "sim/world.h"

namespace orrery::etcd {

// Resolves --as: "v3.4.23" is that release, "3.4" its newest patch, and "" the newest 3.6. Errors: InvalidArgument.
Result<server::NamedRelease> requested_release(const std::string& as);
// Returns the minor version of that release.
Result<server::Version> version_of(const std::string& as);
// Sets the release of all members, as `cluster --as` does, or with `has_bugs` as `cluster --preset` does.
// Errors: InvalidArgument, also for the bugs of a minor version.
Result<void> set_release(const std::string& as, bool has_bugs, sim::WorldConfig& config);
// Whether the release accepts "Bearer TOKEN" for a token. A minor version does if its modeled patch release does.
bool accepts_bearer(const std::string& as);
// Warns on standard error if an unknown release is replaced by the nearest known one.
void say_instead(const std::string& as);

}  // namespace orrery::etcd
