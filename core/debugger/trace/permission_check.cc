#include "trace/permission_check.h"

#include <algorithm>

#include "base/safety_rules.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "server/writes/apply_parts.h"
#include "sim/student_function.h"
#include "sim/world_lookups.h"
#include "trace/check_facts.h"
#include "trace/decision.h"
#include "trace/request_text.h"

namespace orrery::trace {
namespace {

using rpc::PermissionType;

constexpr BytesView kNoEnd("\0", 1);

Blob range_end_of(const Interval& interval) {
  if (interval == Interval::of_key(interval.begin.view())) return {};
  return interval.end.empty() ? Blob(kNoEnd) : interval.end;
}

std::vector<KeyRange> joined_ranges(const IntervalTree<bool>& tree) {
  std::vector<Interval> all;
  for (const auto& entry : tree) {
    const Interval& range = entry.range;
    if (!range.end.empty() && range.end <= range.begin) continue;
    if (all.empty() || (!all.back().end.empty() && all.back().end < range.begin)) {
      all.push_back(range);
    } else if (!all.back().end.empty() && (range.end.empty() || all.back().end < range.end)) {
      all.back().end = range.end;
    }
  }
  std::vector<KeyRange> out;
  out.reserve(all.size());
  for (const Interval& one : all) {
    out.push_back({one.begin, range_end_of(one)});
  }
  return out;
}

bool lies_in(BytesView key, const Blob& first, const Blob& range_end) {
  if (range_end.empty()) return key == first.view();
  return first.view() <= key && (range_end.view() == kNoEnd || key < range_end.view());
}

// The auth store merges a user's roles, so it cannot say which of them overlap the keys.
bool grants_some(const rpc::RoleRow& role, PermissionType type, const KeyRange& keys) {
  return std::ranges::any_of(role.permissions, [&](const rpc::Permission& one) {
    if (one.type != type && one.type != PermissionType::ReadWrite) return false;
    return lies_in(keys.key, one.key, one.range_end) || lies_in(one.key, keys.key, keys.range_end);
  });
}

// Whether the roles leave no gap in the keys. A bug or a student may have changed the check of the member.
bool grants_all(const std::vector<RoleGrants>& roles, const Access& access) {
  std::vector<Interval> granted;
  for (const RoleGrants& role : roles) {
    for (const rpc::Permission& one : role.permissions) {
      if (one.type == access.type || one.type == PermissionType::ReadWrite)
        granted.push_back(auth::interval_of(one.key, one.range_end));
    }
  }
  std::ranges::sort(granted, {}, &Interval::begin);
  Interval rest = auth::interval_of(access.keys.key, access.keys.range_end);
  for (const Interval& one : granted) {
    if (rest.begin < one.begin) return false;
    if (one.end.empty() || (!rest.end.empty() && rest.end <= one.end)) return true;
    rest.begin = std::max(rest.begin, one.end);
  }
  return false;
}

std::string describe_roles(const std::vector<std::string>& roles) {
  constexpr std::size_t kNamed = 3;
  std::vector<std::string> names;
  for (std::size_t i = 0; i < std::min(roles.size(), kNamed); ++i) {
    names.push_back(narration::shown(roles[i]));
  }
  if (roles.size() > kNamed) names.push_back(text("{} more", roles.size() - kNamed));
  return plural(roles.size(), "role") + " " + narration::format_list(names);
}

// Makes the lookups of one user on one member.
class Lookups {
 public:
  Lookups(const sim::World& world, std::uint32_t member, auth::AuthInfo auth_info)
      : memory_(world.member(member).running()),
        auth_info_(std::move(auth_info)),
        has_function_(world.config().function != nullptr),
        rules_(world.member(member).behavior().omitted_rules) {}

  void add(PermissionType type, const KeyRange& keys, std::string purpose = {}) {
    const auth::AuthStore& auth = memory_.auth;
    const Result<void> allowed = type == PermissionType::Write
                                     ? auth.may_write(auth_info_, keys.key, keys.range_end)
                                     : auth.may_read(auth_info_, keys.key, keys.range_end);
    Access& out = all_.emplace_back();
    out.type = type;
    out.keys = keys;
    out.purpose = std::move(purpose);
    if (!allowed) out.refusal = allowed.error().code;
    if (const rpc::UserRow* user = auth.users().find(auth_info_.username)) {
      for (const std::string& name : user->roles) {
        const rpc::RoleRow* role = auth.roles().find(name);
        if (role != nullptr && grants_some(*role, type, keys)) out.roles.push_back(name);
      }
    }
    out.reason = reason_of(out);
  }

