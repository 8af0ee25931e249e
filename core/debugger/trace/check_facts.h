// The facts of a member's checks. A trace has their sentences, and Why? makes them a part of its answers.
//   in: error_causes.cc, permission_check.cc, txn_explanation.cc
#pragma once

#include <optional>

#include "narration/worded_fact.h"

namespace orrery::trace {

struct Decision;

// The comparison behind the error. requires: the decision has one
narration::WordedFact refusal_fact(const Decision& decision);
// Why the user's request passed its permission check, or did not.
narration::WordedFact permission_fact(const Decision& decision);
// The first compare that was false, or else that none was. Nothing if the member rejected the transaction.
// requires: the decision's request is a transaction
std::optional<narration::WordedFact> compare_fact(const Decision& decision);

}  // namespace orrery::trace
