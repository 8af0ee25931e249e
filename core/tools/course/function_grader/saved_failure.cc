#include "course/function_grader/saved_failure.h"

#include <algorithm>
#include <optional>

#include "course/failure_replay.h"
#include "script/console/play_lines.h"
#include "script/runs/run_file.h"
#include "search/fuzz/scenario_generator.h"
#include "session/file_session.h"
#include "sim/invariants/program_diagnostics.h"
#include "sim/student_function.h"
#include "why/program_failure.h"

namespace orrery::course::function_grader {

namespace {

// A bridge repeats only the effects that the starter code describes. If the function had others, this run differs from
// the checker's, and must not claim its harm.
std::optional<sim::Timeline> repeated_run(const LostRule& lost,
                                          const sim::SharedFunction& function) {
  const auto run = script::read_run("run", lost.run);
  const auto config = run ? script::config_of("run", *run, function) : fail(run.error());
  if (!config) return std::nullopt;
  sim::Timeline out(*config);
  std::uint32_t digest = 0;
  for (const script::RecordedCommand& command : run->commands) {
    out.begin_command(command.text);
    for (const script::RecordedAction& line : command.actions) {
      const auto action = script::recorded_action(line, out.world());
      if (!action || !out.perform(*action)) return out;
      digest = line.digest;
    }
  }
  const bool is_same = out.position() > 0 && digest == script::low_digest(out.world().digest());
  if (is_same && !lost.harm.empty())
    invariants::record_failure(out, {std::string(explain::kLabRequirement), lost.harm});
  return out;
}

bool is_within_limit(const script::Interpreter& player) {
  constexpr std::size_t kMaxSteps = 20'000;
  return player.timeline().position() < kMaxSteps;
}

sim::Timeline played_story(std::string_view story, const sim::SharedFunction& function) {
  sim::WorldConfig config;
  config.function = function;
  script::Interpreter player{sim::Timeline(config)};
  player.set_look_up([&] { return is_within_limit(player); });
  const script::Script script = script::read_script("story", story).value_or(script::Script());
  (void)script::play_commands(player, script);  // a wrong function makes a line fail
  return player.timeline();
}

// Until its first wrong call, the student's function takes the same steps as Orrery's. The run then goes on for a
// moment, so that the views can show the effect.
std::optional<sim::Timeline> up_to_wrong_call(const sim::Timeline& correct,
                                              const sim::SharedFunction& function) {
  constexpr std::size_t kStepsAfterCall = 30;
  sim::WorldConfig config = correct.config();
  config.function = function;
  sim::Timeline out(config);
  const Sequence<sim::CommandMark>& lines = correct.branches().front().commands;
  auto line = lines.begin();
  bool is_wrong = false;
  while (!is_wrong) {
    if (out.position() == correct.position()) return std::nullopt;
    for (; line != lines.end() && line->at <= out.position(); ++line) out.begin_command(line->line);
    const sim::Action action = correct.action_before(out.position() + 1);
    const sim::CallRecorder recorder(out.world());
    if (!out.perform(action)) return std::nullopt;
    is_wrong =
        std::ranges::any_of(recorder.calls_in(action, out.world()), &sim::FunctionCall::is_wrong);
  }
  out.begin_command("step");
  for (std::size_t i = 0; i < kStepsAfterCall; ++i) {
    const auto next = out.world().next();
    if (!next || !out.perform(*next)) break;
  }
  return out;
}

// The checker's random schedules look for a violated invariant. These need only a wrong call.
std::optional<sim::Timeline> random_run_with_wrong_call(const RandomClusters& clusters,
                                                        const sim::SharedFunction& function) {
  fuzz::FuzzOptions options;
  options.release = clusters.release;
  options.members = clusters.members;
  options.only = fuzz::parse_features(clusters.features).value();
  constexpr std::uint64_t kSteps = 150'000;
  fuzz::ScenarioPlayer player;
  for (std::uint64_t attempt = 0; player.work() < kSteps; ++attempt) {
    fuzz::ScenarioGenerator generator(options, 1, attempt, player);
    (void)generator.generate();
    const fuzz::FuzzFind scenario{
        .scenario = generator.scenario(), .invariants = {}, .violation = {}};
    if (auto run = up_to_wrong_call(fuzz::timeline_of(scenario), function)) return run;
  }
  return std::nullopt;
}

class FailureWriter {
 public:
  explicit FailureWriter(const sim::SharedFunction& function) : function_(function) {}

  bool has_found_wrong_call() const { return has_found_wrong_call_; }

  // Returns whether the run has a wrong call.
  bool rewrite(LostRule& lost) {
    const auto run = repeated_run(lost, function_);
    const bool is_wrong = run && !sim::wrong_calls(*run, run->position()).empty();
    lost.run.clear();
    if (is_wrong || (run && !lost.harm.empty())) lost.run = script::to_text(script::record(*run));
    has_found_wrong_call_ = has_found_wrong_call_ || is_wrong;
    return is_wrong;
  }

  void try_story(LostRule& lost, std::string_view story) {
    // A call that does not return takes a second, and would do so in every scenario.
    if (story.empty() || has_met_error_) return;
    offer(lost, played_story(story, function_));
  }

  // Makes it the point's run if it has a wrong call.
  void offer(LostRule& lost, sim::Timeline run) {
    const std::vector<sim::WrongCall> wrong = sim::wrong_calls(run, run.position());
    if (wrong.empty()) return;
    has_found_wrong_call_ = true;
    has_met_error_ = !wrong.front().call.trouble.empty();
    run = shown_up_to(run, has_met_error_ ? wrong.front().step : run.position());
    lost.run = script::to_text(script::record(run));
    lost.presses = presses_of(run);
  }

 private:
  const sim::SharedFunction& function_;
  bool has_found_wrong_call_ = false;
  bool has_met_error_ = false;
};

}  // namespace

void add_function_to_runs(CodeGrade& grade, const Task& task, const sim::SharedFunction& function) {
  FailureWriter writer(function);
  for (LostRule& lost : grade.lost) {
    const auto point = std::ranges::find(task.points, lost.rule, &GradedPoint::rule);
    if (!writer.rewrite(lost) && lost.run.empty() && point != task.points.end())
      writer.try_story(lost, point->story);
  }
  for (const GradedPoint& point : task.points) {
    if (grade.lost.empty() || writer.has_found_wrong_call()) return;
    writer.try_story(grade.lost.front(), point.story);
  }
  if (writer.has_found_wrong_call()) return;
  if (const auto run = random_run_with_wrong_call(task.points.back().clusters, function))
    writer.offer(grade.lost.front(), *run);
}

}  // namespace orrery::course::function_grader
