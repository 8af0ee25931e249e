#include "cli/fuzz/fuzz_premises.h"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "base/invariant_catalog.h"
#include "base/text.h"

namespace orrery::cli {
namespace {

using fuzz::SwarmFeature;

// An invariant that says nothing unless the fuzzer generates one of these kinds of operation.
struct NeededOperations {
  std::string_view prefix;  // of the invariant's name
  fuzz::SwarmFeatures features;
  std::string_view words;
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

bool is_in_group(std::span<const Invariant> group, std::string_view name) {
  return std::ranges::find(group, name, &Invariant::name) != group.end();
}

bool is_checked_for_programs(std::string_view name) {
  return is_in_group(invariants::kRaftGroup, name) || is_in_group(invariants::kRaftSteps, name) ||
         name == "LinearizableReads" || name == "Progress" || name == "NobodyPanics";
}

bool is_checked_only_when_idle(std::string_view name) {
  return std::ranges::any_of(kInvariantGroups, [&](const InvariantGroup& group) {
    return group.when.starts_with("when the cluster is idle") &&
           is_in_group(group.invariants, name);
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
      return text("--only leaves out {}", one.words);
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

Result<void> refuse_ignored_options(const FuzzCommand& command) {
  const fuzz::FuzzOptions& options = command.options;
  const bool has_client = !command.client.empty();
  if (!has_client && options.program.empty()) return {};
  const std::array<std::pair<const char*, bool>, 9> ignored{{
      {"--bug", !options.bugs.empty()},
      {"--preset", !options.preset.empty()},
      {"--as", !has_client && !options.release.empty()},
      {"--program", has_client && !options.program.empty()},
      {"--without", has_client && !options.without.empty()},
      {"--only", has_client && !command.only.empty()},
      {"--invariant", has_client && !command.invariants.empty()},
      {"--violates", has_client && !options.invariants.alone.empty()},
      {"--shard", has_client && !command.shard.empty()},
  }};
  for (const auto& [name, is_given] : ignored) {
    if (!is_given) continue;
    return fail(Errc::WrongUse, text("{} has no effect with {}; leave it out", name,
                                     has_client ? "--client" : "--program"));
  }
  return {};
}

std::vector<std::string> unevaluated_invariants(const FuzzCommand& command,
                                                const fuzz::InvariantTally& tally) {
  std::vector<std::string> out;
  const std::string& alone = command.options.invariants.alone;
  for (std::size_t i = 0; i < command.invariants.size(); ++i) {
    if (alone.empty() && tally.evaluated_own.contains(i)) continue;
    out.push_back(
        text("the invariant {} was never evaluated: {}", quoted(command.invariants[i]),
             alone.empty() ? "one of its terms never had a value" : "--violates excludes it"));
  }
  const std::string why = alone.empty() ? "" : why_unevaluated(alone, command.options, tally);
  if (!why.empty()) out.push_back(text("the invariant {} was never evaluated: {}", alone, why));
  return out;
}

}  // namespace orrery::cli
