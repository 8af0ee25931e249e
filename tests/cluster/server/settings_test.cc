// Tests that durations and limits are part of a world's state.
#include <functional>
#include <vector>

#include <gtest/gtest.h>

#include "server/simulator/effects.h"

namespace orrery::server {
namespace {

TEST(Settings, EachListedSettingChangesTheDigest) {
  Settings legacy;
  legacy.legacy.emplace();
  const std::vector<std::function<void(Settings&)>> changes{
      [](Settings& t) { t.store.commit_interval = millis(1); },
      [](Settings& t) { t.store.quota_bytes = 1; },
      [](Settings& t) { t.checks.every = seconds(1); },
      [](Settings& t) { t.checks.compactions_every = seconds(1); },
      [](Settings& t) { t.calls.max_txn_ops = 1; },
      [](Settings& t) { t.calls.max_request_bytes = 1; },
      [](Settings& t) { t.watches.progress_interval = seconds(1); },
      [](Settings& t) { t.disk.max_wals = 1; },
      [](Settings& t) { t.disk.max_snapshots = 1; },
      [](Settings& t) { t.raft.pre_vote = false; },
      [](Settings& t) { t.raft.flips_pre_vote = true; },
      [](Settings& t) { t.legacy->etcd_details = true; },
      [](Settings& t) { t.legacy->guards_renewals = true; },
      [](Settings& t) { t.members.others_outside = true; },
      [](Settings& t) { t.legacy->asks_fewer = true; },
      [](Settings& t) { t.leases.keeps_checkpoints = true; },
      [](Settings& t) { t.legacy->drops_ended_lanes = true; },
      [](Settings& t) { t.legacy->believes_log = true; },
      [](Settings& t) { t.legacy->confirms_renewals = true; },
      [](Settings& t) { t.legacy->reopens_streams = true; }};
  for (std::size_t i = 0; i < changes.size(); ++i) {
    Settings settings = legacy;
    changes[i](settings);
    EXPECT_NE(digest_of(settings), digest_of(legacy)) << i;
  }
  EXPECT_NE(digest_of(legacy), digest_of(Settings()));
}

}  // namespace
}  // namespace orrery::server
