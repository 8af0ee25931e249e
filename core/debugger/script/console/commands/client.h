// Declares the helpers shared by the etcdctl-style client commands in client_*.cc. To add such a command, write a
// function that builds its request and add a table row in the same file. The recorded command line is generated from
// the row, and the response is printed according to the request type (script/etcdctl/etcdctl.h).
#pragma once

#include <string>
#include <utility>

#include "base/blob.h"
#include "base/overloaded.h"
#include "base/text.h"
#include "proto/rpc/rpc.h"
#include "script/console/commands/command_groups.h"
#include "script/console/syntax/command_table.h"
#include "trace/request.h"

namespace orrery::script {

inline client::ClientCommand asks(rpc::Request request) {
  return client::BeginCall{.line = {}, .via = 0, .request = std::move(request)};
}

// The lease ID in this argument, or 0. A lease's name also gives 0, but only while the parser validates the line,
// because names are resolved before a request is submitted (member_references.h).
LeaseId lease_in(const Arguments& arguments, std::string_view name);

using trace::KeyRange;

// The range given by KEY with RANGE_END, --prefix or --from-key. With one of those, an empty key means all keys.
KeyRange range_of(const Arguments& arguments);
// The same, but rejects a combination of those options. Errors: Syntax.
Result<KeyRange> keys_of(const Arguments& arguments);

}  // namespace orrery::script