  void add_lease(PermissionType type, LeaseId id, const LeaseNames& leases) {
    for (const Blob& key : memory_.lessor.keys_of(id)) {
      add(type, {key, {}}, "attached to lease " + leases.name_of(id));
    }
  }

  // Adds what the newest release checks for a get, put or delete.
  template <class Message>
  void add_operation(const Message& message, const LeaseNames& leases) {
    if constexpr (std::is_same_v<Message, rpc::RangeRequest>) {
      add(PermissionType::Read, {message.key, message.range_end});
    } else if constexpr (std::is_same_v<Message, rpc::PutRequest>) {
      add(PermissionType::Write, {message.key, {}});
      add_lease(PermissionType::Write, message.lease, leases);
      if (message.prev_kv) add(PermissionType::Read, {message.key, {}}, "returned by --prev-kv");
    } else if constexpr (std::is_same_v<Message, rpc::DeleteRangeRequest>) {
      const KeyRange keys{message.key, message.range_end};
      add(PermissionType::Write, keys);
      if (message.prev_kv) add(PermissionType::Read, keys, "returned by --prev-kv");
    }
  }

  void add_txn(const rpc::TxnRequest& txn, const LeaseNames& leases) {
    for (const rpc::Compare& one : txn.compare) add(PermissionType::Read, {one.key, one.range_end});
    for (const auto* branch : {&txn.success, &txn.failure}) {
      for (const rpc::RequestOp& op : *branch) {
        visit([&](const auto& held) { add_operation(held, leases); }, op.request);
      }
    }
  }

  std::vector<Access> take() { return std::move(all_); }

 private:
  std::string reason_of(const Access& access) const {
    const auth::AuthStore& auth = memory_.auth;
    if (!auth.enabled()) return "authentication is off";
    if (access.refusal == Errc::UserEmpty) return "the request names no user";
    if (access.refusal == Errc::AuthOldRevision) return "the request's auth revision is too old";
    if (!auth.users().contains(auth_info_.username)) return "the user does not exist";
    if (auth.has_role(auth_info_.username, std::string(auth::kRoot))) return "allowed by role root";
    const bool is_granted = grants_all(permissions_of(auth, auth_info_.username).roles, access);
    const std::string_view checker = has_function_ ? "your function" : "the member";
    if (!access.refusal) {
      if (is_granted && !access.roles.empty()) return "allowed by " + describe_roles(access.roles);
      if (access.roles.empty() && !has_function_)
        return "allowed, because the member omits the check";
      return text("not all of it is granted, but {} allows it", checker);
    }
    if (!auth.cache().contains(auth_info_.username))
      return "the member's permission cache is empty";
    if (is_granted) return text("all of it is granted, but {} refuses it", checker);
    return access.roles.empty() ? text("no {} range contains it", permission_text(access.type))
                                : "only a part is granted, by " + describe_roles(access.roles);
  }

