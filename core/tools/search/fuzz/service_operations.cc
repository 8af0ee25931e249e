// Generates the fuzzer's lease, auth and membership operations.
#include <algorithm>

#include "base/text.h"
#include "search/fuzz/line_placeholders.h"
#include "search/fuzz/scenario_generator.h"
#include "sim/world_lookups.h"

namespace orrery::fuzz {
namespace {

constexpr std::size_t kMaxMembers = 5;
constexpr std::uint32_t kLastAddress = 6;  // the port of n7 would be too large
constexpr std::string_view kAsRoot = " --user=root:pw";
constexpr std::string_view kAsAlice = " --user=alice:pw";

// The members as the furthest one lists them.
std::vector<rpc::Member> listed_members(const sim::World& world) {
  const server::VolatileState* memory = sim::find_furthest(world);
  return memory == nullptr ? std::vector<rpc::Member>() : memory->membership.list();
}

bool has_lease(const sim::World& world) {
  const server::VolatileState* memory = sim::find_furthest(world);
  return memory != nullptr && !memory->lessor.leases().empty();
}

std::uint32_t number_of_listed(const rpc::Member& member) {
  return server::number_of_url(member.peer_urls.front());
}

// `join` empties the disk at that address, and takes its ID from any running member. So an operator waits until no
// member lists an earlier one there, apart from the one that has just been removed.
bool is_still_listed(const sim::World& world, std::uint32_t no) {
  if (no > world.member_count()) return false;
  const std::vector<rpc::Member> latest = listed_members(world);
  const NodeId last = world.member(no).id();
  if (std::ranges::contains(latest, last, &rpc::Member::id)) return true;
  for (const server::VolatileState* memory : sim::all_running(world)) {
    for (const rpc::Member& one : memory->membership.list()) {
      if (number_of_listed(one) == no && one.id != last &&
          !std::ranges::contains(latest, one.id, &rpc::Member::id))
        return true;
    }
  }
  return false;
}

// Whether a client has asked to remove a member that is still listed, which may yet take effect.
bool has_pending_removal(const sim::World& world) {
  const std::vector<rpc::Member> latest = listed_members(world);
  for (const auto& [client_no, client] : world.clients()) {
    for (const auto& [call_no, call] : client->calls()) {
      const auto* removal =
          get_if<rpc::MemberRemoveRequest>(get_if<rpc::ClusterRequest>(&call.request));
      if (removal != nullptr && std::ranges::contains(latest, removal->id, &rpc::Member::id))
        return true;
    }
  }
  return false;
}

std::ptrdiff_t listed_voters(const sim::World& world) {
  return std::ranges::count(listed_members(world), false, &rpc::Member::is_learner);
}

}  // namespace

// -- leases

void ScenarioGenerator::grant_lease() {
  const int ttl = one_of({2, 2, 2, 3, 3, 3, 60});
  const std::string line =
      text("lease grant {}{}", ttl, chance(60) ? operator_flags() : at(any_member()) + admin());
  if (granted_leases(world()).empty()) {
    call(line);
  } else {
    request(line);
  }
  if (chance(world().held().empty() ? 20 : 80))
    call("lease keep-alive $lease0 --once" + at(leader()) + admin());
}

void ScenarioGenerator::use_lease() {
  if (!has_lease(world()) && chance(85)) grant_lease();
  const std::string_view lease = one_of({"$lease0", "$lease0", "$lease1"});
  const std::string flags = client_flags();
  const std::uint64_t roll = pick(20);
  if (roll < 10) return request(text("lease keep-alive {} --once{}", lease, flags));
  if (roll < 12) return request(text("lease keep-alive {}{}", lease, flags));
  if (roll < 14) return request(text("lease revoke {}{}", lease, flags));
  if (roll < 15) return request(text("lease timetolive {} --keys{}", lease, flags));
  for (const char* key : {"a", "b", "c"}) {
    if (chance(70)) call(text("put {} $value --lease={}{}", key, lease, flags));
  }
}

// Some pauses are longer than the TTL.
void ScenarioGenerator::renew_for_a_while() {
  if (!has_lease(world())) grant_lease();
  for (std::uint64_t left = 1 + pick(3); left > 0; --left) {
    idle(one_of({millis(900), millis(1500), millis(1800), millis(2500), millis(3600)}));
    const std::string line = "lease keep-alive $lease0 --once" + at(leader()) + admin();
    if (!world().held().empty() || !has(SwarmFeature::Favours) || chance(60)) {
      call(line);
    } else if (command(line)) {
      interrupt(millis(1));
    }
  }
}

// The member is paused between checking a lease and extending it. It must not go on while the lease's revocation is
// under way, because etcd then extends a lease that is about to go (the museum's renewed-while-revoked).
void ScenarioGenerator::prolong_renewal(std::uint32_t member) {
  const auto is_being_revoked = [&] {
    const server::VolatileState* memory = sim::find_running(world(), member);
    return memory != nullptr &&
           std::ranges::any_of(memory->lessor.leases(), [&](const auto& lease) {
             return memory->lessor.is_expired(lease.first, world().clock_of(member));
           });
  };
  idle(one_of({millis(10), millis(1200), millis(1800), millis(1800)}));
  if (is_being_revoked()) idle(millis(600));
  if (is_being_revoked()) reboot(member);
  command("release");
}

// -- auth

bool ScenarioGenerator::is_auth_enabled() const {
  const server::VolatileState* memory = has(FuzzArea::Auth) ? sim::find_furthest(world()) : nullptr;
  return memory != nullptr && memory->auth.enabled();
}

std::string ScenarioGenerator::login() {
  return is_auth_enabled() ? std::string(one_of({kAsRoot, kAsAlice, kAsAlice, kAsAlice})) : "";
}

std::string ScenarioGenerator::admin() const {
  return is_auth_enabled() ? std::string(kAsRoot) : "";
}

// alice may use the keys a and b, but not c.
void ScenarioGenerator::enable_auth() {
  const std::string where = at(leader());
  if (has(SwarmFeature::Roles)) {
    call("role add writer" + where);
    call("role grant-permission writer readwrite a c" + where);
  }
  if (!has(SwarmFeature::Passwords)) return;
  for (const char* line : {"user add root:pw", "user grant-role root root", "user add alice:pw",
                           "user grant-role alice writer", "auth enable"}) {
    call(line + where);
  }
}

void ScenarioGenerator::change_auth() {
  if (!is_auth_enabled()) return has(FuzzArea::Snapshots) ? catch_up_by_snapshot() : enable_auth();
  const std::string line =
      one_of({"user revoke-role alice writer", "user grant-role alice writer", "user delete alice",
              "user passwd alice new", "role add reader", "role grant-permission writer read c",
              "user grant-role alice root", "auth disable"});
  const std::string user(chance(75) ? kAsRoot : kAsAlice);
  const std::string flags = at(endpoint()) + user;
  if (chance(50)) return request(line + flags);
  // A request that was authenticated before the change may be applied after it.
  command(line + flags);
  request(text("put a $value{}{}", at(endpoint()), kAsAlice));
}

// -- members

// An operator asks a member that responds.
std::string ScenarioGenerator::operator_flags() {
  const sim::Subject applies{.kind = sim::Subject::Kind::Lane,
                             .owner = leader(),
                             .lane = {.kind = server::LaneKind::Apply}};
  const bool avoids_leader = world().held().contains(applies) || chance(10);
  return at(avoids_leader ? any_member(leader()) : leader()) + admin();
}

// The address of a removed member, or else a new one.
std::uint32_t ScenarioGenerator::free_address() const {
  std::uint32_t no = 1;
  while (no <= world().member_count() && (world().member(no).up() || is_missing(no))) ++no;
  return no;
}

// Often the leader applies the change late, or another member does not hear of it.
void ScenarioGenerator::change_members() {
  if (features_.has_any({SwarmFeature::Crashes, SwarmFeature::Cuts}) && wide_chance(25))
    return depose_leader();
  const std::uint32_t old = leader();
  const std::uint64_t roll = pick(10);
  if (roll < 2 && has(SwarmFeature::Stalls) && command(text("hold n{} apply", old))) {
    chance(50) ? replace_member() : change_members_once();
    command(text("release n{} apply", old));
  } else if (roll < 4 && has(SwarmFeature::Cuts) && victim_ != old) {
    command(text("partition n{}", victim_));
    change_members_once();
    if (chance(70)) depose_leader();
  } else {
    change_members_once();
  }
}

// Cuts off `side`, writes through the old leader there, and lets the others elect a new one.
void ScenarioGenerator::write_in_partition(std::uint32_t old, const std::string& side,
                                           bool are_slow) {
  idle(millis(10));
  command("partition " + side + (are_slow ? "" : " --one-way"));
  if (!are_slow && command("release")) idle(millis(10));
  call("put a $value" + at(old) + admin());
  if (wait({WaitKind::Elected}, seconds(3))) idle(millis(10));
}

// Two changes follow each other closely. Then the members that know the new configuration are cut off from the others.
void ScenarioGenerator::split_by_configuration() {
  const std::uint32_t old = leader();
  Members followers = running(old);
  if (old == 0 || followers.size() != 2) return change_members();
  const bool are_slow = has(SwarmFeature::Stalls) && chance(50);
  // Otherwise the acknowledgments are delayed, until the leader can commit but no longer tell anyone.
  for (const std::uint32_t no : followers) {
    command(are_slow ? text("hold n{} apply", no) : text("hold n{}->n{}", no, old));
  }
  std::string side = text("n{}", old);
  for (int change = 0; change < 2; ++change) {
    if (are_slow && free_address() <= kLastAddress && chance(85)) {
      const std::uint32_t no = free_address();
      call(text("member add n{0} --peer-urls=$url(n{0}){1}", no, at(old) + admin()));
      if (!is_still_listed(world(), no) && command(text("join n{}", no))) side += text(" n{}", no);
      idle(world().config().settings.members.strict_reconfig ? seconds(6) : millis(110));
      continue;
    }
    const auto gone = followers.begin() + static_cast<std::ptrdiff_t>(pick(followers.size()));
    play({.command = text("member remove $id(n{}){}", *gone, at(old) + admin()),
          .limit = are_slow ? millis(20) : Nanos(0)});
    followers.erase(gone);
  }
  write_in_partition(old, side, are_slow);
  move_weights_.clear();
}

void ScenarioGenerator::change_members_once() {
  const std::vector<rpc::Member> listed = listed_members(world());
  const auto learner = std::ranges::find_if(listed, &rpc::Member::is_learner);
  if (listed.empty()) return;
  if (learner != listed.end() && chance(60)) {
    return request(text("member promote $id(n{}){}", number_of_listed(*learner), operator_flags()));
  }
  const std::uint64_t roll = pick(20);
  if (roll < 9) return add_member();
  if (roll < 15) return remove_member();
  if (roll < 17) return replace_member();
  const rpc::Member& one = learner != listed.end() ? *learner : listed[pick(listed.size())];
  // 3.4 always forgets that an updated member is a learner (etcd #21694).
  if (one.is_learner && world().config().version == server::Version::V3_4) return;
  request(text("member update $id(n{0}) --peer-urls=$url(n{0}){1}{2}", number_of_listed(one),
               at(leader()), admin()));
}

void ScenarioGenerator::add_member() {
  if (listed_members(world()).size() >= kMaxMembers) return;
  const std::uint32_t no = free_address();
  if (no > kLastAddress) return;
  const std::string_view kind = chance(60) ? " --learner" : "";
  call(text("member add n{0} --peer-urls=$url(n{0}){1}{2}", no, kind, operator_flags()));
  if (chance(10) || is_still_listed(world(), no) || !command(text("join n{}", no))) return;
  if (chance(70)) victim_ = no;
  if (chance(interrupt_percent_ / 2)) return interrupt(millis(120));
  idle(world().config().settings.members.strict_reconfig && chance(50) ? seconds(6) : millis(250));
  if (kind.empty() || chance(35)) return;
  const bool misses_it =
      has(SwarmFeature::Cuts) && chance(60) && command(text("partition n{}", no));
  const std::string line = text("member promote $id(n{}){}", no, operator_flags());
  if (!misses_it) return request(line);
  call(line);
  idle(millis(10));
  if (has(SwarmFeature::Crashes)) lose_minority();
}

// Members come and go by the book, so that the log fills with changes that a restart will replay.
void ScenarioGenerator::rotate_members() {
  const Nanos pause = world().config().settings.members.strict_reconfig ? seconds(6) : millis(110);
  victim_ = any_member();
  Members added;
  for (auto left = one_of<std::uint64_t>({3, 3, 4}); left > 0; --left) {
    if (!added.empty() && chance(added.size() > 1 ? 90 : 10)) {
      call(text("member remove $id(n{}){}", added.front(), operator_flags()));
      added.erase(added.begin());
      continue;
    }
    const std::uint32_t no = world().member_count() + 1;
    if (no > kLastAddress) break;
    call(text("member add n{0} --peer-urls=$url(n{0}) --learner{1}", no, operator_flags()));
    if (!command(text("join n{}", no))) return;
    idle(pause);
    call(text("member promote $id(n{}){}", no, operator_flags()));
    added.push_back(no);
  }
  idle(millis(110));
  if (has(SwarmFeature::Crashes)) reboot(victim_);
  move_weights_.clear();
}

// Removing one of two voters often ends a scenario: if it stops before both know of that, no leader can be elected.
// from: etcd raft doc.go (Implementation notes)
bool ScenarioGenerator::may_remove_voter() const {
  const std::ptrdiff_t voters = listed_voters(world());
  return voters > 2 || (voters == 2 && is_wide() && !has_pending_removal(world()));
}

// An operator removes the member from the cluster, and may not wait for everyone to know before the next step.
void ScenarioGenerator::retire(std::uint32_t member) {
  if (!may_remove_voter()) return;
  call(text("member remove $id(n{}){}", member, operator_flags()));
  if (chance(50)) idle(millis(10));
}

void ScenarioGenerator::remove_member() {
  if (!may_remove_voter()) return;
  const std::vector<rpc::Member> listed = listed_members(world());
  const auto line = [&] {
    const std::uint32_t no = number_of_listed(listed[pick(listed.size())]);
    return text("member remove $id(n{}){}{}", no, at(leader()), admin());
  };
  // Without its strict check, etcd panics when the last voter is removed.
  if (chance(35) && listed_voters(world()) > 2) command(line());
  request(line());
}

void ScenarioGenerator::replace_member() {
  const std::uint32_t no = any_member(leader());
  if (!has(SwarmFeature::Crashes) || running().size() < 3 || !command(crash_command(no))) return;
  call(text("member remove $id(n{}){}", no, operator_flags()));
  add_member();
}

// All members are lost, and one disk starts a cluster of its own.
void ScenarioGenerator::force_new_cluster() {
  repair_all();
  if (has(FuzzArea::Members) && chance(60)) add_member();
  if (chance(75)) repeat(7, "put a $value" + at(leader()) + admin());
  if (chance(70)) idle(millis(110));
  const std::uint32_t survivor = leader();
  if (survivor == 0) return;
  // The survivor must not be on its way out.
  const raft::Raft& raft = world().member(survivor).running().raft;
  const bool is_voter = raft.cluster().is_voter(world().member(survivor).id());
  if (!is_voter || raft.log().applied() < raft.log().last_index()) return;
  for (const std::uint32_t no : running()) command(crash_command(no));
  if (!command(text("restart n{} --force-new-cluster", survivor))) return;
  wait({WaitKind::Settled}, seconds(8));
  if (chance(30)) return;
  idle(one_of({millis(110), seconds(6)}));
  // Leftovers may show only in the next release.
  const bool upgrades = world().config().version == server::Version::V3_5 && chance(60);
  command(crash_command(survivor));
  command(text("restart n{}{}", survivor, upgrades ? " --as v3.6 --bug none" : ""));
  if (upgrades) idle(seconds(6));  // the cluster version follows
  wait({WaitKind::Settled}, seconds(8));
}

void ScenarioGenerator::join_added_members() {
  if (!has(FuzzArea::Members)) return;
  wait({WaitKind::Settled}, seconds(3));
  for (const rpc::Member& one : listed_members(world())) {
    const std::uint32_t no = number_of_listed(one);
    if (world().number_of(one.id) == 0 && !is_still_listed(world(), no))
      command(text("join n{}", no));
  }
}

void ScenarioGenerator::move_leader() {
  const std::uint32_t to = chance(50) && victim_ != leader() ? victim_ : any_member(leader());
  if (leader() == 0 || to == leader()) return;
  command(text("move-leader $id(n{}){}{}", to, at(leader()), admin()));
  if (chance(interrupt_percent_)) return interrupt(millis(10));
  idle(millis(10));
}

void ScenarioGenerator::move_leader_to(std::uint32_t member) {
  if (leader() == 0 || member == leader()) return;
  call(text("move-leader $id(n{}){}{}", member, at(leader()), admin()));
}

}  // namespace orrery::fuzz
