// RangeParts: the answer to a Range as KV.RangeStream sends it: keys in parts that grow to about the size of a request,
// the header, the count and whether there is more in the last one.
//   used by: grpc_call.h    uses: field_reader.h, proto
//   ideas:   the world answers one Range, so all parts are of one revision, as they are in etcd.
//   from: etcd server/etcdserver/v3_server.go: rangeStream; api/v3rpc/key.go: checkRangeStreamRequest
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "base/blob.h"
#include "proto/rpc/rpc.h"

namespace orrery::net {

// Why such a request cannot be answered in parts; empty = it can.
std::string_view refusal_of_parts(const rpc::RangeRequest& request);

// Messages RangeStreamResponse. requires: `response` is an encoded RangeResponse
std::vector<Bytes> range_parts(BytesView response, std::size_t wanted_bytes);

}  // namespace orrery::net
