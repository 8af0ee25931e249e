// A request with --recorded repeats what a real client sent. That client's library has done its own retrying, and each
// of its attempts is a line, so the simulated client must not add any. The flag stays in the request's stored line,
// where it also marks the run as having real data.
#pragma once

#include <string_view>
#include <vector>

#include "script/console/syntax/command.h"
#include "sim/world.h"

namespace orrery::script {

// What a live cluster does in response to a request takes a few nanoseconds, for its fsyncs.
inline constexpr Nanos kRecordedMoment{1'000};

bool is_recorded_line(std::string_view line);
bool is_recorded_request(const sim::Action& action);

// Whether the action tells a client that its connection to a member is gone.
bool breaks_connection(const sim::World& world, const sim::Action& action);
// The commands that end the recorded watches that were on that connection, before their client resumes them.
// requires: the action has broken a connection, and has just been performed
std::vector<PlainCommand> ends_of_recorded_watches(const sim::World& world,
                                                   const sim::Action& action);

// Whether the command is `lease keep-alive --every`, which sends one renewal now and leaves the others to FaultEndings.
bool is_renewal_series(const PlainCommand& command);
PlainCommand single_renewal(PlainCommand series);
// Whether the series is over before its next renewal. One without --times ends with its first failure.
bool has_series_failed(const PlainCommand& series, const sim::World& world);

}  // namespace orrery::script
