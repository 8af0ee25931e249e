// ReleaseOptions: what --as, --preset and --quirk say together: which release each member is, and with which defects.
//   used by: commands/session.cc (cluster), commands/faults.cc (restart), cli (hunt)    uses: server/quirks.h
//   ideas:   --as names a release as it should have been; --preset one as it was; --quirk adds a defect to either.
//            Where nothing names a release, the newest one that can have the defects is taken. Of a patch release only
//            the line counts, unless it is to be exact: scripts of before play on as they did.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "compat/bug_switches.h"

namespace orrery::lang {

struct ReleaseOptions {
  server::Release release;
  std::vector<server::BugSet> bugs;  // n1 first; empty = nobody has any
  std::string told;  // which release stands for the one that was asked for; empty = that one
};

// Each word may be empty. Errors: an unknown name, defects that bar each other, a release that never had one.
Result<ReleaseOptions> binaries_of(const std::string& release, const std::string& preset,
                                   const std::string& bugs, std::uint32_t members,
                                   bool exact = false);

// ", n1: auth_ops_skip_ci_save, n2 and n3: none"; empty = nobody has any.
std::string bugs_text(const std::vector<server::BugSet>& bugs);

}  // namespace orrery::lang
