#include "script/requests/etcdctl_plan.h"

#include <string>
#include <vector>

#include "base/text.h"
#include "script/console/syntax/as_etcdctl.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/earlier_meaning.h"
#include "script/etcdctl/formats.h"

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

Printed refused(std::string_view message, int exit_status) {
  return {.err = text("Error: {}\n", message), .exit_status = exit_status};
}

// from: etcd etcdctl/ctlv3/command/role_command.go (permRange)
std::string_view permission_range_error(const Arguments& arguments) {
  if (!arguments.has("RANGE_END")) return "--from-key and --prefix flags are mutually exclusive";
  return arguments.is_on("--prefix") ? "unexpected endkey argument with --prefix flag"
                                     : "unexpected endkey argument with --from-key flag";
}

}  // namespace

std::optional<Printed> refusal_by_etcdctl(const PlainCommand& typed,
                                          const client::ClientCommand& command,
                                          const sim::World& world) {
  constexpr int kInterrupted = 5;
  constexpr int kWrongUse = 128;
  const Arguments arguments = has_earlier_meaning(world.config())
                                  ? typed.arguments
                                  : with_implied_flags(typed, server::kServerModel).arguments;
  if (!arguments.has(kAsEtcdctl)) return std::nullopt;
  const std::string_view name = typed.row->name;
  if (name == "role") return refused(permission_range_error(arguments), kWrongUse);
  if (name == "elect" && arguments.is_on("--listen") && arguments.has("VALUE"))
    return refused("proposal given but -l is set", kWrongUse);
  if (name != "snapshot") return std::nullopt;
  std::vector<std::string> endpoints;
  for (const std::uint32_t no : get<client::BeginCall>(command).endpoints)
    endpoints.push_back(endpoint_text(no, world.config().places));
  if (endpoints.size() < 2) return std::nullopt;
  return refused(text("snapshot must be requested to one selected node, not multiple [{}]",
                      joined(endpoints, " ")),
                 kInterrupted);
}

EtcdctlVersion etcdctl_version_of(const sim::World& world) {
  const sim::WorldConfig& config = world.config();
  if (config.version == server::Version::V3_4) return EtcdctlVersion::V3_4;
  if (config.version == server::Version::V3_5) return EtcdctlVersion::V3_5;
  return has_earlier_meaning(config) && !config.patch ? EtcdctlVersion::Common
                                                      : EtcdctlVersion::V3_6;
}

// from: etcd etcdctl/ctlv3/command/printer_fields.go (EndpointStatus)
void choose_etcdctl(client::PrintStyle& style, const sim::World& world) {
  using server::Version;
  const sim::WorldConfig& config = world.config();
  const auto is_from = [&](Version line, int patch) {
    return config.version == line && config.patch && *config.patch >= patch;
  };
  style.version = etcdctl_version_of(world);
  style.prints_quota = is_from(Version::V3_6, 6) || is_from(Version::V3_7, 0);
  style.prints_term_once =
      is_from(Version::V3_5, 34) || is_from(Version::V3_6, 15) || is_from(Version::V3_7, 2);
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
  // Only saved runs use these timeouts. In a new one the client chooses (sim/client/etcdctl/command.cc).
  if (holds_alternative<rpc::LeaseRequest>(call.request)) plan.timeout = client::kSilenceLimit;
  const bool is_legacy = server::clients_lack_connections(world.config().settings.model());
  if (holds_alternative<rpc::TxnRequest>(call.request) && !is_legacy)
    plan.timeout = client::kSilenceLimit;
  if (auto* list = get_if<rpc::MemberListRequest>(get_if<rpc::ClusterRequest>(&call.request)))
    list->linearizable = version >= EtcdctlVersion::V3_5;
}

}  // namespace orrery::script
