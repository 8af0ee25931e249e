// ScriptWriter: a shrunk story as a script that a person would have written.
//   used by: cli (hunt --shrink), tests/tools/fuzz    uses: shrink.h, console (plays drafts)
//   ideas:   a story says how many steps pass between two acts; a person says what he waits for, or nothing. So each
//            line is tried in plainer words, and is taken over as long as the script breaks the same claim. Last come
//            the names: k3 and w17 become what they are in this story.
//   invariant: what it gives was played, and breaks the claim.
#pragma once

#include <cstdint>
#include <string>

#include "tools/fuzz/shrink.h"

namespace orrery::fuzz {

struct WrittenScript {
  std::string script;
  std::uint64_t lines = 0;  // without comments, `cluster` and what looks for the claim
  std::uint64_t steps = 0;  // that it takes until the claim is broken
};

// Until nothing can be said in plainer words, so many steps were tried, or nobody waits any more.
WrittenScript write_script(const FuzzScenario& story, const std::string& cluster_line,
                           std::uint64_t budget, const ProgressCallback& progress_callback = {});

}  // namespace orrery::fuzz
