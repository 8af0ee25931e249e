// A campaign fuzzes its seeds in batches, in the main process or in workers. A batch is several seeds when each is
// short, so that starting a worker and its external nodes does not take longer than the search.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/fuzz/coverage_report.h"
#include "cli/fuzz/fuzz_seed.h"

namespace orrery::cli {

struct SeedOutcome {
  SeedReport report;
  CoverageReport coverage = {};
};

// Searches one seed. With --all it also saves and shrinks a find. Otherwise that is left to finish_find(), because a
// worker cannot know whether its find is the campaign's first.
SeedOutcome search_one_seed(const FuzzCommand& command, std::uint64_t seed,
                            const SeedProgress& progress = {});

// Saves and shrinks the find of `searched` if the command asks for that, by running the seed again.
SeedReport finish_find(const FuzzCommand& command, std::uint64_t seed, const SeedReport& searched);

// Runs in a worker, and returns the outcomes as bytes. It ends early on Ctrl+C, or at a find without --all. An
// exception ends the worker, which must not unwind into its copy of the main process's stack.
std::string search_batch(FuzzCommand command, const std::vector<std::uint64_t>& seeds) noexcept;
// Returns nothing if the bytes are truncated.
std::optional<std::vector<SeedOutcome>> outcomes_from(std::string_view bytes);

}  // namespace orrery::cli
