// from: etcd's changelogs of 3.4 to 3.7, and its source at each tag
#include "compat/patch_release_changes.h"

#include <algorithm>

#include "base/assert.h"
#include "compat/release.h"

namespace orrery::server {
namespace {

using enum Version;

constexpr std::array kRules{
    PatchChangeRow{
        PatchChange::AuthenticationRequired,
        {42, 28, 9, 0},
        V3_5,
        "GHSA-q8m4-xhhv-38mg",
        "With auth enabled, lease, alarm and member list requests require an authenticated "
        "user, and renewing a lease requires write permission for its keys. Compaction "
        "requires root, and up to 3.5 so do status, leadership transfer and downgrade."},
    PatchChangeRow{PatchChange::NonRootMayList,
                   {43, 29, 10, 0},
                   V3_5,
                   "#21551 #21550 #21549",
                   "Any authenticated user may list members and alarms, not only root."},
    PatchChangeRow{PatchChange::NonRootMayReadStatus,
                   {kNever, 32, 12, 0},
                   V3_5,
                   "#21815 #21811",
                   "Any authenticated user may request a member's status, not only root."},
    PatchChangeRow{
        PatchChange::NestedTxnsAreAuthorized,
        {42, 28, 9, 0},
        V3_4,
        "GHSA-rfx7-8w68-q57q",
        "Operations in a nested transaction require the same permissions as top-level operations."},
    PatchChangeRow{PatchChange::TxnPutPrevKvNeedsRead,
                   {44, 30, 11, 0},
                   V3_4,
                   "#21683 #21682 #21681",
                   "A put with prev_kv in a transaction requires read permission for its key."},
    PatchChangeRow{
        PatchChange::TxnPutLeaseNeedsWrite,
        {44, 30, 11, 0},
        {},
        "#21688 #21687 #21685",
        "A put with a lease in a transaction requires write permission for the lease's other "
        "keys."},
    PatchChangeRow{
        PatchChange::OpenEndedWatchIsAuthorized,
        {kNever, 33, 14, 1},
        V3_4,
        "GHSA-xg4h-6gfc-h4m8",
        "A watch with an open-ended range requires read permission for the whole range, not "
        "only for its first key."},
    PatchChangeRow{PatchChange::LeaseKeysNeedRead,
                   {26, 9, 0, 0},
                   V3_5,
                   "#15814 #15815",
                   "Listing a lease's keys requires permission to read them."},
    PatchChangeRow{
        PatchChange::RootMayRevokeAnyLease,
        {27, 10, 0, 0},
        {},
        "#16020 #16019",
        "Root can revoke a lease that has keys even if users or roles have changed since the "
        "request was made."},
    PatchChangeRow{PatchChange::EmptyPermissionRangeIsRejected,
                   {25, 8, 0, 0},
                   V3_5,
                   "#15621 #15619",
                   "Granting a permission for an empty key range is rejected."},
    PatchChangeRow{PatchChange::NestedPutsHitNoSpace,
                   {kNever, 33, 14, 1},
                   V3_4,
                   "#22167 #22140 #22139",
                   "The NOSPACE alarm also blocks puts in nested transactions."},
    PatchChangeRow{PatchChange::NestedPutsCountTowardQuota,
                   {kNever, 33, 14, 1},
                   {},
                   "#22167 #22140 #22139",
                   "Puts in nested transactions count toward the backend quota."},
    PatchChangeRow{PatchChange::LearnersServeSnapshots,
                   {28, 0, 0, 0},
                   V3_5,
                   "#16990",
                   "A learner serves clients' snapshot requests."},
    PatchChangeRow{
        PatchChange::MemberAddNeedsOnlyQuorum,
        {kNever, 30, 11, 0},
        V3_5,
        "#21669 #21667",
        "A member can be added while another is down, if the enlarged cluster still has a quorum."},
    PatchChangeRow{
        PatchChange::FollowersForwardTokens,
        {kNever, 28, 6, 0},
        V3_4,
        "#21494 #20874",
        "With auth enabled, a request to promote a learner also works through a follower."},
    PatchChangeRow{PatchChange::StatusReportsDefaultQuota,
                   {kNever, kNever, 6, 0},
                   V3_6,
                   "#20790",
                   "The status response reports the backend quota even if none was configured."},
    PatchChangeRow{PatchChange::LivezAndReadyz,
                   {29, 11, 0, 0},
                   V3_5,
                   "#17128 #17039",
                   "The /livez and /readyz endpoints exist."},
    PatchChangeRow{PatchChange::ReadyzFailsOnLearner,
                   {kNever, 19, 0, 0},
                   V3_5,
                   "#19280",
                   "/readyz fails on a learner."},
    PatchChangeRow{
        PatchChange::TxnsWithoutPutsSkipQuota,
        {20, 7, 0, 0},
        V3_4,
        "#14254 #14884",
        "A transaction without puts is served even if the backend has reached its quota."}};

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

std::span<const PatchChangeRow> rule_table() {
  return kRules;
}

bool follows(const Release& release, PatchChange rule) {
  const auto row = std::ranges::find(kRules, rule, &PatchChangeRow::rule);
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
