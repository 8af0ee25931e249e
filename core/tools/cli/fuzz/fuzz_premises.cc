#include "cli/fuzz/fuzz_premises.h"

#include <algorithm>
#include <array>
#include <span>

#include "base/invariant_catalog.h"
#include "base/text.h"
#include "cli/print.h"

namespace orrery::cli {
namespace {

using fuzz::SwarmFeature;

// An invariant that says nothing unless the fuzzer generates one of these kinds of operation.
struct NeededOperations {
  std::string_view prefix;  // of the invariant's name
  fuzz::SwarmFeatures features;
  std::string_view description;
};

constexpr std::array kNeededOperations{
    NeededOperations{"Watch", {SwarmFeature::Watches}, "watches"},
    NeededOperations{"Lease", {SwarmFeature::Leases}, "leases"},
    NeededOperations{"AuthRevEq", {SwarmFeature::Roles, SwarmFeature::Passwords}, "roles"},
    NeededOperations{
        "NothingWithoutPermission", {SwarmFeature::Roles, SwarmFeature::Passwords}, "roles"},
    NeededOperations{
        "NoStaleCredentials", {SwarmFeature::Roles, SwarmFeature::Passwords}, "passwords"},
    NeededOperations{"ForcedClusterIsAlone", {SwarmFeature::Recoveries}, "recoveries"},
};

struct IgnoredOption {
  std::string_view name;
  bool is_given = false;
  bool leaves_gap = false;  // the campaign checks less than the option asks for
};

bool is_in_group(std::span<const Invariant> group, std::string_view name) {
  return std::ranges::find(group, name, &Invariant::name) != group.end();
}

bool is_checked_for_programs(std::string_view name) {
  return is_in_group(invariants::kRaftGroup, name) || is_in_group(invariants::kRaftSteps, name) ||
         name == "LinearizableReads" || name == "Progress" || name == "NobodyPanics";
}

bool is_checked_only_when_idle(std::string_view name) {
  return std::ranges::any_of(kInvariantGroups, [&](const InvariantGroup& group) {
    return group.time == CheckTime::WhenIdle && is_in_group(group.invariants, name);
  });
}

// Returns an empty string if the built-in invariant was evaluated.
std::string why_unevaluated(std::string_view name, const fuzz::FuzzOptions& options,
                            const fuzz::InvariantTally& tally) {
  if (!options.program.empty()) {
    return is_checked_for_programs(name) ? "" : "it applies only to the built-in etcd";
  }
  if (is_in_group(invariants::kByTests, name)) return "only Orrery's unit tests check it";
  if (name == "OneHolder") return "the fuzzer generates no locks or elections";
  for (const NeededOperations& one : kNeededOperations) {
    if (name.starts_with(one.prefix) && options.only && !options.only->has_any(one.features)) {
      return text("--only leaves out {}", one.description);
    }
  }
  if (is_checked_only_when_idle(name) && !tally.was_idle) {
    return "it is checked when the cluster is idle, which it never was; raise --budget";
  }
  if (name.starts_with("Watch") && !tally.had_watch) {
    return "no run that became idle had a watch; raise --budget or use more seeds";
  }
  return {};
}

}  // namespace

int with_ignored_options(const FuzzCommand& command, int status) {
  const fuzz::FuzzOptions& options = command.options;
  const bool has_client = !command.client.empty();
  const bool has_program = !has_client && !options.program.empty();
  const std::array all{
      IgnoredOption{"--bug", has_program && !options.bugs.empty(), true},
      IgnoredOption{"--preset", has_program && !options.preset.empty(), true},
      IgnoredOption{"--as", has_program && !options.release.empty(), false},
      IgnoredOption{"--program", has_client && !options.program.empty(), true},
      IgnoredOption{"--without", has_client && !options.without.empty(), true},
      IgnoredOption{"--invariant", has_client && !command.invariants.empty(), true},
      IgnoredOption{"--violates", has_client && !options.invariants.alone.empty(), true},
      IgnoredOption{"--only", has_client && !command.only.empty(), false},
      IgnoredOption{"--shard", has_client && !command.shard.empty(), false},
  };
  for (const IgnoredOption& one : all) {
    if (!one.is_given) continue;
    err(text("{}: {} has no effect with {}.\n", one.leaves_gap ? "Not checked" : "Note", one.name,
             has_client ? "--client" : "--program"));
    if (one.leaves_gap && status == kHolds) status = kInconclusive;
  }
  return status;
}

std::vector<UnevaluatedInvariant> unevaluated_invariants(const FuzzCommand& command,
                                                         const fuzz::InvariantTally& tally) {
  std::vector<UnevaluatedInvariant> out;
  const auto add = [&](const std::string& name, std::string_view reason) {
    out.push_back({name, text("the invariant {} was never evaluated: {}", name, reason)});
  };
  const std::string& alone = command.options.invariants.alone;
  for (std::size_t i = 0; i < command.invariants.size(); ++i) {
    if (alone.empty() && tally.evaluated_own.contains(i)) continue;
    add(quoted(command.invariants[i]),
        alone.empty() ? "one of its terms never had a value" : "--violates excludes it");
  }
  const std::string why = alone.empty() ? "" : why_unevaluated(alone, command.options, tally);
  if (!why.empty()) add(alone, why);
  return out;
}

}  // namespace orrery::cli
