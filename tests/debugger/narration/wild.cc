#include "tests/debugger/narration/wild.h"

#include <array>

#include <gtest/gtest.h>

#include "base/seeded_random.h"
#include "base/text.h"
#include "script/requests/client_submission.h"
#include "search/fuzz/fuzzer.h"

namespace orrery::narration::testing {
namespace {

constexpr std::array kReleases{"v3.4", "v3.5", "v3.6"};
constexpr std::uint64_t kKeys = 4;
constexpr std::uint32_t kMaxMembers = 6;

bool has_users(std::uint64_t seed) {
  return seed % 5 == 2;
}

bool is_small(std::uint64_t seed) {
  return seed % 5 == 3;
}

sim::WorldConfig wild_config(std::uint64_t seed) {
  fuzz::FuzzOptions options;
  constexpr std::array<std::uint32_t, 4> kMemberCounts{1, 5, 3, 3};
  options.members = kMemberCounts.at(seed % kMemberCounts.size());
  if (seed % 7 == 6) {
    options.release = "v3.4";
    options.preset = "v3.4.23";
  } else {
    options.release = kReleases[seed % 3];
  }
  auto config = fuzz::config_of(options, seed);
  EXPECT_TRUE(config) << config.error().detail;
  // Small limits bring compactions of several batches, snapshots and hash checks into a short run.
  const auto chance = [&](std::uint64_t which, std::uint64_t bound) {
    return below(draw(seed, Purpose::TestData, 2, which), bound);
  };
  server::Settings& settings = config->settings;
  settings.compaction.batch = static_cast<std::int64_t>(2 + chance(0, 4));
  if (config->members > 1 && chance(1, 3) != 0) {
    settings.snapshots.count = 4 + chance(2, 12);
    settings.snapshots.catch_up_entries = 1 + chance(3, 4);
  }
  if (config->members > 1 && config->version >= server::Version::V3_5 && chance(5, 4) == 0) {
    settings.checks.compactions_every = seconds(2);
  }
  if (is_small(seed)) config->settings.store.quota_bytes = 60'000;
  return *config;
}

}  // namespace

Wild::Wild(std::uint64_t seed) : seed_(seed), world_(wild_config(seed)) {}

std::uint64_t Wild::pick(std::uint64_t bound) {
  return below(draw(seed_, Purpose::TestData, 4, ++draws_), bound);
}

std::uint32_t Wild::some_member() {
  return static_cast<std::uint32_t>(pick(world_.member_count())) + 1;
}

std::optional<sim::Action> Wild::step() {
  const sim::Action action = choose();
  const auto done = world_.perform(action);
  return done ? std::optional(action) : std::nullopt;
}

sim::Action Wild::choose() {
  const std::uint64_t roll = pick(1000);
  if (roll < 950) return follow();
  if (roll < 985) return ask();
  return inject_faults();
}

// Mostly what is due first, now and then something a little later.
sim::Action Wild::follow() {
  const auto next = world_.next();
  if (!next) return ask();
  if (pick(8) != 0) return *next;
  std::uint64_t skip = pick(4);
  for (const auto& [key, on] : world_.event_queue()) {
    if (skip-- == 0) return sim::action_of(world_, key.subject);
  }
  return *next;
}

// What can't be said now (a watch that is over, a member that isn't there) gives way to time.
sim::Action Wild::line(const std::string& command) {
  const auto action = script::parse_any_action(command, world_);
  if (action) return *action;
  EXPECT_NE(action.error().code, Errc::Syntax) << command << ": " << action.error().detail;
  return sim::Wait{world_.now()};
}

std::string Wild::as_user() {
  return has_users(seed_) && pick(4) != 0 ? " --user=root:secret" : "";
}

sim::Action Wild::ask() {
  const std::uint64_t key = pick(kKeys);
  const std::uint64_t client = 1 + pick(3);
  const std::uint32_t via = some_member();
  const std::string rest = text(" --endpoints=n{}{}", via, as_user());
  const std::uint64_t roll = pick(100);
  const std::string value = is_small(seed_) ? std::string(2'000, 'v') + std::to_string(++values_)
                                            : std::to_string(++values_);
  if (roll < 34) return line(text("c{} put k{} {}{}", client, key, value, rest));
  if (roll < 42) return line(text("c{} get k{}{}", client, key, rest));
  if (roll < 46) return line(text("c{} get k{} --consistency=s{}", client, key, rest));
  if (roll < 52) return line(text("c{} del k{}{}", client, key, rest));
  if (roll < 56) {
    return line(text(R"(c{} txn if value("k{}") = "1" then put a{} 1; put b 2 else del k{})",
                     client, key, key, key));
  }
  if (roll < 64) return watch();
  if (roll < 74) return ask_about_leases();
  if (roll < 82) return ask_about_users();
  if (roll < 90) return change_members();
  return ask_for_more();
}

sim::Action Wild::ask_for_more() {
  const std::uint32_t via = some_member();
  const std::string rest = text(" --endpoints=n{}{}", via, as_user());
  const server::Member& one = world_.member(via);
  switch (pick(9)) {
    case 0:
    case 1:
    case 2:
      if (!one.up()) return follow();
      return line(text("c4 compaction {}{}", one.running().store.current_revision(), rest));
    case 3: return line("c4 defrag" + rest);
    case 4: return line("c4 endpoint status" + rest);
    case 5: return line("c4 alarm disarm" + rest);
    case 6: return line(text("c8 lock mutex --ttl=5 --name=lock{}", ++watches_));
    case 7: return line(text("c8 informer k --name=informer{}", ++watches_));
    default: return line(text("c8 poll k{} --after=1 --name=poll{}", pick(kKeys), ++watches_));
  }
}

sim::Action Wild::watch() {
  const std::string name = text("w{}", watches_ == 0 ? 1 : 1 + pick(watches_));
  const std::uint64_t roll = pick(10);
  if (roll < 1) return line("c5 cancel " + name);
  if (roll < 3) return line("c5 pause " + name);
  if (roll < 5) return line("c5 resume " + name);
  if (roll < 6) return line("c5 progress " + name);
  return line(text("c5 watch k{} --rev={} --name=w{} --window=300 --endpoints=n{}{}", pick(kKeys),
                   1 + pick(30), ++watches_, some_member(), as_user()));
}

sim::Action Wild::ask_about_leases() {
  const std::string rest = text(" --endpoints=n{}{}", some_member(), as_user());
  const server::Member& one = world_.member(some_member());
  const bool none = !one.up() || one.running().lessor.leases().empty();
  if (none || pick(4) == 0) return line(text("c1 lease grant {}{}", 2 + pick(4), rest));
  const auto& leases = one.running().lessor.leases();
  const std::string lease = text("{:x}", leases.nth(pick(leases.size()))->first.value());
  const std::uint64_t roll = pick(6);
  if (roll == 0) return line("c1 lease revoke " + lease + rest);
  if (roll == 1) return line("c1 lease timetolive " + lease + rest);
  if (roll == 2) return line(text("c1 lease keep-alive {} --name=keeper{}", lease, ++watches_));
  return line(text("c1 put leased{} {} --lease={}{}", pick(3), ++values_, lease, rest));
}

// root and the switch first; roles whenever.
sim::Action Wild::ask_about_users() {
  constexpr std::array kFirst{"user add root:secret", "user grant-role root root", "auth enable"};
  if (has_users(seed_) && users_ < kFirst.size()) {
    return line(std::string("c7 ") + kFirst[users_++] + " --endpoints=n1");
  }
  const std::string rest = text(" --endpoints=n{}{}", some_member(), as_user());
  if (pick(8) == 0) return line("c7 auth disable" + rest);
  if (pick(2) == 0) return line(text("c7 role add r{}{}", pick(3), rest));
  return line(text("c7 role grant-permission r{} readwrite k{}{}", pick(3), pick(kKeys), rest));
}

sim::Action Wild::change_members() {
  const std::string rest = text(" --endpoints=n{}{}", some_member(), as_user());
  const std::uint32_t next = world_.member_count() + 1;
  const std::uint64_t roll = pick(10);
  if (roll < 3) return line(text("join n{}", next));
  const NodeId one = world_.member(some_member()).id();
  if (roll < 6 && next <= kMaxMembers) {
    return line(text("c3 member add n{0} --peer-urls=http://127.0.0.1:{0}2380{1}{2}", next,
                     pick(2) == 0 ? " --learner" : "", rest));
  }
  if (roll < 7) return line(text("c3 member promote {:x}{}", one.value(), rest));
  if (roll < 8 && world_.member_count() > 3) {
    return line(text("c3 member remove {:x}{}", one.value(), rest));
  }
  return line(text("c3 move-leader {:x}{}", one.value(), as_user()));
}

// Crashed members restart soon, sometimes as another release.
sim::Action Wild::inject_faults() {
  const std::uint32_t no = some_member();
  const std::uint32_t other = no % world_.member_count() + 1;
  const std::uint64_t roll = pick(20);
  if (!world_.member(no).up() && roll < 16) {
    return line(pick(12) == 0 ? text("restart n{} as v3.6", no) : text("restart n{}", no));
  }
  if (roll < 4) {
    constexpr std::array kKept{"none", "all", "torn:3"};
    return line(text("crash n{} keep {}", no, kKept[pick(kKept.size())]));
  }
  if (roll < 7 && no != other) return line(text("cut n{}->n{}", no, other));
  if (roll < 14 && !world_.network().cuts().empty()) {
    const auto link = world_.network().cuts().begin()->first;
    return sim::HealLink{link.first, link.second};
  }
  return roll < 18 ? touch_a_message() : follow();
}

sim::Action Wild::touch_a_message() {
  for (const auto& [id, channel] : world_.network().channels()) {
    const bool between = id.from.kind == server::Address::Kind::Member &&
                         id.to.kind == server::Address::Kind::Member;
    if (!between || channel.queue.empty() || pick(3) != 0) continue;
    const sim::MessageId message{id.from, id.to, id.channel, channel.queue.front().number};
    const std::uint64_t roll = pick(3);
    if (roll == 0) return sim::Drop{message};
    return roll == 1 ? sim::Action(sim::Duplicate{message})
                     : sim::Action(sim::Delay{message, millis(50)});
  }
  return follow();
}

void narrate_random_world(std::uint64_t seed, std::size_t steps, const Look& look) {
  Wild wild(seed);
  for (std::size_t position = 0; position < steps;) {
    const sim::World before = wild.world();
    const auto action = wild.step();
    if (!action) continue;
    look({.position = ++position, .action = *action, .before = before, .after = wild.world()});
  }
}

}  // namespace orrery::narration::testing
