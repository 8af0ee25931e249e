// Detects whether a data directory contains user data in the v2 store, in which case etcd 3.6 refuses to start.
//   from: etcd server/storage/util.go (AssertNoV2StoreContent)
#pragma once

#include "disk/disk.h"

namespace orrery::datadir {

// Reports whether the v2 store in the newest snapshot has keys, users or roles.
bool holds_v2_content(const disk::Disk& disk);

}  // namespace orrery::datadir
