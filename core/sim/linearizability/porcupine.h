// Reads Porcupine operations that were written as JSON, for the key-value models of Porcupine's own tests and of MIT
// 6.5840. Porcupine leaves the meaning of Input and Output to a model in Go, which the file does not contain. An
// unknown field could therefore reverse the verdict, and is an error.
//   from: porcupine model.go (Operation); MIT 6.5840 models1/kv.go
#pragma once

#include <vector>

#include "base/result.h"
#include "sim/linearizability/edn.h"
#include "sim/linearizability/events.h"

namespace orrery::linearizability {

bool is_porcupine_operation(const Edn& form);

// Appends the operation's call and, if it has one, its return. Errors: a field that is unknown or of the wrong type.
Result<void> append_porcupine_events(std::vector<TimedEvent>& all, const Edn& operation);

}  // namespace orrery::linearizability
