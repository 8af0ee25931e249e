#include "cli/fuzz/seed_batch.h"

#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "own_raft/node_runner/node_process_pool.h"
#include "platform/interrupt.h"

namespace orrery::cli {

SeedOutcome search_one_seed(const FuzzCommand& command, std::uint64_t seed,
                            const SeedProgress& progress) {
  if (command.all && !command.coverage) return {fuzz_seed(command, seed, progress)};
  // Coverage counts the search alone, and not the steps that shrinking tries.
  FuzzCommand search = command;
  search.save.clear();
  search.shrink = false;
  debugger::LineCounts counts;
  if (command.coverage) search.options.invariants.line_counts = &counts;
  SeedOutcome outcome{fuzz_seed(search, seed, progress)};
  if (command.coverage) outcome.coverage = coverage_of(counts);
  if (command.all) outcome.report = finish_find(command, seed, outcome.report);
  return outcome;
}

SeedReport finish_find(const FuzzCommand& command, std::uint64_t seed, const SeedReport& searched) {
  if (!searched.seconds || (command.save.empty() && !command.shrink)) return searched;
  SeedReport again = fuzz_seed(command, seed);
  if (again.seconds) return again;
  again = searched;
  // Only an external node can behave differently the second time.
  again.error =
      text("seed {} was not saved or shrunk, because {}", seed,
           platform::Interrupt::came() ? "of the interrupt"
                                       : "the violation did not recur when the seed was run again");
  return again;
}

// Each outcome takes two lines.
std::string search_batch(FuzzCommand command, const std::vector<std::uint64_t>& seeds) noexcept {
  // Node processes cannot be shared with other workers.
  const node_runner::NodeProcessPool node_pool = command.nodes.without_processes();
  command.options.invariants.programs = node_pool.programs();
  std::string bytes;
  for (const std::uint64_t seed : seeds) {
    const SeedOutcome outcome = search_one_seed(command, seed);
    bytes += text("{}\n{}\n", to_bytes(outcome.report), serialize(coverage_json(outcome.coverage)));
    if ((outcome.report.seconds && !command.all) || platform::Interrupt::came()) break;
  }
  return bytes;
}

std::optional<std::vector<SeedOutcome>> outcomes_from(std::string_view bytes) {
  const std::vector<std::string_view> lines = lines_in(bytes);
  if (lines.empty() || lines.size() % 2 != 0) return std::nullopt;
  std::vector<SeedOutcome> outcomes;
  for (std::size_t i = 0; i < lines.size(); i += 2) {
    auto report = report_from(lines[i]);
    auto coverage = coverage_from(parse_json(lines[i + 1]));
    if (!report || !coverage) return std::nullopt;
    outcomes.push_back({*std::move(report), *std::move(coverage)});
  }
  return outcomes;
}

}  // namespace orrery::cli
