#include "cli/confirm/go_requests.h"

#include <array>
#include <vector>

#include "base/overloaded.h"
#include "base/text.h"
#include "server/membership.h"

namespace orrery::cli {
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

  std::string of(const rpc::LeaseRequest& request) const {
    return visit(
        Overloaded{
            [&](const rpc::LeaseGrantRequest& r) { return grant(r); },
            [&](const rpc::LeaseRevokeRequest& r) { return call("Revoke", lease(r.id)); },
            [&](const rpc::LeaseKeepAliveRequest& r) { return call("KeepAliveOnce", lease(r.id)); },
            [&](const rpc::LeaseTimeToLiveRequest& r) {
              return call("TimeToLive",
                          lease(r.id) + (r.keys ? ", clientv3.WithAttachedKeys()" : ""));
            },
            [&](const rpc::LeaseLeasesRequest&) { return call("Leases"); },
            [](const auto&) { return std::string(); },
        },
        request);
  }

  std::string of(const rpc::AuthRequest& request) const {
    const auto with = [&](std::string_view method, const auto&... words) {
      return call(method, joined(std::vector<std::string>{quoted(words)...}, ", "));
    };
    return visit(
        Overloaded{
            [&](const rpc::AuthEnableRequest&) { return text("c.enableAuth({})", client_); },
            [&](const rpc::AuthDisableRequest&) { return call("AuthDisable"); },
            [&](const rpc::AuthStatusRequest&) { return call("AuthStatus"); },
            [&](const rpc::AuthUserListRequest&) { return call("UserList"); },
            [&](const rpc::AuthRoleListRequest&) { return call("RoleList"); },
            [&](const rpc::AuthUserAddRequest& r) { return add_user(r); },
            [&](const rpc::AuthUserGetRequest& r) { return with("UserGet", r.name); },
            [&](const rpc::AuthUserDeleteRequest& r) { return with("UserDelete", r.name); },
            [&](const rpc::AuthUserChangePasswordRequest& r) {
              return r.hashed_password.empty() ? with("UserChangePassword", r.name, r.password)
                                               : "";
            },
            [&](const rpc::AuthUserGrantRoleRequest& r) {
              return with("UserGrantRole", r.user, r.role);
            },
            [&](const rpc::AuthUserRevokeRoleRequest& r) {
              return with("UserRevokeRole", r.name, r.role);
            },
            [&](const rpc::AuthRoleAddRequest& r) { return with("RoleAdd", r.name); },
            [&](const rpc::AuthRoleGetRequest& r) { return with("RoleGet", r.role); },
            [&](const rpc::AuthRoleDeleteRequest& r) { return with("RoleDelete", r.role); },
            [&](const rpc::AuthRoleGrantPermissionRequest& r) { return grant_permission(r); },
            [&](const rpc::AuthRoleRevokePermissionRequest& r) {
              return with("RoleRevokePermission", r.role, r.key.view(), r.range_end.view());
            },
            [](const auto&) { return std::string(); },
        },
        request);
  }

  std::string of(const rpc::ClusterRequest& request) const {
    return visit(
        Overloaded{
            [&](const rpc::MemberAddRequest& r) { return add_member(r); },
            [&](const rpc::MemberRemoveRequest& r) { return call("MemberRemove", member(r.id)); },
            [&](const rpc::MemberPromoteRequest& r) { return call("MemberPromote", member(r.id)); },
            [&](const rpc::MemberUpdateRequest& r) {
              if (r.peer_urls.size() != 1) return std::string();
              return call("MemberUpdate", text("{}, c.peerURLs({})", member(r.id),
                                               quoted(owner_of(r.peer_urls.front()))));
            },
            [&](const rpc::MemberListRequest& r) {
              return call("MemberList", r.linearizable ? "" : "clientv3.WithSerializable()");
            },
            [](const auto&) { return std::string(); },
        },
        request);
  }

