// ReportCheck is the result of one check of a robustness test report. A check that could not look at everything is
// incomplete, never passed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace orrery::robustness {

// From best to worst.
enum class CheckOutcome : std::uint8_t { NothingToCheck, Passed, Incomplete, Violated };

struct ReportViolation {
  std::int64_t time = 0;  // when the client received the response
  std::int64_t client = 0;
  std::optional<std::size_t> operation = {};  // an index into the history; nothing for a watch
  std::string subject = {};                   // the operation or the watch
  std::string reason = {};
};

struct ReportCheck {
  std::string name = {};
  std::string failure = {};  // what a violation means, as a clause; empty for a watch guarantee
  CheckOutcome outcome = CheckOutcome::NothingToCheck;
  std::string detail = {};                       // what was checked, or why it could not be
  std::vector<ReportViolation> violations = {};  // by time; at most one for an operation or a watch
};

}  // namespace orrery::robustness
