// Evaluates the expression language's terms about clients and their watches. A watch, a v2 long poll and a watching
// program (an agent or an informer) are all queried the same way, by the events that they have received.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "script/language/expression/value.h"
#include "sim/world.h"

namespace orrery::script {

using CallHistory = OrderedMap<std::uint64_t, client::Call>;

// Evaluates a client's terms: `calls`, `answers`, `error`, `latency`, and for a key, `told`, `wrote` and `read_back`.
Result<Value> client_term(const sim::World& world, std::string_view name,
                          const std::vector<Value>& arguments);
// Evaluates those of a client's terms that are about its responses, which is all but `calls` and `answers`.
Value response_term(const CallHistory& calls, std::string_view name,
                    const std::vector<Value>& arguments);
// Evaluates `events`, `revision`, `revisions`, `values` and `canceled` for a watch, a poll or a program, `pool` for a
// watch, and `holds` and `token` for a lock holder or an election candidate.
Result<Value> watch_term(const sim::World& world, std::string_view name, std::string_view which);

}  // namespace orrery::script
