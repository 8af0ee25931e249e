// Builds the rows of etcdctl's tabular output, which `-w table` draws as cells and `-w simple` separates with commas.
#include "base/overloaded.h"
#include "base/text.h"
#include "script/etcdctl/formats.h"

namespace orrery::script {

namespace {

TableRow member_row(const rpc::Member& member) {
  return {text("{:x}", member.id.value()),
          member.name.empty() ? "unstarted" : "started",
          member.name,
          joined(member.peer_urls, ","),
          joined(member.client_urls, ","),
          text("{}", member.is_learner)};
}

TableRow status_row(const std::string& endpoint, const rpc::StatusResponse& status) {
  return {endpoint,
          text("{:x}", status.header.member_id),
          status.version,
          size_text(status.db_size),
          text("{}", status.leader == NodeId(status.header.member_id)),
          text("{}", status.is_learner),
          text("{}", status.raft_term),
          text("{}", status.raft_index),
          text("{}", status.raft_applied_index),
          joined(status.errors, ", ")};
}

}  // namespace

TableRow headings_of(const client::Call& call) {
  if (asks_for<rpc::MaintenanceRequest, rpc::StatusRequest>(call)) {
    return {"endpoint",           "ID",         "version",   "db size",
            "is leader",          "is learner", "raft term", "raft index",
            "raft applied index", "errors"};
  }
  if (asks_for<rpc::MaintenanceRequest, rpc::HashKVRequest>(call)) return {"endpoint", "hash"};
  return {"ID", "status", "name", "peer addrs", "client addrs", "is learner"};
}

std::vector<TableRow> table_rows(const rpc::Response& response, const std::string& endpoint) {
  std::vector<TableRow> out;
  const auto add = Overloaded{
      [&](const rpc::StatusResponse& r) { out.push_back(status_row(endpoint, r)); },
      [&](const rpc::HashKVResponse& r) { out.push_back({endpoint, text("{}", r.hash)}); },
      [&](const rpc::MemberListResponse& r) {
        for (const rpc::Member& member : r.members) out.push_back(member_row(member));
      },
      [](const auto&) {}};
  if (const auto* maintenance = get_if<rpc::MaintenanceResponse>(&response)) {
    visit(add, *maintenance);
  }
  if (const auto* cluster = get_if<rpc::ClusterResponse>(&response)) visit(add, *cluster);
  return out;
}

}  // namespace orrery::script
