// Lists the behavior that etcd changed between patch releases other than by fixing a bug in bug_switches.h:
// permissions, transaction costs, HTTP pages and flags. Each rule has one row with the first patch of each minor
// version that has it. The lanes query the rules through Behavior (release_behavior.h).
//   from: etcd's pull requests, as each row names them, and its source at each tag
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "compat/version.h"

namespace orrery::server {

enum class PatchChange : std::uint8_t {
  AuthenticationRequired,
  NonRootMayList,
  NonRootMayReadStatus,
  NestedTxnsAreAuthorized,
  TxnPutPrevKvNeedsRead,
  TxnPutLeaseNeedsWrite,
  OpenEndedWatchIsAuthorized,
  LeaseKeysNeedRead,
  RootMayRevokeAnyLease,
  EmptyPermissionRangeIsRejected,
  NestedPutsHitNoSpace,
  NestedPutsCountTowardQuota,
  LearnersServeSnapshots,
  MemberAddNeedsOnlyQuorum,
  FollowersForwardTokens,
  StatusReportsDefaultQuota,
  LivezAndReadyz,
  ReadyzFailsOnLearner,
  TxnsWithoutPutsSkipQuota,
};

// The rules that one member follows.
class PatchChangeSet {
 public:
  constexpr bool has(PatchChange rule) const { return (bits_ & bit(rule)) != 0; }

  constexpr void set(PatchChange rule, bool on) {
    bits_ = on ? bits_ | bit(rule) : bits_ & ~bit(rule);
  }

  friend bool operator==(const PatchChangeSet&, const PatchChangeSet&) = default;

 private:
  static constexpr std::uint64_t bit(PatchChange rule) {
    return std::uint64_t{1} << static_cast<unsigned>(rule);
  }

  std::uint64_t bits_ = 0;
};

// No patch of the line has it.
inline constexpr int kNever = 1'000'000;

struct PatchChangeRow {
  PatchChange rule = {};
  // The first patch of 3.4, 3.5, 3.6 and 3.7 that has it.
  std::array<int, 4> since = {};
  // In Orrery 0.1, worlds that named no patch had the rule from this minor version on, or never (see
  // saved_run_compatibility.h).
  std::optional<Version> legacy_since = {};
  std::string_view source;    // "#15814 #15815", or an advisory
  std::string_view sentence;  // describes the behavior since that release
};

std::span<const PatchChangeRow> rule_table();
// Returns whether the release has the rule. A release without a patch number is taken as modeled_patch() of its line.
bool follows(const Release& release, PatchChange rule);

// A flag of `etcd` that came within a line; kNever = the line has none of that name.
struct ReleasedFlag {
  std::string_view name;  // without dashes
  std::array<int, 4> since = {};
};

std::span<const ReleasedFlag> late_flags();
// Returns false if the flag was added in a later patch release. Differences between minor versions are in the flag
// table.
bool has_flag(const Release& release, std::string_view name);

}  // namespace orrery::server
