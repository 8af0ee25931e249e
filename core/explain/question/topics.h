// Declares the function that words and answers the question about each kind of topic, and the parts of answers that
// several topics share. An ask_ function concludes the inquiry. An explain_ function only adds links, and returns its
// part of the short answer. An ask_ function gets a copy of the topic, so it may change inquiry.topic().
//   in: the about_*.cc files named below
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "base/result.h"
#include "explain/question/inquiry.h"
#include "explain/trace/request_trace.h"

namespace orrery::explain {

// -- about_requests.cc

struct FollowedRequest {
  trace::TracedRequest request;
  trace::RequestTrace trace;
};
// Traces the call or watch that the topic names, as of `until`. Returns nothing if it has not begun by then.
std::optional<FollowedRequest> follow_request(Inquiry& inquiry, const RequestTopic& topic,
                                              std::size_t until);
std::optional<FollowedRequest> follow_request(Inquiry& inquiry, const WatchTopic& topic,
                                              std::size_t until);
// Why the request failed or still waits.
std::string explain_failure(Inquiry& inquiry, const FollowedRequest& followed);
Result<void> ask_about_request(Inquiry& inquiry, const RequestTopic& topic);
Result<void> ask_about_slow_request(Inquiry& inquiry, const SlowRequestTopic& topic);

// -- about_watches.cc
Result<void> ask_about_watch(Inquiry& inquiry, const WatchTopic& topic);
Result<void> ask_about_missed_event(Inquiry& inquiry, const MissedEventTopic& topic);
Result<void> ask_about_previous_value(Inquiry& inquiry, const PreviousValueTopic& topic);

// -- about_keys.cc

// Says that the put of this revision detached the key from a lease. Empty if it did not.
std::string explain_detachment(Inquiry& inquiry, const Blob& key, std::int64_t revision);
Result<void> ask_about_key(Inquiry& inquiry, const KeyTopic& topic);

// -- about_leases.cc

// Says that the lease got a longer TTL than its client asked for. Empty if it did not.
std::string explain_raised_ttl(Inquiry& inquiry, LeaseId id);
// Why the lease has ended or still exists. Empty if it never existed.
std::string explain_lease(Inquiry& inquiry, LeaseId id);
Result<void> ask_about_lease(Inquiry& inquiry, const LeaseTopic& topic);

// -- about_entries.cc
Result<void> ask_about_entry(Inquiry& inquiry, const EntryTopic& topic);

// -- about_members.cc

// Why a running member's store is behind at `position`, as a clause.
std::string explain_lag(Inquiry& inquiry, std::uint32_t member, std::size_t position);
Result<void> ask_about_member(Inquiry& inquiry, const MemberTopic& topic);
Result<void> ask_about_panic(Inquiry& inquiry, const PanicTopic& topic);

// -- about_elections.cc
Result<void> ask_about_election(Inquiry& inquiry, const ElectionTopic& topic);
Result<void> ask_about_candidate(Inquiry& inquiry, const CandidateTopic& topic);
Result<void> ask_about_leader_stayed(Inquiry& inquiry, const LeaderStayedTopic& topic);

// -- about_storage.cc

// Why a running member's backend file has its size.
std::string explain_file_size(Inquiry& inquiry, std::uint32_t member);
Result<void> ask_about_file_size(Inquiry& inquiry, const FileSizeTopic& topic);
Result<void> ask_about_compaction(Inquiry& inquiry, const CompactionTopic& topic);
Result<void> ask_about_snapshot(Inquiry& inquiry, const SnapshotTopic& topic);

// -- about_conditions.cc
Result<void> ask_about_condition(Inquiry& inquiry, const ConditionTopic& topic);
// The check of a ConditionFalseOutcome.
OutcomeCheck check_condition(const ConditionTopic& topic, const sim::World& world);

}  // namespace orrery::explain
