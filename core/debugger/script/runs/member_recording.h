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
#include "script/runs/saved_run.h"
#include "sim/world.h"

namespace orrery::script {

// A peer message, with the step in which it was sent or received.
struct Passage {
  std::size_t step = 0;
  Nanos time;
  // 0 = unknown. Over HTTP, a request does not identify its sender, nor a response its receiver.
  NodeId from;
  NodeId to;
  server::Channel channel = server::Channel::General;
  Digest digest = 0;  // the message's digest, see words_of()
};

struct RecordedMember {
  std::string file;
  sim::WorldConfig config;
  std::vector<sim::Action> actions = {};
  std::vector<Nanos> times = {};  // the local time after each action
  std::vector<Passage> sent = {};
  std::vector<Passage> arrived = {};
  sim::World end;           // the world at the end of the recording
  std::string broken = {};  // why the recording is incomplete; empty = complete

  NodeId member() const { return end.member(1).id(); }
  std::uint64_t cluster() const { return end.member(1).plan().cluster_id; }
  // The time at which the member's process started. It has no local time before that.
  Nanos begin() const;
};

// A digest that is equal for a sent message and its delivery. Returns 0 for a payload that is never sent.
Digest payload_digest(const server::Payload& payload);

// Errors: the run is not a member's recording, or it diverges at its first line.
Result<RecordedMember> read_member_record(const std::string& file, const SavedRun& run);

}  // namespace orrery::script
