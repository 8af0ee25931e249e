// Generates the fuzzer's lease, auth and membership operations.
#include <algorithm>
#include <array>

#include "base/text.h"
#include "sim/world_lookups.h"
#include "tools/fuzz/fuzzer.h"

namespace orrery::fuzz {
namespace {

using server::VolatileState;

constexpr std::uint64_t kRoles = 3;
constexpr std::uint64_t kAccessKeys = 4;
constexpr std::size_t kMostMembers = 5;
constexpr std::uint32_t kKeeper = 10;       // the client that keeps a lease alive
constexpr std::uint64_t kLongestLease = 6;  // units: seconds

constexpr std::array<std::string_view, 8> kUserLines{
    "user add root:r",      "user add u:u", "user grant-role root root", "user grant-role u r0",
    "user grant-role u r1", "auth enable",  "user revoke-role u r0",     "auth disable"};

// Returns the next command needed to enable authentication, or an empty string if it is enabled.
std::string_view next_to_lock(const auth::AuthStore& auth) {
  const rpc::UserRow* root = auth.users().find("root");
  const rpc::UserRow* user = auth.users().find("u");
  const rpc::RoleRow* role = auth.roles().find("r0");
  if (root == nullptr) return "user add root:r";
  if (root->roles.empty()) return "user grant-role root root";
  if (role == nullptr) return "role add r0";
  if (role->permissions.empty()) return "role grant-permission r0 readwrite k0 k4";
  if (user == nullptr) return "user add u:u";
  if (user->roles.empty()) return "user grant-role u r0";
  return auth.enabled() ? "" : "auth enable";
}

// Never remove one of two voters: if one crashes before both know of the change, no leader can ever be elected.
// Remove one member at a time, judging by what the slowest member knows.
// from: etcd raft doc.go (Implementation notes)
bool may_remove(const sim::World& world, const rpc::Member& one) {
  const client::Client* operator_client = sim::find_client(world, 8);
  if (operator_client != nullptr && !operator_client->open_calls().empty()) return false;
  const auto knows_few = [](const VolatileState* run) { return run->membership.voters() <= 2; };
  return one.is_learner || std::ranges::none_of(sim::all_running(world), knows_few);
}

bool is_down(const sim::World& world, NodeId id) {
  const std::uint32_t no = world.number_of(id);
  return no != 0 && !world.member(no).up();
}

}  // namespace

// Picks the user for a call. With auth enabled, most calls are authenticated and a few are not.
std::string Fuzzer::login() {
  const VolatileState* run = any_member();
  if (run == nullptr || !run->auth.enabled()) return {};
  const std::uint64_t dice = pick(8);
  if (dice == 0) return {};
  return dice < 5 ? " --user=root:r" : " --user=u:u";
}

// Picks a call's endpoint and user. Never draw two random values in one argument list, since the evaluation order
// depends on the compiler.
std::string Fuzzer::some_flags() {
  const std::string user = login();
  return text("--endpoints=n{}{}", some_member(), user);
}

// Returns a lease that some member knows, or an empty string.
std::string Fuzzer::some_lease() {
  const VolatileState* run = any_member();
  if (run == nullptr || run->lessor.leases().empty()) return {};
  std::uint64_t skip = pick(run->lessor.leases().size());
  for (const auto& [id, lease] : run->lessor.leases()) {
    if (skip-- == 0) return text("{:x}", id.value());
  }
  return {};
}

void Fuzzer::use_leases() {
  const std::string lease = some_lease();
  const std::string flags = some_flags();
  const std::uint64_t dice = pick(10);
  if (lease.empty() || dice < 3) {
    return ask(text("c8 lease grant {} {}", 1 + pick(kLongestLease), flags));
  }
  if (dice < 5) return keep_alive(lease);
  if (dice < 7) return ask(text("c8 lease keep-alive {} --once {}", lease, flags));
  if (dice < 9) return ask(text("c8 lease revoke {} {}", lease, flags));
  ask(text("c8 lease timetolive {} --keys {}", lease, flags));
}

// Renews the lease repeatedly, as a real client does.
void Fuzzer::keep_alive(const std::string& lease) {
  const client::Client* keeper = sim::find_client(world(), kKeeper);
  const auto* program = keeper == nullptr ? nullptr : keeper->find_program("keeper");
  if (program != nullptr && !program->over) return;
  ask(text("c{} lease keep-alive {} --name=keeper {}", kKeeper, lease, some_flags()));
}

void Fuzzer::change_roles() {
  const std::uint64_t role = pick(kRoles);
  if (pick(2) == 0) return ask(text("c7 role add r{}{}", role, login()));
  const std::string user = login();
  ask(text("c7 role grant-permission r{} readwrite k{}{}", role, pick(kAccessKeys), user));
}

void Fuzzer::change_users() {
  const VolatileState* run = any_member();
  const std::string_view next = run == nullptr ? "" : next_to_lock(run->auth);
  if (!next.empty() && pick(8) != 0) return ask(text("c7 {}{}", next, login()));
  if (next.empty() && pick(4) != 0) return read_or_write();
  const std::string line(kUserLines[pick(kUserLines.size())]);
  ask("c7 " + line + login());
}

// Adds, removes, updates or promotes a member.
void Fuzzer::change_members() {
  const VolatileState* run = is_aimed_ ? sim::find_furthest(world()) : any_member();
  if (run == nullptr) return;
  const std::vector<rpc::Member> known = run->membership.list();
  const auto learner = std::ranges::find_if(known, &rpc::Member::is_learner);
  const auto dead =
      std::ranges::find_if(known, [&](const rpc::Member& one) { return is_down(world(), one.id); });
  const bool is_any = learner == known.end() || pick(2) == 0;
  const rpc::Member& chosen = is_any ? known[pick(known.size())] : *learner;
  // Prefer to replace a dead member, as an operator would.
  const rpc::Member& one = is_aimed_ && dead != known.end() && pick(2) == 0 ? *dead : chosen;
  const std::string flags = some_flags();
  // 3.4 never knows afterwards that a learner is one (etcd #21694): that is found already.
  const bool is_forgotten = one.is_learner && world().config().version == server::Version::V3_4;
  if (pick(6) == 0 && !is_forgotten) {
    return ask(text("c8 member update {:x} --peer-urls={} {}", one.id.value(),
                    joined(one.peer_urls, ","), flags));
  }
  if (one.is_learner && pick(3) != 0) {
    return ask(text("c8 member promote {:x} {}", one.id.value(), flags));
  }
  if (known.size() > 2 && pick(2) == 0 && may_remove(world(), one)) {
    return ask(text("c8 member remove {:x} {}", one.id.value(), flags));
  }
  if (known.size() >= kMostMembers || is_reply_awaited()) return;
  // At the address of one that was removed, if there is one.
  std::uint32_t no = 1;
  while (no <= world().member_count() && (world().member(no).up() || is_missing(no))) ++no;
  adds_members_ = true;
  ask(text("c8 member add n{} --peer-urls={}{} {}", no, server::peer_url_of(no),
           pick(2) == 0 ? " --learner" : "", flags));
}

void Fuzzer::move_leader() {
  const std::uint32_t to = some_member();
  if (world().member_count() == 1) return;
  ask(text("c8 move-leader {:x}{}", world().member(to).id().value(), login()));
}

// Mostly the same one: it has the small disk.
void Fuzzer::defragment() {
  const std::uint64_t small = 1 + seed_ % world().member_count();
  defragment(pick(3) == 0 ? some_member() : static_cast<std::uint32_t>(small));
}

void Fuzzer::defragment(std::uint32_t member) {
  ask(text("c8 defrag --endpoints=n{}{}", member, login()));
}

}  // namespace orrery::fuzz
