#include "real_etcd/confirm/go_requests.h"

#include <array>
#include <vector>

#include "base/overloaded.h"
#include "base/text.h"
#include "real_etcd/mirror/nested_message.h"
#include "server/membership/membership.h"

namespace orrery::real_etcd {
namespace {

template <class Enum, std::size_t kSize>
std::string_view go_constant(const std::array<std::string_view, kSize>& names, Enum value) {
  return names.at(static_cast<std::size_t>(value));
}

// A key, followed by clientv3's options.
class GoArguments {
 public:
  explicit GoArguments(const Blob& key) : all_(quoted(key.view())) {}
  GoArguments(const Blob& key, const Blob& range_end) : GoArguments(key) {
    if (!range_end.empty()) option("Range", quoted(range_end.view()));
  }

  void plain(const std::string& argument) { all_ += ", " + argument; }
  void option(std::string_view name, std::string_view value) {
    plain(text("clientv3.With{}({})", name, value));
  }
  void flag(std::string_view name, bool is_on) {
    if (is_on) option(name, "");
  }
  void number(std::string_view name, std::int64_t value) {
    if (value != 0) option(name, std::to_string(value));
  }

  const std::string& all() const { return all_; }

 private:
  std::string all_;
};

std::string go_range_arguments(const rpc::RangeRequest& range) {
  constexpr std::array<std::string_view, 3> kOrders{"None", "Ascend", "Descend"};
  constexpr std::array<std::string_view, 5> kTargets{"Key", "Version", "CreateRevision",
                                                     "ModRevision", "Value"};
  GoArguments out(range.key, range.range_end);
  out.number("Limit", range.limit);
  out.number("Rev", range.revision);
  if (range.sort_order != rpc::SortOrder::None || range.sort_target != rpc::SortTarget::Key) {
    out.option("Sort",
               text("clientv3.SortBy{}, clientv3.Sort{}", go_constant(kTargets, range.sort_target),
                    go_constant(kOrders, range.sort_order)));
  }
  out.flag("Serializable", range.serializable);
  out.flag("KeysOnly", range.keys_only);
  out.flag("CountOnly", range.count_only);
  out.number("MinModRev", range.min_mod_revision);
  out.number("MaxModRev", range.max_mod_revision);
  out.number("MinCreateRev", range.min_create_revision);
  out.number("MaxCreateRev", range.max_create_revision);
  return out.all();
}

std::string go_delete_arguments(const rpc::DeleteRangeRequest& deletion) {
  GoArguments out(deletion.key, deletion.range_end);
  out.flag("PrevKV", deletion.prev_kv);
  return out.all();
}

// Each function returns an empty string for a request that it cannot translate.
class GoCallWriter {
 public:
  GoCallWriter(std::string client, const rpc::Response* model, GoIdNames& names)
      : client_(std::move(client)), model_(model), names_(names) {}

  std::string of(const rpc::RangeRequest& r) const { return call("Get", go_range_arguments(r)); }
  std::string of(const rpc::PutRequest& r) const { return call("Put", put_arguments(r)); }
  std::string of(const rpc::DeleteRangeRequest& r) const {
    return call("Delete", go_delete_arguments(r));
  }
  std::string of(const rpc::TxnRequest& r) const {
    return text("{}.If({}).Then({}).Else({}).Commit()", call("Txn"), comparisons(r.compare),
                operations(r.success), operations(r.failure));
  }
  std::string of(const rpc::CompactionRequest& r) const {
    return call("Compact",
                text("{}{}", r.revision, r.physical ? ", clientv3.WithCompactPhysical()" : ""));
  }

  std::string of(const rpc::LeaseGrantRequest& r) const {
    const auto* granted = nested_message<rpc::LeaseResponse, rpc::LeaseGrantResponse>(model_);
    const std::string name = text("lease{}", names_.leases.size() + 1);
    if (granted != nullptr) names_.leases[granted->id.value()] = name;
    return text("c.grant({}, {}, {})", client_, quoted(name), r.ttl);
  }
  std::string of(const rpc::LeaseRevokeRequest& r) const { return call("Revoke", lease(r.id)); }
  std::string of(const rpc::LeaseKeepAliveRequest& r) const {
    return call("KeepAliveOnce", lease(r.id));
  }
  std::string of(const rpc::LeaseTimeToLiveRequest& r) const {
    return call("TimeToLive", lease(r.id) + (r.keys ? ", clientv3.WithAttachedKeys()" : ""));
  }
  std::string of(const rpc::LeaseLeasesRequest& /*r*/) const { return call("Leases"); }

