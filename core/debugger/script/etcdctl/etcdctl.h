// Prints responses byte for byte as etcdctl does. The output depends on the request, the output format and etcdctl's
// version, all of which a simulated call records. JSON fields follow the order of etcd's Go structs, zero values are
// omitted as with omitempty, and keys and values are base64. `compaction` prints the same text in every format.
//   in: etcdctl.cc, print_endpoints.cc
//   from: etcd etcdctl/ctlv3/command (printer.go, printer_simple.go, printer_json.go, printer_fields.go,
//            watch_command.go); output recorded from etcdctl 3.4.23
#pragma once

#include <span>
#include <string>

#include "proto/rpc/rpc.h"
#include "server/startup/cluster_plan.h"
#include "sim/client/client.h"

namespace orrery::script {

using client::EtcdctlVersion;
using client::PrintStyle;
using client::WriteOut;

struct Printed {
  std::string out = {};  // standard output, whole lines
  std::string err = {};  // standard error, whole lines
  int exit_status = 0;   // 0 = success, 1 = error, 5 = watch canceled by the server

  friend bool operator==(const Printed&, const Printed&) = default;
};

// The output and exit status of etcdctl for a completed call. An error's detail is etcd's own message.
// `places` has the members' addresses where they are not the default ones.
// requires: call.answer is set
Printed print_call(const client::Call& call, std::span<const server::PeerPlace> places = {});
// What `watch` prints for one response. Its creation prints nothing, and so does the cancellation that it asked for.
// One by the server exits with status 5.
Printed print_response(const client::Watch& watch, const rpc::WatchResponse& response);
// What a program, such as `lock`, prints for one of its lines.
Printed print_line(const client::Program& program, const client::ProgramLine& line);
// What `snapshot status` prints for a file's bytes.
Printed print_snapshot_status(BytesView bytes, const PrintStyle& style);

}  // namespace orrery::script
