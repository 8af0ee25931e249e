#include "sim/invariants/service_invariants.h"

#include <algorithm>
#include <map>
#include <optional>

#include "base/text.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"

namespace orrery::invariants {
namespace {

using server::Member;
using server::VolatileState;
using sim::World;

constexpr std::int64_t kSecond = 1'000'000'000;

// Returns how far the fastest clock has gained on the world's since the grant or renewal was requested.
Nanos gained_since(const World& world, Nanos requested_at) {
  Nanos max_gain;
  for (const auto& [no, clock] : world.clocks()) {
    const std::int64_t own = world.clock_of(no) - world.clock_of(no, requested_at);
    max_gain = std::max(max_gain, Nanos(own - (world.now() - requested_at)));
  }
  return max_gain;
}

void check_leases(const World& after, const PreviousMemberState& then, const Member& now,
                  Violations& out) {
  const auto& old_leases = then.leases;
  const auto& new_leases = now.running().lessor.leases();
  if (old_leases.same_root(new_leases) || new_leases.size() >= old_leases.size()) return;
  difference(old_leases, new_leases, [&](LeaseId id, const auto* lease, const auto* remaining) {
    if (remaining != nullptr) return;
    // A revocation detaches each key as it deletes it, and erases the lease last.
    if (then.applies == server::ApplyLane::Phase::Change && !lease->keys.empty()) {
      out.push_back({"LeaseKeysGone",
                     text("n{} revoked lease {:x} but kept its key {}", now.no(), id.value(),
                          quoted(lease->keys.begin()->first.view())),
                     {{now.no()}, {std::string(lease->keys.begin()->first.view())}, {id}}});
    }
    const Violations found = early_end_violations(id, after.now(), promises_of(after, id));
    if (!found.empty() && !was_revoked_by_a_client(after, id))
      out.insert(out.end(), found.begin(), found.end());
  });
}

bool covers(const rpc::Permission& permission, const Blob& key, const Blob& end) {
  constexpr BytesView kOpen("\0", 1);
  const bool open = permission.range_end == kOpen;
  if (permission.range_end.empty()) return end.empty() && key == permission.key;
  if (key < permission.key) return false;
  if (end == kOpen) return open;
  if (open) return true;
  return end.empty() ? key < permission.range_end : end <= permission.range_end;
}

class Permissions {
 public:
  Permissions(const OrderedMap<std::string, rpc::RoleRow>& roles, const rpc::UserRow& user)
      : roles_(roles), user_(user) {}

  bool operator()(const rpc::RangeRequest& range) const {
    return may(rpc::PermissionType::Read, range.key, range.range_end);
  }

  bool operator()(const rpc::PutRequest& put) const {
    const bool reads = put.prev_kv;
    return may(rpc::PermissionType::Write, put.key, {}) &&
           (!reads || may(rpc::PermissionType::Read, put.key, {}));
  }

  bool operator()(const rpc::DeleteRangeRequest& erase) const {
    return may(rpc::PermissionType::Write, erase.key, erase.range_end) &&
           (!erase.prev_kv || may(rpc::PermissionType::Read, erase.key, erase.range_end));
  }

  bool operator()(const rpc::TxnRequest& txn) const {
    const auto may_op = [&](const rpc::RequestOp& op) { return visit(*this, op.request); };
    const bool compares = std::ranges::all_of(txn.compare, [&](const rpc::Compare& one) {
      return may(rpc::PermissionType::Read, one.key, one.range_end);
    });
    return compares && std::ranges::all_of(txn.success, may_op) &&
           std::ranges::all_of(txn.failure, may_op);
  }

  template <class Other>
  bool operator()(const Other& /*not of keys*/) const {
    return true;
  }

 private:
  bool may(rpc::PermissionType required, const Blob& key, const Blob& end) const {
    for (const std::string& name : user_.roles) {
      if (name == "root") return true;
      const rpc::RoleRow* role = roles_.find(name);
      if (role == nullptr) continue;
      for (const rpc::Permission& one : role->permissions) {
        const bool kind = one.type == required || one.type == rpc::PermissionType::ReadWrite;
        if (kind && covers(one, key, end)) return true;
      }
    }
    return false;
  }

