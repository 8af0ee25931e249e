#include "gui/session/violation_script.h"

#include <algorithm>

#include "script/console/interpreter.h"
#include "script/console/syntax/script.h"
#include "search/fuzz/recorded_scenario.h"
#include "search/fuzz/script_writer.h"
#include "search/fuzz/shrink.h"

namespace orrery::gui {
namespace {

constexpr std::uint64_t kShorteningBudget = 250'000;  // about a second. units: steps

bool have_same_bugs(const sim::WorldConfig& config) {
  const auto is_like_first = [&](const server::BugSet& one) { return one == config.bugs.front(); };
  return config.bugs.empty() ||
         (config.bugs.size() == config.members && std::ranges::all_of(config.bugs, is_like_first));
}

Result<fuzz::FuzzFind> violating_scenario(const sim::Timeline& timeline, std::size_t until,
                                          const ProgressCallback& progress_callback) {
  fuzz::ScenarioRecorder recorder(timeline.config());
  for (std::size_t at = 1; at <= until && !recorder.run().found(); ++at) {
    if (!progress_callback.lasts(at, until))
      return fail(Errc::Budget, "saving the script was canceled");
    recorder.perform(timeline.action_before(at));
  }
  recorder.settle();
  auto find = recorder.finish();
  if (!find) return fail(Errc::InvalidState, "no invariant is violated up to this step");
  return *std::move(find);
}

}  // namespace

Result<ViolationScript> violation_script(const sim::Timeline& timeline, std::size_t until,
                                         bool shorter, const ProgressCallback& progress_callback) {
  Result<fuzz::FuzzFind> find = violating_scenario(timeline, until, progress_callback);
  if (!find) return fail(find.error());
  if (shorter) find = fuzz::shrink(*find, kShorteningBudget, progress_callback);
  if (!have_same_bugs(find->scenario.config)) {
    return fail(Errc::Unsupported,
                "this run can be saved as a script only if all members have the same bugs switched "
                "on, but they differ; save it as a run file (*.orrery) instead");
  }
  const fuzz::WrittenScript written = fuzz::write_script(*find);
  return ViolationScript{.text = written.script, .steps = written.steps};
}

Result<sim::Timeline> shrunk_run(const sim::Timeline& timeline, std::size_t until,
                                 const ProgressCallback& progress_callback) {
  const Result<ViolationScript> written =
      violation_script(timeline, until, true, progress_callback);
  if (!written) return fail(written.error());
  const Result<script::Script> parsed = script::read_script("shrunk.crank", written->text);
  if (!parsed) return fail(parsed.error());
  script::Interpreter run;
  for (const script::ScriptBlock& block : parsed->blocks) {
    for (const script::Command& command : block.commands) {
      if (const auto error = run.execute(command).error) return fail(*error);
    }
  }
  return run.timeline();
}

}  // namespace orrery::gui
