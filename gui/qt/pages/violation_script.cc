#include "gui/qt/pages/violation_script.h"

#include <algorithm>

#include "tools/fuzz/fuzzer.h"
#include "tools/fuzz/script_writer.h"
#include "tools/fuzz/shrink.h"

namespace orrery::gui {
namespace {

constexpr std::uint64_t kShorteningBudget = 250'000;  // about a second. units: steps

// The line that begins such a world.
Result<std::string> beginning_of(const sim::WorldConfig& config) {
  hunt::HuntOptions options;
  options.release = std::string(server::to_text(config.version)) + ".0";
  if (!config.quirks.empty()) {
    const server::QuirkSet& first = config.quirks.front();
    const bool all_alike =
        config.quirks.size() == config.members &&
        std::ranges::all_of(config.quirks, [&](const auto& one) { return one == first; });
    if (!all_alike) {
      return fail(Errc::WrongUse,
                  "a script can't begin with members of different defects; save the run instead");
    }
    options.quirks = server::to_text(first);
  }
  return hunt::cluster_line(options, config);
}

Result<hunt::HuntStory> broken_story(const sim::Timeline& timeline, std::size_t until,
                                     const Patience& patience) {
  hunt::Trial trial(timeline.config());
  for (std::size_t at = 1; at <= until && !trial.found(); ++at) {
    if (!patience.lasts(at, until)) return fail(Errc::Budget, "it was stopped");
    trial.perform(timeline.action_before(at));
  }
  if (!trial.found()) trial.come_to_rest();
  if (!trial.found()) return fail(Errc::WrongUse, "no promise is broken up to this step");
  return hunt::story_of(trial, patience);
}

}  // namespace

Result<PromiseScript> promise_script(const sim::Timeline& timeline, std::size_t until, bool shorter,
                                     const Patience& patience) {
  Result<hunt::HuntStory> story = broken_story(timeline, until, patience);
  if (!story) return fail(story.error());
  if (shorter) story = hunt::shrink(*story, kShorteningBudget, patience);
  const Result<std::string> line = beginning_of(story->config);
  if (!line) return fail(line.error());
  const hunt::WrittenScript said = hunt::write_script(*story, *line, kShorteningBudget, patience);
  return PromiseScript{.text = said.script, .steps = said.steps};
}

}  // namespace orrery::gui
