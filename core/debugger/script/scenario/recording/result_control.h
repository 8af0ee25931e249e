// Compares what a line gets with what the program got. The two runs have other IDs, so each ID counts as the name of
// the request that it came from. Terms, tokens, addresses, sizes on disk and the header of a renewal are not compared.
#pragma once

#include <string>

#include "script/scenario/recording/recording.h"

namespace orrery::scenario {

struct ComparedIds {
  const script::ForeignIds& recorded;
  const script::ForeignIds& played;
};

// The result of the call's first attempt, which is the one that its line stands for.
AttemptResult first_attempt_of(const client::Call& call);

// Each returns a clause about the first difference, or nothing if there is none.
std::string difference_of(const RecordedAttempt& recorded, const AttemptResult& played,
                          const ComparedIds& ids);
std::string difference_of(const RecordedAttempt& recorded, const client::Watch& played,
                          const ComparedIds& ids);

}  // namespace orrery::scenario
