// Defines the actions that inject lasting faults into one member or one link. Each sets a value, and setting the
// default value ends the fault.
//   in: fault_text.cc (the text forms), inject_faults.cc (the effects)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "base/strong_types.h"
#include "server/simulator/injected_faults.h"
#include "server/simulator/packet.h"

namespace orrery::sim {

// A write that needs more than the remaining space fails with ENOSPC.
struct LimitDisk {
  std::optional<std::uint64_t> free_bytes = {};  // absent = unlimited

  ORRERY_FIELDS(free_bytes);
  friend bool operator==(const LimitDisk&, const LimitDisk&) = default;
};

enum class DiskArea : std::uint8_t { None, Wal, Db, All };
std::string_view to_text(DiskArea area);
// Returns the prefix of the area's file paths, or an empty string for None.
std::string_view prefix_of(DiskArea area);

// Every write and fsync in this part of the data directory fails with EIO.
struct FailDisk {
  DiskArea area = DiskArea::None;

  ORRERY_FIELDS(area);
  friend bool operator==(const FailDisk&, const FailDisk&) = default;
};

// Every fsync that starts from now on takes this long.
struct SlowDisk {
  Nanos fsync = {};  // 0 = the usual latency

  ORRERY_FIELDS(fsync);
  friend bool operator==(const SlowDisk&, const SlowDisk&) = default;
};

// Flips one bit on the disk. A running member notices only when it opens the file again.
struct FlipBit {
  std::string path = {};
  std::uint64_t offset = 0;
  std::uint32_t bit = 0;  // 0 is the least significant

  ORRERY_FIELDS(path, offset, bit);
  friend bool operator==(const FlipBit&, const FlipBit&) = default;
};

// Cuts off the end of a file of a member that is down.
struct TruncateFile {
  std::string path = {};
  std::uint64_t size = 0;  // the bytes that remain

  ORRERY_FIELDS(path, size);
  friend bool operator==(const TruncateFile&, const TruncateFile&) = default;
};

// SIGTERM. The member exits at a later step of its node lane, a leader after it has transferred its leadership.
struct StopProcess {
  template <class F>
  void fields(F&&) const {}

  friend bool operator==(const StopProcess&, const StopProcess&) = default;
};

// The process dies, and its disk is replaced with an empty one.
struct WipeDisk {
  template <class F>
  void fields(F&&) const {}

  friend bool operator==(const WipeDisk&, const WipeDisk&) = default;
};

// SIGSTOP or SIGCONT. The clock of a paused process keeps running, and messages to it wait in the socket buffers.
//   differs: etcd 3.4, 3.5.37, 3.6.18 and 3.7.5 close a paused member's peer streams after five seconds of silence,
//            which loses the messages in them. Orrery counts such a member as disconnected, but still delivers those
//            messages.
struct PauseProcess {
  bool paused = true;

  ORRERY_FIELDS(paused);
  friend bool operator==(const PauseProcess&, const PauseProcess&) = default;
};

// The wall clock jumps. etcd reads it for the expiry of JWTs, request IDs and new member IDs. Timers and leases use
// the monotonic clock.
struct SetWallClock {
  Nanos offset = {};  // ahead of the true time, or behind it if negative

  ORRERY_FIELDS(offset);
  friend bool operator==(const SetWallClock&, const SetWallClock&) = default;
};

// A failpoint ends with its process. On a member that is down, it applies to the next start.
struct SetFailpoint {
  std::string name = {};
  server::FailpointTerm term = {};

  ORRERY_FIELDS(name, term);
  friend bool operator==(const SetFailpoint&, const SetFailpoint&) = default;
};

using MemberFaultKind = OneOf<LimitDisk, FailDisk, SlowDisk, FlipBit, WipeDisk, PauseProcess,
                              SetWallClock, SetFailpoint, TruncateFile, StopProcess>;

struct MemberFault {
  std::uint32_t member = 0;
  MemberFaultKind what;

  ORRERY_FIELDS(member, what);
  friend bool operator==(const MemberFault&, const MemberFault&) = default;
};

// The condition of one direction of a link. Loss and reordering affect only Raft messages, because etcd's transport
// may drop or reorder those, while a call's TCP connection does neither.
struct LinkQuality {
  Nanos latency = {};         // in addition to the usual latency
  std::uint32_t loss = 0;     // units: percent
  std::uint32_t reorder = 0;  // units: percent

  ORRERY_FIELDS(latency, loss, reorder);
  friend bool operator==(const LinkQuality&, const LinkQuality&) = default;
};

// Applies to the messages that are sent from now on.
struct SetLink {
  server::Address from;
  server::Address to;
  LinkQuality quality = {};

  ORRERY_FIELDS(from, to, quality);
  friend bool operator==(const SetLink&, const SetLink&) = default;
};

}  // namespace orrery::sim
