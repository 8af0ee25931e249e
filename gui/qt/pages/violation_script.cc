#include "gui/qt/pages/violation_script.h"

#include <algorithm>

#include "tools/fuzz/fuzzer.h"
#include "tools/fuzz/script_writer.h"
#include "tools/fuzz/shrink.h"

namespace orrery::gui {
namespace {

constexpr std::uint64_t kShorteningBudget = 250'000;  // about a second. units: steps

// The `cluster` command that creates this configuration.
Result<std::string> beginning_of(const sim::WorldConfig& config) {
  fuzz::FuzzOptions options;
  options.release = std::string(server::to_text(config.version)) + ".0";
  if (!config.bugs.empty()) {
    const server::BugSet& first = config.bugs.front();
    const bool all_alike =
        config.bugs.size() == config.members &&
        std::ranges::all_of(config.bugs, [&](const auto& one) { return one == first; });
    if (!all_alike) {
      return fail(
          Errc::WrongUse,
          "a script can't start with members that have different bugs; save the run instead");
    }
    options.bugs = server::to_text(first);
  }
  return fuzz::cluster_line(options, config);
}

Result<fuzz::FuzzScenario> broken_story(const sim::Timeline& timeline, std::size_t until,
                                        const ProgressCallback& progress_callback) {
  fuzz::CheckedRun trial(timeline.config());
  for (std::size_t at = 1; at <= until && !trial.found(); ++at) {
    if (!progress_callback.lasts(at, until)) return fail(Errc::Budget, "it was stopped");
    trial.perform(timeline.action_before(at));
  }
  if (!trial.found()) trial.come_to_rest();
  if (!trial.found()) return fail(Errc::WrongUse, "no invariant is violated up to this step");
  return fuzz::story_of(trial, progress_callback);
}

}  // namespace

Result<ViolationScript> violation_script(const sim::Timeline& timeline, std::size_t until,
                                         bool shorter, const ProgressCallback& progress_callback) {
  Result<fuzz::FuzzScenario> story = broken_story(timeline, until, progress_callback);
  if (!story) return fail(story.error());
  if (shorter) story = fuzz::shrink(*story, kShorteningBudget, progress_callback);
  const Result<std::string> line = beginning_of(story->config);
  if (!line) return fail(line.error());
  const fuzz::WrittenScript said =
      fuzz::write_script(*story, *line, kShorteningBudget, progress_callback);
  return ViolationScript{.text = said.script, .steps = said.steps};
}

}  // namespace orrery::gui
