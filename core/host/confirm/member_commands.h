// Decides which binary and flags each start of a member uses, so that a script can upgrade, downgrade and reconfigure
// real members.
//
// The binary under test stands for one minor version: its own if the script uses that, and otherwise the one that the
// cluster begins with. Any other minor version, and any start with --exact, runs the release that the script names.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "compat/version.h"
#include "host/confirm/etcd_binary.h"

namespace orrery::cli {

// How the script starts a member.
struct MemberStart {
  server::Release release;  // always with a patch number
  bool is_exact = false;
  std::vector<std::string> flags = {};
  bool needs_etcdutl = false;

  friend bool operator==(const MemberStart&, const MemberStart&) = default;
};

struct MemberCommand {
  std::vector<std::string> argv;  // the binary and its flags
  std::string etcdutl = {};       // of the same release, if it is needed
};

// The programs that member_commands() would build, such as "etcd v3.6.4". If `tested` has no path, it is a release.
std::vector<std::string> builds_for(const std::vector<MemberStart>& starts,
                                    const EtcdBinary& tested,
                                    const std::vector<EtcdBinary>& others);
// Returns a command for each start, building the releases that are neither among `others` nor cached. The first
// start is the cluster's.
Result<std::vector<MemberCommand>> member_commands(const std::vector<MemberStart>& starts,
                                                   const EtcdBinary& tested,
                                                   const std::vector<EtcdBinary>& others,
                                                   const std::string& scratch);

}  // namespace orrery::cli
