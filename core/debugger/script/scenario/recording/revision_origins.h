// RevisionOrigins tells from which earlier result a program has probably taken a revision that it sends. A recording
// does not say, so this goes by what clients do with revisions: they compare a key with what they read of it, watch
// from after a response or a last event, and wait for the keys that are older than their own.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <tuple>

#include "script/language/text/result_reference.h"
#include "script/scenario/recording/recording.h"

namespace orrery::scenario {

class RevisionOrigins {
 public:
  // It gives a name to each attempt that it refers to.
  explicit RevisionOrigins(ClientRecording& recording) : recording_(recording) {}

  // Called for each event, in order.
  void take(const RecordingEvent& event);

  // Each returns a reference, or the number itself if its origin is not clear.
  std::string of_compare(const RecordedAttempt& sender, const rpc::Compare& compare);
  std::string of_watch(const RecordedAttempt& sender);
  // Of a flag of `get`, or of a compaction. `offset` is what such a flag usually adds to a revision.
  std::string of_flag(const RecordedAttempt& sender, std::int64_t revision, std::int64_t offset);

 private:
  using Field = script::ResultReference::Field;
  // A client, or 0 for any, and what it has read of a key.
  using KeyRead = std::tuple<std::uint32_t, std::string, Field, std::int64_t>;
  struct WatchPlace {
    std::size_t attempt = 0;
    std::size_t updates = 0;  // that have arrived
    std::int64_t revision = 0;
    std::string start;  // as its line has it
  };

  void take_response(std::size_t attempt, const rpc::Response& response);
  std::string reference(std::size_t attempt, Field field, std::int64_t offset);

  ClientRecording& recording_;                  // not state
  std::map<std::int64_t, std::size_t> writes_;  // the attempt that made each revision
  std::map<KeyRead, std::size_t> reads_;
  std::deque<std::size_t>
      recent_;  // the last attempts whose responses had a revision, newest first
  std::map<std::pair<std::string, std::string>, WatchPlace> watches_;  // the last one on each range
  std::map<std::string, std::size_t> names_;                           // how many of each command
};

}  // namespace orrery::scenario
