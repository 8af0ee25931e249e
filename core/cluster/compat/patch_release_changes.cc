// from: etcd's changelogs of 3.4 to 3.7, and its source at each tag
#include "compat/patch_release_changes.h"

#include <algorithm>

#include "base/assert.h"
#include "compat/release.h"

namespace orrery::server {
namespace {

using enum Version;

constexpr std::array kRules{
    RuleRow{
        Rule::CallsAreAsked,
        {42, 28, 9, 0},
        V3_5,
        "GHSA-q8m4-xhhv-38mg",
        "Leases, alarms and the member list are for users alone once there are any, and who "
        "renews a lease may write its keys. Compactions, and up to 3.5 the status, the leader's "
        "choice and downgrades, are root's."},
    RuleRow{Rule::UsersMayList,
            {43, 29, 10, 0},
            V3_5,
            "#21551 #21550 #21549",
            "Every user may list members and alarms, not root alone."},
    RuleRow{Rule::UsersMaySeeStatus,
            {kNever, 32, 12, 0},
            V3_5,
            "#21815 #21811",
            "Every user may ask for a member's status, not root alone."},
    RuleRow{Rule::InnerTxnsAreAsked,
            {42, 28, 9, 0},
            V3_4,
            "GHSA-rfx7-8w68-q57q",
            "What a transaction inside another one does needs the same rights as outside."},
    RuleRow{Rule::TxnPutsMayReadBefore,
            {44, 30, 11, 0},
            V3_4,
            "#21683 #21682 #21681",
            "A put in a transaction that asks for the value before needs the right to read it."},
    RuleRow{
        Rule::TxnPutsMayEndLease,
        {44, 30, 11, 0},
        {},
        "#21688 #21687 #21685",
        "A put in a transaction under a lease needs the right to write the lease's other keys."},
    RuleRow{
        Rule::WatchFromKeyIsAsked,
        {kNever, 33, 14, 1},
        V3_4,
        "GHSA-xg4h-6gfc-h4m8",
        "A watch of all keys from one on needs the right to read them all, not the first alone."},
    RuleRow{Rule::LeaseKeysAreAsked,
            {26, 9, 0, 0},
            V3_5,
            "#15814 #15815",
            "Listing a lease's keys requires permission to read them."},
    RuleRow{Rule::RootEndsAnyLease,
            {27, 10, 0, 0},
            {},
            "#16020 #16019",
            "Root ends a lease with keys also where users have changed since he asked."},
    RuleRow{Rule::EmptyRangesAreRefused,
            {25, 8, 0, 0},
            V3_5,
            "#15621 #15619",
            "A permission for a range without keys is refused."},
    RuleRow{Rule::InnerPutsAreRefused,
            {kNever, 33, 14, 1},
            V3_4,
            "#22167 #22140 #22139",
            "Without space (NOSPACE) a put is refused in a transaction inside another one, too."},
    RuleRow{Rule::InnerPutsAreCounted,
            {kNever, 33, 14, 1},
            {},
            "#22167 #22140 #22139",
            "The quota counts what such a put takes."},
    RuleRow{Rule::LearnersGiveSnapshots,
            {28, 0, 0, 0},
            V3_5,
            "#16990",
            "A learner gives snapshots of its store."},
    RuleRow{Rule::MajorityMayGrow,
            {kNever, 30, 11, 0},
            V3_5,
            "#21669 #21667",
            "A member can be added while another one is down, if a majority is there afterwards."},
    RuleRow{Rule::FollowersPassTokens,
            {kNever, 28, 6, 0},
            V3_4,
            "#21494 #20874",
            "With users, a learner can be promoted at a follower, too."},
    RuleRow{Rule::StatusTellsUsualQuota,
            {kNever, kNever, 6, 0},
            V3_6,
            "#20790",
            "The status tells the quota also where nobody has set one."},
    RuleRow{Rule::HealthPages,
            {29, 11, 0, 0},
            V3_5,
            "#17128 #17039",
            "There are the pages /livez and /readyz."},
    RuleRow{
        Rule::ReadyNeedsVote, {kNever, 19, 0, 0}, V3_5, "#19280", "/readyz says no at a learner."}};

constexpr std::array kLateFlags{
    ReleasedFlag{"auth-token-ttl", {10, 0, 0, 0}},
    ReleasedFlag{"experimental-compact-hash-check-enabled", {kNever, 5, 0, kNever}},
    ReleasedFlag{"experimental-compact-hash-check-time", {kNever, 5, 0, kNever}},
    ReleasedFlag{"experimental-compaction-sleep-interval", {kNever, 16, 0, kNever}},
    ReleasedFlag{"experimental-distributed-tracing-sampling-rate", {kNever, 11, 0, kNever}},
    ReleasedFlag{"experimental-enable-lease-checkpoint-persist", {20, 2, 0, kNever}},
    ReleasedFlag{"experimental-snapshot-catchup-entries", {kNever, 14, 0, kNever}},
    ReleasedFlag{"experimental-stop-grpc-service-on-defrag", {kNever, 14, 0, kNever}},
    ReleasedFlag{"experimental-warning-apply-duration", {16, 0, 0, kNever}},
    ReleasedFlag{"experimental-watch-progress-notify-interval", {11, 0, 0, kNever}},
    ReleasedFlag{"listen-client-http-urls", {25, 8, 0, 0}},
    ReleasedFlag{"max-concurrent-streams", {20, 5, 0, 0}},
    ReleasedFlag{"next-cluster-version-compatible", {31, kNever, kNever, kNever}},
    ReleasedFlag{"tls-max-version", {25, 8, 0, 0}},
    ReleasedFlag{"tls-min-version", {25, 8, 0, 0}},
    ReleasedFlag{"unsafe-no-fsync", {10, 0, 0, 0}}};

int patch_of(const std::array<int, 4>& since, Version line) {
  return since.at(static_cast<std::size_t>(line));
}

}  // namespace

std::span<const RuleRow> rule_table() {
  return kRules;
}

bool follows(const Release& release, Rule rule) {
  const auto row = std::ranges::find(kRules, rule, &RuleRow::rule);
  check(row != kRules.end(), "each rule has its row");
  return release.patch.value_or(modeled_patch(release.line)) >= patch_of(row->since, release.line);
}

std::span<const ReleasedFlag> late_flags() {
  return kLateFlags;
}

bool has_flag(const Release& release, std::string_view name) {
  const auto row = std::ranges::find(kLateFlags, name, &ReleasedFlag::name);
  if (row == kLateFlags.end() || !release.patch) return true;
  return *release.patch >= patch_of(row->since, release.line);
}

}  // namespace orrery::server
