#include "script/scenario/recording/request_spelling.h"

#include <algorithm>
#include <array>
#include <string>
#include <type_traits>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/syntax/txn_text.h"
#include "script/language/text/scanner.h"
#include "script/scenario/recording/revision_origins.h"
#include "sim/hash_label.h"

namespace orrery::scenario {
namespace {

template <class Type, class... Listed>
constexpr bool kIsAnyOf = (std::is_same_v<Type, Listed> || ...);

std::string flag_if(bool is_on, std::string_view flag) {
  return is_on ? text(" {}", flag) : "";
}

// A script refuses what a shell would give a meaning.
std::string spelled_word(std::string_view raw) {
  return raw.find_first_of("$`|<>&()") == std::string_view::npos ? script::word_text(raw)
                                                                 : quoted(raw);
}

template <class Request>
std::string password_of(const Request& request) {
  if (request.hashed_password.empty()) return spelled_word(request.password);
  return spelled_word(
      text("{}{}", sim::kHashLabel, from_base64(request.hashed_password).value_or("")));
}

class RequestSpeller {
 public:
  RequestSpeller(ClientRecording& recording, RevisionOrigins& origins, RecordedAttempt& attempt)
      : ids_(recording.ids), origins_(origins), attempt_(attempt), attempts_(recording.attempts) {}

  std::string spell() { return attempt_.watch ? of(*attempt_.watch) : of(attempt_.request); }

 private:
  std::string refuse(std::string reason) {
    if (attempt_.left_out.empty()) attempt_.left_out = std::move(reason);
    return {};
  }

  template <class Requests>
    requires kIsChoice<Requests>
  std::string of(const Requests& request) {
    return visit([this](const auto& one) { return this->of(one); }, request);
  }

  // ---- Words

  std::string word(const Blob& bytes) const {
    return spelled_word(ids_.with_references(bytes.view()));
  }

  std::string range(const Blob& key, const Blob& end) const {
    const std::string zero(1, '\0');
    if (end.empty()) return word(key);
    if (key.view() == zero && end.view() == zero) return "\"\" --prefix";
    if (!key.empty() && end.view() == zero) return word(key) + " --from-key";
    if (!key.empty() && end.view() == rpc::prefix_end(key.view())) return word(key) + " --prefix";
    return word(key) + " " + word(end);
  }

  std::string lease(LeaseId id) {
    if (id < LeaseId(0)) return refuse("its lease has a negative ID");
    const std::string* name = ids_.name_of(static_cast<std::uint64_t>(id.value()));
    return name == nullptr ? text("{:x}", id.value()) : to_text(script::ResultReference{*name});
  }

  std::string member(NodeId id) const {
    const std::string* name = ids_.name_of(id.value());
    return name == nullptr ? text("{:x}", id.value()) : *name;
  }

  std::string revision(std::string_view flag, std::int64_t number, std::int64_t offset) {
    return number == 0 ? "" : text(" {}={}", flag, origins_.of_flag(attempt_, number, offset));
  }

  // ---- Keys

  std::string of(const rpc::PutRequest& put) {
    if (put.ignore_value && !put.value.empty()) return refuse("it both has and ignores a value");
    return "put " + word(put.key) + (put.ignore_value ? " --ignore-value" : " " + word(put.value)) +
           (put.lease == LeaseId(0) ? "" : " --lease=" + lease(put.lease)) +
           flag_if(put.prev_kv, "--prev-kv") + flag_if(put.ignore_lease, "--ignore-lease");
  }

  std::string of(const rpc::RangeRequest& get) {
    constexpr std::array kTargets{"KEY", "VERSION", "CREATE", "MODIFY", "VALUE"};
    std::string out = "get " + range(get.key, get.range_end) + revision("--rev", get.revision, 0);
    if (get.limit != 0) out += text(" --limit={}", get.limit);
    if (get.sort_target != rpc::SortTarget::Key)
      out += text(" --sort-by={}", kTargets.at(static_cast<std::size_t>(get.sort_target)));
    out += flag_if(get.sort_order == rpc::SortOrder::Descend, "--order=DESCEND");
    out +=
        flag_if(get.sort_order == rpc::SortOrder::Ascend && get.sort_target != rpc::SortTarget::Key,
                "--order=ASCEND");
    out += revision("--min-mod-rev", get.min_mod_revision, 1);
    out += revision("--max-mod-rev", get.max_mod_revision, 0);
    out += revision("--min-create-rev", get.min_create_revision, 1);
    out += revision("--max-create-rev", get.max_create_revision, -1);
    return out + flag_if(get.serializable, "--consistency=s") +
           flag_if(get.keys_only && !get.count_only, "--keys-only") +
           flag_if(get.count_only, depth_ > 0 ? "--count-only" : "--count-only -w fields");
  }

