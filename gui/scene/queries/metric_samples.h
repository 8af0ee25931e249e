// Samples each member's metrics at regular intervals, as Prometheus would scrape them. The samples are computed from
// the timeline afterward, so they do not affect the run and need no setup. A write in progress makes members differ
// briefly, so an alert fires only if the difference exceeds the tolerance for `kAlertAfter` consecutive samples.
//   from: Prometheus: alerting rules (for)
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/timeline.h"

namespace orrery::scene {

inline constexpr std::uint64_t kTolerance = 2;  // a greater difference counts
inline constexpr std::size_t kAlertAfter = 3;   // samples in a row
inline constexpr std::size_t kMaxSamples = 48;  // beyond this, the interval doubles

struct Figures {
  std::uint64_t keys = 0;
  std::uint64_t revision = 0;
  std::uint64_t auth_revision = 0;
  std::uint64_t wal_fsync_ms = 0;       // of a slow fsync in progress, or 0
  std::uint64_t pending_proposals = 0;  // etcd_server_proposals_pending

  friend bool operator==(const Figures&, const Figures&) = default;
};

struct Sample {
  Nanos at;
  std::size_t position = 0;  // of the timeline: the last one not after `at`
  // n1 first; nothing while it is down or not there yet
  std::vector<std::optional<Figures>> members;

  friend bool operator==(const Sample&, const Sample&) = default;
};

struct Series {
  Nanos distance;
  std::vector<Sample> samples;  // by time
};

std::uint64_t key_count(const server::VolatileState& memory);
// requires: member.up()
Figures figures_of(const server::Member& member);
// The greatest difference between the members that answered.
std::uint64_t spread(const Sample& sample, std::uint64_t Figures::* figure);
// Whether a sampled WAL fsync took longer than the 10 ms that etcd's FAQ allows for the 99th percentile.
bool has_slow_fsync(const Series& series);
// Element i is true if the metric differed by more than the tolerance in the kAlertAfter samples up to i.
std::vector<bool> alerts(const Series& series, std::uint64_t Figures::* figure);

// Samples the current branch up to the cursor, reusing earlier samples.
class Sampler {
 public:
  const Series& update(const sim::Timeline& timeline);

 private:
  Series series_;
  sim::BranchId branch_ = 0;
};

}  // namespace orrery::scene
