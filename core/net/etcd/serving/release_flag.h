// --as, for `serve`, `etcd` and hunts alike: which release of etcd the members are.
//   used by: etcd.cc, etcd_server_options.cc, start_log.cc, cli    uses: server (release.h, quirks.h), host (print.h)
#pragma once

#include <string>

#include "base/result.h"
#include "compat/release.h"
#include "sim/world.h"

namespace orrery::etcd {

// Which release --as asks for: "v3.4.23" that one, "3.4" its newest patch, nothing the newest of 3.6. Errors: WrongUse.
Result<server::NamedRelease> release_asked(const std::string& as);
// Its line.
Result<server::Version> version_of(const std::string& as);
// What all members are: "v3.4.23" has the rules of that release, and its defects but those that damage what is stored;
// "3.4" has the rules alone. Errors: WrongUse.
Result<void> set_release(const std::string& as, sim::WorldConfig& config);
// On standard error, where another release stands for one that is not known.
void say_instead(const std::string& as);

}  // namespace orrery::etcd