  std::string of(const rpc::DeleteRangeRequest& del) const {
    return "del " + range(del.key, del.range_end) + flag_if(del.prev_kv, "--prev-kv");
  }

  std::string of(rpc::Compare compare) {
    using Target = rpc::CompareTarget;
    std::string value = ids_.with_references(compare.value.view());
    if (compare.target == Target::Lease) value = lease(LeaseId(compare.number));
    if (compare.target == Target::Version) value.clear();
    if (compare.target == Target::Mod || compare.target == Target::Create)
      value = origins_.of_compare(attempt_, compare);
    script::set_compared_keys(compare, ids_.with_references(compare.key.view()),
                              ids_.with_references(compare.range_end.view()));
    compare.value = Blob(value);
    return script::to_text(compare);
  }

  std::string of(const std::vector<rpc::RequestOp>& ops) {
    std::string out;
    ++depth_;
    for (const rpc::RequestOp& op : ops) out += (out.empty() ? " " : "; ") + of(op.request);
    --depth_;
    return out;
  }

  std::string of(const rpc::TxnRequest& txn) {
    std::string out = "if ";
    for (const rpc::Compare& compare : txn.compare)
      out += (&compare == txn.compare.data() ? "" : "and ") + of(compare) + " ";
    out += "then" + of(txn.success);
    if (!txn.failure.empty()) out += " else" + of(txn.failure);
    return "txn " + (depth_ == 0 ? out : quoted(out));
  }

  std::string of(const rpc::CompactionRequest& compaction) {
    return "compaction " + spelled_word(origins_.of_flag(attempt_, compaction.revision, 0)) +
           flag_if(compaction.physical, "--physical");
  }

  std::string of(const rpc::WatchCreateRequest& watch) {
    const auto has = [&](rpc::WatchFilter one) {
      return std::ranges::contains(watch.filters, one);
    };
    const std::string start = origins_.of_watch(attempt_);
    std::string out = "watch " + range(watch.key, watch.range_end);
    if (start != "0") out += " --rev=" + start;
    out += flag_if(watch.prev_kv, "--prev-kv") +
           flag_if(watch.progress_notify, "--progress-notify") +
           flag_if(has(rpc::WatchFilter::NoPut), "--no-put") +
           flag_if(has(rpc::WatchFilter::NoDelete), "--no-delete");
    if (watch.watch_id != 0) out += text(" --id={}", watch.watch_id);
    if (attempt_.shares && attempts_[*attempt_.shares].left_out.empty())
      out += " --with=" + attempts_[*attempt_.shares].name;
    return out;
  }

  // ---- Leases

  std::string of(const rpc::LeaseGrantRequest& grant) {
    return "lease grant " + spelled_word(std::to_string(grant.ttl)) +
           (grant.id == LeaseId(0) ? "" : " --id=" + lease(grant.id));
  }
  std::string of(const rpc::LeaseRevokeRequest& one) { return "lease revoke " + lease(one.id); }
  std::string of(const rpc::LeaseKeepAliveRequest& one) {
    return "lease keep-alive " + lease(one.id);
  }
  std::string of(const rpc::LeaseTimeToLiveRequest& one) {
    return "lease timetolive " + lease(one.id) + flag_if(one.keys, "--keys");
  }
  static std::string of(const rpc::LeaseLeasesRequest& /*list*/) { return "lease list"; }

  // ---- Users and roles

  static std::string of(const rpc::AuthEnableRequest& /*one*/) { return "auth enable"; }
  static std::string of(const rpc::AuthDisableRequest& /*one*/) { return "auth disable"; }
  static std::string of(const rpc::AuthStatusRequest& /*one*/) { return "auth status"; }
  static std::string of(const rpc::AuthenticateRequest& /*one*/) { return "auth login"; }
  static std::string of(const rpc::AuthUserListRequest& /*one*/) { return "user list"; }
  static std::string of(const rpc::AuthRoleListRequest& /*one*/) { return "role list"; }
  static std::string of(const rpc::AuthUserAddRequest& add) {
    const bool has_none = add.options && add.options->no_password;
    return "user add " + spelled_word(add.name) +
           (has_none ? " --no-password" : " --new-user-password=" + password_of(add));
  }
  static std::string of(const rpc::AuthUserGetRequest& one) {
    return "user get " + spelled_word(one.name);
  }
  static std::string of(const rpc::AuthUserDeleteRequest& one) {
    return "user delete " + spelled_word(one.name);
  }
  static std::string of(const rpc::AuthUserChangePasswordRequest& one) {
    return text("user passwd {} {}", spelled_word(one.name), password_of(one));
  }
  static std::string of(const rpc::AuthUserGrantRoleRequest& one) {
    return text("user grant-role {} {}", spelled_word(one.user), spelled_word(one.role));
  }
  static std::string of(const rpc::AuthUserRevokeRoleRequest& one) {
    return text("user revoke-role {} {}", spelled_word(one.name), spelled_word(one.role));
  }
  static std::string of(const rpc::AuthRoleAddRequest& one) {
    return "role add " + spelled_word(one.name);
  }
  static std::string of(const rpc::AuthRoleGetRequest& one) {
    return "role get " + spelled_word(one.role);
  }
  static std::string of(const rpc::AuthRoleDeleteRequest& one) {
    return "role delete " + spelled_word(one.role);
  }
  std::string of(const rpc::AuthRoleGrantPermissionRequest& grant) {
    constexpr std::array kTypes{"read", "write", "readwrite"};
    const auto& permission = grant.permission;
    if (!permission || permission->type > rpc::PermissionType::ReadWrite)
      return refuse("it grants no valid permission");
    return text("role grant-permission {} {} {}", spelled_word(grant.name),
                kTypes.at(static_cast<std::size_t>(permission->type)),
                range(permission->key, permission->range_end));
  }
  std::string of(const rpc::AuthRoleRevokePermissionRequest& one) const {
    return text("role revoke-permission {} {}", spelled_word(one.role),
                range(one.key, one.range_end));
  }

