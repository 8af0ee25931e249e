// Resolves --as, --preset and --bug into each member's etcd release and bug switches. --as selects a release without
// its bugs, --preset selects it as shipped, and --bug adds a bug to either. If no release is named, the newest one
// that can have the bugs is used. The patch number is ignored unless an exact release is requested, so that older
// scripts replay unchanged.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "compat/bug_switches.h"
#include "sim/config.h"

namespace orrery::script {

struct ReleaseOptions {
  server::Release release;
  std::vector<server::BugSet> bugs;  // n1 first; empty = no member has bugs
  std::string notice;                // names the substitute release; empty = no substitution
};

// Each argument may be empty. Errors: an unknown name, mutually exclusive bugs, or a release that never had the bug.
// With an older server model, a preset has the bugs that it had then, so that old lab records replay.
Result<ReleaseOptions> binaries_of(const std::string& release, const std::string& preset,
                                   const std::string& bugs, std::uint32_t members,
                                   bool exact = false, std::uint32_t model = server::kServerModel);

// For example ", n1: auth_ops_skip_ci_save, n2 and n3: none". Empty if no member has bugs.
std::string bugs_text(const std::vector<server::BugSet>& bugs);

// Returns the `cluster` command that creates this world, with its release, bugs, omitted rules and flags.
std::string cluster_line(const sim::WorldConfig& config);

}  // namespace orrery::script
