// Explains in one sentence each etcd error that a request, an entry or a watch can fail with.
#include <algorithm>
#include <array>

#include "sim/narration/key_and_entry_format.h"
#include "sim/narration/why/failure_reasons.h"
#include "sim/world_lookups.h"

namespace orrery::narration {
namespace {

struct Meaning {
  Errc code;
  std::string_view text;
};

constexpr auto kMeanings = std::to_array<Meaning>({
    // keys
    {Errc::EmptyKey, "A key must have at least one byte, and the request has an empty key."},
    {Errc::KeyNotFound,
     "The put asks to keep the key's value or lease, but the key does not exist."},
    {Errc::ValueProvided, "The put sets ignore_value but also provides a value."},
    {Errc::LeaseProvided, "The put sets ignore_lease but also provides a lease."},
    {Errc::TooManyOps, "The transaction has more operations than the configured limit."},
    {Errc::DuplicateKey,
     "A transaction has a single revision, so it can write each key only once."},
    {Errc::InvalidSortOption, "The request has an invalid sort order or sort target."},
    {Errc::Compacted,
     "The requested revision has been compacted, so its history no longer exists."},
    {Errc::FutureRev, "The requested revision is higher than the store's current revision."},
    {Errc::NoSpace,
     "A member's backend has reached its quota. Puts fail until space is freed and the NOSPACE "
     "alarm is disarmed."},
    {Errc::RequestTooLarge, "The request is larger than the configured limit."},
    {Errc::CorruptCluster,
     "A member's data is corrupt. Writes fail until the member is repaired and the CORRUPT alarm "
     "is disarmed."},
    // leases
    {Errc::LeaseNotFound, "The lease has expired, was revoked or never existed."},
    {Errc::LeaseExist, "A lease with this ID already exists."},
    {Errc::LeaseTtlTooLarge, "The requested TTL exceeds the maximum."},
    // auth
    {Errc::UserEmpty, "The request needs a user name and has none."},
    {Errc::RoleEmpty, "The request needs a role name and has none."},
    {Errc::AuthFailed,
     "The user does not exist or the password is wrong. etcd does not reveal which."},
    {Errc::PermissionNotGiven, "The request does not specify a permission."},
    {Errc::InvalidAuthMgmt,
     "While authentication is enabled, the root user and its root role cannot be removed."},
    {Errc::AuthOldRevision, "Users or roles have changed since this client authenticated."},
    {Errc::InvalidAuthToken,
     "The member does not recognize the auth token: it has expired or is invalid."},
    {Errc::RootUserNotExist, "Authentication can be enabled only if the user root exists."},
    {Errc::RootRoleNotExist,
     "Authentication can be enabled only if the user root has the role root."},
    {Errc::UserAlreadyExist, "A user with this name already exists."},
    {Errc::UserNotFound, "No user has this name."},
    {Errc::RoleAlreadyExist, "A role with this name already exists."},
    {Errc::RoleNotFound, "No role has this name."},
    {Errc::RoleNotGranted, "The user does not have this role, so it cannot be revoked."},
    {Errc::PermissionNotGranted,
     "The role does not have this permission, so it cannot be revoked."},
    {Errc::AuthNotEnabled, "Authentication is not enabled, so a client cannot authenticate."},
    {Errc::PermissionDenied,
     "Authentication is enabled, and none of the user's roles permits this request."},
    // members
    {Errc::MemberUrlsInvalid, "The member's peer URLs are invalid."},
    {Errc::MemberNotFound, "No member has this ID: it was removed or never existed."},
    {Errc::MemberExists, "A member with this ID already exists."},
    {Errc::PeerUrlExists, "Another member already has this peer URL."},
    {Errc::MemberNotLearner, "The member is already a voter. Only a learner can be promoted."},
    {Errc::TooManyLearners, "The cluster already has the maximum number of learners."},
    {Errc::NotEnoughStarted,
     "After this membership change, fewer than a quorum of the voters would have been started."},
    {Errc::LearnerNotReady,
     "The learner has replicated less than 90 percent of the leader's log, so it cannot be "
     "promoted yet."},
    {Errc::UnhealthyCluster,
     "Some members are disconnected or connected only recently, so a membership change could leave "
     "the cluster without a quorum."},
    {Errc::NotForLearner, "A learner serves neither writes nor linearizable reads."},
    // leadership
    {Errc::NotLeader, "Only the leader can serve this request, and this member is not the leader."},
    {Errc::BadLeaderTransferee, "Leadership can be transferred only to a voting member."},
    {Errc::LeaderTransferTimeout,
     "The target of the leadership transfer did not win an election in time."},
    {Errc::NoLeader, "The member knows of no leader, and nothing can be committed without one."},
    {Errc::LeaderChanged,
     "The leader changed while the request was waiting, so the client must retry."},
    {Errc::ProposalDropped,
     "The proposal was dropped: the member knew of no leader, or a leadership transfer was in "
     "progress."},
    {Errc::TooManyRequests,
     "The applied index is too far behind the commitIndex, so the member rejects new proposals."},
    // timeouts
    {Errc::Timeout, "The request was not committed and applied before it timed out."},
    {Errc::TimeoutLeaderFail,
     "The leader failed while the request was in progress, and a new leader was elected."},
    {Errc::TimeoutConnectionLost,
     "The member lost its connection to the leader, or the leader lost its quorum."},
    {Errc::Stopped, "The member stopped while the request was waiting."},
    {Errc::Unavailable, "The connection broke before the response arrived."},
});

struct Panic {
  std::string_view part;  // a substring of the panic message
  std::string_view text;
};

constexpr auto kPanics = std::to_array<Panic>({
    {"tocommit(",
     "The leader's commitIndex is beyond the end of this member's log: the member has lost entries "
     "that it had acknowledged."},
    {"nil pointer dereference",
     "A failed defragmentation left the backend's transaction nil, and the member then used it."},
    {"invalid downgrade",
     "The member's data directory records a cluster version that is newer than this release "
     "supports."},
    {"found data inconsistency with peers",
     "The member's store hash differs from its peers' hashes at the same revision."},
});

// Returns the error that the step produced or delivered. Each lane stores it in a different place.
std::optional<Error> refusal_in(const StepScene& s) {
  if (const auto* answer = s.arrived<server::CallAnswer>()) return answer->error;
  if (const auto* watch = s.arrived<server::WatchAnswer>()) {
    return Error{Errc::Canceled, watch->response.cancel_reason};
  }
  if (!s.runs() || s.lane == nullptr) return std::nullopt;
  if (s.on_lane(server::LaneKind::Apply)) return s.was->apply.error;
  if (s.on_lane(server::LaneKind::Read)) return s.was->read.error;
  if (!s.on_lane(server::LaneKind::Handler)) return std::nullopt;
  const server::HandlerLane* handler = s.is->handlers.find(s.lane->no);
  return handler == nullptr ? std::nullopt : handler->error;
}

// Returns the member with an active alarm, or 0 if no running member knows of one.
std::uint32_t who_is_alarmed(const sim::World& world) {
  for (const server::VolatileState* run : sim::all_running(world)) {
    const auto alarms = run->alarms.list(rpc::AlarmType::None);
    if (!alarms.empty()) return number_of(world, alarms.front().member_id);
  }
  return 0;
}

// Returns the explanation, or an empty view. Watch errors have no code, so the message is compared too.
std::string_view meaning_of(const Error& error) {
  const std::string words = error_words(error);
  const auto found = std::ranges::find_if(kMeanings, [&](const Meaning& one) {
    return one.code == error.code ||
           (!words.empty() && error_words({one.code, std::string(wire_text(one.code))}) == words);
  });
  return found == kMeanings.end() ? std::string_view() : found->text;
}

}  // namespace

bool explains_refusal(const StepScene& s, SentenceValues& v) {
  const auto error = refusal_in(s);
  std::string meaning(error ? meaning_of(*error) : std::string_view());
  constexpr std::string_view kAnyMember = "A member's ";
  const std::uint32_t alarmed = meaning.starts_with(kAnyMember) ? who_is_alarmed(s.after) : 0;
  if (alarmed != 0) {
    meaning.replace(0, kAnyMember.size(), text("n{}'s ", alarmed));
    v.about().members.push_back(alarmed);
  }
  v.set("reason-why", meaning);
  return !meaning.empty();
}

bool explains_panic(const StepScene& s, SentenceValues& v) {
  const std::string& text = s.after.member(s.member).panic_text();
  std::string_view meaning;
  for (const Panic& one : kPanics) {
    if (text.find(one.part) != std::string::npos) meaning = one.text;
  }
  v.set("reason-why", std::string(meaning));
  return !meaning.empty();
}

}  // namespace orrery::narration
