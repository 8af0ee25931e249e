// Fills in a request's references to the results of earlier ones (language/text/result_reference.h). The timeline
// records the filled line, so a saved run needs no references.
#pragma once

#include <cstdint>
#include <optional>

#include "base/result.h"
#include "proto/rpc/rpc.h"
#include "script/console/syntax/command.h"

namespace orrery::sim {
class World;
}  // namespace orrery::sim

namespace orrery::script {

// Nothing if the command has no references. In a key or a value, only an ID can stand, and a name that nothing has is
// ordinary text. Errors: nothing has the name, or its result lacks the number.
Result<std::optional<PlainCommand>> with_results_filled(const PlainCommand& command,
                                                        const sim::World& world);
// The same for keys and values alone. One that cannot be filled stays.
PlainCommand with_texts_filled(const PlainCommand& command, const sim::World& world);

// The key that `mod` and `create` refer to, or null.
const rpc::KeyValue* first_key_in(const rpc::Response& response);
// The ID of the lease that was granted or the member that was added, or else 0.
std::uint64_t new_id_in(const rpc::Response& response);

}  // namespace orrery::script
