#include "script/console/etcdctl_plan.h"

#include <string>
#include <vector>

namespace orrery::script {

namespace {

using client::EtcdctlVersion;

// The first client URL of each member, n1's first.
std::vector<std::string> first_client_urls(const sim::World& world) {
  std::vector<std::string> out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const auto& peers = world.member(no).plan().peers;
    const std::string urls = no <= peers.size() ? peers[no - 1].client_url : "";
    out.push_back(urls.substr(0, urls.find(',')));
  }
  return out;
}

}  // namespace

EtcdctlVersion etcdctl_version_of(const sim::World& world) {
  const sim::WorldConfig& config = world.config();
  if (config.version == server::Version::V3_4) return EtcdctlVersion::V3_4;
  if (config.version == server::Version::V3_5) return EtcdctlVersion::V3_5;
  return config.patch ? EtcdctlVersion::V3_6 : EtcdctlVersion::Common;
}

void plan_as_etcdctl(client::BeginCall& call, const sim::World& world) {
  using Logins = client::CallPlan::Logins;
  client::CallPlan& plan = call.plan;
  const EtcdctlVersion version = call.style.version;
  if (!plan.lists_members_at.empty()) plan.client_urls = first_client_urls(world);
  if (call.each && holds_alternative<rpc::RangeRequest>(call.request)) {
    plan.logins = Logins::EachOrReport;
    plan.checks_alarms = version >= EtcdctlVersion::V3_5;
  } else if (call.each && version != EtcdctlVersion::V3_6) {
    plan.logins = Logins::Once;
  }
  if (holds_alternative<rpc::LeaseRequest>(call.request)) plan.timeout = client::kSilenceLimit;
  if (auto* list = get_if<rpc::MemberListRequest>(get_if<rpc::ClusterRequest>(&call.request)))
    list->linearizable = version >= EtcdctlVersion::V3_5;
}

}  // namespace orrery::script
