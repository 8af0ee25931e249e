// Holds the endpoints' responses from one round of `orrery monitor`, and the conclusions drawn from them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/cluster_monitor.h"

namespace orrery::cli {

struct ListedMember {
  std::string name;
  bool is_learner = false;
};

struct MemberSample {
  std::string endpoint;
  std::string error;         // the error; empty if the member responded
  bool is_connected = true;  // it responded, possibly with an error
  std::string version;
  std::uint64_t member = 0;
  std::uint64_t leader = 0;
  std::int64_t revision = 0;
  std::uint64_t applied = 0;  // the applied index
  std::int64_t keys = 0;
  std::optional<std::uint64_t> auth_revision;  // none = this release does not report it
  std::int64_t compacted = 0;
  std::int64_t hash_revision = 0;  // 0 = no hash available
  std::uint32_t hash = 0;
  std::int64_t late_rounds = 0;
  std::uint64_t cluster = 0;
  std::int64_t keys_revision = 0;   // the revision at which `keys` was counted
  std::vector<std::string> errors;  // of its status, such as alarms
  // Its member list, by ID; empty = not known
  std::map<std::uint64_t, ListedMember> members;
};

struct MonitorPoll {
  std::vector<MemberSample> samples;
  std::vector<std::string> alerts;
  bool diverged = false;
  // The number of members whose hashes were comparable.
  std::size_t compared = 0;
  bool are_other_clusters = false;  // the endpoints cannot be members of one cluster
  bool lists_differ = false;        // which is normal while a membership change is applied
  // Why equal hashes do not show that the cluster is consistent.
  std::vector<std::string> doubts;
  std::vector<std::string> lagging;  // a sentence for each member that lags within the tolerance
};

// Whether all members could be compared, and nothing puts the comparison in doubt.
bool is_whole(const MonitorPoll& round);
// Determines which members lag and whose hashes differ.
// requires: `late_rounds` is carried over from the previous round
void check_poll(MonitorPoll& round, const MonitorOptions& options);
// Reports each pair of members whose hashes or key counts differ.
void compare_all(MonitorPoll& round);
void count_compared(MonitorPoll& round);
std::int64_t highest_revision(const MonitorPoll& round);

std::string table_of(const MonitorPoll& round);
// Formats the round in Prometheus's text format.
std::string metrics_of(const MonitorPoll& round);
// Summarizes the round in one sentence.
std::string verdict_of(const MonitorPoll& round);
int status_of_round(const MonitorPoll& round);

}  // namespace orrery::cli
