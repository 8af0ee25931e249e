// Reads the names and URLs that removed members had, which etcd's own member list forgets.
//   in: member_identity.cc
#pragma once

#include <vector>

#include "datadir/member_identity.h"
#include "disk/disk.h"

namespace orrery::datadir {

// Returns the members whose removal is in the WAL, ordered by ID.
std::vector<MemberInfo> former_members(const disk::Disk& disk);

}  // namespace orrery::datadir
