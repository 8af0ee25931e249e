#include "watch/fragment.h"

#include <utility>

#include "proto/codec.h"
#include "proto/wire.h"

namespace orrery::watch {
namespace {

// The encoded size within a response, including tag and length.
std::uint64_t event_size(const mvccpb::Event& event) {
  const std::uint64_t size = mvccpb::encoded_size(event);
  return 1 + wire::varint_size(size) + size;
}

}  // namespace

std::vector<rpc::WatchResponse> fragments(rpc::WatchResponse response, std::uint64_t limit_bytes) {
  if (response.events.size() < 2 || rpc::encoded_size(response) < limit_bytes)
    return {std::move(response)};
  const std::vector<mvccpb::Event> events = std::exchange(response.events, {});
  response.fragment = true;
  const std::uint64_t empty_size = rpc::encoded_size(response);
  std::vector<rpc::WatchResponse> out;
  std::uint64_t size = limit_bytes;
  for (const mvccpb::Event& event : events) {
    size += event_size(event);
    if (out.empty() || size >= limit_bytes) {
      out.push_back(response);
      size = empty_size + event_size(event);
    }
    out.back().events.push_back(event);
  }
  out.back().fragment = false;
  return out;
}

}  // namespace orrery::watch