  const OrderedMap<std::string, rpc::RoleRow>& roles_;
  const rpc::UserRow& user_;
};

// Returns the request in the entry that the member is applying, if its log still has it.
std::optional<rpc::InternalRequest> applying_request(const VolatileState& memory) {
  const raft::Log& log = memory.raft.log();
  if (memory.applying < log.first_index() || memory.applying > log.last_index())
    return std::nullopt;
  const raftpb::Entry& entry = log.at(memory.applying);
  if (entry.type != raftpb::EntryType::Normal || entry.data.empty()) return std::nullopt;
  auto request = rpc::decode<rpc::InternalRequest>(entry.data.view());
  if (!request) return std::nullopt;
  return std::move(*request);
}

// Returns the user whose password the request makes invalid, or null.
const std::string* user_losing_password(const rpc::Request& request) {
  const auto* group = get_if<rpc::AuthRequest>(&request);
  if (const auto* change = get_if<rpc::AuthUserChangePasswordRequest>(group)) return &change->name;
  const auto* deletion = get_if<rpc::AuthUserDeleteRequest>(group);
  return deletion == nullptr ? nullptr : &deletion->name;
}

// `before` has the roles of the moment before the member began to apply the request.
void check_permission(const PreviousMemberState::Permissions& before, const Member& now,
                      const rpc::InternalRequest& request, Violations& out) {
  const rpc::UserRow* user = before.users.find(request.username);
  // The auth requests that take a transaction all change users or roles.
  const bool permitted =
      holds_alternative<rpc::AuthRequest>(request.request)
          ? user != nullptr && std::ranges::count(user->roles, "root") > 0
          : is_permitted(before.users, before.roles, request.username, request.request);
  if (permitted) return;
  out.push_back(
      {"NothingWithoutPermission",
       text("n{} applies entry {} of user {}, {}, although no role of that user permits it",
            now.no(), now.running().applying.value(), request.username,
            server::name_of(request.request)),
       {.members = {now.no()}}});
}

// Reads bypass the log, so they are checked while their response waits to be sent. A range may be covered by several
// permissions together, which is_permitted() does not work out, so only single keys are checked.
void check_served_reads(const Member& now, Violations& out) {
  const VolatileState& memory = now.running();
  if (!memory.auth.enabled()) return;
  for (const auto& [no, handler] : memory.handlers) {
    const auto* range = get_if<rpc::RangeRequest>(&handler.request);
    if (range == nullptr || !range->range_end.empty() || handler.error) continue;
    const bool is_served = phase_of(handler) == server::CallPhase::Answer;
    const auth::AuthInfo& user = handler.user;
    if (!is_served || user.username.empty() || user.revision != memory.auth.revision()) continue;
    if (is_permitted(memory.auth.users(), memory.auth.roles(), user.username, handler.request))
      continue;
    out.push_back({"NothingWithoutPermission",
                   text("n{} reads {} for user {}, although no role of that user permits it",
                        now.no(), quoted(range->key.view()), user.username),
                   {.members = {now.no()}, .keys = {std::string(range->key.view())}}});
  }
}

// Returns the running member with the newest store, or null if all are down.
const VolatileState* newest_store(const World& world) {
  const VolatileState* newest = nullptr;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const Member& member = world.member(no);
    if (!member.up()) continue;
    const VolatileState& memory = member.running();
    const bool later =
        newest == nullptr || memory.store.current_revision() > newest->store.current_revision();
    if (later) newest = &memory;
  }
  return newest;
}

bool holds_now(const client::Program& program) {
  const auto* hold = get_if<client::LockHold>(&program.work);
  return hold != nullptr && !program.over && hold->phase == client::LockHold::Phase::Held;
}

// Whether a client has acted, or another store or revision may be the newest one.
bool may_change_holders(const PreviousState& before, const World& after) {
  return !before.calls().empty() ||
         std::ranges::any_of(before.members(), [&](const PreviousMemberState& then) {
           const Member& now = after.member(then.no);
           return !now.up() || !then.is_same_life(now) ||
                  then.gauges.revision != now.running().store.current_revision();
         });
}

// Runs after many steps, so it reads no store until there are two possible holders.
void check_holders(const World& world, Violations& out) {
  std::size_t count = 0;
  for (const auto& [no, client] : world.clients()) {
    if (client->programs().empty()) continue;
    for (const auto& [number, program] : client->programs()) count += holds_now(program) ? 1U : 0U;
  }
  const VolatileState* newest = count < 2 ? nullptr : newest_store(world);
  if (newest == nullptr) return;
  std::vector<LockHolder> holders;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, program] : client->programs()) {
      if (!holds_now(program)) continue;
      const auto& hold = get<client::LockHold>(program.work);
      const auto found = newest->store.find(newest->backend, backend::View::Read, hold.key.view(),
                                            newest->store.current_revision());
      holders.push_back({.program = text("{} of c{}", program.name, no),
                         .lock = std::string(hold.name.view()),
                         .token = hold.revision,
                         .key_is_there = found && found->has_value() &&
                                         (*found)->create_revision == hold.revision});
    }
  }
  Violations found = holder_violations(newest->store.current_revision(), holders);
  out.insert(out.end(), found.begin(), found.end());
}

}  // namespace

