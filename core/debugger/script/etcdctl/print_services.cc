// Implements `etcdctl -w simple` for the services other than KV.
//   from: etcd etcdctl/ctlv3/command/printer_simple.go (3.4)

#include <array>

#include "base/overloaded.h"
#include "base/text.h"
#include "script/etcdctl/formats.h"
#include "server/maintenance/alarms.h"
#include "server/membership/membership.h"

namespace orrery::script {

namespace {

constexpr BytesView kOpenEnd("\0", 1);

std::string range_text(const Blob& key, const Blob& range_end) {
  if (range_end == kOpenEnd) return text("[{}, <open ended>", key.view());
  return text("[{}, {})", key.view(), range_end.view());
}

std::string permission_text(const rpc::Permission& permission) {
  if (permission.range_end.empty()) return text("\t{}\n", permission.key.view());
  std::string out = "\t" + range_text(permission.key, permission.range_end);
  const bool is_prefix = !permission.key.empty() &&
                         rpc::prefix_end(permission.key.view()) == permission.range_end.view();
  if (is_prefix) out += text(" (prefix {})", permission.key.view());
  return out + "\n";
}

std::string role_text(const std::string& role, const rpc::AuthRoleGetResponse& response) {
  std::string out = text("Role {}\nKV Read:\n", role);
  for (const rpc::Permission& one : response.permissions) {
    if (one.type != rpc::PermissionType::Write) out += permission_text(one);
  }
  out += "KV Write:\n";
  for (const rpc::Permission& one : response.permissions) {
    if (one.type != rpc::PermissionType::Read) out += permission_text(one);
  }
  return out;
}

std::string lines_text(const std::vector<std::string>& lines) {
  std::string out;
  for (const std::string& line : lines) out += line + "\n";
  return out;
}

// "a, b, c"
std::string row_lines(const std::vector<TableRow>& rows) {
  std::string out;
  for (const TableRow& row : rows) out += joined(row, ", ") + "\n";
  return out;
}

std::string time_to_live_text(const rpc::LeaseTimeToLiveRequest& request,
                              const rpc::LeaseTimeToLiveResponse& response) {
  if (response.granted_ttl == 0 && response.ttl == -1) {
    return text("lease {:016x} already expired\n", response.id.value());
  }
  std::string out = text("lease {:016x} granted with TTL({}s), remaining({}s)", response.id.value(),
                         response.granted_ttl, response.ttl);
  if (request.keys) {
    std::vector<std::string> keys;
    keys.reserve(response.keys.size());
    for (const Blob& key : response.keys) keys.emplace_back(key.view());
    out += text(", attached keys([{}])", joined(keys, " "));
  }
  return out + "\n";
}

std::string leases_text(const rpc::LeaseLeasesResponse& response) {
  std::string out = text("found {} leases\n", response.leases.size());
  for (const rpc::LeaseStatus& lease : response.leases) {
    out += text("{:016x}\n", lease.id.value());
  }
  return out;
}

std::string added_text(const client::Call& call, const rpc::MemberAddResponse& response) {
  // "member add NAME --peer-urls=..."
  constexpr std::string_view kVerb = "member add ";
  const std::size_t begin = call.line.find(kVerb) + kVerb.size();
  const EtcdctlVersion version = call.style.version;
  const bool names_learner = version != EtcdctlVersion::V3_4 && version != EtcdctlVersion::V3_5;
  const std::string name = call.line.substr(begin, call.line.find(' ', begin) - begin);
  std::vector<std::string> cluster;
  for (const rpc::Member& member : response.members) {
    const std::string& shown = member.id == response.member.id ? name : member.name;
    for (const std::string& url : member.peer_urls) cluster.push_back(text("{}={}", shown, url));
  }
  const std::string peer_urls = joined(response.member.peer_urls, ",");
  return text("Member {:16x} added{}to cluster {:16x}\n\n", response.member.id.value(),
              response.member.is_learner && names_learner ? " as learner " : " ",
              response.header.cluster_id) +
         text("ETCD_NAME={}\nETCD_INITIAL_CLUSTER={}\n", quoted(name),
              quoted(joined(cluster, ","))) +
         text("ETCD_INITIAL_ADVERTISE_PEER_URLS={}\nETCD_INITIAL_CLUSTER_STATE=\"existing\"\n",
              quoted(peer_urls));
}

// The output of requests whose response has only a header.
struct DoneText {
  std::string operator()(const rpc::AuthEnableRequest&) const { return "Authentication Enabled\n"; }

