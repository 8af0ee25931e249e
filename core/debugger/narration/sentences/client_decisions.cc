// Sentences for what a simulated client decides by itself: to move, to retry, to wait, to log in again or to give up.
#include "narration/sentence_conditions.h"

namespace orrery::narration {
namespace {

using client::ClientDecision;
using client::Setback;

// A headline has no room for the member's own words.
std::string setback_text(const Setback& setback) {
  if (!setback.error) return client::to_text(setback);
  const std::string member = member_label(setback.member);
  const Errc code = setback.error->code;
  if (code == Errc::NotForLearner) return member + " is a learner";
  if (code == Errc::LeaderChanged) return member + " saw the leader change";
  if (code == Errc::NoLeader) return member + " had no leader";
  const bool is_about_token =
      code == Errc::InvalidAuthToken || code == Errc::AuthOldRevision || code == Errc::UserEmpty;
  return member + (is_about_token ? " rejected its token" : " responded with an error");
}

// Returns the first decision of this kind that the step has made, and fills in its values.
const ClientDecision* decided(const StepScene& s, SentenceValues& v, ClientDecision::Kind kind) {
  if (s.client_is == nullptr) return nullptr;
  const auto& all = s.client_is->decisions();
  for (std::size_t i = s.client_was == nullptr ? 0 : s.client_was->decisions().size();
       i < all.size(); ++i) {
    const ClientDecision& one = all[i];
    if (one.kind != kind) continue;
    v.set_member("m", one.to != 0 ? one.to : one.reason.member);
    v.set("thing", std::string(client::to_text(one.about)));
    v.set("cause", setback_text(one.reason));
    v.set("time", client::wait_text(one.wait));
    return &one;
  }
  return nullptr;
}

template <ClientDecision::Kind kKind>
bool decides(const StepScene& s, SentenceValues& v) {
  return decided(s, v, kKind) != nullptr;
}

bool finds_lease_gone(const StepScene& s, SentenceValues& v) {
  const ClientDecision* one = decided(s, v, ClientDecision::Kind::GaveUpLease);
  return one != nullptr && one->reason.kind == Setback::Kind::LeaseNotFound;
}

bool backs_off(const StepScene& s, SentenceValues& v) {
  const ClientDecision* one = decided(s, v, ClientDecision::Kind::Waits);
  return one != nullptr && one->wait != Nanos(0);
}

}  // namespace

constexpr auto kClientSetbackRows = std::to_array<SentenceTemplate>({
    {"finds-lease-gone", kMark, kLost, finds_lease_gone,
     "{c} stops renewing its lease: {m} responds that it is gone.",
     "The lease had expired or been revoked before this renewal arrived.", "", "{c}: lease gone"},
    otherwise(
        {"gives-up-lease", kMark, kLost, decides<ClientDecision::Kind::GaveUpLease>,
         "{c} gives up its lease: no renewal was answered in time.",
         "{c} sends all renewals on one stream, last to {m}, and has had no response in time.",
         "A client gives up by its own clock. The lease may be gone already, or still live.",
         "{c} gives up lease"}),
    {"ping-times-out", kMark, kLost, decides<ClientDecision::Kind::ClosedConnection>,
     "{c}'s ping times out, so it closes its connection to {m}.",
     "{c} has read nothing from {m} for 16 s, although it sent a ping after 10 s.",
     "Only a ping tells a client that an open connection leads nowhere.", "{c}: ping times out"},
});
constexpr RowTable kClientSetbacks = kClientSetbackRows;

constexpr auto kClientRecoveryRows = std::to_array<SentenceTemplate>({
    {"client-moves", kStory, kNeutral, decides<ClientDecision::Kind::Moved>,
     "{c} moves its {thing} to {m}: {cause}.",
     "{c} has several endpoints, and {m} is the next one that it can use."},
    otherwise({"client-retries", kStory, kNeutral, decides<ClientDecision::Kind::Retried>,
               "{c} retries its {thing} at {m}: {cause}.",
               "The earlier attempt failed, and it is safe to make another."}),
    otherwise(
        {"client-backs-off", kStory, kNeutral, backs_off,
         "{c} waits {time} to retry its {thing}: {cause}.",
         "A client backs off after a failure, so that it does not flood a member in trouble."}),
    otherwise({"client-awaits-connection", kStory, kNeutral, decides<ClientDecision::Kind::Waits>,
               "{c} has no connection for its {thing}: {cause}.",
               "gRPC sends nothing until the handshake with a member is complete."}),
    {"logs-in-again", kStory, kNeutral, decides<ClientDecision::Kind::LoggedInAgain>,
     "{c} logs in again for its {thing}: {cause}.",
     "A client fetches a new token if its old one is rejected, and for each new stream."},
});
constexpr RowTable kClientRecoveries = kClientRecoveryRows;

}  // namespace orrery::narration
