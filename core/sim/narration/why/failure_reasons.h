// Reasons: why a request was refused, or why nobody could answer it.
//   used by: direct_cause.cc, causal_chain.h    in: error_explanations.cc, obstacles.cc    uses: sentence_rule.h
//   ideas:   each is a finder: it puts a whole sentence in place of {reason-why}. False: this step doesn't prove any.
#pragma once

#include <cstdint>

#include "sim/narration/sentence_rule.h"

namespace orrery::narration {

// -- error_explanations.cc

// Why etcd refuses whatever this step has refused: a call, a watch, an entry, a read.
bool explains_refusal(const StepScene& s, Values& v);
// Why a member stopped by itself, or can't start.
bool explains_panic(const StepScene& s, Values& v);

// -- obstacles.cc

// The member that a client asked is down, cut off, or has nobody with whom it could write.
bool names_obstacle(const StepScene& s, Values& v);
// The same of a member that says itself that its time is over.
bool names_trouble(const StepScene& s, Values& v);
// Who hasn't answered a leader that gives up: {silent}.
bool names_silent(const StepScene& s, Values& v);
// What has become of the leader that a member hears no more: {lost}.
bool names_lost_leader(const StepScene& s, Values& v);

// A member waits to carry out what this call wants, and no log and no message has it any more.
bool is_request_lost(const sim::World& world, std::uint32_t client, std::uint64_t call);
// The leader's clock is so slow that its heartbeats don't come as often as the member is ready to wait.
bool beats_too_rarely(const sim::World& world, std::uint32_t leader, std::uint32_t member);

}  // namespace orrery::narration
