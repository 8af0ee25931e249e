// Compares what a client got in two runs. Scenario, Why?, What if?, the remedies and the search all ask here, so they
// cannot disagree about whether a change to a run has changed a result.
//
// Leaving out one fault shifts every later revision, ID and time, so these alone are no difference.
#pragma once

#include <cstdint>

#include "trace/result/client_result.h"

namespace orrery::result {

// Later and Sooner mean that the call or watch succeeds with the same content in both runs.
enum class ResultChange : std::uint8_t { Same, Later, Sooner, Different };

// How `now` differs from `before`.
ResultChange compare(const ClientResult& before, const ClientResult& now);
// Whether its client would rather have had `before`.
bool is_worse(const ClientResult& before, const ClientResult& now);

}  // namespace orrery::result
