#include "course/function_grader/saved_failure.h"

#include <algorithm>
#include <optional>

#include "course/failure_replay.h"
#include "course/file_session.h"
#include "explain/program_failure.h"
#include "script/console/runs/run_file.h"
#include "sim/invariants/program_diagnostics.h"
#include "sim/student_function.h"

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

bool is_within_limit(void* player) {
  constexpr std::size_t kMaxSteps = 20'000;
  return static_cast<script::Interpreter*>(player)->timeline().position() < kMaxSteps;
}

sim::Timeline played_story(std::string_view story, const sim::SharedFunction& function) {
  sim::WorldConfig config;
  config.function = function;
  script::Interpreter player{sim::Timeline(config)};
  player.set_look_up(is_within_limit, &player);
  const script::Script script = script::read_script("story", story).value_or(script::Script());
  for (const script::Command* command : commands_of(script)) {
    if (player.execute(*command, script::to_text(command->body)).error) break;
  }
  return player.timeline();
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
    if (story.empty() || has_met_trouble_) return;
    sim::Timeline run = played_story(story, function_);
    const std::vector<sim::WrongCall> wrong = sim::wrong_calls(run, run.position());
    if (wrong.empty()) return;
    has_found_wrong_call_ = true;
    has_met_trouble_ = !wrong.front().call.trouble.empty();
    run = shown_up_to(run, has_met_trouble_ ? wrong.front().step : run.position());
    lost.run = script::to_text(script::record(run));
    lost.presses = presses_of(run);
  }

 private:
  const sim::SharedFunction& function_;
  bool has_found_wrong_call_ = false;
  bool has_met_trouble_ = false;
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
}

}  // namespace orrery::course::function_grader