  std::string operator()(const rpc::AuthDisableRequest&) const {
    return "Authentication Disabled\n";
  }

  std::string operator()(const rpc::AuthUserAddRequest& r) const {
    return text("User {} created\n", r.name);
  }

  std::string operator()(const rpc::AuthUserDeleteRequest& r) const {
    return text("User {} deleted\n", r.name);
  }

  std::string operator()(const rpc::AuthUserChangePasswordRequest&) const {
    return "Password updated\n";
  }

  std::string operator()(const rpc::AuthUserGrantRoleRequest& r) const {
    return text("Role {} is granted to user {}\n", r.role, r.user);
  }

  std::string operator()(const rpc::AuthUserRevokeRoleRequest& r) const {
    return text("Role {} is revoked from user {}\n", r.role, r.name);
  }

  std::string operator()(const rpc::AuthRoleAddRequest& r) const {
    return text("Role {} created\n", r.name);
  }

  std::string operator()(const rpc::AuthRoleDeleteRequest& r) const {
    return text("Role {} deleted\n", r.role);
  }

  std::string operator()(const rpc::AuthRoleGrantPermissionRequest& r) const {
    return text("Role {} updated\n", r.name);
  }

  std::string operator()(const rpc::AuthRoleRevokePermissionRequest& r) const {
    if (r.range_end.empty()) {
      return text("Permission of key {} is revoked from role {}\n", r.key.view(), r.role);
    }
    return text("Permission of range {} is revoked from role {}\n", range_text(r.key, r.range_end),
                r.role);
  }