  std::string of(const rpc::AuthEnableRequest& /*r*/) const {
    return text("c.enableAuth({})", client_);
  }
  std::string of(const rpc::AuthDisableRequest& /*r*/) const { return call("AuthDisable"); }
  std::string of(const rpc::AuthStatusRequest& /*r*/) const { return call("AuthStatus"); }
  std::string of(const rpc::AuthUserAddRequest& r) const {
    if (!r.hashed_password.empty()) return {};
    if (!r.options || !r.options->no_password) return call_with("UserAdd", r.name, r.password);
    return call("UserAddWithOptions",
                quoted(r.name) + R"(, "", &clientv3.UserAddOptions{NoPassword: true})");
  }
  std::string of(const rpc::AuthUserListRequest& /*r*/) const { return call("UserList"); }
  std::string of(const rpc::AuthUserGetRequest& r) const { return call_with("UserGet", r.name); }
  std::string of(const rpc::AuthUserDeleteRequest& r) const {
    return call_with("UserDelete", r.name);
  }
  std::string of(const rpc::AuthUserChangePasswordRequest& r) const {
    return r.hashed_password.empty() ? call_with("UserChangePassword", r.name, r.password) : "";
  }
  std::string of(const rpc::AuthUserGrantRoleRequest& r) const {
    return call_with("UserGrantRole", r.user, r.role);
  }
  std::string of(const rpc::AuthUserRevokeRoleRequest& r) const {
    return call_with("UserRevokeRole", r.name, r.role);
  }
  std::string of(const rpc::AuthRoleAddRequest& r) const { return call_with("RoleAdd", r.name); }
  std::string of(const rpc::AuthRoleListRequest& /*r*/) const { return call("RoleList"); }
  std::string of(const rpc::AuthRoleGetRequest& r) const { return call_with("RoleGet", r.role); }
  std::string of(const rpc::AuthRoleDeleteRequest& r) const {
    return call_with("RoleDelete", r.role);
  }
  std::string of(const rpc::AuthRoleGrantPermissionRequest& r) const {
    constexpr std::array<std::string_view, 3> kTypes{"Read", "Write", "ReadWrite"};
    if (!r.permission) return {};
    const rpc::Permission& one = *r.permission;
    return call(
        "RoleGrantPermission",
        text("{}, {}, {}, clientv3.PermissionType(clientv3.Perm{})", quoted(r.name),
             quoted(one.key.view()), quoted(one.range_end.view()), go_constant(kTypes, one.type)));
  }
  std::string of(const rpc::AuthRoleRevokePermissionRequest& r) const {
    return call_with("RoleRevokePermission", r.role, r.key.view(), r.range_end.view());
  }

  std::string of(const rpc::MemberAddRequest& r) const {
    if (r.peer_urls.size() != 1) return {};
    const std::string name = owner_of(r.peer_urls.front());
    const auto* added = nested_message<rpc::ClusterResponse, rpc::MemberAddResponse>(model_);
    if (added != nullptr) names_.members[added->member.id.value()] = name;
    return text("c.addMember({}.{}, {})", client_,
                r.is_learner ? "MemberAddAsLearner" : "MemberAdd", quoted(name));
  }
  std::string of(const rpc::MemberRemoveRequest& r) const {
    return call("MemberRemove", member(r.id));
  }
  std::string of(const rpc::MemberPromoteRequest& r) const {
    return call("MemberPromote", member(r.id));
  }
  std::string of(const rpc::MemberUpdateRequest& r) const {
    if (r.peer_urls.size() != 1) return {};
    return call("MemberUpdate",
                text("{}, c.peerURLs({})", member(r.id), quoted(owner_of(r.peer_urls.front()))));
  }
  std::string of(const rpc::MemberListRequest& r) const {
    return call("MemberList", r.linearizable ? "" : "clientv3.WithSerializable()");
  }

  std::string of(const rpc::DefragmentRequest& /*r*/) const {
    return text("c.defragment({})", client_);
  }
  std::string of(const rpc::AlarmRequest& r) const {
    if (r.action == rpc::AlarmAction::Get) return call("AlarmList");
    const bool disarms = r.action == rpc::AlarmAction::Deactivate;
    return disarms ? call("AlarmDisarm", "&clientv3.AlarmMember{}") : "";
  }
  std::string of(const rpc::MoveLeaderRequest& r) const {
    return text("c.admin(c.leader()).MoveLeader(c.ctx(), {})", member(r.target_id));
  }
  std::string of(const rpc::DowngradeRequest& r) const {
    constexpr std::array<std::string_view, 3> kActions{"Validate", "Enable", "Cancel"};
    return call("Downgrade", text("clientv3.Downgrade{}, {}", go_constant(kActions, r.action),
                                  quoted(r.version)));
  }

  // All requests, or those of one service.
  template <class Kinds, bool kIsState>
  std::string of(const Choice<Kinds, kIsState>& any) const {
    return visit([this](const auto& one) { return this->of(one); }, any);
  }
  template <class Other>
  std::string of(const Other& /*request*/) const {
    return {};
  }

