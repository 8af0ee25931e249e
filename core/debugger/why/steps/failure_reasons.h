// Declares the finders that explain why a member panicked, or lost its leader or its quorum.
// Unless noted otherwise, each sets {reason-why} to a whole sentence, and returns false if the step shows no reason.
//   in: panic_explanations.cc, blocking_faults.cc
#pragma once

#include <cstdint>

#include "narration/sentence_template.h"

namespace orrery::narration {

// -- panic_explanations.cc

// Explains why a member panicked or failed to start.
bool explains_panic(const StepScene& s, SentenceValues& v);

// -- blocking_faults.cc

// Sets {silent} to the voters that did not reply to a leader that is stepping down.
bool names_silent(const StepScene& s, SentenceValues& v);
// Sets {lost} to what happened to the leader whose heartbeats stopped.
bool names_lost_leader(const StepScene& s, SentenceValues& v);

// Whether a member is waiting to apply this call although no log or message contains it any longer.
bool is_request_lost(const sim::World& world, std::uint32_t client, std::uint64_t call);

}  // namespace orrery::narration
