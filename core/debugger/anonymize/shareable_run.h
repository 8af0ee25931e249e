// Prepares a run for a page that others will read. The page holds no typed password, and a real cluster's keys, values
// and names only if the user asks for them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "anonymize/leak_check.h"
#include "anonymize/pseudonyms.h"
#include "base/result.h"
#include "sim/timeline.h"

namespace orrery::anonymize {

enum class SharedData : std::uint8_t {
  Simulated,  // a run that has any real data gets pseudonyms throughout
  None,
  All,
};

struct ShareableRun {
  sim::Timeline timeline;
  std::optional<Pseudonyms> pseudonyms = {};  // if they were used

  std::string title_from(const std::string& name) const;
  // Fails if the finished page still has something that a pseudonym stands for.
  Result<void> check(const SharedPage& page) const;
};

// Errors are clauses that say what cannot be replaced.
Result<ShareableRun> shareable(const sim::Timeline& timeline, SharedData shared);

}  // namespace orrery::anonymize