bool was_revoked_by_a_client(const World& world, LeaseId lease) {
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      const auto* revoke =
          get_if<rpc::LeaseRevokeRequest>(get_if<rpc::LeaseRequest>(&call.request));
      if (revoke != nullptr && revoke->id == lease) return true;
    }
  }
  return false;
}

std::vector<LeasePromise> promises_of(const World& world, LeaseId lease) {
  std::vector<LeasePromise> out;
  for (const auto& [no, client] : world.clients()) {
    for (const std::uint64_t number : client->lease_calls().promises(lease)) {
      const client::Call& call = *client->calls().find(number);
      // A disaster recovery may have discarded the grant.
      if (world.recovery() && call.invoked < world.recovery()->time) continue;
      const auto [id, ttl] = client::promised_lease(call.answer->response);
      out.push_back({text("`{}` of c{}", call.line, no), id, call.invoked, ttl,
                     gained_since(world, call.invoked), *call.returned});
    }
  }
  return out;
}

Violations early_end_violations(LeaseId lease, Nanos now, std::span<const LeasePromise> promises) {
  Violations out;
  for (const LeasePromise& promise : promises) {
    const Nanos until = promise.requested_at + (promise.ttl * kSecond - promise.gained.value());
    if (promise.lease != lease || now >= until) continue;
    out.push_back(
        {"LeaseNeverEarly",
         text("lease {:x} is gone at {} ms, but {} was sent at {} ms and returned a TTL of {} s",
              lease.value(), now.value() / 1'000'000, promise.call,
              promise.requested_at.value() / 1'000'000, promise.ttl),
         {.leases = {lease}}});
  }
  return out;
}

Violations attachment_violations(std::uint32_t member, std::span<const AttachedKey> keys) {
  Violations out;
  for (const AttachedKey& one : keys) {
    const auto about = [&] {
      return Involved{{member}, {std::string(one.key.view())}, {one.lease}};
    };
    if (!one.lease_exists) {
      out.push_back({"LeaseKeysGone",
                     text("n{}: key {} is attached to lease {:x}, which no longer exists", member,
                          quoted(one.key.view()), one.lease.value()),
                     about()});
    } else if (one.lease_in_store != one.lease) {
      out.push_back(
          {"LeaseKeysGone",
           text("n{}: key {} is attached to lease {:x} in the lessor, but to lease {:x} in the "
                "store",
                member, quoted(one.key.view()), one.lease.value(), one.lease_in_store.value()),
           about()});
    }
  }
  return out;
}

bool is_permitted(const OrderedMap<std::string, rpc::UserRow>& users,
                  const OrderedMap<std::string, rpc::RoleRow>& roles, const std::string& user,
                  const rpc::Request& request) {
  // etcd authorizes other requests before it proposes them, so the user may be gone by the time they are applied.
  const bool accesses_keys = holds_alternative<rpc::RangeRequest>(request) ||
                             holds_alternative<rpc::PutRequest>(request) ||
                             holds_alternative<rpc::DeleteRangeRequest>(request) ||
                             holds_alternative<rpc::TxnRequest>(request);
  if (!accesses_keys) return true;
  const rpc::UserRow* row = users.find(user);
  return row != nullptr && visit(Permissions(roles, *row), request);
}

Violations holder_violations(std::int64_t revision, std::span<const LockHolder> holders) {
  std::map<std::string, std::vector<const LockHolder*>> by_lock;
  for (const LockHolder& one : holders) {
    if (one.key_is_there) by_lock[one.lock].push_back(&one);
  }
  Violations out;
  for (const auto& [lock, both] : by_lock) {
    if (both.size() < 2) continue;
    out.push_back({"OneHolder", text("{} (key created at revision {}) and {} (key created at "
                                     "revision {}) both hold the lock {} at revision {}",
                                     both[0]->program, both[0]->token, both[1]->program,
                                     both[1]->token, lock, revision)});
  }
  return out;
}

