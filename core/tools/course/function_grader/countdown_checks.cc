// Checks a student's decision when a lease expires, and what a new leader does with its deadline.
#include <array>

#include "base/text.h"
#include "course/function_grader/task.h"
#include "lease/countdown.h"

namespace orrery::course::function_grader {

namespace {

using lease::Countdown;
using lease::LeaseTimes;

struct CountdownCase {
  LeaseTimes lease;
  Nanos now;
  Nanos extend = {};
  Nanos retry = seconds(3);

  Countdown result() const { return lease::count_down(lease, now, extend, retry); }
};

// "2.5 s"
std::string seconds_text(Nanos time) {
  constexpr std::int64_t kSecond = seconds(1).value();
  if (time < Nanos(0)) return text("{} ns", time.value());
  std::string out = text("{}.{:09}", time.value() / kSecond, time.value() % kSecond);
  out.erase(out.find_last_not_of('0') + 1);
  if (out.ends_with('.')) out.pop_back();
  return out + " s";
}

std::string situation_of(const CountdownCase& one) {
  const LeaseTimes& lease = one.lease;
  const std::string times =
      lease.expiry
          ? text("the expiry {} and the next_check {}; retry is {}", seconds_text(*lease.expiry),
                 seconds_text(lease.next_check), seconds_text(one.retry))
          : text("no expiry; extend is {}", seconds_text(one.extend));
  return text("At {}, a lease has ttl {}, remaining {} and {}.", seconds_text(one.now), lease.ttl,
              lease.remaining, times);
}

std::string time_mismatch(const CountdownCase& one, std::string_view field, Nanos right, Nanos is) {
  if (is == right) return "";
  return text("{} Expected the {} {}, but the function returned {}.", situation_of(one), field,
              seconds_text(right), seconds_text(is));
}

std::string revoke_mismatch(const CountdownCase& one, bool right) {
  if (one.result().revoke == right) return "";
  return text("{} Expected revoke to be {}, but it was {}.", situation_of(one), right, !right);
}

std::string first_of(std::initializer_list<std::string> failures) {
  for (const std::string& one : failures) {
    if (!one.empty()) return one;
  }
  return "";
}

std::string starts_at(const CountdownCase& one, Nanos right) {
  return time_mismatch(one, "expiry", right, one.result().expiry);
}

// `next_check` is arbitrary in a lease without an expiry.
constexpr CountdownCase kGranted{{.ttl = 5}, millis(1'500)};
constexpr CountdownCase kPromoted{
    {.ttl = 10, .next_check = seconds(50)}, seconds(40), millis(1'500)};

std::string whole_ttl() {
  return first_of(
      {starts_at(kGranted, millis(6'500)), starts_at({{.ttl = 60}, Nanos(0)}, seconds(60))});
}

// The differences leave mistakes in the TTL to the first point.
std::string extension() {
  const Nanos without = CountdownCase{kPromoted.lease, kPromoted.now}.result().expiry;
  if (kPromoted.result().expiry - without == kPromoted.extend.value()) return "";
  return first_of({starts_at(kPromoted, millis(51'500)),
                   starts_at({kPromoted.lease, kPromoted.now}, seconds(50))});
}

template <std::int64_t kExtend>
std::string checkpointed_ttl() {
  for (const std::int64_t remaining : {100, 1}) {
    const CountdownCase one{{.ttl = 400, .remaining = remaining}, seconds(310), seconds(kExtend)};
    const CountdownCase shorter{{.ttl = remaining}, one.now, one.extend};
    if (one.result().expiry == shorter.result().expiry) continue;
    const Nanos right = seconds(310 + kExtend + remaining);
    return first_of({starts_at(one, right), starts_at(shorter, right)});
  }
  return "";
}

std::string first_check() {
  const auto checks_at_expiry = [](const CountdownCase& one) {
    const Countdown result = one.result();
    return first_of({time_mismatch(one, "next_check", result.expiry, result.next_check),
                     revoke_mismatch(one, false)});
  };
  return first_of({checks_at_expiry(kGranted), checks_at_expiry(kPromoted),
                   checks_at_expiry({{.ttl = 400, .remaining = 100}, seconds(310), seconds(1)})});
}

constexpr LeaseTimes kRunning{.ttl = 10, .expiry = seconds(12), .next_check = seconds(12)};
constexpr LeaseTimes kRevoking{.ttl = 10, .expiry = seconds(12), .next_check = seconds(15)};

std::string too_early() {
  const auto changes_nothing = [](const CountdownCase& one) {
    const Countdown result = one.result();
    return first_of({revoke_mismatch(one, false),
                     time_mismatch(one, "expiry", *one.lease.expiry, result.expiry),
                     time_mismatch(one, "next_check", one.lease.next_check, result.next_check)});
  };
  return first_of({changes_nothing({kRunning, seconds(5)}),
                   changes_nothing({kRunning, seconds(12) - 1}),
                   changes_nothing({kRevoking, seconds(14)})});
}

std::string when_due() {
  return first_of({revoke_mismatch({kRunning, millis(12'500)}, true),
                   revoke_mismatch({kRunning, seconds(12)}, true),
                   revoke_mismatch({kRevoking, seconds(15)}, true)});
}

std::string lost_revocation() {
  const auto stays_expired = [](const CountdownCase& one) {
    const Countdown result = one.result();
    return first_of(
        {time_mismatch(one, "expiry", *one.lease.expiry, result.expiry),
         time_mismatch(one, "next_check", one.now + one.retry.value(), result.next_check)});
  };
  return first_of({stays_expired({kRunning, millis(12'500)}),
                   stays_expired({kRevoking, seconds(16), Nanos(0), seconds(2)})});
}

constexpr std::string_view kOneLease = R"(cluster 1
until leader != none within 5s
mark begin
lease grant 5
put a 1 --lease=L1
run 4900ms
expect n1.exists("a")
run 1s
expect not n1.exists("a")
)";

// The election timeout is a second, and a lease's remaining time is rounded down.
constexpr std::string_view kNewLeader = R"(cluster 3
run 20ms
campaign n1
until leader == n1 within 5s
lease grant 10
run 2s
mark begin
move-leader n2 --via=n1
run 100ms
expect all id in n2.leases: n2.ttl(id) == 10
)";

// The first checkpoint is written after five minutes.
constexpr std::string_view kCheckpoint =
    R"(cluster 1 --as v3.6 --experimental-enable-lease-checkpoint --heartbeat-interval 1s --election-timeout 5s
until leader != none within 15s
lease grant 400
run 305s
mark begin
crash n1
restart n1
until leader != none within 15s
run 100ms
expect all id in n1.leases: n1.ttl(id) >= 100 and n1.ttl(id) < 110
)";

// The leader looks at the second lease when the first has expired.
constexpr std::string_view kTwoLeases = R"(cluster 1
until leader != none within 5s
lease grant 2
lease grant 3
put a 1 --lease=L1
put b 2 --lease=L2
mark begin
run 2900ms
expect not n1.exists("a") and n1.exists("b")
run 1s
expect not n1.exists("b")
)";

// A leader drops proposals while it tries to hand over to n3, so the first revocation is lost.
constexpr std::string_view kLostRevocation = R"(cluster 3
run 20ms
campaign n1
until leader == n1 within 5s
lease grant 2
put a 1 --lease=L1
crash n3
run 1800ms
mark begin
as c2: move-leader n3 --via=n1 &
run 2s
expect n1.exists("a")
run 2s
expect not n1.exists("a")
)";

}  // namespace

std::span<const GradedPoint> countdown_points() {
  static const std::array checks{
      GradedPoint{.rule = "A countdown starts with the whole TTL",
                  .says = "A countdown that starts gives the lease its whole TTL, from now "
                          "(requirement 1)",
                  .cases = whole_ttl,
                  .story = kOneLease},
      GradedPoint{.rule = "A new leader extends every lease",
                  .says = "A countdown that starts gives the lease the time `extend` on top "
                          "(requirement 1)",
                  .cases = extension,
                  .story = kNewLeader},
      GradedPoint{.rule = "A checkpoint replaces the TTL",
                  .says = "If the lease has a checkpoint, the remaining time replaces the TTL "
                          "(requirement 2)",
                  .cases = checkpointed_ttl<1>,
                  .story = kCheckpoint,
                  .added = {7, checkpointed_ttl<0>}},
      GradedPoint{.rule = "The first check is at the expiry",
                  .says = "A countdown that starts is first checked at its expiry, and revokes "
                          "nothing (requirement 3)",
                  .cases = first_check,
                  .story = kOneLease},
      GradedPoint{.rule = "Nothing happens before the next check",
                  .says = "Before its next check, a lease is not revoked and keeps its times "
                          "(requirement 4)",
                  .cases = too_early,
                  .story = kTwoLeases},
      GradedPoint{.rule = "A lease that is due is revoked",
                  .says = "From its next check on, a lease is revoked (requirement 5)",
                  .cases = when_due,
                  .story = kOneLease},
      GradedPoint{.rule = "A lost revocation is repeated",
                  .says = "A revoked lease keeps its expiry, and is checked again after `retry` "
                          "(requirement 6)",
                  .cases = lost_revocation,
                  .story = kLostRevocation},
      random_schedules({.features = "leases,crashes,leaders"}),
  };
  return checks;
}

}  // namespace orrery::course::function_grader
