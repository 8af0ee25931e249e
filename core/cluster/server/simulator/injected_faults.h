// InjectedFaults holds the lasting faults of one member's process and machine. A full disk and I/O errors are part of
// the disk (disk/disk.h). The actions that set them are in sim/fault_kinds.h.
//   in: failpoint_terms.cc
//   from: gofail runtime/terms.go (the syntax of a term)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "base/strong_types.h"
#include "server/simulator/lane.h"

namespace orrery::server {

// The limit for every injected delay and clock offset, which keeps sums of times far from overflow.
inline constexpr Nanos kLongestFault = seconds(std::int64_t{365} * 24 * 3600);

// What a goroutine does when it reaches a failpoint.
//   differs: Orrery's failpoints lack gofail's probabilities, chained terms, `print` and `break`.
struct FailpointTerm {
  enum class Kind : std::uint8_t { Off, Sleep, Return, Panic };
  Kind kind = Kind::Off;
  Nanos sleep = {};
  std::string message = {};  // the error of Return, or the text of Panic
  std::uint32_t count = 0;   // how many more times it triggers; 0 = every time

  ORRERY_FIELDS(kind, sleep, message, count);
  friend bool operator==(const FailpointTerm&, const FailpointTerm&) = default;
};

// In gofail's syntax: off, panic, 2*sleep(500), return("no space").
std::string to_text(const FailpointTerm& term);
// The quotes are optional, and a sleep may have a unit: sleep(2s).
Result<FailpointTerm> parse_failpoint_term(std::string_view word);

struct InjectedFaults {
  // -- of the machine, which outlast the process
  Nanos fsync_latency;      // of a slow disk; 0 = the usual latency
  Nanos wall_offset;        // how far the wall clock is ahead of the monotonic clock
  bool is_damaged = false;  // the disk was wiped, or a file was damaged

  // -- of the process
  bool paused = false;
  OrderedMap<std::string, FailpointTerm> failpoints;
  OrderedMap<LaneId, Nanos> sleeping;  // the lanes that sleep in a failpoint, and until when
  bool backend_tx_is_nil = false;      // after a failed defragmentation with etcd #18842
  std::optional<Nanos> stops_by = {};  // after SIGTERM, the time at which it exits at the latest

  // The process has exited, and that was the correct reaction to a fault, such as a failed fsync.
  bool stopped_by_fault = false;

  void end_process() {
    *this = {.fsync_latency = fsync_latency,
             .wall_offset = wall_offset,
             .is_damaged = is_damaged,
             .failpoints = {},
             .sleeping = {}};
  }

  template <class F>
  void fields(F&& f) const {
    f("fsync_latency", fsync_latency), f("wall_offset", wall_offset), f("is_damaged", is_damaged);
    f("paused", paused), f("failpoints", failpoints), f("sleeping", sleeping);
    f("backend_tx_is_nil", backend_tx_is_nil), f("stopped_by_fault", stopped_by_fault);
    if (stops_by) f("stops_by", *stops_by);
  }
  friend bool operator==(const InjectedFaults&, const InjectedFaults&) = default;
};

}  // namespace orrery::server