 private:
  std::string call(std::string_view method, const std::string& arguments = {}) const {
    return text("{}.{}(c.ctx(){}{})", client_, method, arguments.empty() ? "" : ", ", arguments);
  }

  template <class... Args>
  std::string call_with(std::string_view method, const Args&... args) const {
    return call(method, joined(std::vector<std::string>{quoted(args)...}, ", "));
  }

  // A real ID is looked up in the test's map, under the name that it got when it was introduced.
  template <class Id>
  static std::string go_id(std::string_view map, const std::map<Id, std::string>& names, Id id) {
    const auto found = names.find(id);
    return found == names.end() ? std::to_string(id) : text("c.{}[{}]", map, quoted(found->second));
  }

  std::string lease(LeaseId id) const { return go_id("leases", names_.leases, id.value()); }
  std::string member(NodeId id) const { return go_id("ids", names_.members, id.value()); }

  static std::string owner_of(const std::string& peer_url) {
    return text("n{}", server::number_of_url(peer_url));
  }

  std::string put_arguments(const rpc::PutRequest& put) const {
    GoArguments out(put.key);
    out.plain(quoted(put.value.view()));
    if (put.lease.value() != 0) out.option("Lease", lease(put.lease));
    out.flag("PrevKV", put.prev_kv);
    out.flag("IgnoreValue", put.ignore_value);
    out.flag("IgnoreLease", put.ignore_lease);
    return out.all();
  }

  std::string comparisons(const std::vector<rpc::Compare>& all) const {
    constexpr std::array<std::string_view, 4> kResults{"=", ">", "<", "!="};
    constexpr std::array<std::string_view, 5> kTargets{"Version", "CreateRevision", "ModRevision",
                                                       "Value", "LeaseValue"};
    std::vector<std::string> out;
    for (const rpc::Compare& one : all) {
      std::string value = std::to_string(one.number);
      if (one.target == rpc::CompareTarget::Value) value = quoted(one.value.view());
      if (one.target == rpc::CompareTarget::Lease) value = lease(LeaseId(one.number));
      out.push_back(text("clientv3.Compare(clientv3.{}({}), {}, {})",
                         go_constant(kTargets, one.target), quoted(one.key.view()),
                         quoted(go_constant(kResults, one.result)), value));
      if (!one.range_end.empty())
        out.back() += text(".WithRange({})", quoted(one.range_end.view()));
    }
    return joined(out, ", ");
  }

  std::string operations(const std::vector<rpc::RequestOp>& all) const {
    const Overloaded operation{
        [](std::monostate) { return std::string("Op{}"); },
        [](const rpc::RangeRequest& r) { return text("OpGet({})", go_range_arguments(r)); },
        [&](const rpc::PutRequest& r) { return text("OpPut({})", put_arguments(r)); },
        [](const rpc::DeleteRangeRequest& r) {
          return text("OpDelete({})", go_delete_arguments(r));
        },
        [&](const rpc::TxnRequest& r) {
          return text("OpTxn([]clientv3.Cmp{{{}}}, []clientv3.Op{{{}}}, []clientv3.Op{{{}}})",
                      comparisons(r.compare), operations(r.success), operations(r.failure));
        }};
    std::vector<std::string> out;
    out.reserve(all.size());
    for (const rpc::RequestOp& one : all)
      out.push_back("clientv3." + visit(operation, one.request));
    return joined(out, ", ");
  }

  std::string client_;
  const rpc::Response* model_;
  GoIdNames& names_;
};

}  // namespace

Result<std::string> go_call(const std::string& client, const rpc::Request& request,
                            const rpc::Response* model, GoIdNames& names) {
  const auto* grant = nested_message<rpc::LeaseRequest, rpc::LeaseGrantRequest>(&request);
  if (grant != nullptr && grant->id.value() != 0) {
    return fail(Errc::Unsupported,
                "`lease grant --id` cannot be exported, because etcd's Go client does not choose a "
                "lease's ID; leave out --id");
  }
  std::string call = GoCallWriter(client, model, names).of(request);
  if (call.empty()) return fail(Errc::Unsupported, "Orrery cannot write this request in Go");
  return call;
}

std::string go_watch_arguments(const rpc::WatchCreateRequest& request) {
  GoArguments out(request.key, request.range_end);
  out.number("Rev", request.start_revision);
  out.flag("ProgressNotify", request.progress_notify);
  out.flag("PrevKV", request.prev_kv);
  out.flag("Fragment", request.fragment);
  for (const rpc::WatchFilter filter : request.filters) {
    out.flag(filter == rpc::WatchFilter::NoPut ? "FilterPut" : "FilterDelete", true);
  }
  return out.all();
}

}  // namespace orrery::real_etcd
