// Declares a response printer for each of etcdctl's output formats.
//   in: print_*.cc, service_rows.cc
//   from: etcd etcdctl/ctlv3/command (printer.go)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "script/etcdctl/etcdctl.h"
#include "script/etcdctl/text_table.h"

namespace orrery::lang {

// Is the call's request this message of this service?
template <class Service, class Request>
bool asks_for(const client::Call& call) {
  const auto* service = get_if<Service>(&call.request);
  return service != nullptr && holds_alternative<Request>(*service);
}

// -w simple, whole lines: of any answer, and of those about keys, for which the question does not matter.
std::string simple_text(const client::Call& call, const rpc::Response& response);
std::string simple_text(const rpc::Response& response, const PrintStyle& style);
std::string simple_text(const rpc::WatchResponse& response, const PrintStyle& style);
// -w json, without the end of its line.
std::string json_text(const rpc::Response& response);
std::string json_text(const rpc::WatchResponse& response);
// -w fields. Nothing, where etcdctl has no such format.
std::optional<std::string> fields_text(const client::Call& call, const rpc::Response& response);
std::string fields_text(const rpc::WatchResponse& response);
// -w table, which `endpoint status`, `endpoint hashkv` and `member list` have; no rows for others.
TableRow headings_of(const client::Call& call);
std::vector<TableRow> table_rows(const client::Call& call, const rpc::Response& response);

// What is printed where every endpoint was asked for itself. requires: call.each
Printed print_parts(const client::Call& call);
// The server refused to create the watch; the client then makes up the response itself.
bool is_refused_create(const rpc::WatchResponse& response);
// "127.0.0.1:2379": where clients reach n1.
std::string endpoint_text(std::uint32_t member);

}  // namespace orrery::lang
