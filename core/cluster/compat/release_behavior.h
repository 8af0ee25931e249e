// Defines Behavior, the one value that says how a member differs from other builds of etcd. It has four kinds of
// switch, and each has one spelling in core/cluster:
//   if (has_bug(Bug::Name))                 a historical bug is on; normally none is
//   if (release_does(Change::Name))         the member's release behaves this way
//   if (has_correction(Correction::Name))   always true, except when a run of an earlier Orrery is replayed
//   rule(SafetyRule::Name, ...)             a safety rule holds; normally all do (base/condition_trace.h)
// The first three always open an `if`, so that a reader, or the Source view, can skip the branch without reading it.
// The `/// Bug` comment above a has_bug line names the values that it sees, for Why? (base/switches/bug_recorder.h).
//
// A Behavior follows from the member's plan and the world's settings, and is therefore not part of any digest.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "base/safety_rule_set.h"
#include "compat/bug_switches.h"
#include "compat/correction_table.h"
#include "compat/release_changes.h"
#include "compat/version.h"
#include "datadir/storage_version.h"

namespace orrery::server {

struct Behavior {
  BugSet bugs;
  ChangeSet changes;
  CorrectionSet corrections = {};
  // A RuleScope carries it to the modules below the server.
  SafetyRuleSet omitted_rules = {};

  // -- values that depend on the release
  std::pair<int, int> version_numbers;  // major and minor
  datadir::StorageVersion entry_format = datadir::StorageVersion::V3_6;
  std::uint64_t default_snapshot_count = 0;  // applied entries between two snapshots on disk

  // -- choices of the simulator, which are the same for every release
  bool frees_finished_lanes = false;  // a finished handler gives up its slot in the event queue
  // A new member publishes its attributes although the bootstrap has already recorded them on every member.
  bool publishes_at_first_start = false;
  std::optional<bool> persists_checkpoints = {};  // overrides LeaseSettings::keeps_checkpoints

  bool has_bug(Bug bug) const { return bugs.has(bug); }
  bool release_does(Change change) const { return changes.has(change); }
  bool has_correction(Correction which) const { return corrections.has(which); }

  friend bool operator==(const Behavior&, const Behavior&) = default;
};

// Returns how the given etcd release behaves with the given bugs on and safety rules off.
Behavior resolve_behavior(const Release& release, const BugSet& bugs,
                          SafetyRuleSet omitted_rules = {});

// One switch of one member, for display.
struct SwitchState {
  bool is_on = false;          // the bug is on, the release does it, or the rule holds
  std::string_view sentence;   // what it means to be on
  std::string_view reference;  // an issue, a file of etcd or a section of the paper
};

// Looks up a switch as the source spells it: "Bug::Name", "Change::Name", "Correction::Name" or "SafetyRule::Name".
std::optional<SwitchState> find_switch(const Behavior& behavior, std::string_view name);

}  // namespace orrery::server
