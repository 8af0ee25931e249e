// Defines the messages of the v2 watch API: a long poll or read, and its single response. HTTP/1.1 carries one
// request at a time, so each watcher needs its own connection and polls again after every event. The HTTP texts here
// are used to count bytes on the wire.
//   from: etcd v2 API (GET /v2/keys/...?wait=true&waitIndex=N)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/field_reflection.h"
#include "v2watch/event_history.h"

namespace orrery::v2watch {

enum class V2Verb : std::uint8_t {
  Wait,   // wait for the first event at or after an index
  Read,   // read the current keys
  Close,  // not a request: the client has closed the connection
};

struct V2WatchRequest {
  std::uint64_t poll = 0;  // the client's number for the watcher and its connection
  V2Verb verb = V2Verb::Wait;
  Blob key;
  bool recursive = false;
  std::int64_t index = 0;  // Wait: the first index wanted; 0 = whatever comes next

  ORRERY_FIELDS(poll, verb, key, recursive, index);
  friend bool operator==(const V2WatchRequest&, const V2WatchRequest&) = default;
};

struct V2WatchResponse {
  std::uint64_t poll = 0;
  std::int64_t etcd_index = 0;  // X-Etcd-Index: the newest index when the answer was made
  std::optional<OldEvent> event;
  std::optional<Cleared> cleared;
  std::vector<mvccpb::KeyValue> nodes;  // of a read

  ORRERY_FIELDS(poll, etcd_index, event, cleared, nodes);
  friend bool operator==(const V2WatchResponse&, const V2WatchResponse&) = default;
};

// These two format a message as HTTP, with its headers and body.
std::string http_text(const V2WatchRequest& request);
std::string http_text(const V2WatchResponse& answer);
// Formats only the response's body, on one line.
std::string body_text(const V2WatchResponse& answer);

}  // namespace orrery::v2watch
