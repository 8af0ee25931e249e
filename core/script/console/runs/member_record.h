// RecordedMember replays the saved run of one member whose peers ran in other processes. It reports the local time of
// each action and the messages sent and received, so that several recordings can be merged. A truncated or diverging
// recording is used up to its last valid step.
//   units: times are those of the member's own world.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/digest.h"
#include "base/result.h"
#include "script/console/runs/saved_run.h"
#include "sim/world.h"

namespace orrery::lang {

// A message between members: the step in which it was sent, or arrived.
struct Passage {
  std::size_t step = 0;
  Nanos time;
  // 0 = it isn't said: over HTTP a question doesn't tell who asks, and an answer doesn't tell whom it is for
  NodeId from;
  NodeId to;
  server::Channel channel = server::Channel::General;
  Digest words = 0;  // equal for what was sent and for what has come of it
};

struct RecordedMember {
  std::string file;
  sim::WorldConfig config;
  std::vector<sim::Action> actions = {};
  std::vector<Nanos> times = {};  // after each of them
  std::vector<Passage> sent = {};
  std::vector<Passage> arrived = {};
  sim::World end;           // what it came to
  std::string broken = {};  // why it isn't the whole run; empty = it is

  NodeId member() const { return end.member(1).id(); }
  std::uint64_t cluster() const { return end.member(1).plan().cluster_id; }
  // When its process began to work: before, it has no time of its own.
  Nanos begin() const;
};

// Equal for what was sent and for what has come of it. 0 = nothing that is sent.
Digest words_of(const server::Payload& payload);

// Errors: it is the run of something else, or its first line departs already.
Result<RecordedMember> read_member_record(const std::string& file, const SavedRun& run);

}  // namespace orrery::lang
