// Runs a varied workload on an Orrery member and reports its state, for comparison with upstream etcd.
//   used by: the tests of this folder    uses: sim
#pragma once

#include <cstdint>
#include <string>

#include "base/seeded_random.h"
#include "disk/disk.h"
#include "sim/world.h"

namespace orrery::upstream {

inline sim::World world_of(std::uint32_t members, server::Version version) {
  sim::WorldConfig config;
  config.members = members;
  config.version = version;
  return sim::World(config);
}

// Runs until everything submitted is answered and every member has applied its log; false = it did not come to that.
bool quiet(sim::World& world);

// Runs `count` random operations: puts, deletes, range deletes, transactions, compactions and defragmentations. An
// operation may fail, for example a late compaction. Returns false if one got no response.
bool work(sim::World& world, std::uint64_t seed, int count);

// A put that is on its way and not waited for.
void begin_put(sim::World& world, const std::string& key, const std::string& value);

std::int64_t revision(const sim::World& world, std::uint32_t member = 1);
std::uint32_t hash_kv(const sim::World& world, std::uint32_t member = 1);
std::string all_keys(const sim::World& world, std::uint32_t member = 1);

// Gives the member this disk and starts it.
Result<void> load(sim::World& world, std::uint32_t member, const disk::Disk& disk);

}  // namespace orrery::upstream
