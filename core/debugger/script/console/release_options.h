// Resolves --as, --preset and --bug into each member's etcd release and bug switches. --as selects a release without
// its bugs, --preset selects it as shipped, and --bug adds a bug to either. If no release is named, the newest one
// that can have the bugs is used. A patch number means that release, unless --exact=false reduces it to its minor
// version.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "compat/bug_switches.h"
#include "script/console/syntax/command.h"
#include "sim/config.h"

namespace orrery::script {

struct ReleaseOptions {
  server::Release release;
  std::vector<server::BugSet> bugs;  // n1 first; empty = no member has bugs
  std::string notice;                // names the substitute release; empty = no substitution
};

ExactFlag exact_flag_in(const Arguments& arguments);
// Whether a patch number counts.
bool is_exact(ExactFlag flag, std::uint32_t model);

// Each argument may be empty. Errors: an unknown name, mutually exclusive bugs, or a release that never had the bug.
// With an older server model, a preset has the bugs that it had then, so that old lab records replay.
Result<ReleaseOptions> binaries_of(const std::string& release, const std::string& preset,
                                   const std::string& bugs, std::uint32_t members,
                                   bool exact = true, std::uint32_t model = server::kServerModel);

// Says that the release had known bugs that are off in this world. Empty if it has none.
std::string bugs_off_notice(const sim::WorldConfig& config);

// For example ", n1: auth_ops_skip_ci_save, n2 and n3: none". Empty if no member has bugs.
std::string bugs_text(const std::vector<server::BugSet>& bugs);

// Returns the `cluster` command that creates this world, with its release, bugs, omitted rules and flags.
std::string cluster_line(const sim::WorldConfig& config);

// `cluster --latency=none` gives the latencies of a live server. It is kept with etcd's own flags.
inline constexpr std::string_view kLatencyFlag = "latency";
void remove_latencies(server::Settings& settings);
server::ServerFlags without_latency_flag(server::ServerFlags flags);

}  // namespace orrery::script
