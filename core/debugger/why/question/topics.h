// Declares the parts of answers that several topics share. An ask_ function concludes the inquiry. An explain_ function
// only adds links, and returns its part of the short answer.
//   in: the about_*.cc files named below
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "base/result.h"
#include "trace/request_trace.h"
#include "why/question/inquiry.h"
#include "why/question/world_facts.h"

namespace orrery::explain {

// -- about_requests.cc

inline constexpr std::string_view kRacingRead =
    "A write is acknowledged before every member has applied it, so only timing decides whether "
    "this read sees it.";

struct FollowedRequest {
  trace::TracedRequest request;
  trace::RequestTrace trace;
};
// Traces the call or watch that the topic names, as of `until`. Returns nothing if it has not begun by then.
std::optional<FollowedRequest> follow_request(Inquiry& inquiry, const RequestTopic& topic,
                                              std::size_t until);
std::optional<FollowedRequest> follow_request(Inquiry& inquiry, const WatchTopic& topic,
                                              std::size_t until);
// Traces the call if it waits or has failed, unless it has taken effect all the same. `call` may be empty.
std::optional<FollowedRequest> follow_failure(Inquiry& inquiry, const FoundCall& call);
void add_sending(Inquiry& inquiry, const trace::TracedRequest& request);
// Why the request failed or still waits, and with `with_effect`, whether it may still take effect.
std::string explain_failure(Inquiry& inquiry, const FollowedRequest& followed,
                            bool with_effect = true);

// -- about_errors.cc

inline constexpr std::string_view kJwtLifetime =
    "etcd takes a JWT's lifetime from `--auth-token jwt,ttl=`, and not from --auth-token-ttl.";

// requires: the member runs, and its auth store is behind at `position`
std::string explain_auth_lag(Inquiry& inquiry, std::uint32_t member, std::size_t position);
// The check that refused the call or watch, and what produced its values. If none did, it is the trace's cause.
std::string explain_refusal(Inquiry& inquiry, const FollowedRequest& followed);

// -- about_delays.cc

// What an attempt that has come this far waits for: "a leader".
std::string awaited_in(const trace::RpcAttempt& attempt, trace::AttemptProgress progress);
// Both require that the request has ended.
bool is_slow(const trace::TracedRequest& request);
void conclude_delay(Inquiry& inquiry, const trace::TracedRequest& request);

// -- about_keys.cc

// Says that the put of this revision detached the key from a lease. Empty if it did not.
std::string explain_detachment(Inquiry& inquiry, const Blob& key, std::int64_t revision);
// Why the key has its state on a running member.
std::string explain_key(Inquiry& inquiry, std::uint32_t member, const Blob& key,
                        UserExpects expected);

// -- about_locks.cc

// Returns false, and changes nothing, unless the call is that of a contender who then had to wait for its lock.
bool ask_about_lock_wait(Inquiry& inquiry, const RequestTopic& topic);

// -- about_leases.cc

// Asks about the whole result of the program that renews the lease, or of the one with this name.
void expect_result_of_renewer(Inquiry& inquiry, LeaseId id, std::string_view name = {});
// Says that the lease got a longer TTL than its client asked for. Empty if it did not.
std::string explain_raised_ttl(Inquiry& inquiry, LeaseId id);
// Why the key's lease still exists, if an election or a fault has let it outlive its TTL. Otherwise it adds nothing.
std::string explain_overdue_lease(Inquiry& inquiry, LeaseId id, const Blob& key);
// Why the lease has ended or still exists. With a key, it begins with that. Empty if it never existed.
std::string explain_lease(Inquiry& inquiry, LeaseId id, const Blob& key = {});

// -- about_entries.cc

// Returns false, and changes nothing, unless the step overwrote a client's entry, which is `named` if that is set.
bool ask_about_lost_entry(Inquiry& inquiry, std::size_t step, Index named = {});

// -- about_members.cc

// Why a running member's store is behind at `position`, as a clause.
std::string explain_lag(Inquiry& inquiry, std::uint32_t member, std::size_t position);
// How the member went down in this step, as a predicate: "crashed".
std::string explain_stop(Inquiry& inquiry, std::uint32_t member, std::size_t step);
// Adds the `member add` of a member that is not an initial one.
void add_member_addition(Inquiry& inquiry, std::uint32_t member);

// -- about_elections.cc

// "A leader needs 2 of 3 voters, but ...". `obstacle` is the obstacle_to_any_quorum().
std::string explain_missing_quorum(Inquiry& inquiry, const trace::Obstacle& obstacle);

// -- about_storage.cc

// Who made a running member's last compaction up to `position`. requires: there is one
std::string explain_compaction(Inquiry& inquiry, std::uint32_t member, std::size_t position);
// What takes most of a running member's backend file at `position`.
std::string explain_file_contents(Inquiry& inquiry, std::uint32_t member, std::size_t position);
// Why a running member's backend file has its size.
std::string explain_file_size(Inquiry& inquiry, std::uint32_t member);

// -- condition.cc

// The check of a ConditionFalseOutcome.
OutcomeCheck check_condition(const ConditionTopic& topic, const sim::World& world);

}  // namespace orrery::explain