  // ---- Members

  static std::string of(const rpc::MemberListRequest& /*list*/) { return "member list"; }
  std::string of(const rpc::MemberAddRequest& add) const {
    return text("member add {} --peer-urls={}{}", attempt_.name.empty() ? "new" : attempt_.name,
                spelled_word(joined(add.peer_urls, ",")), flag_if(add.is_learner, "--learner"));
  }
  std::string of(const rpc::MemberUpdateRequest& update) const {
    return text("member update {} --peer-urls={}", member(update.id),
                spelled_word(joined(update.peer_urls, ",")));
  }
  std::string of(const rpc::MemberRemoveRequest& one) const {
    return "member remove " + member(one.id);
  }
  std::string of(const rpc::MemberPromoteRequest& one) const {
    return "member promote " + member(one.id);
  }

  static std::string of(const rpc::StatusRequest& /*status*/) { return "endpoint status"; }
  static std::string of(const rpc::DefragmentRequest& /*defrag*/) { return "defrag"; }
  std::string of(const rpc::HashKVRequest& hash) {
    return "endpoint hashkv" + revision("--rev", hash.revision, 0);
  }
  std::string of(const rpc::MoveLeaderRequest& move) const {
    return "move-leader " + member(move.target_id);
  }
  std::string of(const rpc::AlarmRequest& alarm) {
    if (alarm.action == rpc::AlarmAction::Get) return "alarm list";
    if (alarm.action != rpc::AlarmAction::Deactivate) return refuse("no line raises an alarm");
    if (alarm.alarm != rpc::AlarmType::NoSpace && alarm.alarm != rpc::AlarmType::Corrupt)
      return refuse("it names no alarm");
    return text("alarm disarm {} {}", member(alarm.member_id),
                alarm.alarm == rpc::AlarmType::NoSpace ? "nospace" : "corrupt");
  }
  static std::string of(const rpc::DowngradeRequest& request) {
    if (request.action == rpc::DowngradeAction::Cancel) return "downgrade cancel";
    return text("downgrade {} {}",
                request.action == rpc::DowngradeAction::Enable ? "enable" : "validate",
                spelled_word(request.version));
  }

  template <class Other>
    requires kIsAnyOf<Other, std::monostate, rpc::LeaseCheckpointRequest,
                      rpc::InternalAuthenticateRequest, rpc::ClusterVersionSetRequest,
                      rpc::ClusterMemberAttrSetRequest, rpc::DowngradeInfoSetRequest,
                      rpc::HashRequest, rpc::SnapshotRequest>
  std::string of(const Other& /*request*/) {
    return refuse("no line sends such a request");
  }

  const script::ForeignIds& ids_;                 // not state
  RevisionOrigins& origins_;                      // not state
  RecordedAttempt& attempt_;                      // not state
  const std::vector<RecordedAttempt>& attempts_;  // not state
  int depth_ = 0;                                 // in transactions
};

}  // namespace

void spell_requests(ClientRecording& recording) {
  RevisionOrigins origins(recording);
  for (const RecordingEvent& event : recording.events) {
    origins.take(event);
    if (event.kind != RecordingEvent::Kind::Send) continue;
    RecordedAttempt& attempt = recording.attempts[event.attempt];
    attempt.command = RequestSpeller(recording, origins, attempt).spell();
    if (!attempt.user.empty()) attempt.user = spelled_word(attempt.user);
  }
}

}  // namespace orrery::scenario
