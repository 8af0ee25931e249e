// Prints the output of the etcdctl commands that query several endpoints (endpoint status, health, hashkv, defrag),
// and of the snapshot commands.
//   from: etcd etcdctl/ctlv3/command (ep_command.go, defrag_command.go, printer.go: makeEndpointHealthTable)
#include <algorithm>
#include <iterator>
#include <utility>

#include "base/strings/split.h"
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

// tablewriter breaks a longer cell into lines, with the least sum of squares of the space that is left on each.
constexpr std::size_t kCellWidth = 30;

std::vector<std::string> wrapped(const std::string& cell) {
  if (cell.size() <= kCellWidth) return {cell};
  const std::vector<std::string_view> words = split_fields(cell);
  std::size_t width = kCellWidth;
  for (const std::string_view word : words) width = std::max(width, word.size());
  // The cost of the best layout from each word on, and where its first line ends. The last line is free.
  std::vector<std::size_t> cost(words.size() + 1, 0);
  std::vector<std::size_t> line_end(words.size(), words.size());
  for (std::size_t first = words.size(); first-- > 0;) {
    cost[first] = SIZE_MAX;
    std::size_t length = 0;
    for (std::size_t end = first + 1; end <= words.size(); ++end) {
      length += words[end - 1].size() + (length == 0 ? 0 : 1);
      if (length > width) break;
      const std::size_t one =
          end == words.size() ? 0 : (width - length) * (width - length) + cost[end];
      if (one >= cost[first]) continue;
      cost[first] = one;
      line_end[first] = end;
    }
  }
  std::vector<std::string> out;
  for (std::size_t first = 0; first < words.size(); first = line_end[first]) {
    std::string line(words[first]);
    for (std::size_t i = first + 1; i < line_end[first]; ++i) line += text(" {}", words[i]);
    out.push_back(std::string(width - line.size(), ' ') + line);
  }
  return out;
}

std::string endpoint_table(const TableRow& headings, const std::vector<TableRow>& rows,
                           const PrintStyle& style) {
  if (!style.as_etcdctl) return table_text(headings, rows);
  std::vector<TableRow> lines;
  for (const TableRow& row : rows) {
    const std::size_t top = lines.size();
    for (std::size_t column = 0; column < row.size(); ++column) {
      const std::vector<std::string> parts = wrapped(row[column]);
      lines.resize(std::max(lines.size(), top + parts.size()), TableRow(row.size()));
      for (std::size_t i = 0; i < parts.size(); ++i) lines[top + i][column] = parts[i];
    }
  }
  const std::string table = table_text(headings, lines);
  // 3.6 closes a table that has no rows, too.
  const bool repeats_rule = rows.empty() && style.version == EtcdctlVersion::V3_6;
  return repeats_rule ? table + table.substr(0, table.find('\n') + 1) : table;
}

// Why an endpoint is unhealthy, or nothing. "Permission denied" is healthy, because the request went through consensus.
std::string health_error(const client::Call& call, const client::CallPart& part) {
  const std::optional<Error>& error = part.answer.error;
  if (part.stage != client::CallPart::Stage::Alarms) {
    const bool is_denied = part.stage == client::CallPart::Stage::Request && error &&
                           error->code == Errc::PermissionDenied;
    return !error || is_denied ? "" : error_text(call, *error);
  }
  if (error) return "Unable to fetch the alarm list";
  std::string names;
  const auto& list = get<rpc::AlarmResponse>(get<rpc::MaintenanceResponse>(part.answer.response));
  for (const rpc::AlarmMember& one : list.alarms) {
    names += one.alarm == rpc::AlarmType::NoSpace ? "NOSPACE " : "CORRUPT ";
  }
  return names.empty() ? "" : "Active Alarm(s): " + names;
}

struct EndpointHealth {
  std::string endpoint;
  std::string took;
  std::string error;
  bool is_late = false;
};

// etcdctl asks all endpoints at once, so those that keep it waiting come last.
std::vector<EndpointHealth> health_of(const client::Call& call,
                                      std::span<const server::PeerPlace> places) {
  const std::vector<std::string> names = endpoint_names(call, places);
  std::vector<EndpointHealth> out;
  for (const client::CallPart& part : call.parts) {
    const bool is_timed = !call.style.as_etcdctl || part.stage != client::CallPart::Stage::Login;
    out.push_back({.endpoint = names.at(out.size()),
                   .took = is_timed ? duration_of(part.took) : "",
                   .error = health_error(call, part),
                   .is_late = call.style.as_etcdctl && part.took >= seconds(1)});
  }
  std::ranges::stable_sort(out, {}, &EndpointHealth::is_late);
  return out;
}

