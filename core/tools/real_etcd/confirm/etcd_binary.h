// Finds the etcd binary that the user named. A release is built from its Go modules with failpoints enabled, or, if it
// is older than 3.5, comes from conda-forge. Both are cached in $XDG_CACHE_HOME/orrery/etcd.
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"

namespace orrery::real_etcd {

struct EtcdBinary {
  std::string path;
  std::string version;  // "3.5.16", as the binary reports it
};

// 5 for "3.5.16" or "v3.5.16".
int minor_of(std::string_view version);
// The first minor version whose releases are Go modules and include etcdutl.
inline constexpr int kFirstModuleMinor = 5;

// `name` is a path, a program in PATH, or a release such as "v3.5.16". `scratch` is a folder for temporary files.
Result<EtcdBinary> find_etcd(const std::string& name, const std::string& scratch);
// Whether find_etcd() takes the name for a release, such as "v3.5.16".
bool is_release_name(std::string_view name);
// Whether `program` ("etcd" or "etcdutl") of this release would have to be built or downloaded.
bool is_uncached(const std::string& program, const std::string& release);
// Returns the program that restores a snapshot for this binary: the etcdutl beside it or else that of its release.
// Before 3.5, it is the etcdctl beside it.
Result<std::string> find_restore_tool(const EtcdBinary& etcd);
bool needs_etcdutl_build(const EtcdBinary& etcd);
// Returns the spelling of "--NAME=VALUE" that this binary accepts, which may begin with "--experimental-" or be a
// feature gate.
Result<std::string> accepted_flag(const EtcdBinary& etcd, const std::string& flag,
                                  const std::string& scratch);

}  // namespace orrery::real_etcd
