#include "script/runs/run_file.h"

#include <string>
#include <utility>

#include "base/orrery_version.h"
#include "base/strings/excerpt.h"
#include "base/text.h"
#include "script/console/release_options.h"
#include "script/console/syntax/command.h"
#include "script/requests/client_submission.h"
#include "script/runs/changed_core.h"
#include "script/runs/incremental_save.h"
#include "sim/world_lookups.h"

namespace orrery::script {

namespace {

std::unexpected<Error> departs(std::string_view file, const RecordedAction& line,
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

// Other code is the likeliest reason for a replay to diverge.
Error with_changed_core(Error error, const SavedRun& run) {
  if (error.code != Errc::Expectation) return error;
  if (run.release.ends_with(kChangedCore)) {
    error.detail += ". The run was made with a changed core/cluster, and only that code replays it";
  } else if (is_core_changed()) {
    error.detail += ". This Orrery was built with a changed core/cluster, and the run was not";
  }
  return error;
}

constexpr std::size_t kStepsPerReport = 100;

// Performs recorded commands at the timeline's cursor and compares the digests.
struct RunReplayer {
  std::string_view file;
  sim::Timeline& timeline;
  const ProgressCallback& progress_callback;
  std::uint64_t all = 0;
  bool is_older = false;
  std::uint64_t performed = 0;
  // Set once a member is down in an older run of a program. The file's digests no longer apply then.
  bool has_other_worlds = false;

  Result<void> perform(const std::vector<RecordedCommand>& commands) {
    for (const RecordedCommand& command : commands) {
      timeline.begin_command(command.text);
      for (const RecordedAction& line : command.actions) {
        if (auto done = perform(line); !done) return done;
      }
    }
    return {};
  }

  Result<void> perform(const RecordedAction& line) {
    if (!progress_callback.lasts(performed, all))
      return fail(Errc::Budget, "the replay was canceled");
    if (auto done = perform_line(timeline, file, line); !done) return done;
    performed += line.times;
    has_other_worlds = has_other_worlds || (is_older && !all_run(timeline.world()));
    return has_other_worlds ? Result<void>() : compare(timeline, file, line);
  }
};

}  // namespace

Result<sim::Action> recorded_action(const RecordedAction& line, const sim::World& world) {
  if (!line.text.empty()) return parse_any_action(line.text, world);
  if (const auto next = world.next()) return *next;
  return fail(Errc::Expectation,
              "the replay does not match the saved run: the file has more steps, but the simulator "
              "has no event left to run");
}

SavedRun run_head(const sim::WorldConfig& config) {
  return {.release = std::string(release()).append(is_core_changed() ? kChangedCore : ""),
          .schedule = config.program.empty() ? kScheduleVersion : kProgramsVersion,
          .configuration = settings_of(config),
          .commands = {}};
}

SavedRun record(const sim::Timeline& timeline, const ProgressCallback& progress_callback) {
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  BranchRecorder recorder(timeline.branch(), 0, sim::World(timeline.config()));
  while (!recorder.has_caught_up(timeline)) {
    recorder.record_step(timeline);
    const std::size_t done = recorder.position();
    if (done % kStepsPerReport == 0 && !progress_callback.lasts(done, length)) break;
  }
  SavedRun out = run_head(timeline.config());
  out.commands = recorder.commands();
  return out;
}

Result<SavedRun> record_all(const sim::Timeline& timeline, RecordedSetup setup,
                            const ProgressCallback& progress_callback) {
  const std::size_t all = total_steps(timeline);
  IncrementalSave recorder;
  while (!recorder.follow(timeline, kStepsPerReport)) {
    if (!progress_callback.lasts(recorder.position(), all)) {
      return fail(Errc::Budget, "saving was canceled");
    }
  }
  return recorder.run(timeline, std::move(setup));
}

Result<sim::Timeline> replay(std::string_view file, const SavedRun& run,
                             const ProgressCallback& progress_callback,
                             const sim::SharedFunction& function) {
  const auto config = config_of(file, run, function);
  if (!config) return fail(config.error());
  sim::Timeline timeline(*config);
  RunReplayer replayer{.file = file,
                       .timeline = timeline,
                       .progress_callback = progress_callback,
                       .all = action_count(run),
                       .is_older = !config->program.empty() && run.schedule < kProgramsVersion};
  Result<void> done = replayer.perform(run.commands);
  for (const RecordedBranch& branch : run.branches) {
    done = done.and_then([&] { return timeline.switch_to(branch.parent); })
               .and_then([&] { return timeline.jump(static_cast<std::size_t>(branch.fork)); })
               .and_then([&] { return timeline.start_branch(branch.name); })
               .and_then([&] { return replayer.perform(branch.commands); });
  }
  if (done && run.position) done = timeline.switch_to(run.position->branch);
  if (!done) return fail(with_changed_core(done.error(), run));
  return timeline;
}

}  // namespace orrery::script
