// Normalizes a gRPC response into lines of text, so that Orrery's response can be compared with a real cluster's.
// Messages are decoded through their descriptors, and every field must match except these: cluster and member IDs,
// Raft term and indexes, the leader, file sizes, versions, tokens, member names and addresses, and watch IDs.
// Members, leases, lease keys and alarms are compared in any order, and a lease's remaining TTL may differ by two
// seconds.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/blob.h"
#include "base/result.h"

namespace orrery::net {

using Lines = std::vector<std::string>;

// The only line of a call that is still pending.
inline constexpr const char* kNoAnswerLine = "no answer";

// Normalizes the response of a method such as "/etcdserverpb.KV/Put".
Lines answer_lines(std::string_view method, BytesView bytes);
// Normalizes a failed call. `code` is the gRPC status.
Lines error_lines(int code, const std::string& message);
// Normalizes an error of the model.
Lines error_lines(const Error& error);
// Normalizes a WatchResponse into one line per creation, cancellation or event. A progress notification gives none.
Lines watch_lines(BytesView bytes);

bool are_same(const Lines& model, const Lines& cluster);
// Prints the simulator's lines beside the real cluster's, and marks those that differ.
std::string side_by_side(const Lines& model, const Lines& cluster);

}  // namespace orrery::net
