// Finds the etcd binary that the user named, or builds a release from its Go modules with failpoints enabled.
// Builds are cached in $XDG_CACHE_HOME/orrery/etcd.
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"

namespace orrery::cli {

struct EtcdBinary {
  std::string path;
  std::string version;  // "3.5.16", as the binary reports it
};

// `name` is a path, a program in PATH, or a release such as "v3.5.16". `scratch` is a folder for temporary files.
Result<EtcdBinary> find_etcd(const std::string& name, const std::string& scratch);
// Whether find_etcd() takes the name for a release, such as "v3.5.16".
bool is_release_name(std::string_view name);
// Whether `program` ("etcd" or "etcdutl") of this release would have to be built, because it is not cached.
bool needs_build(const std::string& program, const std::string& release);
// Returns the etcdutl beside the binary, or else builds that of its release.
Result<std::string> find_etcdutl(const EtcdBinary& etcd);
bool has_etcdutl_beside(const EtcdBinary& etcd);
// Returns the spelling of "--NAME=VALUE" that this binary accepts, which may begin with "--experimental-" or be a
// feature gate.
Result<std::string> accepted_flag(const EtcdBinary& etcd, const std::string& flag,
                                  const std::string& scratch);

}  // namespace orrery::cli
