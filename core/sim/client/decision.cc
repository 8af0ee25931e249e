#include "sim/client/decision.h"

#include "base/text.h"

namespace orrery::client {

std::string_view to_text(const ClientDecision::Subject& about) {
  if (about.lease != LeaseId(0)) return "keep-alive stream";
  return about.watch != 0 ? "watch" : "request";
}

std::string wait_text(Nanos wait) {
  const std::int64_t whole_millis = (wait.value() + millis(1).value() / 2) / millis(1).value();
  if (whole_millis < 950) return text("{} ms", whole_millis);
  const std::int64_t tenths = (whole_millis + 50) / 100;
  return tenths % 10 == 0 ? text("{} s", tenths / 10) : text("{}.{} s", tenths / 10, tenths % 10);
}

std::string to_text(const Setback& setback) {
  const std::uint32_t member = setback.member;
  switch (setback.kind) {
    case Setback::Kind::Refused: return text("n{} refused the connection", member);
    case Setback::Kind::NoHandshake: return text("n{} did not complete the handshake", member);
    case Setback::Kind::ConnectionBroke: return text("the connection to n{} broke", member);
    case Setback::Kind::PingTimedOut: return text("n{} did not answer a ping", member);
    case Setback::Kind::NotAcknowledged: return text("n{} did not acknowledge its packets", member);
    case Setback::Kind::NoLeader: return text("n{} had no leader", member);
    case Setback::Kind::ErrorResponse:
      return text("n{} responded \"{}\"", member, setback.error ? setback.error->detail : "");
    case Setback::Kind::NoResponse: return text("n{} did not respond in time", member);
    case Setback::Kind::LeaseNotFound: return text("n{} responded that the lease is gone", member);
  }
  return "";
}

std::string to_text(const ClientDecision& decision) {
  const std::string_view subject = to_text(decision.about);
  switch (decision.kind) {
    case ClientDecision::Kind::Moved: return text("moves its {} to n{}", subject, decision.to);
    case ClientDecision::Kind::Retried: return text("retries its {} at n{}", subject, decision.to);
    case ClientDecision::Kind::Waits:
      if (decision.wait == Nanos(0)) return text("waits for a connection for its {}", subject);
      return text("waits {} to retry its {}", wait_text(decision.wait), subject);
    case ClientDecision::Kind::DidNotRetry: return text("does not retry its {}", subject);
    case ClientDecision::Kind::LoggedInAgain: return text("logs in again for its {}", subject);
    case ClientDecision::Kind::ClosedConnection:
      return text("closes its connection to n{}", decision.reason.member);
    case ClientDecision::Kind::GaveUpLease: return "gives up renewing its lease";
  }
  return "";
}

}  // namespace orrery::client
