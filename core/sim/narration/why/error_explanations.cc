// Why etcd refuses: a plain sentence for each of its errors that a client, an entry or a watch may meet.
#include <algorithm>
#include <array>

#include "sim/look_up.h"
#include "sim/narration/naming.h"
#include "sim/narration/why/failure_reasons.h"

namespace orrery::narration {
namespace {

struct Meaning {
  Errc code;
  std::string_view text;
};

constexpr auto kMeanings = std::to_array<Meaning>({
    // keys
    {Errc::EmptyKey, "Each key has at least one letter, and the request names none."},
    {Errc::KeyNotFound, "It wants to keep what the key has, and there is no such key."},
    {Errc::ValueProvided, "It wants to keep the key's value, and brings another one."},
    {Errc::LeaseProvided, "It wants to keep the key's lease, and names another one."},
    {Errc::TooManyOps, "One transaction may do only so much, or all others would wait for it."},
    {Errc::DuplicateKey,
     "All of a transaction happens at one moment, so it can write each key only once."},
    {Errc::InvalidSortOption, "Keys can't be sorted like that."},
    {Errc::Compacted, "It is about history that was compacted away: nobody has it any more."},
    {Errc::FutureRev, "There is no such revision yet: so much hasn't been written."},
    {Errc::NoSpace,
     "A member's store is as large as it may be. Until somebody makes room and takes the alarm "
     "back, nobody may put anything."},
    {Errc::RequestTooLarge, "One request may have only so many bytes, or all others would wait."},
    {Errc::CorruptCluster,
     "A member's data are wrong. Until somebody has mended that and taken the alarm back, nobody "
     "may write."},
    // leases
    {Errc::LeaseNotFound, "There is no such lease: it is over, or never was."},
    {Errc::LeaseExist, "There is a lease of this number already."},
    {Errc::LeaseTtlTooLarge, "No lease may last as long as that."},
    // users
    {Errc::UserEmpty, "It must say which user is meant, and names none."},
    {Errc::RoleEmpty, "It must say which role is meant, and names none."},
    {Errc::AuthFailed,
     "There is no such user, or the password is another one. Nobody is told which of the two."},
    {Errc::PermissionNotGiven, "It must say what is allowed, and doesn't."},
    {Errc::InvalidAuthMgmt, "While users are on, somebody must be left who may manage them."},
    {Errc::AuthOldRevision, "Users or roles have changed since this one logged in."},
    {Errc::InvalidAuthToken, "The member doesn't know this login: it is too old, or made up."},
    {Errc::RootUserNotExist,
     "Users can be switched on only when there is one named root, who may do everything."},
    {Errc::RootRoleNotExist, "Users can be switched on only when the user root has the role root."},
    {Errc::UserAlreadyExist, "There is a user of this name already."},
    {Errc::UserNotFound, "There is no user of this name."},
    {Errc::RoleAlreadyExist, "There is a role of this name already."},
    {Errc::RoleNotFound, "There is no role of this name."},
    {Errc::RoleNotGranted, "This user doesn't have the role, so it can't be taken away."},
    {Errc::PermissionNotGranted, "The role doesn't allow that, so it can't be taken away."},
    {Errc::AuthNotEnabled, "Nobody has switched users on, so there's nothing to log in to."},
    {Errc::PermissionDenied, "Users are on, and none of this one's roles allows that."},
    // members
    {Errc::MemberUrlsInvalid, "That is no address at which a member could be reached."},
    {Errc::MemberNotFound, "No member has this number: it was removed, or never was one."},
    {Errc::MemberExists, "There is a member of this number already."},
    {Errc::PeerUrlExists, "Another member has this address."},
    {Errc::MemberNotLearner, "It may vote already: only learners can be promoted."},
    {Errc::TooManyLearners, "Each learner is work for the leader, so there may be only a few."},
    {Errc::NotEnoughStarted,
     "With this change too few of the members would run: nothing more could be committed."},
    {Errc::LearnerNotReady,
     "The learner has less than nine tenths of the leader's log. Its vote would help nobody."},
    {Errc::UnhealthyCluster,
     "Not all members have been connected for a while. Who changes them now may lose the "
     "majority."},
    {Errc::NotForLearner,
     "A learner only copies the log until it may vote. So it takes no writes, and no reads that "
     "must see the newest."},
    // who leads
    {Errc::NotLeader, "Only the leader can do that, and this member doesn't lead."},
    {Errc::BadLeaderTransferee, "Only a member with a vote can lead."},
    {Errc::LeaderTransferTimeout, "The one that should lead has won no election in that time."},
    {Errc::NoLeader, "Nobody leads, and without a leader nothing is committed."},
    {Errc::LeaderChanged, "Another leader came while it waited, and what it waited for is lost."},
    {Errc::ProposalDropped,
     "Only a leader can take it, and the member knew of none, or of one that hands over."},
    {Errc::TooManyRequests,
     "So much is committed and not yet carried out that the member takes nothing more."},
    // time
    {Errc::Timeout, "It wasn't committed and carried out in the time there was."},
    {Errc::TimeoutLeaderFail,
     "The leader was lost while the request was under way, and another one came later."},
    {Errc::TimeoutConnectionLost,
     "The member had no connection to its leader, or the leader had none to a majority."},
    {Errc::Stopped, "The member was stopped while the request waited."},
    {Errc::Unavailable, "The connection broke before the answer had come."},
});

struct Panic {
  std::string_view part;  // of what the member says
  std::string_view text;
};

constexpr auto kPanics = std::to_array<Panic>({
    {"tocommit(",
     "The leader knows that more is committed than this log has. So its disk has lost what it had "
     "promised to keep."},
    {"invalid downgrade",
     "Its disk says that the cluster has gone on to a newer version, which this release doesn't "
     "speak."},
    {"found data inconsistency with peers",
     "At the same revision the others have something else in their stores."},
});

// What is refused stands in a different place for each who may refuse.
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

// Whose alarm stands; 0 = nobody's, or nobody who runs knows.
std::uint32_t who_is_alarmed(const sim::World& world) {
  for (const server::VolatileState* run : sim::all_running(world)) {
    const auto alarms = run->alarms.list(rpc::AlarmType::None);
    if (!alarms.empty()) return number_of(world, alarms.front().member_id);
  }
  return 0;
}

// Empty = its own words say all there is to say. Some come in words alone.
std::string_view meaning_of(const Error& error) {
  const std::string words = error_words(error);
  const auto found = std::ranges::find_if(kMeanings, [&](const Meaning& one) {
    return one.code == error.code ||
           (!words.empty() && error_words({one.code, std::string(wire_text(one.code))}) == words);
  });
  return found == kMeanings.end() ? std::string_view() : found->text;
}

}  // namespace

bool explains_refusal(const StepScene& s, Values& v) {
  const auto error = refusal_in(s);
  std::string meaning(error ? meaning_of(*error) : std::string_view());
  constexpr std::string_view kSomebodys = "A member's ";
  const std::uint32_t alarmed = meaning.starts_with(kSomebodys) ? who_is_alarmed(s.after) : 0;
  if (alarmed != 0) {
    meaning.replace(0, kSomebodys.size(), text("n{}'s ", alarmed));
    v.about().members.push_back(alarmed);
  }
  v.set("reason-why", meaning);
  return !meaning.empty();
}

bool explains_panic(const StepScene& s, Values& v) {
  const std::string& text = s.after.member(s.member).panic_text();
  std::string_view meaning;
  for (const Panic& one : kPanics) {
    if (text.find(one.part) != std::string::npos) meaning = one.text;
  }
  v.set("reason-why", std::string(meaning));
  return !meaning.empty();
}

}  // namespace orrery::narration
