// Reads client-N/operations.json and client-N/watch.json of a robustness test report. Each is a sequence of JSON
// objects in any layout. A record that cannot be read is skipped and noted, because the rest of a damaged report can
// still prove a violation.
//   from: etcd tests/robustness/report/client.go
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "real_etcd/robustness/recorded_history.h"

namespace orrery::robustness {

// Whether the text begins with an operation of etcd's model, as opposed to another Porcupine model.
bool is_operations_file(std::string_view utf8);

// Without `client`, each operation's ClientId names its client.
void read_operations(RecordedHistory& history, const std::string& file, std::string_view utf8,
                     std::optional<std::int64_t> client);
void read_watches(RecordedHistory& history, const std::string& file, std::string_view utf8,
                  std::int64_t client);

}  // namespace orrery::robustness