  std::string of(const rpc::MaintenanceRequest& request) const {
    constexpr std::array<std::string_view, 3> kActions{"Validate", "Enable", "Cancel"};
    return visit(
        Overloaded{
            [&](const rpc::DefragmentRequest&) { return text("c.defragment({})", client_); },
            [&](const rpc::AlarmRequest& r) {
              if (r.action == rpc::AlarmAction::Get) return call("AlarmList");
              const bool disarms = r.action == rpc::AlarmAction::Deactivate;
              return disarms ? call("AlarmDisarm", "&clientv3.AlarmMember{}") : "";
            },
            [&](const rpc::MoveLeaderRequest& r) {
              return text("c.admin(c.leader()).MoveLeader(c.ctx(), {})", member(r.target_id));
            },
            [&](const rpc::DowngradeRequest& r) {
              return call("Downgrade", text("clientv3.Downgrade{}, {}",
                                            go_constant(kActions, r.action), quoted(r.version)));
            },
            [](const auto&) { return std::string(); },
        },
        request);
  }

 private:
  std::string call(std::string_view method, const std::string& arguments = {}) const {
    return text("{}.{}(c.ctx(){}{})", client_, method, arguments.empty() ? "" : ", ", arguments);
  }

  template <class Outer, class Inner>
  const Inner* model_response() const {
    const auto* outer = model_ == nullptr ? nullptr : get_if<Outer>(model_);
    return outer == nullptr ? nullptr : get_if<Inner>(outer);
  }

  std::string lease(LeaseId id) const {
    const auto found = names_.leases.find(id.value());
    return found == names_.leases.end() ? std::to_string(id.value())
                                        : text("c.leases[{}]", quoted(found->second));
  }

  std::string member(NodeId id) const {
    const auto found = names_.members.find(id.value());
    return found == names_.members.end() ? std::to_string(id.value())
                                         : text("c.ids[{}]", quoted(found->second));
  }

  static std::string owner_of(const std::string& peer_url) {
    return text("n{}", server::number_of_url(peer_url));
  }

  std::string grant(const rpc::LeaseGrantRequest& request) const {
    const auto* granted = model_response<rpc::LeaseResponse, rpc::LeaseGrantResponse>();
    const std::string name = text("lease{}", names_.leases.size() + 1);
    if (granted != nullptr) names_.leases[granted->id.value()] = name;
    return text("c.grant({}, {}, {})", client_, quoted(name), request.ttl);
  }

  std::string add_member(const rpc::MemberAddRequest& request) const {
    if (request.peer_urls.size() != 1) return {};
    const std::string name = owner_of(request.peer_urls.front());
    const auto* added = model_response<rpc::ClusterResponse, rpc::MemberAddResponse>();
    if (added != nullptr) names_.members[added->member.id.value()] = name;
    return text("c.addMember({}.{}, {})", client_,
                request.is_learner ? "MemberAddAsLearner" : "MemberAdd", quoted(name));
  }

  std::string add_user(const rpc::AuthUserAddRequest& request) const {
    if (!request.hashed_password.empty()) return {};
    const std::string arguments = text("{}, {}", quoted(request.name), quoted(request.password));
    if (!request.options || !request.options->no_password) return call("UserAdd", arguments);
    return call("UserAddWithOptions", arguments + ", &clientv3.UserAddOptions{NoPassword: true}");
  }

  std::string grant_permission(const rpc::AuthRoleGrantPermissionRequest& request) const {
    constexpr std::array<std::string_view, 3> kTypes{"Read", "Write", "ReadWrite"};
    if (!request.permission) return {};
    const rpc::Permission& one = *request.permission;
    return call(
        "RoleGrantPermission",
        text("{}, {}, {}, clientv3.PermissionType(clientv3.Perm{})", quoted(request.name),
             quoted(one.key.view()), quoted(one.range_end.view()), go_constant(kTypes, one.type)));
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
  const GoCallWriter writer(client, model, names);
  std::string call = visit([&](const auto& one) { return writer.of(one); }, request);
  if (call.empty()) return fail(Errc::WrongUse, "Orrery cannot write this request in Go");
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

}  // namespace orrery::cli
