// Names the fact behind each error that a member can return: the key, the user, the revision or the count that decided
// it. The numbers come from the conditions that the member's code recorded.
#include <algorithm>
#include <array>
#include <utility>

#include "auth/jwt.h"
#include "auth/tokens.h"
#include "base/text.h"
#include "base/uncoded_errors.h"
#include "compat/release.h"
#include "datadir/entry_payload.h"
#include "mvcc/request.h"
#include "narration/compare_operand.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "server/membership/membership.h"
#include "trace/check_facts.h"
#include "trace/decision.h"
#include "trace/obstacles.h"
#include "trace/permission_check.h"
#include "trace/request_text.h"
#include "trace/txn_explanation.h"

namespace orrery::trace {
namespace {

using narration::shown;
using narration::shown_key;
using narration::WordedFact;

std::string describe_request(const Decision& d) {
  return request_text(d.request, d.leases, d.world);
}

WordedFact plain_failure(const Decision& d) {
  return {"not-executed",
          "{n} could not execute `{request}`: {error}",
          {{"request", describe_request(d)}, {"error", d.error->detail}}};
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

WordedFact empty_key(const Decision& d) {
  // "the put names a key"
  const std::string& condition = d.failed_guard()->description;
  const std::string part = condition.substr(4, condition.find(' ', 4) - 4);
  return {"key-empty",
          "the key of the {operation} [is|was] empty, and a key needs at least one byte",
          {{"operation", part == "range" ? "get" : part}}};
}

WordedFact key_not_found(const Decision& d) {
  const mvcc::Store& store = d.run().store;
  const auto put = find_put(d, true, [&](const rpc::PutRequest& one) {
    return (one.ignore_value || one.ignore_lease) &&
           !store.index().find(one.key, store.current_revision());
  });
  if (!put) {
    return {"operation-unknown",
            "the transaction has an operation that is neither a get, put, delete nor txn"};
  }
  return {"key-missing",
          "the key {key} [does|did] not exist at revision {revision}, so the put [cannot|could "
          "not] keep its {field}",
          {{"key", shown_key(put->key)},
           {"revision", store.current_revision()},
           {"field", put->ignore_value ? "value" : "lease"}}};
}

WordedFact value_provided(const Decision& d) {
  const auto put =
      find_put(d, false, [](auto& one) { return one.ignore_value && !one.value.empty(); });
  return {"value-provided",
          "the put of {key} sets --ignore-value, but also has the value {value}",
          {{"key", shown_key(put->key)}, {"value", shown(put->value)}}};
}

WordedFact lease_provided(const Decision& d) {
  const auto put =
      find_put(d, false, [](auto& one) { return one.ignore_lease && one.lease != LeaseId(0); });
  return {"lease-provided",
          "the put of {key} sets --ignore-lease, but also has the lease {lease}",
          {{"key", shown_key(put->key)}, {"lease", d.leases.name_of(put->lease)}}};
}

WordedFact too_many_ops(const Decision& d) {
  return {
      "too-many-ops",
      "the transaction has a list of {count} operations, and --max-txn-ops leaves room for {limit}",
      {{"count", d.failed_fact("operations")}, {"limit", d.failed_fact("limit")}}};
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
WordedFact duplicate_key(const Decision& d) {
  const auto put = find_put(d, false, [&](const rpc::PutRequest& one) {
    rpc::TxnRequest txn = get<rpc::TxnRequest>(d.request);
    keep_puts_of(txn, one.key);
    return !mvcc::validate(txn, SIZE_MAX);
  });
  return {
      "key-duplicate",
      "one branch of the transaction writes {key} twice, and a revision can change a key only once",
      {{"key", put ? shown_key(put->key) : "a key"}}};
}

std::int64_t requested_revision(const Decision& d) {
  if (const auto* get = get_if<rpc::RangeRequest>(&d.request)) return get->revision;
  if (const auto* compact = get_if<rpc::CompactionRequest>(&d.request)) return compact->revision;
  if (const auto* hash = message_in<rpc::HashKVRequest, rpc::MaintenanceRequest>(d.request))
    return hash->revision;
  // In a transaction, it is that of the first get which the store cannot serve.
  std::vector<rpc::RequestOp> all;
  if (const auto* txn = get_if<rpc::TxnRequest>(&d.request)) add_operations(all, *txn, &d.run());
  for (const rpc::RequestOp& op : all) {
    const auto* get = get_if<rpc::RangeRequest>(&op.request);
    if (get == nullptr || get->revision == 0) continue;
    if (get->revision > d.run().store.current_revision() ||
        get->revision < d.run().store.compact_revision())
      return get->revision;
  }
  return d.failed_fact("asked");
}

WordedFact compacted(const Decision& d) {
  return {"revision-compacted",
          "the request [asks|asked] for revision {asked}, but {n} [has|had] already compacted at "
          "revision {revision}",
          {{"asked", requested_revision(d)}, {"revision", d.run().store.compact_revision()}}};
}

WordedFact future_revision(const Decision& d) {
  return {"revision-future",
          "the request [asks|asked] for revision {asked}, but {n}'s store [is|was] only at "
          "revision {revision}",
          {{"asked", requested_revision(d)}, {"revision", d.run().store.current_revision()}}};
}

std::string alarmed_members(const Decision& d, rpc::AlarmType type) {
  std::vector<std::string> names;
  for (const rpc::AlarmMember& one : d.run().alarms.list(type)) {
    names.push_back(member_name(d.world, one.member_id));
  }
  return narration::format_list(names);
}

WordedFact no_space(const Decision& d) {
  const std::string alarmed = alarmed_members(d, rpc::AlarmType::NoSpace);
  if (!alarmed.empty()) {
    return {"alarm-no-space",
            "the NOSPACE alarm of {members} [is|was] active: puts fail until space is freed and "
            "`alarm disarm` clears it",
            {{"members", alarmed}}};
  }
  return {"quota-exceeded",
          "{n}'s backend [has|had] {bytes} bytes, and with this request it [reaches|reached] its "
          "quota of {quota} bytes",
          {{"bytes", d.run().backend.size()},
           {"quota", d.world.settings_of(d.member).store.quota_bytes}}};
}

WordedFact corrupt_cluster(const Decision& d) {
  return {
      "alarm-corrupt",
      "the CORRUPT alarm of {members} [is|was] active, which says that the members' stores differ",
      {{"members", alarmed_members(d, rpc::AlarmType::Corrupt)}}};
}

WordedFact too_large(const Decision& d) {
  const rpc::InternalRequest logged{
      .id = 0, .username = d.user.username, .auth_revision = d.user.revision, .request = d.request};
  return {"request-too-large",
          "the request takes about {bytes} bytes in the log, and --max-request-bytes is {limit}",
          {{"bytes", datadir::encode_payload(datadir::StorageVersion{}, logged).size()},
           {"limit", d.world.settings_of(d.member).calls.max_request_bytes}}};
}

// -- leases

WordedFact lease_not_found(const Decision& d) {
  const LeaseId id = d.failed_lease();
  const narration::Operand name{"lease", d.leases.name_of(id)};
  std::optional<std::int64_t> ttl;
  for (const auto& [no, client] : d.world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      const auto* revoke = message_in<rpc::LeaseRevokeRequest, rpc::LeaseRequest>(call.request);
      if (!call.answer || call.answer->error) continue;
      if (revoke != nullptr && revoke->id == id) {
        return {
            "lease-was-revoked", "lease {lease} was revoked by c{client}", {name, {"client", no}}};
      }
      const auto* grant =
          get_if<rpc::LeaseGrantResponse>(get_if<rpc::LeaseResponse>(&call.answer->response));
      if (grant != nullptr && grant->id == id) ttl = grant->ttl;
    }
  }
  if (!ttl) return {"lease-missing", "{n} [has|had] no lease {lease}", {name}};
  return {"lease-ended",
          "lease {lease} no longer [exists|existed]: its TTL was {ttl} s, and it [has|had] ended",
          {name, {"ttl", *ttl}}};
}

WordedFact lease_exists(const Decision& d) {
  return {"lease-duplicate",
          "a lease with the ID {id} already [exists|existed]",
          {{"id", text("{:x}", d.failed_lease().value())}}};
}

WordedFact ttl_too_large(const Decision& d) {
  return {"ttl-too-large",
          "the TTL of {ttl} s is above the maximum of {limit} s",
          {{"ttl", d.failed_fact("ttl")}, {"limit", lease::kMaxTtl}}};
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

WordedFact denied(const Decision& d) {
  const bool adds_nobody =
      d.error->code == Errc::UserEmpty && (!d.run().auth.enabled() || !d.user.username.empty());
  if (adds_nobody) return {"user-empty", "the name of the new user is empty"};
  return permission_fact(d);
}

WordedFact auth_failed(const Decision& d) {
  const std::string user = names_in(d).user;
  const narration::Operands name{{"user", shown(user)}};
  if (d.run().auth.users().contains(user))
    return {"password-wrong", "the password given for user {user} [is|was] wrong", name};
  return {"login-unknown",
          "user {user} [does|did] not exist, although etcd's error does not reveal that", name};
}

WordedFact invalid_jwt(const Decision& d) {
  const auto jwt = auth::parse_jwt(d.token);
  if (!jwt) return {"token-no-jwt", "the auth token is not a JWT"};
  const Nanos offset = d.world.member(d.member).faults().wall_offset;
  const std::int64_t now =
      (d.world.clock_of(d.member) + offset.value()).value() / seconds(1).value();
  if (!jwt->claims.expires || *jwt->claims.expires > now)
    return {"jwt-foreign", "the JWT was not issued by this cluster"};
  const narration::Operand ttl{"ttl", d.run().auth.rules().token_ttl};
  if (offset <= Nanos(0))
    return {"jwt-expired", "the JWT [has|had] outlived its TTL of {ttl} s", {ttl}};
  return {
      "jwt-expired-early",
      "the JWT [has|had] outlived its TTL of {ttl} s, by {n}'s clock, which [is|was] {time} ahead",
      {ttl, {"time", offset}}};
}

WordedFact invalid_token(const Decision& d) {
  const auth::AuthStore& auth = d.run().auth;
  if (auth.provider_is_off())
    return {"tokens-off", "{n}'s token provider [is|was] off, so it [accepts|accepted] no token"};
  if (auth.rules().jwt) return invalid_jwt(d);
  if (!auth::token_index(d.token)) {
    return {"token-malformed",
            "the auth token is malformed: a simple token ends in a dot and a log index"};
  }
  switch (d.token_loss.kind) {
    case TokenLoss::Kind::Expired:
      return {"token-expired",
              "the auth token expired on {n} after {ttl} s without use (--auth-token-ttl)",
              {{"ttl", auth.rules().token_ttl}}};
    case TokenLoss::Kind::Restarted:
      return {"token-forgotten",
              "{n} [has|had] restarted since the login, and it keeps simple tokens only in memory"};
    case TokenLoss::Kind::Revoked:
      return {"token-revoked", "{n} [has|had] revoked the auth token since the login"};
    case TokenLoss::Kind::NeverKnown: break;
  }
  return {"token-unknown", "{n} [has|had] no record of the login that issued the auth token"};
}

WordedFact invalid_auth_change(const Decision& d) {
  const auto* grant = message_in<rpc::AuthRoleGrantPermissionRequest, rpc::AuthRequest>(d.request);
  if (grant == nullptr || !grant->permission) {
    return {"no-administrator",
            "authentication is enabled, and `{request}` would leave nobody to administer it",
            {{"request", describe_request(d)}}};
  }
  if (grant->permission->key.empty()) return {"grant-key-empty", "the permission's key is empty"};
  return {"grant-range-empty",
          "the permission's range is empty: its end {end} is not after its key {key}",
          {{"end", shown_key(grant->permission->range_end)},
           {"key", shown_key(grant->permission->key)}}};
}

WordedFact permission_not_granted(const Decision& d) {
  const KeyRange keys = keys_in(d.request).front();
  return {"not-granted",
          "role {role} [has|had] no permission on exactly {range}",
          {{"role", shown(names_in(d).role)},
           {"range", narration::describe_range(keys.key, keys.range_end)}}};
}

struct NameCause {
  Errc code;
  std::string_view kind;
  std::string_view words;
};

constexpr auto kNameCauses = std::to_array<NameCause>({
    {Errc::RoleEmpty, "role-empty", "the name of the new role is empty"},
    {Errc::UserAlreadyExist, "user-exists", "user {user} already [exists|existed]"},
    {Errc::UserNotFound, "user-missing", "user {user} [does|did] not exist"},
    {Errc::RoleAlreadyExist, "role-exists", "role {role} already [exists|existed]"},
    {Errc::RoleNotFound, "role-missing", "role {role} [does|did] not exist"},
    {Errc::RoleNotGranted, "role-not-granted", "user {user} [does|did] not have the role {role}"},
    {Errc::PermissionNotGiven, "grant-empty", "the grant to role {role} carries no permission"},
    {Errc::AuthNotEnabled, "login-without-auth",
     "authentication [is|was] off, so user {user} [cannot|could not] log in"},
    {Errc::RootUserNotExist, "root-missing",
     "user root [does|did] not exist, and `auth enable` requires it"},
    {Errc::RootRoleNotExist, "root-without-role",
     "user root [does|did] not have the role root, which `auth enable` requires"},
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

WordedFact urls_invalid(const Decision& d) {
  return {"urls-invalid",
          "the peer URLs {urls} are not of the form http://HOST:PORT",
          {{"urls", shown_key(joined(change_in(d).urls, ","), 60)}}};
}

WordedFact member_not_found(const Decision& d) {
  const NodeId id = change_in(d).id;
  if (id == NodeId(0) && !change_in(d).urls.empty()) {
    return {"id-removed",
            "the ID that follows from these peer URLs and this second belongs to a removed member"};
  }
  if (d.run().membership.removed().contains(id)) {
    return {"member-removed",
            "the member {member} was removed from the cluster",
            {{"member", member_name(d.world, id)}}};
  }
  return {"member-unknown",
          "no member of the cluster [has|had] the ID {id}",
          {{"id", text("{:x}", id.value())}}};
}

WordedFact url_in_use(const Decision& d) {
  const MemberChange change = change_in(d);
  for (const auto& [id, member] : d.run().membership.members()) {
    const auto url = std::ranges::find_first_of(change.urls, member.peer_urls);
    if (id == change.id || url == change.urls.end()) continue;
    return {"url-in-use",
            "the member {member} already [has|had] the peer URL {url}",
            {{"member", member_name(d.world, id)}, {"url", shown_key(*url, 60)}}};
  }
  return {"id-in-use",
          "the ID that follows from these peer URLs and this second belongs to a current member"};
}

narration::Operand named_in_change(const Decision& d) {
  return {"member", member_name(d.world, change_in(d).id)};
}

WordedFact not_a_learner(const Decision& d) {
  return {"already-voter",
          "{member} [is|was] already a voter, and only a learner can be promoted",
          {named_in_change(d)}};
}

WordedFact too_many_learners(const Decision& d) {
  return {"too-many-learners",
          "the cluster already [has|had] {count:learner}, and its limit on learners is {limit}",
          {{"count", d.failed_fact("learners")}, {"limit", d.failed_fact("max_learners")}}};
}

WordedFact not_enough_started(const Decision& d) {
  return {"too-few-started",
          "after this change, only {started} of {voters} voters would have been started, which is "
          "no quorum",
          {{"started", d.failed_fact("then.started")}, {"voters", d.failed_fact("then.all")}}};
}

WordedFact learner_not_ready(const Decision& d) {
  return {"learner-behind",
          "the learner {member} [has|had] the log up to index {match} and the leader up to {last}, "
          "and promotion needs 90 percent",
          {named_in_change(d), {"match", d.failed_fact("match")}, {"last", d.failed_fact("own")}}};
}

WordedFact unhealthy(const Decision& d) {
  const bool adds = d.failed_guard("needed") != nullptr;
  const std::int64_t needed = adds ? d.failed_fact("needed") : d.failed_fact("needed + 1");
  const narration::Operands counts{{"connected", d.failed_fact("connected")}, {"needed", needed}};
  if (adds && std::cmp_equal(needed, d.run().membership.voters())) {
    return {"not-all-connected",
            "{n} [counts|counted] {connected:voter} as connected for the last 5 s, itself "
            "included, and this change needs {needed}, which is every voter",
            counts};
  }
  return {"too-few-connected",
          "{n} [counts|counted] {connected:voter} as connected for the last 5 s, itself included, "
          "and this change needs {needed}",
          counts};
}

WordedFact not_for_learner(const Decision& /*d*/) {
  return {"is-learner",
          "{n} [is|was] a learner, which serves only serializable reads and its status"};
}

// -- leadership

WordedFact not_leader(const Decision& d) {
  const NodeId leader = d.run().raft.leader();
  const narration::Operand request{"request", describe_request(d)};
  if (leader == NodeId(0)) {
    return {"leader-unknown",
            "only the leader serves `{request}`, and {n} [knows|knew] of none",
            {request}};
  }
  return {"leader-elsewhere",
          "only the leader serves `{request}`, and {n} [follows|followed] {leader}",
          {request, {"leader", member_name(d.world, leader)}}};
}

WordedFact bad_transferee(const Decision& d) {
  const bool is_member = d.run().membership.find(change_in(d).id) != nullptr;
  return {"target-no-voter",
          "the target {member} [is|was] {role}, and only a voter can become the leader",
          {named_in_change(d), {"role", is_member ? "a learner" : "not a member"}}};
}

WordedFact transfer_timed_out(const Decision& d) {
  const std::uint32_t no = d.world.number_of(change_in(d).id);
  const narration::Operands target{named_in_change(d)};
  if (no == 0 || !d.world.member(no).up()) {
    return {"target-down",
            "the target {member} [is|was] not running, so the leadership did not move", target};
  }
  if (are_apart(d.world, server::member_address(d.member), server::member_address(no))) {
    return {
        "target-apart",
        "the target {member} [is|was] partitioned from the leader, so the leadership did not move",
        target};
  }
  return {"target-late",
          "the target {member} won no election in time, so the leadership did not move", target};
}

WordedFact leader_changed(const Decision& d) {
  const raft::Raft& raft = d.run().raft;
  if (raft.leader() == NodeId(0)) return plain_failure(d);
  return {"leader-changed",
          "while {n} waited for its read index, {leader} became its leader, and an index from "
          "before cannot be trusted",
          {{"leader", member_name(d.world, raft.leader())}}};
}

WordedFact proposal_dropped(const Decision& d) {
  const GuardRecord* guard = d.failed_guard();
  if (d.failed_guard("transferee") != nullptr) {
    const NodeId target(static_cast<std::uint64_t>(d.failed_fact("transferee")));
    return {
        "transferring",
        "{n} [is|was] transferring its leadership to {member}, and takes no proposals meanwhile",
        {{"member", member_name(d.world, target)}}};
  }
  if (guard == nullptr) return plain_failure(d);
  return {"proposal-dropped",
          "{n}'s Raft takes a proposal only if {condition}",
          {{"condition", guard->description}}};
}

WordedFact too_many_requests(const Decision& d) {
  return {"apply-gap",
          "{n} [has|had] committed up to index {commit} but applied only up to {applied}, and "
          "accepts no proposal beyond a gap of {limit}",
          {{"commit", d.failed_fact("committed")},
           {"applied", d.failed_fact("applied")},
           {"limit", d.failed_fact("gap_limit")}}};
}

// What the request waited for takes its trace: see waits_for().
WordedFact timed_out(const Decision& d) {
  if (!narration::is_write(d.request)) return {"read-timed-out", "{n} got no read index in time"};
  return {"write-timed-out",
          "{n} did not apply the request within {time}",
          {{"time", d.world.settings_of(d.member).calls.request_timeout}}};
}

// -- downgrades

WordedFact downgrade_cause(const Decision& d) {
  const auto* request = message_in<rpc::DowngradeRequest, rpc::MaintenanceRequest>(d.request);
  const server::Membership& cluster = d.run().membership;
  const Errc code = d.error->code;
  const narration::Operand version{"version", text("{}", cluster.version())};
  if (code == Errc::DowngradeTargetFormat) {
    return {"downgrade-malformed",
            "the target {target} is not a version such as 3.5",
            {{"target", shown(request->version)}}};
  }
  if (code == Errc::DowngradeTargetInvalid) {
    return {"downgrade-too-far",
            "the cluster's version is {version}, and the target {target} is not the minor version "
            "below it",
            {version, {"target", shown(request->version)}}};
  }
  if (code == Errc::DowngradeInProcess) {
    return {"downgrade-running",
            "a downgrade to {target} [is|was] already under way",
            {{"target", text("{}", cluster.downgrade().target_version)}}};
  }
  return {"downgrade-none",
          "the cluster [is|was] at version {version}, and no downgrade [is|was] under way",
          {version}};
}

WordedFact unmapped(const Decision& d) {
  const std::string& detail = d.error->detail;
  if (uncoded_kind(*d.error) == UncodedError::UnknownMethod) {
    return {"method-unknown",
            "{n} runs etcd {release}, which does not have `{request}`",
            {{"release", text("{}", server::release_of(d.world.member(d.member).plan().release()))},
             {"request", describe_request(d)}}};
  }
  if (uncoded_kind(*d.error) == UncodedError::UserWithoutPassword) {
    return {"no-password",
            "user {user} was created with --no-password",
            {{"user", shown(names_in(d).user)}}};
  }
  if (uncoded_kind(*d.error) == UncodedError::NotPrimaryLessor) {
    return {"lessor-not-primary",
            "{n} could not confirm that it still leads, and only the leader renews leases"};
  }
  const GuardRecord* guard = d.failed_guard();
  if (guard != nullptr && detail.starts_with("etcdserver: ")) {
    return {"condition-failed",
            "{n} serves `{request}` only if {condition}",
            {{"request", describe_request(d)}, {"condition", guard->description}}};
  }
  return plain_failure(d);
}

struct ErrorCause {
  Errc code;
  WordedFact (*describe)(const Decision&);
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

WordedFact refusal_fact(const Decision& decision) {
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
  return {named->kind, named->words, {{"user", shown(names.user)}, {"role", shown(names.role)}}};
}

std::string error_cause(const Decision& decision) {
  return narration::sentence_about(decision.member, refusal_fact(decision));
}

}  // namespace orrery::trace
