// Generates the scenarios in which the backend's quota runs out, and an operator frees space and disarms the alarm.
#include "base/text.h"
#include "search/fuzz/scenario_generator.h"
#include "sim/world_lookups.h"

namespace orrery::fuzz {
namespace {

constexpr std::uint64_t kSeedsPerQuotaSeed = 16;

bool has_alarm(const sim::World& world) {
  const server::VolatileState* memory = sim::find_furthest(world);
  return memory != nullptr && memory->alarms.any(rpc::AlarmType::NoSpace);
}

}  // namespace

// An alarm refuses most writes, so such a scenario finds little else. It gets few seeds of a search. On etcd 3.4,
// a search for a given bug or rule has none, because it could mistake refused-put-is-replayed for its target.
bool ScenarioGenerator::may_fill_quota() const {
  if (!has(SwarmFeature::Alarms)) return false;
  if (options_.only && *options_.only != SwarmFeatures::all()) return true;
  if (seed_ % kSeedsPerQuotaSeed != 0) return false;
  if (options_.bugs.empty() && options_.without.empty()) return true;
  return config_of(options_, seed_)->version != server::Version::V3_4;
}

void ScenarioGenerator::raise_alarm() {
  const std::string flags = at(endpoint()) + admin();
  // One request that is too large leaves room for later ones, which then get as far as the log.
  if (chance(30)) {
    const auto size = static_cast<std::size_t>(scenario_.config.settings.store.quota_bytes);
    return request(text("put c {}{}", std::string(size, 'x'), flags));
  }
  for (int round = 0; round < 6 && !has_alarm(world()) && !is_over(); ++round) {
    repeat(4, text("put c {}{}", std::string(2'000, 'x'), flags));
    // The quota counts only what the backend has committed.
    idle(millis(110));
  }
}

// The steps of etcd's maintenance guide.
void ScenarioGenerator::free_space() {
  call("del c" + at(leader()) + admin());
  call("put a $value" + at(leader()) + admin());
  if (has(SwarmFeature::Compactions)) call("compact $rev --physical" + at(leader()) + admin());
  if (!has(SwarmFeature::Defrags)) return;
  for (const std::uint32_t no : running()) {
    if (chance(90)) request("defrag" + at(no) + admin());
  }
}

void ScenarioGenerator::run_out_of_space() {
  choose_moves();
  const auto play_moves = [&](std::uint64_t most) {
    for (std::uint64_t left = pick(most + 1); left > 0; --left) play_move();
  };
  for (std::uint64_t round = 1 + pick(2); round > 0; --round) {
    play_moves(2);
    raise_alarm();
    // What an alarm has changed in a member's memory must survive its restart.
    if (has(SwarmFeature::Crashes) && wide_chance(60)) reboot_target();
    if (has(FuzzArea::Auth) && wide_chance(70)) burst();
    if (chance(80)) free_space();
    play_moves(2);
    if (chance(60)) write();
    request("alarm disarm" + at(endpoint()) + admin());
    play_moves(1);
  }
  end();
}

}  // namespace orrery::fuzz
