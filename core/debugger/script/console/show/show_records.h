// Prints a member's key bucket and key index, its users and roles, and its leases (`show n1 bucket`, `auth`,
// `leases`).
//
// "key={2,3,7t} sched=7 fin=-" lists the stored revisions (t marks a tombstone) and the scheduled and finished
// compaction revisions. The bucket is printed with the uncommitted batch and again as a restart would find it. The
// difference is what a crash can lose.
#pragma once

#include <string>

#include "server/member.h"

namespace orrery::script {

std::string show_bucket(const server::Member& member);
std::string show_auth(const server::VolatileState& memory);
// `now` is the time on the member's own clock.
std::string show_leases(const server::VolatileState& memory, Nanos now);

}  // namespace orrery::script
