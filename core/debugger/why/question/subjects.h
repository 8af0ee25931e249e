// A subject is what a topic supplies: the question's words, the outcome that replays look for, and the fact of that
// outcome. It leaves the causes to follow.h. It may change slice.topic(). Violations and conditions have none, because
// their answers need more than a slice.
//   in: subjects_*.cc
#pragma once

#include "base/result.h"
#include "why/question/follow.h"

namespace orrery::explain {

// -- subjects_calls.cc
Result<void> ask_about(Slice& slice, const RequestTopic& topic);
Result<void> ask_about(Slice& slice, const SlowRequestTopic& topic);
Result<void> ask_about(Slice& slice, const AllowedRequestTopic& topic);
// requires: the request has ended
void ask_about_delay(Slice& slice, const trace::TracedRequest& request);

// -- subjects_watches.cc
Result<void> ask_about(Slice& slice, const WatchTopic& topic);
Result<void> ask_about(Slice& slice, const MissedEventTopic& topic);
Result<void> ask_about(Slice& slice, const PreviousValueTopic& topic);
Result<void> ask_about(Slice& slice, const ReceivedEventTopic& topic);

// -- subjects_store.cc
Result<void> ask_about(Slice& slice, const KeyTopic& topic);
Result<void> ask_about(Slice& slice, const LeaseTopic& topic);
Result<void> ask_about(Slice& slice, const CompactionTopic& topic);
Result<void> ask_about(Slice& slice, const FileSizeTopic& topic);
Result<void> ask_about(Slice& slice, const SnapshotTopic& topic);

// -- subjects_locks.cc
Result<void> ask_about(Slice& slice, const LockTopic& topic);
// Returns false, and changes nothing, unless the call is that of a contender who then had to wait for its lock.
bool ask_about_lock_wait(Slice& slice, const RequestTopic& topic);

// -- subjects_raft.cc
Result<void> ask_about(Slice& slice, const ElectionTopic& topic);
Result<void> ask_about(Slice& slice, const CandidateTopic& topic);
Result<void> ask_about(Slice& slice, const LeaderStayedTopic& topic);
Result<void> ask_about(Slice& slice, const EntryTopic& topic);
Result<void> ask_about(Slice& slice, const MemberStateTopic& topic);
Result<void> ask_about(Slice& slice, const PanicTopic& topic);
// Returns false, and changes nothing, unless the step overwrote a client's entry, which is `named` if that is set.
bool ask_about_lost_entry(Slice& slice, std::size_t step, Index named = {});

}  // namespace orrery::explain
