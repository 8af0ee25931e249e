// WhyTopic is what a question is about, with one type for each kind of question. Member 0 means that none was named.
// subjects.h turns a topic into a question.
//   in: topic.cc
//   units: a step is identified by the timeline position that it leads to
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

#include "base/containers/tagged_union.h"
#include "base/result.h"
#include "base/strong_types.h"

namespace orrery::explain {

// What the user said that they expected. If the run agrees with them, the answer begins by saying so.
enum class UserExpects : std::uint8_t {
  Unsaid,   // the thing's state decides the question
  Present,  // "not", "no": that it exists, happens or succeeds
  Absent,   // "still": that it is gone
};

struct StepTopic {
  std::size_t step = 0;
  friend bool operator==(const StepTopic&, const StepTopic&) = default;
};

struct ViolationTopic {
  std::string invariant = {};  // empty = the one that the run opens with
  friend bool operator==(const ViolationTopic&, const ViolationTopic&) = default;
};

struct PanicTopic {
  std::uint32_t member = 0;
  friend bool operator==(const PanicTopic&, const PanicTopic&) = default;
};

// -- requests and watches

struct RequestTopic {
  std::uint32_t client = 0;
  std::uint64_t call = 0;
  UserExpects expected = UserExpects::Unsaid;
  friend bool operator==(const RequestTopic&, const RequestTopic&) = default;
};

// Why the request took as long as it did, whatever its result.
struct SlowRequestTopic {
  RequestTopic request;
  friend bool operator==(const SlowRequestTopic&, const SlowRequestTopic&) = default;
};

// The user expected the request to fail.
struct AllowedRequestTopic {
  RequestTopic request;

  friend bool operator==(const AllowedRequestTopic&, const AllowedRequestTopic&) = default;
};

struct WatchTopic {
  std::uint32_t client = 0;
  std::uint64_t watch = 0;  // for a real client, the number of its stream
  std::size_t created = 0;  // for a real client, the step that created the watch; otherwise 0
  friend bool operator==(const WatchTopic&, const WatchTopic&) = default;
};

// The user expected an event, even if the watch did all that it was asked to.
struct MissedEventTopic {
  WatchTopic watch;
  std::string key = {};  // empty = of any key
  friend bool operator==(const MissedEventTopic&, const MissedEventTopic&) = default;
};

// Why the last event of the key came without the previous value.
struct PreviousValueTopic {
  WatchTopic watch;
  std::string key = {};  // empty = of any key
  friend bool operator==(const PreviousValueTopic&, const PreviousValueTopic&) = default;
};

enum class EventSurprise : std::uint8_t { Unexpected, Repeated, Late };

// Why an event did arrive.
struct ReceivedEventTopic {
  WatchTopic watch;
  std::string key = {};  // empty = of any key
  EventSurprise surprise = EventSurprise::Unexpected;

  friend bool operator==(const ReceivedEventTopic&, const ReceivedEventTopic&) = default;
};

// -- the store

struct KeyTopic {
  std::string key;
  std::uint32_t member = 0;
  UserExpects expected = UserExpects::Unsaid;
  friend bool operator==(const KeyTopic&, const KeyTopic&) = default;
};

struct LeaseTopic {
  LeaseId id;
  UserExpects expected = UserExpects::Unsaid;
  std::string renewer = {};  // set if the user named the program that keeps it alive
  friend bool operator==(const LeaseTopic&, const LeaseTopic&) = default;
};

// A lock, or the election of `elect` programs.
struct LockTopic {
  std::string name = {};          // of the lock or of a contender; empty = the last lock
  bool is_about_holders = false;  // why it had two at once

  friend bool operator==(const LockTopic&, const LockTopic&) = default;
};

struct CompactionTopic {
  std::uint32_t member = 0;
  UserExpects expected = UserExpects::Unsaid;
  friend bool operator==(const CompactionTopic&, const CompactionTopic&) = default;
};

// The size of the backend's file.
struct FileSizeTopic {
  std::uint32_t member = 0;
  friend bool operator==(const FileSizeTopic&, const FileSizeTopic&) = default;
};

// -- Raft

struct EntryTopic {
  Index index = {};  // 0 = the oldest that is not committed, or else the last
  std::uint32_t member = 0;
  UserExpects expected = UserExpects::Unsaid;  // Present: that it is committed
  friend bool operator==(const EntryTopic&, const EntryTopic&) = default;
};

struct SnapshotTopic {
  std::uint32_t member = 0;
  UserExpects expected = UserExpects::Unsaid;
  friend bool operator==(const SnapshotTopic&, const SnapshotTopic&) = default;
};

struct MemberStateTopic {
  std::uint32_t member = 0;
  friend bool operator==(const MemberStateTopic&, const MemberStateTopic&) = default;
};

struct ElectionTopic {
  Term term = {};                              // 0 = the latest
  UserExpects expected = UserExpects::Unsaid;  // Present: that there is a leader
  friend bool operator==(const ElectionTopic&, const ElectionTopic&) = default;
};

// Why the member is not the leader.
struct CandidateTopic {
  std::uint32_t member = 0;
  friend bool operator==(const CandidateTopic&, const CandidateTopic&) = default;
};

// The user expected an election, or that the member would step down.
struct LeaderStayedTopic {
  std::uint32_t member = 0;
  friend bool operator==(const LeaderStayedTopic&, const LeaderStayedTopic&) = default;
};

// -- conditions

struct WhyCondition;

// Why an expression of the script language is false.
struct ConditionTopic {
  std::string text;
  std::shared_ptr<const WhyCondition> condition;  // never compared
  friend bool operator==(const ConditionTopic& a, const ConditionTopic& b) {
    return a.text == b.text;
  }
};

using TopicKinds =
    Kinds<StepTopic, ViolationTopic, PanicTopic, RequestTopic, SlowRequestTopic, WatchTopic,
          MissedEventTopic, PreviousValueTopic, KeyTopic, LeaseTopic, CompactionTopic,
          FileSizeTopic, EntryTopic, SnapshotTopic, MemberStateTopic, ElectionTopic, CandidateTopic,
          LeaderStayedTopic, ConditionTopic, AllowedRequestTopic, ReceivedEventTopic, LockTopic>;
using WhyTopic = Choice<TopicKinds, false>;

// The call or the watch that the topic is about, or null. A replay that omits a command renumbers them.
const RequestTopic* request_in(const WhyTopic& topic);
RequestTopic* request_in(WhyTopic& topic);
const WatchTopic* watch_in(const WhyTopic& topic);
WatchTopic* watch_in(WhyTopic& topic);
// The invariant of a ViolationTopic. It is empty for any other topic.
const std::string& invariant_in(const WhyTopic& topic);

}  // namespace orrery::explain

extern template class orrery::Choice<orrery::explain::TopicKinds, false>;
