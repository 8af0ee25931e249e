// Prints the output of the etcdctl commands that query several endpoints (endpoint status, health, hashkv, defrag),
// and of the snapshot commands.
//   from: etcd etcdctl/ctlv3/command (ep_command.go, defrag_command.go, printer.go: makeEndpointHealthTable)
#include <algorithm>
#include <iterator>
#include <utility>

#include "base/text.h"
#include "datadir/snapshot_file.h"
#include "script/etcdctl/formats.h"

namespace orrery::script {

namespace {

constexpr int kUnhealthy = 1;

std::pair<std::int64_t, std::string_view> duration_unit_of(std::int64_t nanos) {
  if (nanos >= 1'000'000'000) return {1'000'000'000, "s"};
  if (nanos >= 1'000'000) return {1'000'000, "ms"};
  return {1'000, "\u00b5s"};
}

// Formats a duration as Go does: 1.2ms, 350µs, 2.5s.
std::string duration_of(Nanos took) {
  const std::int64_t nanos = took.value();
  const auto [unit, name] = duration_unit_of(nanos);
  std::string fraction = text("{:09}", nanos % unit * (1'000'000'000 / unit));
  while (!fraction.empty() && fraction.back() == '0') fraction.pop_back();
  return text("{}{}{}{}", nanos / unit, fraction.empty() ? "" : ".", fraction, name);
}

// "Permission denied" counts as healthy, because the request went through consensus.
bool is_healthy(const client::CallPart& part) {
  return !part.answer.error || part.answer.error->code == Errc::PermissionDenied;
}

Printed print_health(const client::Call& call, std::span<const server::PeerPlace> places) {
  Printed printed;
  std::string json;
  std::string fields;
  std::vector<std::vector<std::string>> rows;
  for (const client::CallPart& part : call.parts) {
    const bool healthy = is_healthy(part);
    const std::string why = healthy ? "" : part.answer.error->detail;
    const std::string where = endpoint_text(part.via, places);
    const std::string took = duration_of(part.took);
    if (!healthy) printed.exit_status = kUnhealthy;
    json += text(R"({}{{"endpoint":{},"health":{},"took":{}{}}})", json.empty() ? "" : ",",
                 quoted(where), healthy, quoted(took),
                 healthy ? "" : text(",\"error\":{}", quoted(why)));
    rows.push_back({where, healthy ? "true" : "false", took, why});
    fields += text("\"Endpoint\" : {}\n\"Health\" : {}\n", quoted(where), healthy) +
              text("\"Took\" : {}\n\"Error\" : {}\n\n", took, why);
    printed.err +=
        healthy ? text("{} is healthy: successfully committed proposal: took = {}\n", where, took)
                : text("{} is unhealthy: failed to commit proposal: {}\n", where, why);
  }
  if (call.style.write_out != WriteOut::Simple) printed.err.clear();
  if (call.style.write_out == WriteOut::Json) printed.out = "[" + json + "]\n";
  if (call.style.write_out == WriteOut::Fields) printed.out = fields;
  if (call.style.write_out == WriteOut::Table) {
    printed.out = table_text({"endpoint", "health", "took", "error"}, rows);
  }
  if (printed.exit_status != 0) printed.err += "Error: unhealthy cluster\n";
  return printed;
}

// The operation that etcdctl's "Failed to ..." message names for an endpoint.
std::string failed_operation(const client::Call& call, const std::string& endpoint) {
  if (asks_for<rpc::MaintenanceRequest, rpc::DefragmentRequest>(call)) {
    return text("defragment etcd member[{}]", endpoint);
  }
  const bool is_status = asks_for<rpc::MaintenanceRequest, rpc::StatusRequest>(call);
  return text("get the {} of endpoint {}", is_status ? "status" : "hash", endpoint);
}

}  // namespace

Printed print_parts(const client::Call& call, std::span<const server::PeerPlace> places) {
  if (holds_alternative<rpc::RangeRequest>(call.request)) return print_health(call, places);
  const bool is_status = asks_for<rpc::MaintenanceRequest, rpc::StatusRequest>(call);
  const bool is_defrag = asks_for<rpc::MaintenanceRequest, rpc::DefragmentRequest>(call);
  const WriteOut format = is_defrag ? WriteOut::Simple : call.style.write_out;
  Printed printed;
  std::vector<std::string> json;
  std::vector<TableRow> rows;
  for (const client::CallPart& part : call.parts) {
    const std::string where = endpoint_text(part.via, places);
    const rpc::Response& response = part.answer.response;
    if (part.answer.error) {
      const std::string what = failed_operation(call, where);
      printed.err += text("Failed to {} ({})\n", what, part.answer.error->detail);
      printed.exit_status = kUnhealthy;
    } else if (format == WriteOut::Json) {
      json.push_back(text(R"({{"Endpoint":{},"{}":{}}})", quoted(where),
                          is_status ? "Status" : "HashKV", json_text(response)));
    } else if (format == WriteOut::Table) {
      std::ranges::move(table_rows(response, where), std::back_inserter(rows));
    } else {
      printed.out += format == WriteOut::Fields ? fields_text(call, response, where).value_or("")
                                                : simple_text(call, response, where);
    }
  }
  if (!json.empty()) printed.out = "[" + joined(json, ",") + "]\n";
  if (format == WriteOut::Table) printed.out = table_text(headings_of(call), rows);
  return printed;
}

Printed print_snapshot_status(BytesView bytes, const PrintStyle& style) {
  const auto status = datadir::snapshot_status(bytes);
  if (!status) {
    return {.err = text("Error: {}\n", status.error().detail), .exit_status = kUnhealthy};
  }
  const std::string hash = text("{:x}", status->hash);
  const std::string size = size_text(static_cast<std::int64_t>(status->total_bytes));
  const std::string revision = std::to_string(status->revision);
  const std::string keys = std::to_string(status->total_keys);
  std::string out = text("{}, {}, {}, {}\n", hash, revision, keys, size);
  if (style.write_out == WriteOut::Json) {
    out = text("{{\"hash\":{},\"revision\":{},\"totalKey\":{},\"totalSize\":{}}}\n", status->hash,
               revision, keys, status->total_bytes);
  }
  if (style.write_out == WriteOut::Fields) {
    out = text("\"Hash\" : {}\n\"Revision\" : {}\n\"Keys\" : {}\n\"Size\" : {}\n", status->hash,
               revision, keys, status->total_bytes);
  }
  if (style.write_out == WriteOut::Table) {
    out = table_text({"hash", "revision", "total keys", "total size"},
                     {{hash, revision, keys, size}});
  }
  return {.out = std::move(out)};
}

}  // namespace orrery::script
