#include "script/scenario/recording/renewal_series.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

#include "sim/client/lease_calls.h"

namespace orrery::scenario {
namespace {

std::int64_t promised_ttl(const RecordedAttempt& attempt) {
  return attempt.result.response ? client::promised_lease(*attempt.result.response).second : 0;
}

bool ends_alike(const RecordedAttempt& a, const RecordedAttempt& b) {
  return a.client == b.client && a.via == b.via && a.user == b.user &&
         a.result.error == b.result.error &&
         a.result.response.has_value() == b.result.response.has_value() &&
         (promised_ttl(a) > 0) == (promised_ttl(b) > 0);
}

Nanos whole_milliseconds(std::int64_t nanoseconds) {
  const std::int64_t unit = millis(1).value();
  return Nanos(std::max<std::int64_t>((nanoseconds + unit / 2) / unit, 1) * unit);
}

bool continues(const RenewalSeries& series, const RecordedAttempt& next,
               const ClientRecording& recording) {
  const RecordedAttempt& last = recording.attempts[series.attempts.back()];
  const std::int64_t gap = next.sent.value() - last.sent.value();
  if (!ends_alike(last, next) || gap < millis(1).value()) return false;
  return series.attempts.size() == 1 ||
         std::abs(gap - series.interval.value()) <= series.interval.value() / 10;
}

// Called when the lease has no more renewals.
void decide_ending(std::vector<RenewalSeries>& all, const ClientRecording& recording) {
  const RecordedAttempt& last = recording.attempts[all.back().attempts.back()];
  Nanos usual = seconds(1);
  for (const RenewalSeries& one : all) {
    const std::int64_t ttl = promised_ttl(recording.attempts[one.attempts.front()]);
    if (ttl <= 0) continue;
    usual = one.attempts.size() > 1 ? one.interval : whole_milliseconds(seconds(ttl).value() / 3);
    if (one.attempts.size() > 1) break;
  }
  if (promised_ttl(last) <= 0) {
    // A failure would end an endless series, so only the last one can begin it.
    const std::size_t attempt = all.back().attempts.back();
    all.back().attempts.pop_back();
    if (all.back().attempts.empty()) all.pop_back();
    return all.push_back({.attempts = {attempt}, .interval = usual, .is_endless = true});
  }
  RenewalSeries& series = all.back();
  if (series.attempts.size() == 1) series.interval = usual;
  const Nanos next = last.sent + series.interval.value();
  series.ends_at_stopped_member = recording.is_down(last.via, next);
  series.is_endless = series.ends_at_stopped_member || next > recording.events.back().time;
}

}  // namespace

std::vector<RenewalSeries> renewal_series_of(const ClientRecording& recording, bool may_group) {
  std::map<LeaseId, std::vector<RenewalSeries>> by_lease;
  std::map<LeaseId, bool> is_revoked;
  for (std::size_t i = 0; i < recording.attempts.size(); ++i) {
    const RecordedAttempt& attempt = recording.attempts[i];
    const auto* lease = get_if<rpc::LeaseRequest>(&attempt.request);
    if (const auto* revoke = get_if<rpc::LeaseRevokeRequest>(lease))
      is_revoked[revoke->id] = attempt.result.response.has_value();
    const auto* renewal = renewal_in(attempt.request);
    if (renewal == nullptr || !attempt.left_out.empty() || attempt.is_repeated) continue;
    std::vector<RenewalSeries>& own = by_lease[renewal->id];
    if (own.empty() || !may_group || !continues(own.back(), attempt, recording)) own.emplace_back();
    RenewalSeries& series = own.back();
    series.attempts.push_back(i);
    const std::int64_t span =
        attempt.sent.value() - recording.attempts[series.attempts[0]].sent.value();
    if (span > 0) series.interval = whole_milliseconds(span / (std::ssize(series.attempts) - 1));
  }
  std::vector<RenewalSeries> out;
  for (auto& [lease, own] : by_lease) {
    if (!is_revoked[lease]) decide_ending(own, recording);
    std::ranges::move(own, std::back_inserter(out));
  }
  return out;
}

}  // namespace orrery::scenario
