// WhyOutcome is what happened to a topic, in a form that check_outcome() can look for in another world. Leaving out a
// fault shifts everything after it, so an outcome names no step or revision. The call or watch is the topic's.
//   in: outcomes.cc, topic.cc
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/containers/tagged_union.h"
#include "base/result.h"
#include "base/strong_types.h"
#include "trace/result/client_result.h"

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

// -- calls, watches and programs

// The whole result of a call, a watch or a program, as Scenario shows it. WhyJob compares it with that of a replay.
struct ResultOutcome {
  result::StartedWork work;
  std::string name;       // for a sentence: "the put", "w1"
  std::size_t until = 0;  // the position as of which it is the result
  result::ClientResult result =
      {};  // WhyJob fills this in, because it takes a walk through the run
  // The steps of the faults that hold up a response or an event. Without one of them, it may be on its way at `until`.
  std::vector<std::size_t> held_up_by = {};
  friend bool operator==(const ResultOutcome&, const ResultOutcome&) = default;
};

// A member rejects the token of the topic's call, which its client hides by logging in again.
struct TokenRejectedOutcome {
  Errc error = {};
  friend bool operator==(const TokenRejectedOutcome&, const TokenRejectedOutcome&) = default;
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
    Kinds<NoOutcome, ViolationOutcome, ConditionFalseOutcome, ResultOutcome, TokenRejectedOutcome,
          KeyStateOutcome, LeaseGoneOutcome, LeaseAliveOutcome, LockWaitOutcome,
          CompactionPendingOutcome, EntryUncommittedOutcome, SnapshotSentOutcome, MemberDownOutcome,
          MemberBehindOutcome, LeaderChangedOutcome, LeaderStayedOutcome, NoLeaderOutcome,
          NotLeaderOutcome>;
using WhyOutcome = Choice<OutcomeKinds, false>;

}  // namespace orrery::explain

extern template class orrery::Choice<orrery::explain::OutcomeKinds, false>;