Violations lease_violations(const Member& member) {
  const VolatileState& memory = member.running();
  std::vector<AttachedKey> keys;
  for (const auto& [key, lease] : memory.lessor.items()) {
    AttachedKey one{
        .key = key, .lease = lease, .lease_exists = memory.lessor.find(lease) != nullptr};
    const auto found = memory.store.find(memory.backend, backend::View::Read, key.view(),
                                         memory.store.current_revision());
    if (found && found->has_value()) one.lease_in_store = (*found)->lease;
    keys.push_back(std::move(one));
  }
  return attachment_violations(member.no(), keys);
}

void ServiceRecord::observe_auth(const PreviousMemberState& then, const Member& now,
                                 Violations& out) {
  const VolatileState& memory = now.running();
  const bool is_looked_at = then.is_same_life(now) &&
                            then.gauges.applied == memory.applied.value() &&
                            then.applies == memory.apply.phase && then.store_is_free &&
                            then.auth_revision == memory.auth.revision();
  if (is_looked_at) return;
  if (memory.apply.phase != server::ApplyLane::Phase::Begin || !memory.batch_tx.free()) return;
  // After a restart, the store is ahead of the entries replayed so far.
  if (memory.applied < memory.consistent) return;
  const std::uint64_t index = memory.applied.value();
  auth_rests_.put(now.no(), {index, memory.auth.revision()});
  const std::uint64_t* known = auth_revisions_.find(index);
  if (known == nullptr) {
    auth_revisions_.put(index, memory.auth.revision());
  } else if (*known != memory.auth.revision()) {
    out.push_back(
        {"AuthRevEq",
         text("n{} has applied the entries up to {} and has auth revision {}, but the same entries "
              "earlier produced auth revision {}: an auth change was applied twice",
              now.no(), index, memory.auth.revision(), *known),
         {.members = {now.no()}}});
  }
}

void ServiceRecord::observe_request(const PreviousMemberState& then, const Member& now,
                                    Violations& out) {
  using Phase = server::ApplyLane::Phase;
  const VolatileState& memory = now.running();
  const bool begins = then.permissions && memory.apply.phase != Phase::TakeTx;
  const bool changed_auth =
      then.applies == Phase::Change && memory.auth.revision() > then.auth_revision;
  if ((!begins && !changed_auth) || memory.apply.error || memory.applying == memory.applied) return;
  const auto request = applying_request(memory);
  if (!request) return;
  if (changed_auth) {
    const std::string* user = user_losing_password(request->request);
    if (user != nullptr) credential_changes_.put({*user, memory.auth.revision()}, true);
    return;
  }
  if (request->username.empty()) return;
  check_permission(*then.permissions, now, *request, out);
  const bool writes = holds_alternative<rpc::PutRequest>(request->request) ||
                      holds_alternative<rpc::DeleteRangeRequest>(request->request);
  if (!writes) return;
  for (const auto& [change, present] : credential_changes_) {
    const auto& [user, revision] = change;
    const bool is_between = request->auth_revision < revision && revision <= memory.auth.revision();
    if (user != request->username || !is_between) continue;
    out.push_back(
        {"NoStaleCredentials",
         text("n{} applies entry {} of user {}, authenticated at auth revision {}, although "
              "that user's password became invalid at auth revision {}",
              now.no(), memory.applying.value(), user, request->auth_revision, revision),
         {.members = {now.no()}}});
  }
}

Violations ServiceRecord::standing(const World& world) const {
  Violations out;
  for (const auto& [no, rest] : auth_rests_) {
    if (no > world.member_count() || !world.member(no).up()) continue;
    const std::uint64_t* known = auth_revisions_.find(rest.applied);
    if (known == nullptr || *known == rest.revision) continue;
    out.push_back({"AuthRevEq",
                   text("n{} has auth revision {}, but the auth revision was {} when the entries "
                        "up to {} were first applied: the member applied an auth change twice",
                        no, rest.revision, *known, rest.applied),
                   {.members = {no}}});
  }
  return out;
}

Violations ServiceRecord::observe(const PreviousState& before, const World& after) {
  Violations out;
  for (const PreviousMemberState& then : before.members()) {
    const Member& now = after.member(then.no);
    if (!now.up()) continue;
    observe_auth(then, now, out);
    if (!then.is_same_life(now)) continue;
    check_leases(after, then, now, out);
    observe_request(then, now, out);
    check_served_reads(now, out);
  }
  if (may_change_holders(before, after)) check_holders(after, out);
  check_renewals(before, after, out);
  lease_ends_.observe(before, after, out);
  return out;
}

}  // namespace orrery::invariants
