#include "proto/rpc/methods.h"

#include <algorithm>
#include <array>
#include <utility>

#include "proto/codec.h"

namespace orrery::rpc {
namespace {

// `Group` is the alternative of Request that holds an M, or Request itself for the KV service.
template <class Group, class M>
const M* request_as(const Request& request) {
  if constexpr (std::is_same_v<Group, Request>) {
    return get_if<M>(&request);
  } else {
    return get_if<M>(get_if<Group>(&request));
  }
}

template <class Group, class M>
constexpr Method of(std::string_view path, Streaming shape = Streaming::Unary) {
  return {
      .path = path,
      .shape = shape,
      .decode = [](BytesView bytes) -> Result<Request> {
        auto message = rpc::decode<M>(bytes);
        if (!message) return fail(std::move(message).error());
        return Request(Group(std::move(*message)));
      },
      .matches = [](const Request& request) { return request_as<Group, M>(request) != nullptr; },
      .encode = [](const Request& request) { return rpc::encode(*request_as<Group, M>(request)); }};
}

constexpr Method range_stream() {
  Method out = of<Request, RangeRequest>("/etcdserverpb.KV/RangeStream");
  out.shape = Streaming::Parts;
  out.matches = nullptr;
  return out;
}

constexpr std::array kMethods{
    of<Request, RangeRequest>("/etcdserverpb.KV/Range"),
    range_stream(),
    of<Request, PutRequest>("/etcdserverpb.KV/Put"),
    of<Request, DeleteRangeRequest>("/etcdserverpb.KV/DeleteRange"),
    of<Request, TxnRequest>("/etcdserverpb.KV/Txn"),
    of<Request, CompactionRequest>("/etcdserverpb.KV/Compact"),
    Method{.path = "/etcdserverpb.Watch/Watch", .shape = Streaming::Watch},
    of<LeaseRequest, LeaseGrantRequest>("/etcdserverpb.Lease/LeaseGrant"),
    of<LeaseRequest, LeaseRevokeRequest>("/etcdserverpb.Lease/LeaseRevoke"),
    of<LeaseRequest, LeaseKeepAliveRequest>("/etcdserverpb.Lease/LeaseKeepAlive",
                                            Streaming::KeepAlive),
    of<LeaseRequest, LeaseTimeToLiveRequest>("/etcdserverpb.Lease/LeaseTimeToLive"),
    of<LeaseRequest, LeaseLeasesRequest>("/etcdserverpb.Lease/LeaseLeases"),
    of<ClusterRequest, MemberAddRequest>("/etcdserverpb.Cluster/MemberAdd"),
    of<ClusterRequest, MemberRemoveRequest>("/etcdserverpb.Cluster/MemberRemove"),
    of<ClusterRequest, MemberUpdateRequest>("/etcdserverpb.Cluster/MemberUpdate"),
    of<ClusterRequest, MemberPromoteRequest>("/etcdserverpb.Cluster/MemberPromote"),
    of<ClusterRequest, MemberListRequest>("/etcdserverpb.Cluster/MemberList"),
    of<MaintenanceRequest, AlarmRequest>("/etcdserverpb.Maintenance/Alarm"),
    of<MaintenanceRequest, StatusRequest>("/etcdserverpb.Maintenance/Status"),
    of<MaintenanceRequest, DefragmentRequest>("/etcdserverpb.Maintenance/Defragment"),
    of<MaintenanceRequest, HashRequest>("/etcdserverpb.Maintenance/Hash"),
    of<MaintenanceRequest, HashKVRequest>("/etcdserverpb.Maintenance/HashKV"),
    of<MaintenanceRequest, SnapshotRequest>("/etcdserverpb.Maintenance/Snapshot",
                                            Streaming::Snapshot),
    of<MaintenanceRequest, MoveLeaderRequest>("/etcdserverpb.Maintenance/MoveLeader"),
    of<MaintenanceRequest, DowngradeRequest>("/etcdserverpb.Maintenance/Downgrade"),
    of<AuthRequest, AuthEnableRequest>("/etcdserverpb.Auth/AuthEnable"),
    of<AuthRequest, AuthDisableRequest>("/etcdserverpb.Auth/AuthDisable"),
    of<AuthRequest, AuthStatusRequest>("/etcdserverpb.Auth/AuthStatus"),
    of<AuthRequest, AuthenticateRequest>("/etcdserverpb.Auth/Authenticate"),
    of<AuthRequest, AuthUserAddRequest>("/etcdserverpb.Auth/UserAdd"),
    of<AuthRequest, AuthUserGetRequest>("/etcdserverpb.Auth/UserGet"),
    of<AuthRequest, AuthUserListRequest>("/etcdserverpb.Auth/UserList"),
    of<AuthRequest, AuthUserDeleteRequest>("/etcdserverpb.Auth/UserDelete"),
    of<AuthRequest, AuthUserChangePasswordRequest>("/etcdserverpb.Auth/UserChangePassword"),
    of<AuthRequest, AuthUserGrantRoleRequest>("/etcdserverpb.Auth/UserGrantRole"),
    of<AuthRequest, AuthUserRevokeRoleRequest>("/etcdserverpb.Auth/UserRevokeRole"),
    of<AuthRequest, AuthRoleAddRequest>("/etcdserverpb.Auth/RoleAdd"),
    of<AuthRequest, AuthRoleGetRequest>("/etcdserverpb.Auth/RoleGet"),
    of<AuthRequest, AuthRoleListRequest>("/etcdserverpb.Auth/RoleList"),
    of<AuthRequest, AuthRoleDeleteRequest>("/etcdserverpb.Auth/RoleDelete"),
    of<AuthRequest, AuthRoleGrantPermissionRequest>("/etcdserverpb.Auth/RoleGrantPermission"),
    of<AuthRequest, AuthRoleRevokePermissionRequest>("/etcdserverpb.Auth/RoleRevokePermission"),
};

}  // namespace

std::span<const Method> methods() {
  return kMethods;
}

const Method* find_method(std::string_view path) {
  const auto found = std::ranges::find(kMethods, path, &Method::path);
  return found == kMethods.end() ? nullptr : &*found;
}

const Method* method_of(const Request& request) {
  const auto found = std::ranges::find_if(kMethods, [&](const Method& method) {
    return method.matches != nullptr && method.matches(request);
  });
  return found == kMethods.end() ? nullptr : &*found;
}

Bytes encode_response(const Response& response) {
  return visit(
      []<class M>(const M& held) {
        if constexpr (kIsChoice<M>) {
          return visit([](const auto& message) { return rpc::encode(message); }, held);
        } else {
          return rpc::encode(held);
        }
      },
      response);
}

}  // namespace orrery::rpc