Printed print_health(const client::Call& call, std::span<const server::PeerPlace> places) {
  Printed printed;
  std::vector<std::string> json;
  std::string fields;
  std::vector<TableRow> rows;
  std::string& good_news = call.style.version >= EtcdctlVersion::V3_5 ? printed.out : printed.err;
  for (const auto& [where, took, why, is_late] : health_of(call, places)) {
    const bool healthy = why.empty();
    if (!healthy) printed.exit_status = kUnhealthy;
    json.push_back(text(R"({{"endpoint":{},"health":{},"took":{}{}}})", quoted(where), healthy,
                        quoted(took), healthy ? "" : text(",\"error\":{}", quoted(why))));
    rows.push_back({where, healthy ? "true" : "false", took, why});
    fields += text("\"Endpoint\" : {}\n\"Health\" : {}\n", quoted(where), healthy) +
              text("\"Took\" : {}\n\"Error\" : {}\n\n", took, why);
    if (healthy) {
      good_news += text("{} is healthy: successfully committed proposal: took = {}\n", where, took);
    } else {
      printed.err += text("{} is unhealthy: failed to commit proposal: {}\n", where, why);
    }
  }
  if (call.style.write_out != WriteOut::Simple) printed.err.clear();
  if (call.style.write_out == WriteOut::Json) printed.out = "[" + joined(json, ",") + "]\n";
  if (call.style.write_out == WriteOut::Fields) printed.out = fields;
  if (call.style.write_out == WriteOut::Table) {
    printed.out = endpoint_table({"endpoint", "health", "took", "error"}, rows, call.style);
  }
  if (printed.exit_status != 0) printed.err += "Error: unhealthy cluster\n";
  return printed;
}

Printed print_defrag(const client::Call& call, std::span<const server::PeerPlace> places) {
  const std::vector<std::string> names = endpoint_names(call, places);
  const bool is_timed = call.style.version == EtcdctlVersion::V3_6;
  Printed printed;
  for (std::size_t i = 0; i < call.parts.size(); ++i) {
    const client::CallPart& part = call.parts[i];
    const std::string member =
        text("etcd member[{}]{}", names.at(i), is_timed ? ". took " + duration_of(part.took) : "");
    if (part.answer.error) {
      printed.err += text("Failed to defragment {}{} ({})\n", member, is_timed ? "." : "",
                          error_text(call, *part.answer.error));
      printed.exit_status = kUnhealthy;
    } else {
      printed.out += text("Finished defragmenting {}\n", member);
    }
  }
  return printed;
}

std::string lines_of_endpoint(const client::Call& call, const rpc::Response& response,
                              const std::string& endpoint) {
  if (call.style.write_out != WriteOut::Fields) return simple_text(call, response, endpoint);
  return fields_text(call, response, endpoint).value_or("");
}

std::string json_list(const std::vector<std::string>& items, const PrintStyle& style) {
  if (!items.empty()) return "[" + joined(items, ",") + "]\n";
  if (!style.as_etcdctl) return "";
  return style.version == EtcdctlVersion::V3_6 ? "null\n" : "[]\n";
}

// The words of the call's --endpoints.
std::vector<std::string> typed_endpoints(const client::Call& call) {
  constexpr std::string_view kFlag = " --endpoints=";
  const std::size_t at = call.line.find(kFlag);
  if (at == std::string::npos) return {};
  const std::string rest = call.line.substr(at + kFlag.size());
  return split_list(rest.substr(0, rest.find(' ')));
}

}  // namespace

std::vector<std::string> endpoint_names(const client::Call& call,
                                        std::span<const server::PeerPlace> places) {
  const std::vector<std::string> typed = typed_endpoints(call);
  std::vector<std::uint32_t> members = call.endpoints;
  members.resize(std::max(members.size(), call.parts.size()));
  std::ranges::transform(call.parts, members.begin(), &client::CallPart::via);
  std::vector<std::string> out;
  for (const std::uint32_t member : members) {
    const std::size_t i = out.size();
    if (member <= call.plan.client_urls.size()) {
      out.push_back(call.plan.client_urls[member - 1]);
    } else if (call.style.as_etcdctl && i < typed.size() && typed[i].contains(':')) {
      out.push_back(typed[i]);
    } else {
      out.push_back(endpoint_text(member, places));
    }
  }
  return out;
}

Printed print_parts(const client::Call& call, std::span<const server::PeerPlace> places) {
  if (holds_alternative<rpc::RangeRequest>(call.request)) return print_health(call, places);
  if (asks_for<rpc::MaintenanceRequest, rpc::DefragmentRequest>(call))
    return print_defrag(call, places);
  const bool is_status = asks_for<rpc::MaintenanceRequest, rpc::StatusRequest>(call);
  const WriteOut format = call.style.write_out;
  const std::vector<std::string> names = endpoint_names(call, places);
  Printed printed;
  std::string last_error;
  std::vector<std::string> json;
  std::vector<TableRow> rows;
  for (std::size_t i = 0; i < call.parts.size(); ++i) {
    const server::CallAnswer& answer = call.parts[i].answer;
    const std::string& where = names.at(i);
    if (answer.error) {
      last_error = error_text(call, *answer.error);
      printed.err += text("Failed to get the {} of endpoint {} ({})\n",
                          is_status ? "status" : "hash", where, last_error);
      printed.exit_status = kUnhealthy;
    } else if (format == WriteOut::Json) {
      json.push_back(text(R"({{"Endpoint":{},"{}":{}}})", quoted(where),
                          is_status ? "Status" : "HashKV",
                          response_json(answer.response, call.style)));
    } else if (format == WriteOut::Table) {
      std::ranges::move(table_rows(answer.response, where, call.style), std::back_inserter(rows));
    } else {
      printed.out += lines_of_endpoint(call, answer.response, where);
    }
  }
  if (format == WriteOut::Json) printed.out = json_list(json, call.style);
  if (format == WriteOut::Table) printed.out = endpoint_table(headings_of(call), rows, call.style);
  if (!is_status && call.style.as_etcdctl && !last_error.empty())
    printed.err += text("Error: {}\n", last_error);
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
