// Declares a response printer for each of etcdctl's output formats.
//   in: print_*.cc, output_table_rows.cc
//   from: etcd etcdctl/ctlv3/command (printer.go)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "script/etcdctl/etcdctl.h"
#include "script/etcdctl/text_table.h"

namespace orrery::script {

// Whether the call is this request type of this service.
template <class Service, class Request>
bool asks_for(const client::Call& call) {
  const auto* service = get_if<Service>(&call.request);
  return service != nullptr && holds_alternative<Request>(*service);
}

// `endpoint` is the address of the member that responded, which the output of some commands includes.

// Formats a response for -w simple. Key-value responses can be formatted without their request.
std::string simple_text(const client::Call& call, const rpc::Response& response,
                        const std::string& endpoint);
std::string simple_text(const rpc::Response& response, const PrintStyle& style);
std::string simple_text(const rpc::WatchResponse& response, const PrintStyle& style);
// Formats a response for -w json, without a trailing newline.
std::string response_json(const rpc::Response& response, const PrintStyle& style);
std::string response_json(const rpc::WatchResponse& response);
// Formats a response for -w fields. Returns nothing if etcdctl does not support that.
std::optional<std::string> fields_text(const client::Call& call, const rpc::Response& response,
                                       const std::string& endpoint);
std::string fields_text(const rpc::WatchResponse& response, const PrintStyle& style);
// Only `endpoint status`, `endpoint hashkv` and `member list` support -w table. Other calls have no rows.
TableRow headings_of(const client::Call& call);
std::vector<TableRow> table_rows(const rpc::Response& response, const std::string& endpoint,
                                 const PrintStyle& style);

// Prints a call that was sent to each endpoint separately.
// requires: call.each
Printed print_parts(const client::Call& call, std::span<const server::PeerPlace> places);
// The endpoints of a call as etcdctl names them: as they were typed, or as the member list has them.
std::vector<std::string> endpoint_names(const client::Call& call,
                                        std::span<const server::PeerPlace> places);
// The error as clientv3 words it.
std::string error_text(const client::Call& call, const Error& error);
// Whether the server refused to create the watch, in which case the client synthesizes the response.
bool is_refused_create(const rpc::WatchResponse& response);
// The member's client address, such as "127.0.0.1:2379" for n1.
std::string endpoint_text(std::uint32_t member, std::span<const server::PeerPlace> places);

}  // namespace orrery::script
