// The client of etcd's older watch API, v2. It makes one long poll after another, each on a connection of its own, and
// reads everything again when its index has left the member's event history. Nothing else in the client depends on it.
//   from: etcd client v2 keys.go (httpWatcher.Next)
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/blob.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "v2watch/messages.h"

namespace orrery::client {

struct BeginPoll;
struct ClientContext;

struct Poll {
  enum class State : std::uint8_t { Waiting, Closed, Broken };
  std::string line;
  std::string name;
  std::uint32_t via = 0;
  std::uint32_t attempts = 1;  // endpoints tried since the last answer
  Blob key;
  bool recursive = false;
  State state = State::Waiting;
  std::int64_t next_index = 0;  // the next index wanted; 0 = the next event
  Sequence<v2watch::V2WatchResponse> answers;
  std::uint64_t events = 0;
  std::uint64_t lost = 0;     // the indexes missed because they had left v2's event history
  std::uint64_t rereads = 0;  // full rereads after error 401

  ORRERY_FIELDS(line, name, via, attempts, key, recursive, state, next_index, answers, events, lost,
                rereads);
  friend bool operator==(const Poll&, const Poll&) = default;
};
std::string_view to_text(Poll::State state);

void begin_poll(ClientContext& context, const BeginPoll& command);
void on_poll_answer(ClientContext& context, std::uint32_t from,
                    const v2watch::V2WatchResponse& answer);
void close_poll(ClientContext& context, std::string_view name);
// Retries each of the member's polls at the next endpoint, and gives up if none is reachable.
void poll_connection_lost(ClientContext& context, std::uint32_t from);

}  // namespace orrery::client
