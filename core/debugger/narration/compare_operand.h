// Evaluates a transaction's compares in a member's store, with the store's own planner, and finds the record that
// decides one.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "proto/rpc/rpc.h"
#include "server/member.h"

namespace orrery::narration {

// What a compare found: the key that decides it, and that key's record if it has one.
struct CompareOperand {
  Blob key;
  std::optional<mvccpb::KeyValue> record;
  std::size_t keys = 0;  // in the compare's range
};

CompareOperand operand_of(const server::VolatileState& memory, const rpc::Compare& compare);

// Whether all of the compares hold in the member's store.
bool compares_hold(const server::VolatileState& memory, const std::vector<rpc::Compare>& compares);

}  // namespace orrery::narration
