#include "cli/cluster_monitor_poll.h"

#include <algorithm>
#include <functional>
#include <string_view>

#include "base/text.h"
#include "cli/cluster_monitor_premises.h"
#include "cli/print.h"
#include "script/etcdctl/text_table.h"
#include "serve/api/metrics_text.h"

namespace orrery::cli {

namespace {

// Hashes are comparable only at the same revision and the same compaction revision.
bool is_comparable(const MemberSample& a, const MemberSample& b) {
  return a.hash_revision != 0 && a.hash_revision == b.hash_revision && a.compacted == b.compacted;
}

bool differ(const MemberSample& a, const MemberSample& b) {
  return is_comparable(a, b) && a.hash != b.hash;
}

// The hash is of the backend, and the count is of the key index, which can be wrong by itself.
bool differ_in_keys(const MemberSample& a, const MemberSample& b) {
  return a.keys_revision != 0 && a.keys_revision == b.keys_revision && a.keys != b.keys;
}

void compare_data(const MemberSample& a, const MemberSample& b, MonitorPoll& round) {
  if (!a.error.empty() || !b.error.empty()) return;
  if (differ(a, b)) {
    round.alerts.push_back(text("{} and {} DIFFER at revision {}: their hashes are {:x} and {:x}",
                                a.endpoint, b.endpoint, a.hash_revision, a.hash, b.hash));
  } else if (differ_in_keys(a, b)) {
    round.alerts.push_back(text("{} and {} DIFFER at revision {}: they have {} and {} keys",
                                a.endpoint, b.endpoint, a.keys_revision, a.keys, b.keys));
  } else {
    return;
  }
  round.diverged = true;
}

}  // namespace

bool is_whole(const MonitorPoll& round) {
  return round.compared == round.samples.size() && round.doubts.empty();
}

std::int64_t highest_revision(const MonitorPoll& round) {
  std::int64_t out = 0;
  for (const MemberSample& one : round.samples) out = std::max(out, one.revision);
  return out;
}

// Counts the largest group of mutually comparable responses.
void count_compared(MonitorPoll& round) {
  for (const MemberSample& one : round.samples) {
    if (!one.error.empty()) continue;
    const auto fits = [&](const MemberSample& other) {
      return other.error.empty() && is_comparable(one, other);
    };
    const auto fitting = std::ranges::count_if(round.samples, fits);
    round.compared = std::max(round.compared, static_cast<std::size_t>(fitting));
  }
}

void check_poll(MonitorPoll& round, const MonitorOptions& options) {
  std::uint64_t newest = 0;
  for (const MemberSample& one : round.samples) newest = std::max(newest, one.applied);
  for (MemberSample& one : round.samples) {
    if (!one.error.empty()) {
      round.alerts.push_back(text("{}: {}", one.endpoint, one.error));
      continue;
    }
    const auto behind = static_cast<std::int64_t>(newest - one.applied);
    one.late_rounds = behind > options.tolerance ? one.late_rounds + 1 : 0;
    if (one.late_rounds >= options.rounds) {
      round.alerts.push_back(
          text("{} is {} Raft log entries behind, and has lagged in {} checks in a row",
               one.endpoint, behind, one.late_rounds));
    }
  }
  compare_all(round);
}

void compare_all(MonitorPoll& round) {
  for (std::size_t i = 0; i < round.samples.size(); ++i) {
    for (std::size_t j = 0; j < i; ++j) compare_data(round.samples[j], round.samples[i], round);
  }
}

// A gRPC connection error is too long for a column, so it appears in the alert instead.
std::string table_of(const MonitorPoll& round) {
  std::vector<std::vector<std::string>> rows;
  for (const MemberSample& one : round.samples) {
    const bool answered = one.error.empty();
    rows.push_back({one.endpoint, answered ? one.version : "-",
                    answered && one.member == one.leader ? "leader" : "",
                    answered ? std::to_string(one.revision) : "-",
                    answered ? std::to_string(one.applied) : "-",
                    answered ? std::to_string(one.keys) : "-",
                    answered ? text("{:x} at {}", one.hash, one.hash_revision) : "-",
                    one.auth_revision ? std::to_string(*one.auth_revision) : "-",
                    answered || one.is_connected ? one.error : "no connection"});
  }
  return script::table_text(
      {"ENDPOINT", "VERSION", "ROLE", "REVISION", "APPLIED", "KEYS", "HASH", "AUTH REV", "TROUBLE"},
      rows);
}

std::string metrics_of(const MonitorPoll& round) {
  net::MetricsText out;
  const auto by_endpoint = [&](std::string_view name, std::string_view help, const auto& value_of) {
    const net::Metric metric{name, net::kGauge, help};
    out.head(metric);
    for (const MemberSample& one : round.samples) {
      const std::optional value = std::invoke(value_of, one);
      if (value) out.line(metric, text(R"(endpoint="{}")", one.endpoint), *value);
    }
  };
  by_endpoint("orrery_monitor_up", "Whether the endpoint responded.",
              [](const MemberSample& one) { return one.error.empty() ? 1 : 0; });
  by_endpoint("orrery_monitor_revision", "The current revision of the endpoint.",
              &MemberSample::revision);
  by_endpoint("orrery_monitor_keys", "The number of keys on the endpoint.", &MemberSample::keys);
  by_endpoint("orrery_monitor_auth_revision", "The auth revision of the endpoint.",
              &MemberSample::auth_revision);
  out.gauge("orrery_monitor_diverged", "Whether any two endpoints hold different data.",
            round.diverged ? 1 : 0);
  out.gauge("orrery_monitor_compared", "Whether the data of all endpoints could be compared.",
            is_whole(round) ? 1 : 0);
  return out.contents();
}

int status_of_round(const MonitorPoll& round) {
  const bool nobody = std::ranges::all_of(
      round.samples, [](const MemberSample& one) { return !one.error.empty(); });
  if (nobody) return kUsageError;
  if (round.diverged) return kDoesNotHold;
  return is_whole(round) ? kHolds : kInconclusive;
}

std::string verdict_of(const MonitorPoll& round) {
  const std::size_t all = round.samples.size();
  if (round.are_other_clusters) return "They are not members of one cluster.\n";
  if (round.diverged) return "They differ.\n";
  if (!round.doubts.empty()) return text("Could not check: {}.\n", joined(round.doubts, "; "));
  if (is_whole(round)) {
    std::string output = all == 1 ? "Only one endpoint was given, so there is nothing to compare.\n"
                                  : "They agree.\n";
    for (const std::string& one : round.lagging) output += text("Not checked: {}.\n", one);
    if (const std::vector<std::string> others = unlisted_members(round); !others.empty()) {
      output +=
          text("Not checked, because no endpoint was given for them: {}.\n", joined(others, ", "));
    }
    return output;
  }
  if (round.compared < 2) return text("None of the {} members could be compared.\n", all);
  return text(
      "{} of {} members could be compared, and they agree; the others could not be checked.\n",
      round.compared, all);
}

}  // namespace orrery::cli
