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

// etcdctl 3.6 has six more columns: one before the db size, three after it, and two at the end.
TableRow with_columns_of_36(TableRow row, const TableRow& added) {
  row.insert(row.begin() + 4, added.begin() + 1, added.begin() + 4);
  row.insert(row.begin() + 3, added.front());
  row.insert(row.end(), added.begin() + 4, added.end());
  return row;
}

TableRow storage_cells(const rpc::StatusResponse& status) {
  const std::int64_t used =
      status.db_size == 0 ? 100 : status.db_size_in_use * 100 / status.db_size;
  const auto& downgrade = status.downgrade_info;
  return {status.storage_version,
          size_text(status.db_size_in_use),
          text("{}%", 100 - used),
          size_text(status.db_size_quota),
          downgrade ? downgrade->target_version : "",
          text("{}", downgrade && downgrade->enabled)};
}

}  // namespace

TableRow headings_of(const client::Call& call) {
  const bool is_36 = call.style.version == EtcdctlVersion::V3_6;
  if (asks_for<rpc::MaintenanceRequest, rpc::StatusRequest>(call)) {
    TableRow out{"endpoint",           "ID",         "version",   "db size",
                 "is leader",          "is learner", "raft term", "raft index",
                 "raft applied index", "errors"};
    if (!is_36) return out;
    return with_columns_of_36(out, {"storage version", "in use", "percentage not in use", "quota",
                                    "downgrade target version", "downgrade enabled"});
  }
  if (asks_for<rpc::MaintenanceRequest, rpc::HashKVRequest>(call)) {
    return is_36 ? TableRow{"endpoint", "hash", "hash revision"} : TableRow{"endpoint", "hash"};
  }
  return {"ID", "status", "name", "peer addrs", "client addrs", "is learner"};
}

std::vector<TableRow> table_rows(const rpc::Response& response, const std::string& endpoint,
                                 const PrintStyle& style) {
  const bool is_36 = style.version == EtcdctlVersion::V3_6;
  std::vector<TableRow> out;
  const auto add =
      Overloaded{[&](const rpc::StatusResponse& r) {
                   const TableRow row = status_row(endpoint, r);
                   out.push_back(is_36 ? with_columns_of_36(row, storage_cells(r)) : row);
                 },
                 [&](const rpc::HashKVResponse& r) {
                   out.push_back({endpoint, text("{}", r.hash)});
                   if (is_36) out.back().push_back(text("{}", r.hash_revision));
                 },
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
