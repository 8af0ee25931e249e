// Finds a request by the name that a user typed, for the commands that follow one.
#pragma once

#include <cstddef>
#include <string>

#include "base/result.h"
#include "trace/request.h"

namespace orrery::script {

class Interpreter;

// Among those that began by `position`. Without a name, it is the latest that a user made.
Result<trace::TracedRequest> find_request(Interpreter& on, const std::string& name,
                                          std::size_t position);

}  // namespace orrery::script
