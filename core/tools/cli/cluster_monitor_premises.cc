#include "cli/cluster_monitor_premises.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::cli {
namespace {

bool has_status(const MemberSample& one) {
  return one.member != 0;
}

// Names are left out, because a member publishes its name some time after it was added.
bool have_same_members(const MemberSample& a, const MemberSample& b) {
  return std::ranges::equal(a.members, b.members, [](const auto& one, const auto& other) {
    return one.first == other.first && one.second.is_learner == other.second.is_learner;
  });
}

std::string member_list_text(const MemberSample& sample) {
  std::vector<std::string> out;
  out.reserve(sample.members.size());
  for (const auto& [id, one] : sample.members) {
    out.push_back(text("{:x}{}", id, one.is_learner ? " (learner)" : ""));
  }
  return "[" + joined(out, ", ") + "]";
}

// The cluster ID alone is not enough: --force-new-cluster keeps it, and equal bootstrap flags give equal IDs.
void check_identities(const MemberSample& a, const MemberSample& b, const MonitorPoll& last,
                      MonitorPoll& round) {
  const std::string both = text("{} and {}", a.endpoint, b.endpoint);
  if (a.cluster != b.cluster) {
    round.diverged = true;
    round.are_other_clusters = true;
    round.alerts.push_back(
        text("{} belong to DIFFERENT CLUSTERS: their cluster IDs are {:x} and {:x}", both,
             a.cluster, b.cluster));
  } else if (a.member == b.member) {
    round.doubts.push_back(text("{} are both member {:x}", both, a.member));
  } else if (!a.members.empty() && !b.members.empty() && !have_same_members(a, b)) {
    round.lists_differ = true;
    round.diverged = round.diverged || last.lists_differ;
    (last.lists_differ ? round.alerts : round.doubts)
        .push_back(text("{} DIFFER in their member lists: {} and {}", both, member_list_text(a),
                        member_list_text(b)));
  } else if (a.leader != b.leader && a.leader != 0 && b.leader != 0) {
    round.doubts.push_back(text("{} follow different leaders", both));
  }
}

void check_health(const MemberSample& one, MonitorPoll& round) {
  if (one.leader == 0)
    round.doubts.push_back(text("{} has no leader, so it cannot serve requests", one.endpoint));
  for (const std::string& error : one.errors) {
    if (error.contains("CORRUPT")) {
      round.doubts.push_back(text("{} reports a CORRUPT alarm", one.endpoint));
    } else if (error.contains("alarm")) {
      round.doubts.push_back(
          text("{} rejects writes: it reports {}", one.endpoint, trimmed(error)));
    }
  }
  if (!one.members.empty() && !one.members.contains(one.member)) {
    round.doubts.push_back(text("{} is not in its own member list", one.endpoint));
  }
}

}  // namespace

void check_progress(MonitorPoll& round, const MonitorPoll& earlier, std::int64_t tolerance) {
  std::uint64_t newest = 0;
  for (const MemberSample& one : earlier.samples) newest = std::max(newest, one.applied);
  const std::int64_t due = highest_revision(earlier);
  for (const MemberSample& one : round.samples) {
    if (!has_status(one) || one.revision >= due) continue;
    const bool is_far = one.applied < newest && std::cmp_greater(newest - one.applied, tolerance);
    (is_far ? round.doubts : round.lagging)
        .push_back(text("{} is still at revision {}, so its later revisions were not compared",
                        one.endpoint, one.revision));
  }
}

void check_premises(MonitorPoll& round, const MonitorPoll& last) {
  for (std::size_t i = 0; i < round.samples.size(); ++i) {
    if (!has_status(round.samples[i])) continue;
    check_health(round.samples[i], round);
    for (std::size_t j = 0; j < i; ++j) {
      if (!has_status(round.samples[j])) continue;
      check_identities(round.samples[j], round.samples[i], last, round);
    }
  }
}

std::vector<std::string> unlisted_members(const MonitorPoll& round) {
  std::map<std::uint64_t, std::string> names;
  for (const MemberSample& sample : round.samples) {
    for (const auto& [id, one] : sample.members) {
      names[id] = one.name.empty() ? text("{:x}", id) : one.name;
    }
  }
  for (const MemberSample& sample : round.samples) names.erase(sample.member);
  std::vector<std::string> out;
  out.reserve(names.size());
  for (const auto& [id, name] : names) out.push_back(name);
  return out;
}

}  // namespace orrery::cli
