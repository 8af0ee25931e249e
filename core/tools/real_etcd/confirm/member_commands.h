// Decides which binary and flags each start of a member uses, so that a script can upgrade, downgrade and reconfigure
// real members.
//
// The binary under test stands for one minor version: its own if the script uses that, and otherwise the one that the
// cluster begins with. Any other minor version, and any start that names a patch release, runs the release that the
// script names.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "compat/version.h"
#include "real_etcd/confirm/etcd_binary.h"

namespace orrery::real_etcd {

// How the script starts a member.
struct MemberStart {
  server::Release release;  // always with a patch number
  bool is_exact = false;
  std::vector<std::string> flags = {};
  bool needs_etcdutl = false;
  // A release before 3.4, such as "3.2.21". The simulator imitates it with `release` and a bug switch.
  std::string imitated = {};

  friend bool operator==(const MemberStart&, const MemberStart&) = default;
};

struct MemberCommand {
  std::vector<std::string> argv;  // the binary and its flags
  std::string restore_tool = {};  // etcdutl or etcdctl of the same release, if it is needed
  std::string version = {};
};

// A binary without a path is a release that has yet to be found.
struct BinaryChoice {
  EtcdBinary tested;
  int stands_for = 0;  // the minor version whose starts run `tested`
  std::vector<EtcdBinary> others = {};
};

// "3.5.16"
std::string version_of(const MemberStart& start);
// The minor version for which this binary stands. The first start is the cluster's.
int tested_minor(const std::vector<MemberStart>& starts, const EtcdBinary& tested);

// The programs that member_commands() would build or download, such as "etcd v3.6.4".
std::vector<std::string> uncached_programs(const std::vector<MemberStart>& starts,
                                           const BinaryChoice& binaries);
// Returns a command for each start, and gets the releases that are not cached.
Result<std::vector<MemberCommand>> member_commands(const std::vector<MemberStart>& starts,
                                                   const BinaryChoice& binaries,
                                                   const std::string& scratch);

}  // namespace orrery::real_etcd