  const server::VolatileState& memory_;
  auth::AuthInfo auth_info_;
  bool has_function_;
  RuleScope rules_;
  std::vector<Access> all_;
};

// Which operations of a transaction are checked depends on the release, so this asks the server's own code.
bool server_allows(const Decision& decision, const rpc::TxnRequest& txn) {
  const sim::World& world = decision.world;
  server::Member member = world.member(decision.member);
  server::Effects effects(world.now(), world.config().seed, world.settings_of(decision.member),
                          nullptr);
  return server::may_run_txn(server::Context(effects, member), decision.user, txn).has_value();
}

void drop_refused(std::vector<Access>& accesses) {
  std::erase_if(accesses, [](const Access& one) { return one.refusal.has_value(); });
}

void add_parts(std::vector<Access>& out, const Decision& decision, const rpc::TxnRequest& txn,
               bool is_nested) {
  const auto add = [&](const rpc::TxnRequest& part) {
    const std::vector<Access> more = accesses_in_txn(decision, part, is_nested);
    out.insert(out.end(), more.begin(), more.end());
  };
  for (const rpc::Compare& one : txn.compare) add({{one}, {}, {}});
  for (const auto* branch : {&txn.success, &txn.failure}) {
    for (const rpc::RequestOp& op : *branch) {
      const auto* inner = get_if<rpc::TxnRequest>(&op.request);
      if (inner != nullptr) add_parts(out, decision, *inner, true);
      if (inner == nullptr) add({{}, {op}, {}});
    }
  }
}

std::vector<Access> accesses_of(const Decision& decision) {
  const rpc::Request& request = decision.request;
  if (const auto* txn = get_if<rpc::TxnRequest>(&request)) {
    std::vector<Access> out;
    add_parts(out, decision, *txn, false);
    return out;
  }
  Lookups lookups(decision.world, decision.member, decision.user);
  visit([&](const auto& held) { lookups.add_operation(held, decision.leases); }, request);
  using rpc::LeaseRequest;
  if (const auto* revoke = message_in<rpc::LeaseRevokeRequest, LeaseRequest>(request)) {
    lookups.add_lease(PermissionType::Write, revoke->id, decision.leases);
  } else if (const auto* renew = message_in<rpc::LeaseKeepAliveRequest, LeaseRequest>(request)) {
    lookups.add_lease(PermissionType::Write, renew->id, decision.leases);
  } else if (const auto* ttl = message_in<rpc::LeaseTimeToLiveRequest, LeaseRequest>(request)) {
    if (ttl->keys) lookups.add_lease(PermissionType::Read, ttl->id, decision.leases);
  } else if (message_in<rpc::LeaseLeasesRequest, LeaseRequest>(request) != nullptr) {
    for (const auto& [id, lease] : decision.run().lessor.leases()) {
      lookups.add_lease(PermissionType::Read, id, decision.leases);
    }
  }
  return lookups.take();
}

// "write /locks/17, which is attached to lease L1"
narration::Operand access_operand(const Access& access) {
  return {"access", text("{} {}{}", permission_text(access.type),
                         narration::describe_range(access.keys.key, access.keys.range_end),
                         access.purpose.empty() ? "" : ", which is " + access.purpose)};
}

narration::WordedFact denial_fact(const PermissionCheck& check, std::string_view what) {
  const narration::Operand user{"user", narration::shown(check.user.user)};
  const narration::Operand request{"request", std::string(what)};
  if (check.refusal == Errc::UserEmpty) {
    return {"user-needed",
            "authentication is enabled, and the request ({request}) names no user: it needs --user",
            {request}};
  }
  if (check.refusal == Errc::AuthOldRevision) {
    return {"auth-revision-old",
            "the request of user {user} [carries|carried] auth revision {asked}, but {n} [is|was] "
            "at auth revision {auth-revision}",
            {user, {"asked", check.request_revision}, {"auth-revision", check.member_revision}}};
  }
  if (!check.user.exists)
    return {"denied-no-user", "user {user} [does|did] not exist on {n}", {user}};
  const Access* access = check.deciding();
  if (access == nullptr || !access->refusal) {
    return {"denied-not-root",
            "user {user} does not have the role root, which {request} requires",
            {user, request}};
  }
  if (check.user.roles.empty()) {
    return {"denied-no-role",
            "user {user} has no role, and so may not {access}",
            {user, access_operand(*access)}};
  }
  if (!access->roles.empty()) {
    return {"denied-in-part",
            "user {user} may not {access}: {lookup}",
            {user, access_operand(*access), {"lookup", access->reason}}};
  }
  std::vector<std::string> roles;
  roles.reserve(check.user.roles.size());
  for (const RoleGrants& one : check.user.roles) roles.push_back(one.role);
  return {"denied",
          "no role of user {user} may {access}: the user has the {roles}",
          {user, access_operand(*access), {"roles", describe_roles(roles)}}};
}

narration::WordedFact verdict_fact(const PermissionCheck& check, std::string_view what) {
  if (!check.is_enabled)
    return {"allowed-to-all", "authentication is off, so every request is allowed"};
  if (check.refusal) return denial_fact(check, what);
  const narration::Operand user{"user", narration::shown(check.user.user)};
  const Access* access = check.deciding();
  if (access == nullptr) return {"allowed-request", "user {user} may send this request", {user}};
  if (check.accesses.size() > 1) {
    return {"allowed-lookups",
            "user {user} [passes|passed] all {count} lookups",
            {user, {"count", check.accesses.size()}}};
  }
  return {"allowed",
          "user {user} may {access}: {lookup}",
          {user, access_operand(*access), {"lookup", access->reason}}};
}

narration::WordedFact verdict_fact(const PermissionCheck& check, const Decision& decision) {
  const bool needs_root = std::ranges::any_of(decision.guards, [](const GuardRecord& guard) {
    return guard.rule == SafetyRule::AdminNeedsRoot && guard.held;
  });
  if (!needs_root || check.refusal || !check.accesses.empty())
    return verdict_fact(check, server::name_of(decision.request));
  return {"allowed-to-root",
          "user {user} has the role root",
          {{"user", narration::shown(check.user.user)}}};
}

PermissionCheck check_on(const sim::World& world, std::uint32_t member,
                         const auth::AuthInfo& auth_info) {
  const auth::AuthStore& auth = world.member(member).running().auth;
  PermissionCheck out;
  out.member = member;
  out.is_enabled = auth.enabled();
  out.request_revision = auth_info.revision;
  out.member_revision = auth.revision();
  out.user = permissions_of(auth, auth_info.username);
  return out;
}

}  // namespace

UserPermissions permissions_of(const auth::AuthStore& store, const std::string& user) {
  UserPermissions out;
  out.user = user;
  const rpc::UserRow* row = store.users().find(user);
  if (row == nullptr) return out;
  out.exists = true;
  out.is_root = store.has_role(user, std::string(auth::kRoot));
  for (const std::string& name : row->roles) {
    const rpc::RoleRow* role = store.roles().find(name);
    out.roles.push_back(
        {name, role == nullptr ? std::vector<rpc::Permission>() : role->permissions});
  }
  if (const auth::Permissions* cached = store.cache().find(user)) {
    out.readable = joined_ranges(cached->readable);
    out.writable = joined_ranges(cached->writable);
  }
  return out;
}

const Access* PermissionCheck::deciding() const {
  const auto refused =
      std::ranges::find_if(accesses, [](const Access& one) { return one.refusal.has_value(); });
  if (refused != accesses.end()) return &*refused;
  return accesses.empty() ? nullptr : &accesses.front();
}

Result<PermissionCheck> try_access(const sim::World& world, std::uint32_t member,
                                   const std::string& user, PermissionType type,
                                   const KeyRange& keys) {
  const server::VolatileState* memory =
      member == 0 ? sim::find_furthest(world) : sim::find_running(world, member);
  if (memory == nullptr) {
    return fail(Errc::InvalidState, member == 0
                                        ? "no member is running, so none can check a permission"
                                        : text("n{} is not running", member));
  }
  const sim::FunctionScope with_student_function(world);
  const auto check_at = [&](std::uint32_t no) {
    // As with a token that this member has just issued.
    const auth::AuthInfo auth_info{user,
                                   user.empty() ? 0 : world.member(no).running().auth.revision()};
    Lookups lookups(world, no, auth_info);
    if (type != PermissionType::Write) lookups.add(PermissionType::Read, keys);
    if (type != PermissionType::Read) lookups.add(PermissionType::Write, keys);
    PermissionCheck check = check_on(world, no, auth_info);
    check.accesses = lookups.take();
    check.refusal = check.deciding()->refusal;
    return check;
  };
  PermissionCheck out;
  std::vector<MemberVerdict> members;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!world.member(no).up()) continue;
    PermissionCheck one = check_at(no);
    members.push_back({.member = no, .auth_revision = one.member_revision, .refusal = one.refusal});
    if (&world.member(no).running() == memory) out = std::move(one);
  }
  out.members = std::move(members);
  out.sentence = narration::sentence_about(out.member, verdict_fact(out, permission_text(type)));
  return out;
}

