// Names the fact behind each error that a member can return: the key, the user, the revision or the count that decided
// it. The numbers come from the conditions that the member's code recorded.
#include <algorithm>
#include <array>
#include <utility>

#include "auth/jwt.h"
#include "auth/tokens.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "base/uncoded_errors.h"
#include "compat/release.h"
#include "datadir/entry_payload.h"
#include "mvcc/request.h"
#include "narration/compare_operand.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "server/membership/membership.h"
#include "trace/decision.h"
#include "trace/obstacles.h"
#include "trace/permission_check.h"
#include "trace/request_text.h"
#include "trace/txn_explanation.h"

namespace orrery::trace {
namespace {

using narration::shown;
using narration::shown_key;

std::string describe_request(const Decision& d) {
  return request_text(d.request, d.leases, d.world);
}

std::string plain_failure(const Decision& d) {
  return text("n{} could not execute `{}`: {}.", d.member, describe_request(d), d.error->detail);
}

// -- keys

// With `memory`, only the branches that are taken.
void add_operations(std::vector<rpc::RequestOp>& out, const rpc::TxnRequest& txn,
                    const server::VolatileState* memory) {
  for (const auto* branch : {&txn.success, &txn.failure}) {
    if (memory != nullptr &&
        narration::compares_hold(*memory, txn.compare) != (branch == &txn.success))
      continue;
    for (const rpc::RequestOp& op : *branch) {
      const auto* inner = get_if<rpc::TxnRequest>(&op.request);
      if (inner != nullptr) add_operations(out, *inner, memory);
      if (inner == nullptr) out.push_back(op);
    }
  }
}

// Returns the first put of the request for which `matches` holds.
template <class Predicate>
std::optional<rpc::PutRequest> find_put(const Decision& d, bool only_taken,
                                        const Predicate& matches) {
  std::vector<rpc::RequestOp> all;
  if (const auto* put = get_if<rpc::PutRequest>(&d.request)) all.push_back({*put});
  if (const auto* txn = get_if<rpc::TxnRequest>(&d.request)) {
    add_operations(all, *txn, only_taken ? &d.run() : nullptr);
  }
  for (const rpc::RequestOp& op : all) {
    const auto* put = get_if<rpc::PutRequest>(&op.request);
    if (put != nullptr && matches(*put)) return *put;
  }
  return std::nullopt;
}

std::string empty_key(const Decision& d) {
  // "the put names a key"
  const std::string& condition = d.failed_guard()->description;
  const std::string part = condition.substr(4, condition.find(' ', 4) - 4);
  return text("The key of the {} is empty, and a key needs at least one byte.",
              part == "range" ? "get" : part);
}

std::string key_not_found(const Decision& d) {
  const mvcc::Store& store = d.run().store;
  const auto put = find_put(d, true, [&](const rpc::PutRequest& one) {
    return (one.ignore_value || one.ignore_lease) &&
           !store.index().find(one.key, store.current_revision());
  });
  if (!put) return "The transaction has an operation that is neither a get, put, delete nor txn.";
  return text("The key {} does not exist at revision {}, so the put cannot keep its {}.",
              shown_key(put->key), store.current_revision(), put->ignore_value ? "value" : "lease");
}

std::string value_provided(const Decision& d) {
  const auto put =
      find_put(d, false, [](auto& one) { return one.ignore_value && !one.value.empty(); });
  return text("The put of {} sets --ignore-value, but also has the value {}.", shown_key(put->key),
              shown(put->value));
}

std::string lease_provided(const Decision& d) {
  const auto put =
      find_put(d, false, [](auto& one) { return one.ignore_lease && one.lease != LeaseId(0); });
  return text("The put of {} sets --ignore-lease, but also has the lease {}.", shown_key(put->key),
              d.leases.name_of(put->lease));
}

std::string too_many_ops(const Decision& d) {
  return text("The transaction has a list of {} operations, and --max-txn-ops leaves room for {}.",
              d.failed_fact("operations"), d.failed_fact("limit"));
}

void keep_puts_of(rpc::TxnRequest& txn, const Blob& key) {
  for (auto* branch : {&txn.success, &txn.failure}) {
    std::erase_if(*branch, [&](const rpc::RequestOp& op) {
      const auto* put = get_if<rpc::PutRequest>(&op.request);
      return put != nullptr && put->key != key;
    });
    for (rpc::RequestOp& op : *branch) {
      if (auto* inner = get_if<rpc::TxnRequest>(&op.request)) keep_puts_of(*inner, key);
    }
  }
}

// The key at fault is one whose puts alone fail the store's validation.
std::string duplicate_key(const Decision& d) {
  const auto put = find_put(d, false, [&](const rpc::PutRequest& one) {
    rpc::TxnRequest txn = get<rpc::TxnRequest>(d.request);
    keep_puts_of(txn, one.key);
    return !mvcc::validate(txn, SIZE_MAX);
  });
  return text(
      "One branch of the transaction writes {} twice, and a revision can change a key only once.",
      put ? shown_key(put->key) : "a key");
}

std::int64_t requested_revision(const Decision& d) {
  if (const auto* get = get_if<rpc::RangeRequest>(&d.request)) return get->revision;
  if (const auto* compact = get_if<rpc::CompactionRequest>(&d.request)) return compact->revision;
  const auto* hash = message_in<rpc::HashKVRequest, rpc::MaintenanceRequest>(d.request);
  return hash != nullptr ? hash->revision : d.failed_fact("asked");
}

std::string compacted(const Decision& d) {
  return text("The request asks for revision {}, but n{} has already compacted at revision {}.",
              requested_revision(d), d.member, d.run().store.compact_revision());
}

std::string future_revision(const Decision& d) {
  return text("The request asks for revision {}, but n{}'s store is only at revision {}.",
              requested_revision(d), d.member, d.run().store.current_revision());
}

std::string alarmed_members(const Decision& d, rpc::AlarmType type) {
  std::vector<std::string> names;
  for (const rpc::AlarmMember& one : d.run().alarms.list(type)) {
    names.push_back(member_name(d.world, one.member_id));
  }
  return narration::format_list(names);
}

std::string no_space(const Decision& d) {
  const std::string alarmed = alarmed_members(d, rpc::AlarmType::NoSpace);
  if (!alarmed.empty()) {
    return text(
        "The NOSPACE alarm of {} is active: puts fail until space is freed and `alarm disarm` "
        "clears it.",
        alarmed);
  }
  return text("n{}'s backend has {} bytes, and with this request it reaches its quota of {} bytes.",
              d.member, d.run().backend.size(), d.world.settings_of(d.member).store.quota_bytes);
}

std::string corrupt_cluster(const Decision& d) {
  return text("The CORRUPT alarm of {} is active, because the members' stores differ.",
              alarmed_members(d, rpc::AlarmType::Corrupt));
}

std::string too_large(const Decision& d) {
  const rpc::InternalRequest logged{
      .id = 0, .username = d.user.username, .auth_revision = d.user.revision, .request = d.request};
  return text("The request takes about {} bytes in the log, and --max-request-bytes is {}.",
              datadir::encode_payload(datadir::StorageVersion{}, logged).size(),
              d.world.settings_of(d.member).calls.max_request_bytes);
}

// -- leases

std::string lease_not_found(const Decision& d) {
  const LeaseId id = d.failed_lease();
  const std::string name = d.leases.name_of(id);
  std::optional<std::int64_t> ttl;
  for (const auto& [no, client] : d.world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      const auto* revoke = message_in<rpc::LeaseRevokeRequest, rpc::LeaseRequest>(call.request);
      if (!call.answer || call.answer->error) continue;
      if (revoke != nullptr && revoke->id == id)
        return text("Lease {} was revoked by c{}.", name, no);
      const auto* grant =
          get_if<rpc::LeaseGrantResponse>(get_if<rpc::LeaseResponse>(&call.answer->response));
      if (grant != nullptr && grant->id == id) ttl = grant->ttl;
    }
  }
  if (ttl)
    return text("Lease {} no longer exists: its TTL was {} s, and it has ended.", name, *ttl);
  return text("n{} has no lease {}.", d.member, name);
}

std::string lease_exists(const Decision& d) {
  return text("A lease with the ID {:x} already exists.", d.failed_lease().value());
}

std::string ttl_too_large(const Decision& d) {
  return text("The TTL of {} s is above the maximum of {} s.", d.failed_fact("ttl"),
              lease::kMaxTtl);
}

// -- users and roles

struct AuthNames {
  std::string user;
  std::string role;
};

// The field `name` is a user in some requests and a role in others.
AuthNames names_in(const Decision& d) {
  AuthNames out;
  const auto read = [&]<class Message>(const Message& message) {
    constexpr bool kNamesRole = std::is_same_v<Message, rpc::AuthRoleAddRequest> ||
                                std::is_same_v<Message, rpc::AuthRoleGrantPermissionRequest>;
    if constexpr (requires { message.name; }) (kNamesRole ? out.role : out.user) = message.name;
    if constexpr (requires { message.user; }) out.user = message.user;
    if constexpr (requires { message.role; }) out.role = message.role;
  };
  if (const auto* request = get_if<rpc::AuthRequest>(&d.request)) visit(read, *request);
  return out;
}

std::string denied(const Decision& d) {
  const bool adds_nobody =
      d.error->code == Errc::UserEmpty && (!d.run().auth.enabled() || !d.user.username.empty());
  return adds_nobody ? "The name of the new user is empty." : explain_permissions(d).sentence;
}

std::string auth_failed(const Decision& d) {
  const std::string user = names_in(d).user;
  return d.run().auth.users().contains(user)
             ? text("The password given for user {} is wrong.", shown(user))
             : text("User {} does not exist, although etcd's error does not reveal that.",
                    shown(user));
}

std::string invalid_jwt(const Decision& d) {
  const auto jwt = auth::parse_jwt(d.token);
  if (!jwt) return "The auth token is not a JWT.";
  const Nanos offset = d.world.member(d.member).faults().wall_offset;
  const std::int64_t now =
      (d.world.clock_of(d.member) + offset.value()).value() / seconds(1).value();
  if (!jwt->claims.expires || *jwt->claims.expires > now)
    return "The JWT was not issued by this cluster.";
  const std::string clock = offset > Nanos(0) ? text(", by n{}'s clock, which is {} ahead",
                                                     d.member, narration::time_text(offset))
                                              : "";
  return text("The JWT has outlived its TTL of {} s{}.", d.run().auth.rules().token_ttl, clock);
}

std::string invalid_token(const Decision& d) {
  const auth::AuthStore& auth = d.run().auth;
  if (auth.provider_is_off())
    return text("n{}'s token provider is off, so it accepts no token.", d.member);
  if (auth.rules().jwt) return invalid_jwt(d);
  if (!auth::token_index(d.token))
    return "The auth token is malformed: a simple token ends in a dot and a log index.";
  switch (d.token_loss.kind) {
    case TokenLoss::Kind::Expired:
      return text("The auth token expired on n{} after {} s without use (--auth-token-ttl).",
                  d.member, auth.rules().token_ttl);
    case TokenLoss::Kind::Restarted:
      return text("n{} has restarted since the login, and it keeps simple tokens only in memory.",
                  d.member);
    case TokenLoss::Kind::Revoked:
      return text("n{} has revoked the auth token since the login.", d.member);
    case TokenLoss::Kind::NeverKnown: break;
  }
  return text("n{} has no record of the login that issued the auth token.", d.member);
}

std::string invalid_auth_change(const Decision& d) {
  const auto* grant = message_in<rpc::AuthRoleGrantPermissionRequest, rpc::AuthRequest>(d.request);
  if (grant == nullptr || !grant->permission) {
    return text("Authentication is enabled, and `{}` would leave nobody to administer it.",
                describe_request(d));
  }
  if (grant->permission->key.empty()) return "The permission's key is empty.";
  return text("The permission's range is empty: its end {} is not after its key {}.",
              shown_key(grant->permission->range_end), shown_key(grant->permission->key));
}

std::string permission_not_granted(const Decision& d) {
  const KeyRange keys = keys_in(d.request).front();
  return text("Role {} has no permission on exactly {}.", shown(names_in(d).role),
              narration::describe_range(keys.key, keys.range_end));
}

struct NameCause {
  Errc code;
  std::string_view description;
};

constexpr auto kNameCauses = std::to_array<NameCause>({
    {Errc::RoleEmpty, "The name of the new role is empty."},
    {Errc::UserAlreadyExist, "User {0} already exists."},
    {Errc::UserNotFound, "User {0} does not exist."},
    {Errc::RoleAlreadyExist, "Role {1} already exists."},
    {Errc::RoleNotFound, "Role {1} does not exist."},
    {Errc::RoleNotGranted, "User {0} does not have the role {1}."},
    {Errc::PermissionNotGiven, "The grant to role {1} carries no permission."},
    {Errc::AuthNotEnabled, "Authentication is off, so user {0} cannot log in."},
    {Errc::RootUserNotExist, "User root does not exist, and `auth enable` requires it."},
    {Errc::RootRoleNotExist,
     "User root does not have the role root, which `auth enable` requires."},
});

// -- members

struct MemberChange {
  NodeId id;
  std::vector<std::string> urls;
};

MemberChange change_in(const Decision& d) {
  MemberChange out;
  const auto read = [&](const auto& message) {
    if constexpr (requires { message.id; }) out.id = message.id;
    if constexpr (requires { message.peer_urls; }) out.urls = message.peer_urls;
  };
  if (const auto* request = get_if<rpc::ClusterRequest>(&d.request)) visit(read, *request);
  const auto* move = message_in<rpc::MoveLeaderRequest, rpc::MaintenanceRequest>(d.request);
  if (move != nullptr) out.id = move->target_id;
  return out;
}

std::string urls_invalid(const Decision& d) {
  return text("The peer URLs {} are not of the form http://HOST:PORT.",
              shown_key(joined(change_in(d).urls, ","), 60));
}

std::string member_not_found(const Decision& d) {
  const NodeId id = change_in(d).id;
  if (id == NodeId(0) && !change_in(d).urls.empty()) {
    return "The ID that follows from these peer URLs and this second belongs to a removed member.";
  }
  return d.run().membership.removed().contains(id)
             ? text("The member {} was removed from the cluster.", member_name(d.world, id))
             : text("No member of the cluster has the ID {:x}.", id.value());
}

std::string url_in_use(const Decision& d) {
  const MemberChange change = change_in(d);
  for (const auto& [id, member] : d.run().membership.members()) {
    const auto url = std::ranges::find_first_of(change.urls, member.peer_urls);
    if (id == change.id || url == change.urls.end()) continue;
    return text("The member {} already has the peer URL {}.", member_name(d.world, id),
                shown_key(*url, 60));
  }
  return "The ID that follows from these peer URLs and this second belongs to a current member.";
}

std::string not_a_learner(const Decision& d) {
  return text("{} is already a voter, and only a learner can be promoted.",
              member_name(d.world, change_in(d).id));
}

std::string too_many_learners(const Decision& d) {
  return text("The cluster already has {}, and its limit on learners is {}.",
              count_text(static_cast<std::uint64_t>(d.failed_fact("learners")), "learner"),
              d.failed_fact("max_learners"));
}

std::string not_enough_started(const Decision& d) {
  return text(
      "After this change, only {} of {} voters would have been started, which is no quorum.",
      d.failed_fact("then.started"), d.failed_fact("then.all"));
}

std::string learner_not_ready(const Decision& d) {
  return text(
      "The learner {} has the log up to index {} and the leader up to {}, and promotion needs 90 "
      "percent.",
      member_name(d.world, change_in(d).id), d.failed_fact("match"), d.failed_fact("own"));
}

std::string unhealthy(const Decision& d) {
  const bool adds = d.failed_guard("needed") != nullptr;
  const std::int64_t needed = adds ? d.failed_fact("needed") : d.failed_fact("needed + 1");
  const bool needs_all = adds && std::cmp_equal(needed, d.run().membership.voters());
  return text(
      "n{} counts {} as connected for the last 5 s, itself included, and this change needs {}{}.",
      d.member, count_text(static_cast<std::uint64_t>(d.failed_fact("connected")), "voter"), needed,
      needs_all ? ", which is every voter" : "");
}

std::string not_for_learner(const Decision& d) {
  return text("n{} is a learner, which serves only serializable reads and its status.", d.member);
}

// -- leadership

std::string not_leader(const Decision& d) {
  const NodeId leader = d.run().raft.leader();
  return text("Only the leader serves `{}`, and n{} {}.", describe_request(d), d.member,
              leader == NodeId(0) ? "knows of none" : "follows " + member_name(d.world, leader));
}

std::string bad_transferee(const Decision& d) {
  const NodeId id = change_in(d).id;
  return text("The target {} is {}, and only a voter can become the leader.",
              member_name(d.world, id),
              d.run().membership.find(id) == nullptr ? "not a member" : "a learner");
}

std::string transfer_timed_out(const Decision& d) {
  const NodeId id = change_in(d).id;
  const std::uint32_t no = d.world.number_of(id);
  std::string_view state = "won no election in time";
  if (no != 0 && are_apart(d.world, server::member_address(d.member), server::member_address(no))) {
    state = "is partitioned from the leader";
  }
  if (no == 0 || !d.world.member(no).up()) state = "is not running";
  return text("The target {} {}, so the leadership did not move.", member_name(d.world, id), state);
}

std::string leader_changed(const Decision& d) {
  const raft::Raft& raft = d.run().raft;
  if (raft.leader() == NodeId(0)) return plain_failure(d);
  return text(
      "While n{} waited for its read index, {} became its leader, and an index from before cannot "
      "be trusted.",
      d.member, member_name(d.world, raft.leader()));
}

std::string proposal_dropped(const Decision& d) {
  const GuardRecord* guard = d.failed_guard();
  if (d.failed_guard("transferee") != nullptr) {
    return text(
        "n{} is transferring its leadership to {}, and takes no proposals meanwhile.", d.member,
        member_name(d.world, NodeId(static_cast<std::uint64_t>(d.failed_fact("transferee")))));
  }
  if (guard == nullptr) return plain_failure(d);
  return text("n{}'s Raft takes a proposal only if {}.", d.member, guard->description);
}

std::string too_many_requests(const Decision& d) {
  return text(
      "n{} has committed up to index {} but applied only up to {}, and accepts no proposal beyond "
      "a gap of {}.",
      d.member, d.failed_fact("committed"), d.failed_fact("applied"), d.failed_fact("gap_limit"));
}

// A traced request has more to say: see waits_for().
std::string timed_out(const Decision& d) {
  if (!narration::is_write(d.request)) return read_index_obstacle(d.world, d.member).text;
  const std::string obstacle = leader_obstacle(d.world, d.member).text;
  return text("n{} did not apply the request within {}{}.", d.member,
              narration::time_text(d.world.settings_of(d.member).calls.request_timeout),
              obstacle.empty() ? "" : ": " + obstacle);
}

// -- downgrades

std::string downgrade_cause(const Decision& d) {
  const auto* request = message_in<rpc::DowngradeRequest, rpc::MaintenanceRequest>(d.request);
  const server::Membership& cluster = d.run().membership;
  const Errc code = d.error->code;
  if (code == Errc::DowngradeTargetFormat) {
    return text("The target {} is not a version such as 3.5.", shown(request->version));
  }
  if (code == Errc::DowngradeTargetInvalid) {
    return text("The cluster's version is {}, and the target {} is not the minor version below it.",
                cluster.version(), shown(request->version));
  }
  return code == Errc::DowngradeInProcess
             ? text("A downgrade to {} is already under way.", cluster.downgrade().target_version)
             : text("The cluster is at version {}, and no downgrade is under way.",
                    cluster.version());
}

std::string unmapped(const Decision& d) {
  const std::string& detail = d.error->detail;
  if (uncoded_kind(*d.error) == UncodedError::UnknownMethod) {
    return text("n{} runs etcd {}, which does not have `{}`.", d.member,
                server::release_of(d.world.member(d.member).plan().release()), describe_request(d));
  }
  if (uncoded_kind(*d.error) == UncodedError::UserWithoutPassword) {
    return text("User {} was created with --no-password.", shown(names_in(d).user));
  }
  if (uncoded_kind(*d.error) == UncodedError::NotPrimaryLessor) {
    return text("n{} could not confirm that it still leads, and only the leader renews leases.",
                d.member);
  }
  const GuardRecord* guard = d.failed_guard();
  if (guard != nullptr && detail.starts_with("etcdserver: ")) {
    return text("n{} serves `{}` only if {}.", d.member, describe_request(d), guard->description);
  }
  return plain_failure(d);
}

struct ErrorCause {
  Errc code;
  std::string (*describe)(const Decision&);
};

constexpr auto kErrorCauses = std::to_array<ErrorCause>({
    {Errc::EmptyKey, empty_key},
    {Errc::KeyNotFound, key_not_found},
    {Errc::ValueProvided, value_provided},
    {Errc::LeaseProvided, lease_provided},
    {Errc::TooManyOps, too_many_ops},
    {Errc::DuplicateKey, duplicate_key},
    {Errc::Compacted, compacted},
    {Errc::FutureRev, future_revision},
    {Errc::NoSpace, no_space},
    {Errc::CorruptCluster, corrupt_cluster},
    {Errc::RequestTooLarge, too_large},
    {Errc::LeaseNotFound, lease_not_found},
    {Errc::LeaseExist, lease_exists},
    {Errc::LeaseTtlTooLarge, ttl_too_large},
    {Errc::UserEmpty, denied},
    {Errc::AuthOldRevision, denied},
    {Errc::PermissionDenied, denied},
    {Errc::AuthFailed, auth_failed},
    {Errc::InvalidAuthToken, invalid_token},
    {Errc::InvalidAuthMgmt, invalid_auth_change},
    {Errc::PermissionNotGranted, permission_not_granted},
    {Errc::MemberUrlsInvalid, urls_invalid},
    {Errc::MemberNotFound, member_not_found},
    {Errc::MemberExists, url_in_use},
    {Errc::PeerUrlExists, url_in_use},
    {Errc::MemberNotLearner, not_a_learner},
    {Errc::TooManyLearners, too_many_learners},
    {Errc::NotEnoughStarted, not_enough_started},
    {Errc::LearnerNotReady, learner_not_ready},
    {Errc::UnhealthyCluster, unhealthy},
    {Errc::NotForLearner, not_for_learner},
    {Errc::NotLeader, not_leader},
    {Errc::BadLeaderTransferee, bad_transferee},
    {Errc::LeaderTransferTimeout, transfer_timed_out},
    {Errc::LeaderChanged, leader_changed},
    {Errc::ProposalDropped, proposal_dropped},
    {Errc::TooManyRequests, too_many_requests},
    {Errc::Timeout, timed_out},
    {Errc::TimeoutLeaderFail, timed_out},
    {Errc::TimeoutConnectionLost, timed_out},
    {Errc::DowngradeTargetFormat, downgrade_cause},
    {Errc::DowngradeTargetInvalid, downgrade_cause},
    {Errc::DowngradeInProcess, downgrade_cause},
    {Errc::NoInflightDowngrade, downgrade_cause},
});

}  // namespace

std::string error_cause(const Decision& decision) {
  const auto row = std::ranges::find(kErrorCauses, decision.error->code, &ErrorCause::code);
  if (row != kErrorCauses.end()) return row->describe(decision);
  const auto named = std::ranges::find(kNameCauses, decision.error->code, &NameCause::code);
  if (named == kNameCauses.end()) return unmapped(decision);
  AuthNames names = names_in(decision);
  // The missing user can be the caller, whose token has outlived it.
  const std::string& caller = decision.user.username;
  if (named->code == Errc::UserNotFound && !caller.empty() &&
      !decision.run().auth.users().contains(caller))
    names.user = caller;
  return fmt::format(fmt::runtime(named->description), shown(names.user), shown(names.role));
}

}  // namespace orrery::trace
