// Parses and formats etcd release numbers and their accepted spellings.
//   from: etcd's tags
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"
#include "compat/version.h"

namespace orrery::server {

// Formats a release as "3.4.23". A minor version gives the patch release that the simulator uses for it.
std::string release_of(const Release& release);
// Formats a release as find_release reads it: "v3.4.23", "v3.4".
std::string word_of(const Release& release);
// Formats a minor version as a cluster version: "3.4.0".
std::string cluster_version_of(Version version);

// The newest patch that is known here.
int newest_patch(Version line);
// The patch whose rules a world follows when it names only the minor version: 3.5.33, 3.6.14, 3.7.1, and 3.4.23, the
// release that Orrery is tested against.
int modeled_patch(Version line);
// The patch that `orrery serve` and `orrery etcd` are when only the minor version is named.
int served_patch(Version line);

struct NamedRelease {
  Release release;
  // A notice that the requested release is unknown and `release` is the nearest one; empty if it is known.
  std::string notice;
};

// "v3.5.26", "3.5.26", "v3.5", "3.5". Errors: no release of 3.4 to 3.7.
Result<NamedRelease> find_release(std::string_view word);
// The same, but returns only the minor version.
Result<Version> parse_release(std::string_view word);

}  // namespace orrery::server