PermissionCheck explain_permissions(const Decision& decision) {
  const sim::FunctionScope with_student_function(decision.world);
  PermissionCheck out = check_on(decision.world, decision.member, decision.user);
  out.step = decision.step;
  out.accesses = accesses_of(decision);
  if (decision.error && is_denial(decision.error->code)) out.refusal = decision.error->code;
  // A request that passed shows that this release does not make a lookup that would have failed.
  if (!out.refusal) drop_refused(out.accesses);
  out.sentence = narration::sentence_about(out.member, verdict_fact(out, decision));
  return out;
}

narration::WordedFact permission_fact(const Decision& decision) {
  return verdict_fact(explain_permissions(decision), decision);
}

std::vector<Access> accesses_in_txn(const Decision& decision, const rpc::TxnRequest& part,
                                    bool is_nested) {
  Lookups lookups(decision.world, decision.member, decision.user);
  lookups.add_txn(part, decision.leases);
  std::vector<Access> out = lookups.take();
  const bool has_refusal =
      std::ranges::any_of(out, [](const Access& one) { return one.refusal.has_value(); });
  if (!has_refusal) return out;
  const rpc::TxnRequest whole = is_nested ? rpc::TxnRequest{{}, {rpc::RequestOp{part}}, {}} : part;
  if (server_allows(decision, whole)) drop_refused(out);
  return out;
}

bool is_denial(Errc code) {
  return code == Errc::PermissionDenied || code == Errc::AuthOldRevision || code == Errc::UserEmpty;
}

}  // namespace orrery::trace
