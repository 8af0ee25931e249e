// Formats the JSON values of an external node for people, and takes them apart for views that show them as a tree.
// Values are passed as JSON text, which is how the world stores them.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "server/simulator/packet.h"

namespace orrery::external_node {

using NamedValues = std::vector<std::pair<std::string, std::string>>;

// As JSON, but without the quotes around names: {role: leader, key: "a b", votes: [n1, n2]}.
std::string value_text(std::string_view json);
// An object's fields or a list's items, which are named by index. Empty for any other value.
NamedValues children_of(std::string_view json);
// Follows a path such as "next.n2" or "log.3".
std::optional<std::string> value_at(const NamedValues& values, std::string_view path);
// Orders numbers by value, and before other names.
bool is_name_before(std::string_view a, std::string_view b);

// For example "RequestVote {last: 7, term: 4}".
std::string message_text(const server::ProgramMessage& message);
// That for a program's message, and server::describe() for any other payload.
std::string payload_text(const server::Payload& payload);

}  // namespace orrery::external_node
