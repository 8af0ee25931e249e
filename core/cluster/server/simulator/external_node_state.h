// Holds the state of a member that an external program stands in for: its events, replies, timers and disk.
// This is plain data that the server never reads; the logic is in core/sim/external_node. It is declared here because
// Member stores it by value, so that checkpoints, comparisons and the digests of saved runs cover it.
// A world holds events and replies but never a process, so a run can be replayed and rewound without the program.
// There are never more answers than events. JSON values are stored as text.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/digest.h"
#include "base/field_reflection.h"
#include "base/strong_types.h"

namespace orrery::server {

// One of the program's named timers. It keeps its number when it is stopped.
struct ProgramTimer {
  std::uint64_t no = 0;
  std::optional<Nanos> due;  // by the member's clock

  ORRERY_FIELDS(no, due);
  friend bool operator==(const ProgramTimer&, const ProgramTimer&) = default;
};

// Sets one key of the program's disk. An empty value removes the key.
struct ProgramSave {
  std::string key;
  std::string value;

  ORRERY_FIELDS(key, value);
  friend bool operator==(const ProgramSave&, const ProgramSave&) = default;
};

// A write to the disk, or an effect that must wait until the writes before it are durable.
struct ProgramOperation {
  enum class Kind : std::uint8_t { Save, Send, Apply, Answer, Refuse };
  Kind kind = Kind::Save;
  std::vector<ProgramSave> saves = {};  // Save
  // Send: the receivers; Refuse: a member to try instead, if any
  std::vector<std::uint32_t> to = {};
  std::uint64_t index = 0;  // Apply
  std::string name = {};    // Send: the message's type; Answer, Refuse: the request
  std::string value = {};   // Send, Apply, Answer: the JSON value; Refuse: the reason

  ORRERY_FIELDS(kind, saves, to, index, name, value);
  friend bool operator==(const ProgramOperation&, const ProgramOperation&) = default;
};

// A client call that awaits its response.
struct ProgramCall {
  std::uint32_t client = 0;
  std::uint64_t call = 0;
  std::string op;
  std::string key;

  ORRERY_FIELDS(client, call, op, key);
  friend bool operator==(const ProgramCall&, const ProgramCall&) = default;
};

// A log entry that the program has applied.
struct ProgramApplied {
  std::uint64_t index = 0;
  std::string value;

  ORRERY_FIELDS(index, value);
  friend bool operator==(const ProgramApplied&, const ProgramApplied&) = default;
};

struct ProgramState {
  // -- what survives a crash
  OrderedMap<std::string, std::string> disk;
  std::uint64_t event_count = 0;  // the number of events since the member's first start

  // -- since the program started last
  Sequence<std::string> events;
  Sequence<std::string> answers;                 // the program's replies to the first events
  Digest so_far = 0;                             // the digest of all answered events; see chained()
  OrderedMap<std::string, ProgramTimer> timers;  // by name
  Sequence<ProgramOperation> waiting;
  std::uint64_t writing = 0;  // how many of the first waiting operations are being written
  Nanos written;              // when that write ends, by the member's clock
  OrderedMap<std::string, ProgramCall> calls;
  Sequence<ProgramApplied> applied;
  std::uint64_t commit = 0;  // the commit index that the program last reported
  std::string note;          // the last note that the program printed

  bool awaits_answer() const { return events.size() > answers.size(); }
  // requires: awaits_answer()
  const std::string& next_event() const { return events[answers.size()]; }
  // The next event's number as shown to users, counted from the member's first start.
  std::uint64_t next_number() const { return event_count - (events.size() - answers.size()) + 1; }

  // Events and replies are covered by `so_far`.
  template <class F>
  void fields(F&& f) const {
    f("disk", disk), f("told", event_count), f("waits", events.size() - answers.size());
    f("so_far", so_far), f("timers", timers), f("waiting", waiting), f("writing", writing);
    f("written", written), f("calls", calls), f("applied", applied), f("commit", commit);
    f("note", note);
  }
  friend bool operator==(const ProgramState&, const ProgramState&) = default;
};

// Extends a conversation's digest by one event and its answer.
inline Digest chained(Digest so_far, const std::string& event, const std::string& answer) {
  return combine(combine(so_far, digest_of(event)), digest_of(answer));
}

}  // namespace orrery::server
