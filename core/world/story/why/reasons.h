// Reasons: why a request was refused, or why nobody could answer it.
//   used by: because_outcomes.cc, because_work.cc    in: refusals.cc, obstacles.cc    uses: row.h
//   ideas:   each is a finder: it puts a whole sentence in place of {reason-why}. False: this step doesn't prove any.
#pragma once

#include <string_view>

#include "story/row.h"

namespace orrery::story {

// -- refusals.cc

// Why etcd refuses with this error; empty = its own words say all there is to say.
std::string_view meaning_of(const Error& error);
// The same for whatever this step has refused: a call, a watch, an entry, a read.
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

}  // namespace orrery::story
