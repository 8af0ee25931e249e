// Finds zombie members: records in the store's members bucket for members that are not in the Raft configuration. Up
// to 3.5, etcd reads its member list from the v2 store and ignores them. From 3.6 on it reads the bucket, and they
// appear as members.
//   from: etcd issue #20967
#pragma once

#include <span>
#include <string>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"
#include "real_etcd/diagnose/repair_advice.h"

namespace orrery::diagnose {

// Returns none if the snapshot and the log do not show what the configuration was at the store's applied index.
std::vector<NodeId> zombies_of(const DirectoryScan& one);

// "8e9e05c52164694d ("default", http://localhost:2380)"
std::string zombie_text(const DirectoryScan& one, NodeId zombie);

Advice zombie_advice(std::span<const DirectoryScan> members, const std::vector<NodeId>& zombies);

}  // namespace orrery::diagnose
