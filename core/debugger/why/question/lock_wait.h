// Finds the contenders for a lock or an election, and says how long each has waited.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/world.h"

namespace orrery::explain {

struct LockWait {
  Nanos began;  // when it asked to write its key
  std::optional<Nanos> acquired = {};
  std::uint64_t call = 0;  // that wrote the key. `why slow` about it explains the wait.

  Nanos length(Nanos now) const { return Nanos(acquired.value_or(now) - began); }
};

// Nothing if the client has no such contender, or if that has not written its key yet.
std::optional<LockWait> lock_wait_of(const client::Client& client, std::string_view program);

// A `lock` or `elect` program.
struct Contender {
  std::uint32_t client = 0;
  std::uint64_t number = 0;
  const client::Client* owner = nullptr;     // not state: these three point into a world
  const client::Program* program = nullptr;  // not state
  const client::LockHold* hold = nullptr;    // not state

  // "c2's program b"
  std::string name() const;
  // That it holds the lock. Its key may be gone all the same.
  bool believes() const { return !program->over && hold->phase == client::LockHold::Phase::Held; }
  bool waits() const { return !program->over && hold->phase < client::LockHold::Phase::Held; }
  std::optional<LockWait> wait() const { return lock_wait_of(*owner, program->name); }
  bool has_acquired() const;
  // Whether it got the lock only after a noticeable wait for another key.
  bool has_waited() const;
  // Its watch on the last key that it has waited for, or null.
  const client::Watch* last_watch() const;
};
using Contenders = std::vector<Contender>;

// In the order of their keys, and then those without one. An empty name means any lock.
Contenders contenders_for(const sim::World& world, const Blob& lock = {});
// The last contender for the lock of this name, or else the program of this name.
std::optional<Contender> contender_named(const sim::World& world, std::string_view name);
std::optional<Contender> owner_of(const sim::World& world, const Blob& key);
// Whether no running member has applied all their keys yet, as just after a restart. A key then only looks deleted.
bool are_stores_behind(const sim::World& world, const Contenders& contenders);

}  // namespace orrery::explain
