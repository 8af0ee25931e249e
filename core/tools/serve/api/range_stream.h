// Splits a Range response into the parts that KV.RangeStream sends. Parts grow to about the request size limit, and
// the last one carries the header, count and `more` flag. All parts come from one Range, so they have the same
// revision, as in etcd.
//   from: etcd server/etcdserver/v3_server.go: rangeStream; api/v3rpc/key.go: checkRangeStreamRequest
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "base/blob.h"
#include "proto/rpc/rpc.h"

namespace orrery::net {

// Returns why RangeStream rejects this request, or an empty string.
std::string_view refusal_of_parts(const rpc::RangeRequest& request);

// Returns the encoded RangeStreamResponse messages. requires: `response` is an encoded RangeResponse
std::vector<Bytes> range_parts(BytesView response, std::size_t target_bytes);

}  // namespace orrery::net
