#include "script/console/runs/run_file.h"

#include <string>

#include "base/orrery_version.h"
#include "base/strings/excerpt.h"
#include "base/text.h"
#include "script/console/client_submission.h"
#include "script/console/runs/incremental_save.h"
#include "script/language/command.h"
#include "sim/world_lookups.h"

namespace orrery::script {

namespace {

tl::unexpected<Error> departs(std::string_view file, const RecordedAction& line,
                              const std::string& why, Errc code) {
  return fail_at(
      {.file = std::string(file), .line = line.line, .column = 3},
      text("the replay diverges from the saved run at the line {}: {}",
           line.text.empty() ? text("\"next x{}\"", line.times) : excerpt(line.text), why),
      code);
}

// Before this version, an external node's hidden state differed after its first crash, so the digests differ. Its
// visible state and the events were the same.
constexpr std::uint32_t kProgramsVersion = 2;

bool all_run(const sim::World& world) {
  return sim::all_running(world).size() == world.member_count();
}

Result<void> perform_line(sim::Timeline& timeline, std::string_view file,
                          const RecordedAction& line) {
  for (std::uint64_t i = 0; i < line.times; ++i) {
    const auto action = recorded_action(line, timeline.world());
    const Errc code = line.text.empty() ? Errc::Expectation : Errc::Syntax;
    if (!action) return departs(file, line, action.error().detail, code);
    const auto done = timeline.perform(*action);
    if (!done) return departs(file, line, done.error().detail, Errc::Expectation);
  }
  return {};
}

Result<void> compare(const sim::Timeline& timeline, std::string_view file,
                     const RecordedAction& line) {
  const std::uint32_t digest = low_digest(timeline.world().digest());
  if (digest == line.digest) return {};
  return departs(file, line,
                 text("after step {} the state digest is {:08x}, but the file has {:08x}",
                      timeline.position(), digest, line.digest),
                 Errc::Expectation);
}

}  // namespace

Result<sim::Action> recorded_action(const RecordedAction& line, const sim::World& world) {
  if (!line.text.empty()) return parse_any_action(line.text, world);
  if (const auto next = world.next()) return *next;
  return fail(Errc::Expectation,
              "the replay does not match the saved run: the file has more steps, but the simulator "
              "has no event left to run");
}

SavedRun run_head(const sim::WorldConfig& config) {
  return {.release = std::string(release()),
          .schedule = config.program.empty() ? kScheduleVersion : kProgramsVersion,
          .configuration = settings_of(config),
          .commands = {}};
}

SavedRun record(const sim::Timeline& timeline, const ProgressCallback& progress_callback) {
  constexpr std::size_t kStepsAtOnce = 100;
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  IncrementalSave follower;
  while (!follower.follow(timeline, kStepsAtOnce)) {
    if (!progress_callback.lasts(follower.position(), length)) break;
  }
  return follower.run();
}

Result<sim::Timeline> replay(std::string_view file, const SavedRun& run,
                             const ProgressCallback& progress_callback) {
  const auto config = config_of(file, run);
  if (!config) return fail(config.error());
  sim::Timeline timeline(*config);
  const std::uint64_t all = action_count(run);
  const bool is_older = !config->program.empty() && run.schedule < kProgramsVersion;
  bool are_others = false;  // the worlds that the file has digests of
  for (const RecordedCommand& command : run.commands) {
    timeline.begin_command(command.text);
    for (const RecordedAction& line : command.actions) {
      if (!progress_callback.lasts(timeline.position(), all))
        return fail(Errc::Budget, "the replay was canceled");
      const auto done = perform_line(timeline, file, line);
      if (!done) return fail(done.error());
      are_others = are_others || (is_older && !all_run(timeline.world()));
      const auto same = are_others ? Result<void>() : compare(timeline, file, line);
      if (!same) return fail(same.error());
    }
  }
  return timeline;
}

}  // namespace orrery::script
