// Client: what the commands of clients share.
//   used by: client_*.cc    uses: command_groups.h, client
//   to add one: a function that says what it begins, and its row, in one of those files. The line that it is remembered
//               by is made from the row, and its answer is printed by what was asked (script/etcdctl/etcdctl.h).
#pragma once

#include <string>
#include <utility>

#include "base/blob.h"
#include "base/overloaded.h"
#include "base/text.h"
#include "proto/rpc/rpc.h"
#include "script/console/commands/command_groups.h"
#include "script/language/command_table.h"

namespace orrery::lang {

inline client::ClientCommand asks(rpc::Request request) {
  return client::BeginCall{.line = {}, .via = 0, .request = std::move(request)};
}

struct KeyRange {
  Blob key;
  Blob range_end;
};

// KEY and RANGE_END, --prefix or --from-key. An empty key with one of these is every key.
KeyRange range_of(const Arguments& arguments);
// The same, where only one way to say it is allowed. Errors: Syntax.
Result<KeyRange> keys_of(const Arguments& arguments);

}  // namespace orrery::lang
