// Evaluates the terms about a member's membership, leases, alarms and database size. The functions that build lists are
// shared with `orrery confirm`, so that a real member's answer has the same form as the model's.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "script/language/expression/value.h"
#include "server/member.h"

namespace orrery::sim {
class World;
}  // namespace orrery::sim

namespace orrery::script {

// Returns nothing for any other term. requires: the member is up, and the arguments are type-checked
std::optional<Result<Value>> service_term(const sim::World& world, std::string_view name,
                                          const server::Member& member,
                                          const std::vector<Value>& arguments);

// The texts as a list, in alphabetical order.
Value sorted_list(std::vector<std::string> items);
// Sixteen hexadecimal digits, as etcdctl prints a lease ID.
std::string lease_id_text(LeaseId id);
Result<LeaseId> lease_id_in(const Value& argument);

}  // namespace orrery::script
