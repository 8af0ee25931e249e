#include "narration/lock_holders.h"

#include "base/text.h"
#include "narration/list_format.h"

namespace orrery::narration {
namespace {

const client::LockHold* held_lock(const client::Program& program) {
  const auto* lock = get_if<client::LockHold>(&program.work);
  const bool holds = lock != nullptr && lock->phase == client::LockHold::Phase::Held;
  return holds && !program.over ? lock : nullptr;
}

}  // namespace

std::vector<std::string> holders_with(const sim::World& world, const client::Program& program) {
  std::vector<std::string> out;
  const client::LockHold* own = held_lock(program);
  if (own == nullptr) return out;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, other] : client->programs()) {
      const client::LockHold* lock = held_lock(other);
      if (lock != nullptr && lock->name == own->name) out.push_back(other.name);
    }
  }
  return out;
}

std::vector<std::string> most_holders(const sim::World& world) {
  std::vector<std::string> out;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, program] : client->programs()) {
      std::vector<std::string> holders = holders_with(world, program);
      if (holders.size() > out.size()) out = std::move(holders);
    }
  }
  return out;
}

std::string new_holders_text(const sim::World& before, const sim::World& after) {
  const std::vector<std::string> holders = most_holders(after);
  if (holders.size() < 2 || holders == most_holders(before)) return {};
  return text("{} believe that they hold the same lock.", format_list(holders));
}

}  // namespace orrery::narration
