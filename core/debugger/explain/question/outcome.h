// WhyOutcome is what happened to a topic, in a form that check_outcome() can look for in another world. Leaving out a
// fault shifts everything after it, so an outcome names no step or revision. The call or watch is the topic's.
//   in: outcomes.cc, topic.cc
#pragma once

#include <cstdint>
#include <string>

#include "base/containers/tagged_union.h"
#include "base/result.h"
#include "base/strong_types.h"

namespace orrery::explain {

// Nothing that a replay could test. The answer has only untested links.
struct NoOutcome {
  friend bool operator==(const NoOutcome&, const NoOutcome&) = default;
};

// The topic's invariant is violated. WhyJob checks this itself.
struct ViolationOutcome {
  std::string sentence;
  bool is_of_state = false;  // no step caused it: the idle cluster shows it
  friend bool operator==(const ViolationOutcome&, const ViolationOutcome&) = default;
};

// The topic's condition is false.
struct ConditionFalseOutcome {
  friend bool operator==(const ConditionFalseOutcome&, const ConditionFalseOutcome&) = default;
};

// -- calls. `request` is the server::name_of() the request.

struct CallUnansweredOutcome {
  std::string request;
  friend bool operator==(const CallUnansweredOutcome&, const CallUnansweredOutcome&) = default;
};

// What a client was told, without the revisions and IDs that differ between replays.
struct ResultSummary {
  enum class Kind : std::uint8_t {
    Unanswered,
    Error,
    Done,
    Read,
    CompareFailed,
    LeaseGone,
    LeaseAlive
  };
  Kind kind = Kind::Done;
  Errc error = {};
  std::string keys = {};  // of a read: their number, and the digests of the keys and values
  friend bool operator==(const ResultSummary&, const ResultSummary&) = default;
};

struct CallResultOutcome {
  std::string request;
  ResultSummary result;
  friend bool operator==(const CallResultOutcome&, const CallResultOutcome&) = default;
};

// No member refuses the call, and its compares hold.
struct CallAllowedOutcome {
  std::string request;

  friend bool operator==(const CallAllowedOutcome&, const CallAllowedOutcome&) = default;
};

struct StaleReadOutcome {
  std::string request;
  friend bool operator==(const StaleReadOutcome&, const StaleReadOutcome&) = default;
};

struct CallSlowOutcome {
  std::string request;
  Nanos took;
  friend bool operator==(const CallSlowOutcome&, const CallSlowOutcome&) = default;
};

// -- watches. `summary` is the event_summary().

struct EventMissingOutcome {
  std::string key;
  std::string summary;
  std::int64_t received = 0;  // how many like it the client had received
  friend bool operator==(const EventMissingOutcome&, const EventMissingOutcome&) = default;
};

struct PreviousValueMissingOutcome {
  std::string key;
  std::string summary;
  friend bool operator==(const PreviousValueMissingOutcome&,
                         const PreviousValueMissingOutcome&) = default;
};

// The watch gets one revision of the key twice.
struct EventRepeatedOutcome {
  std::string key;

  friend bool operator==(const EventRepeatedOutcome&, const EventRepeatedOutcome&) = default;
};

struct WatchEndedOutcome {
  friend bool operator==(const WatchEndedOutcome&, const WatchEndedOutcome&) = default;
};

// -- keys and leases

struct KeyStateOutcome {
  std::string key;
  std::string state;         // the key_state_text()
  std::uint32_t member = 0;  // 0 = the one that has applied most
  bool is_absent = false;
  friend bool operator==(const KeyStateOutcome&, const KeyStateOutcome&) = default;
};

struct LeaseGoneOutcome {
  LeaseId id;
  std::string name;  // "L1", or empty if it has no such name
  friend bool operator==(const LeaseGoneOutcome&, const LeaseGoneOutcome&) = default;
};

struct LeaseAliveOutcome {
  LeaseId id;
  std::string name;
  friend bool operator==(const LeaseAliveOutcome&, const LeaseAliveOutcome&) = default;
};

// A contender waits this long for its lock, or has waited so long by now.
struct LockWaitOutcome {
  std::uint32_t client = 0;
  std::string program;
  Nanos waited;
  LeaseId holder;  // the lease of the contender before it
  friend bool operator==(const LockWaitOutcome&, const LockWaitOutcome&) = default;
};

// A contender has failed, or has lost its key.
struct ContenderOutcome {
  std::string program;
  std::string standing;  // its standing_of()
  friend bool operator==(const ContenderOutcome&, const ContenderOutcome&) = default;
};

// Both programs believe that they hold the lock.
struct TwoHoldersOutcome {
  std::string lock;
  std::string first;
  std::string second;
  LeaseId lease;  // of the first

  friend bool operator==(const TwoHoldersOutcome&, const TwoHoldersOutcome&) = default;
};

struct CompactionPendingOutcome {
  std::uint32_t member = 0;
  friend bool operator==(const CompactionPendingOutcome&,
                         const CompactionPendingOutcome&) = default;
};

// -- Raft

struct EntryUncommittedOutcome {
  Index index;
  std::string description;
  std::int64_t committed = 0;  // the count_committed() of such entries
  friend bool operator==(const EntryUncommittedOutcome&, const EntryUncommittedOutcome&) = default;
};

struct SnapshotSentOutcome {
  std::uint32_t member = 0;
  std::int64_t earlier = 0;  // how many snapshots it was sent before this one
  friend bool operator==(const SnapshotSentOutcome&, const SnapshotSentOutcome&) = default;
};

struct MemberDownOutcome {
  std::uint32_t member = 0;
  friend bool operator==(const MemberDownOutcome&, const MemberDownOutcome&) = default;
};

struct MemberBehindOutcome {
  std::uint32_t member = 0;
  friend bool operator==(const MemberBehindOutcome&, const MemberBehindOutcome&) = default;
};

struct LeaderChangedOutcome {
  std::uint32_t previous = 0;
  Term term;  // of the previous leader
  friend bool operator==(const LeaderChangedOutcome&, const LeaderChangedOutcome&) = default;
};

// The member still leads this term, although it is paused or has no quorum.
struct LeaderStayedOutcome {
  std::uint32_t leader = 0;
  Term term;
  friend bool operator==(const LeaderStayedOutcome&, const LeaderStayedOutcome&) = default;
};

struct NoLeaderOutcome {
  friend bool operator==(const NoLeaderOutcome&, const NoLeaderOutcome&) = default;
};

struct NotLeaderOutcome {
  std::uint32_t member = 0;
  friend bool operator==(const NotLeaderOutcome&, const NotLeaderOutcome&) = default;
};

using OutcomeKinds =
    Kinds<NoOutcome, ViolationOutcome, ConditionFalseOutcome, CallUnansweredOutcome,
          CallResultOutcome, StaleReadOutcome, CallSlowOutcome, EventMissingOutcome,
          PreviousValueMissingOutcome, WatchEndedOutcome, KeyStateOutcome, LeaseGoneOutcome,
          LeaseAliveOutcome, LockWaitOutcome, CompactionPendingOutcome, EntryUncommittedOutcome,
          SnapshotSentOutcome, MemberDownOutcome, MemberBehindOutcome, LeaderChangedOutcome,
          LeaderStayedOutcome, NoLeaderOutcome, NotLeaderOutcome, CallAllowedOutcome,
          EventRepeatedOutcome, TwoHoldersOutcome, ContenderOutcome>;
using WhyOutcome = Choice<OutcomeKinds, false>;

}  // namespace orrery::explain

extern template class orrery::Choice<orrery::explain::OutcomeKinds, false>;