  template <class Other>
  std::string operator()(const Other& /*request*/) const {
    return {};
  }
};

std::string simple(const client::Call& call, const rpc::AuthResponse& response) {
  const auto& request = get<rpc::AuthRequest>(call.request);
  return visit(Overloaded{
                   [&](const rpc::AuthStatusResponse& r) {
                     return text("Authentication Status: {}\nAuthRevision: {}\n", r.enabled,
                                 r.auth_revision);
                   },
                   [&](const rpc::AuthUserGetResponse& r) {
                     const std::string roles = r.roles.empty() ? "" : " " + joined(r.roles, " ");
                     return text("User: {}\nRoles:{}\n", get<rpc::AuthUserGetRequest>(request).name,
                                 roles);
                   },
                   [&](const rpc::AuthUserListResponse& r) { return lines_text(r.users); },
                   [&](const rpc::AuthRoleListResponse& r) { return lines_text(r.roles); },
                   [&](const rpc::AuthRoleGetResponse& r) {
                     return role_text(get<rpc::AuthRoleGetRequest>(request).role, r);
                   },
                   [&](const auto&) { return visit(DoneText{}, request); },
               },
               response);
}

std::string simple(const client::Call& call, const rpc::LeaseResponse& response) {
  const auto& request = get<rpc::LeaseRequest>(call.request);
  return visit(Overloaded{
                   [](const rpc::LeaseGrantResponse& r) {
                     return text("lease {:016x} granted with TTL({}s)\n", r.id.value(), r.ttl);
                   },
                   [&](const rpc::LeaseRevokeResponse&) {
                     return text("lease {:016x} revoked\n",
                                 get<rpc::LeaseRevokeRequest>(request).id.value());
                   },
                   [](const rpc::LeaseKeepAliveResponse& r) {
                     if (r.ttl <= 0)
                       return text("lease {:016x} expired or revoked.\n", r.id.value());
                     return text("lease {:016x} keepalived with TTL({})\n", r.id.value(), r.ttl);
                   },
                   [&](const rpc::LeaseTimeToLiveResponse& r) {
                     return time_to_live_text(get<rpc::LeaseTimeToLiveRequest>(request), r);
                   },
                   [](const rpc::LeaseLeasesResponse& r) { return leases_text(r); },
                   [](const auto&) { return std::string(); },
               },
               response);
}

std::string simple(const client::Call& call, const rpc::ClusterResponse& response) {
  const auto& request = get<rpc::ClusterRequest>(call.request);
  const auto changed = [](NodeId id, std::string_view how, std::uint64_t cluster) {
    return text("Member {:16x} {} cluster {:16x}\n", id.value(), how, cluster);
  };
  return visit(Overloaded{
                   [&](const rpc::MemberAddResponse& r) { return added_text(call, r); },
                   [&](const rpc::MemberRemoveResponse& r) {
                     return changed(get<rpc::MemberRemoveRequest>(request).id, "removed from",
                                    r.header.cluster_id);
                   },
                   [&](const rpc::MemberUpdateResponse& r) {
                     return changed(get<rpc::MemberUpdateRequest>(request).id, "updated in",
                                    r.header.cluster_id);
                   },
                   [&](const rpc::MemberPromoteResponse& r) {
                     return changed(get<rpc::MemberPromoteRequest>(request).id, "promoted in",
                                    r.header.cluster_id);
                   },
                   [&](const auto&) { return row_lines(table_rows(response, {}, call.style)); },
               },
               response);
}

std::string maintenance_text(const client::Call& call, const rpc::MaintenanceResponse& response,
                             const std::string& endpoint) {
  const auto& request = get<rpc::MaintenanceRequest>(call.request);
  return visit(
      Overloaded{
          [](const rpc::AlarmResponse& r) {
            std::string out;
            for (const rpc::AlarmMember& alarm : r.alarms) out += server::to_text(alarm) + "\n";
            return out;
          },
          [&](const rpc::DowngradeResponse& r) {
            constexpr std::array kActions{"validate", "enable", "cancel"};
            const auto action = get<rpc::DowngradeRequest>(request).action;
            return text("Downgrade {} success, cluster version {}\n",
                        kActions.at(static_cast<std::size_t>(action)), r.version);
          },
          [&](const rpc::MoveLeaderResponse&) {
            const NodeId from = server::member_id({server::peer_url_of(call.via)}, 0);
            return text("Leadership transferred from {:x} to {:x}\n", from.value(),
                        get<rpc::MoveLeaderRequest>(request).target_id.value());
          },
          [&](const auto&) { return row_lines(table_rows(response, endpoint, call.style)); },
      },
      response);
}

}  // namespace

std::string endpoint_text(std::uint32_t member, std::span<const server::PeerPlace> places) {
  constexpr std::string_view kPlain = "http://";
  std::string urls = member >= 1 && member <= places.size() ? places[member - 1].client_url : "";
  if (urls.empty()) urls = server::client_url_of(member);
  if (urls.starts_with(kPlain)) urls.erase(0, kPlain.size());
  return urls.substr(0, urls.find(','));
}

std::string simple_text(const client::Call& call, const rpc::Response& response,
                        const std::string& endpoint) {
  return visit(Overloaded{[&](const rpc::MaintenanceResponse& r) {
                            return maintenance_text(call, r, endpoint);
                          },
                          [&](const auto& held) {
                            if constexpr (kIsChoice<std::decay_t<decltype(held)>>)
                              return simple(call, held);
                            return simple_text(response, call.style);
                          }},
               response);
}

}  // namespace orrery::script
