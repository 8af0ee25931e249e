// Derives the events that must appear in every member's history from a client's acknowledged writes, using each
// request and the revision in its response.
// limits: range deletes, and puts that keep the existing value or lease, do not determine their events and are
// skipped.
#pragma once

#include <vector>

#include "proto/mvccpb.h"
#include "proto/rpc/rpc.h"

namespace orrery::invariants {

// Covers puts and single-key deletes. Range deletes and puts that keep a value or lease yield no event.
std::vector<mvccpb::Event> events_implied_by(const rpc::Request& request,
                                             const rpc::Response& response);

}  // namespace orrery::invariants
