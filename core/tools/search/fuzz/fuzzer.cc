#include "search/fuzz/fuzzer.h"

#include <utility>

#include "compat/safety_rule_table.h"
#include "script/console/release_options.h"
#include "search/fuzz/program_scenarios.h"
#include "search/fuzz/scenario_generator.h"

namespace orrery::fuzz {

Result<sim::WorldConfig> config_of(const FuzzOptions& options, std::uint64_t seed) {
  sim::WorldConfig config;
  config.seed = seed;
  config.program = options.program;
  config.members = options.members != 0 ? options.members : 3;
  if (!options.program.empty() && !options.without.empty()) {
    return fail(Errc::InvalidArgument,
                "--without turns off safety rules of the built-in etcd, so it cannot be used with "
                "your own Raft implementation (--program)");
  }
  if (!options.program.empty()) return config;
  auto binaries =
      script::binaries_of(options.release, options.preset, options.bugs, config.members);
  if (!binaries) return fail(binaries.error());
  config.version = binaries->release.line;
  config.patch = binaries->release.patch;
  config.bugs = std::move(binaries->bugs);
  auto omitted = server::parse_omitted_rules(options.without, config.members);
  if (!omitted) return fail(omitted.error());
  config.omitted_rules = std::move(*omitted);
  return config;
}

Result<SeedResult> search_seed(const FuzzOptions& options, std::uint64_t seed,
                               const ProgressCallback& progress_callback) {
  const auto config = config_of(options, seed);
  if (!config) return fail(config.error());
  if (!options.program.empty()) return search_program(options, *config, progress_callback);
  ScenarioPlayer player;
  std::optional<FuzzFind> find;
  for (std::uint64_t attempt = 0; !find && player.work() < options.budget; ++attempt) {
    if (!progress_callback.lasts(player.work(), options.budget)) break;
    find = ScenarioGenerator(options, seed, attempt, player).generate();
  }
  return SeedResult{.steps = player.work(), .find = std::move(find)};
}

}  // namespace orrery::fuzz
