#include "gui/session/why_worker.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "narration/run_reader.h"
#include "replay/trials.h"
#include "script/requests/client_submission.h"

namespace orrery::gui {
namespace {

constexpr std::size_t kStepsBetweenPercentages = 1'000;

// The user's own code and a condition's expression cannot be rebuilt from plain values.
bool can_be_rebuilt(const sim::Timeline& timeline, const explain::WhyQuestion& question) {
  const sim::WorldConfig& config = timeline.config();
  return config.program.empty() && config.function == nullptr &&
         !holds_alternative<explain::ConditionTopic>(question.topic) &&
         narration::recorded_world(timeline, 0).steps() == 0;
}

// The thread replays the whole branch first, and the trials of an early question can take much less than that.
bool is_worth_rebuilding(const sim::Timeline& timeline, const explain::WhyQuestion& question) {
  constexpr std::size_t kShortRun = 50'000;  // units: steps
  return explain::branch_length(timeline) <= kShortRun + 4 * explain::end_of_question(question);
}

// Returns nothing if a step brings data from outside, which can be a disk of a gigabyte.
std::optional<PlainBranch> plain_branch(const sim::Branch& branch, std::size_t end) {
  PlainBranch out{.name = branch.name};
  out.steps.reserve(end - branch.fork);
  for (std::size_t i = 0; i < end - branch.fork; ++i) {
    const sim::Action action = branch.actions[i];
    if (holds_alternative<sim::Install>(action) || holds_alternative<sim::Arrive>(action))
      return std::nullopt;
    if (const auto* deliver = get_if<sim::Deliver>(&action)) {
      out.steps.emplace_back(*deliver);
    } else if (const auto* run = get_if<sim::RunLane>(&action)) {
      out.steps.emplace_back(*run);
    } else {
      out.steps.emplace_back(std::uint64_t{out.spelled.size()});
      out.spelled.push_back({sim::to_text(action), digest_of(action)});
    }
  }
  for (const sim::CommandMark& command : branch.commands)
    out.commands.push_back({std::min(command.at, end), command.line});
  return out;
}

std::optional<std::vector<PlainBranch>> plain_branches(const sim::Timeline& timeline) {
  std::vector<PlainBranch> out;
  std::size_t end = explain::branch_length(timeline);
  for (sim::BranchId no = timeline.branch();; no = timeline.branches()[no].parent) {
    std::optional<PlainBranch> branch = plain_branch(timeline.branches()[no], end);
    if (!branch) return std::nullopt;
    out.insert(out.begin(), *std::move(branch));
    if (no == 0) return out;
    end = timeline.branches()[no].fork;
  }
}

bool perform_plain_step(sim::Timeline& timeline, const PlainBranch& branch, std::size_t index) {
  const auto& step = branch.steps[index];
  if (const auto* deliver = get_if<sim::Deliver>(&step))
    return timeline.perform(*deliver).has_value();
  if (const auto* run = get_if<sim::RunLane>(&step)) return timeline.perform(*run).has_value();
  const SpelledAction& spelled = branch.spelled[static_cast<std::size_t>(get<std::uint64_t>(step))];
  const auto action = script::parse_any_action(spelled.text, timeline.world());
  return action && digest_of(*action) == spelled.digest && timeline.perform(*action);
}

// Returns nothing if it is canceled, or if an action's text does not give the same action.
std::optional<sim::Timeline> timeline_from(const PlainWhyJob& plain,
                                           const ProgressCallback& progress) {
  sim::Timeline out(plain.config);
  out.keep_few_checkpoints();
  for (const PlainBranch& branch : plain.branches) {
    if (&branch != &plain.branches.front() && !out.start_branch(branch.name)) return std::nullopt;
    auto command = branch.commands.begin();
    for (std::size_t i = 0;; ++i) {
      for (; command != branch.commands.end() && command->at <= out.position(); ++command)
        out.begin_command(command->line);
      if (i == branch.steps.size()) break;
      if (!progress.lasts(0, 0) || !perform_plain_step(out, branch, i)) return std::nullopt;
    }
  }
  if (!out.jump(plain.cursor)) return std::nullopt;
  return out;
}

}  // namespace

WhyWorker::WhyWorker(sim::Timeline timeline, explain::WhyQuestion question,
                     explain::WhyOptions options)
    : timeline_(std::move(timeline)),
      question_(std::move(question)),
      options_(std::move(options)) {}

WhyWorker::State WhyWorker::advance(StartThreads start_threads) {
  if (!threads_ && !start(start_threads)) return State::Unable;
  if (!threads_->has_finished(task_id_)) return State::Working;
  threads_.reset();
  return job_ ? State::Done : State::Unable;
}

void WhyWorker::stop() {
  threads_.reset();
  job_.reset();
}

bool WhyWorker::start(StartThreads start_threads) {
  if (start_threads == nullptr || !is_worth_rebuilding(timeline_, question_) ||
      !can_be_rebuilt(timeline_, question_))
    return false;
  auto branches = plain_branches(timeline_);
  if (branches) threads_ = start_threads(1);
  if (!threads_) return false;
  PlainWhyJob plain{.config = timeline_.config(),
                    .branches = *std::move(branches),
                    .cursor = timeline_.position(),
                    .question = question_,
                    .lines = {},
                    .finds_faulty_line = options_.finds_faulty_line,
                    .tries_remedies = options_.tries_remedies};
  if (options_.scenario) plain.lines = scenario::plain_lines_of(*options_.scenario);
  task_id_ = threads_->post(
      [this, plain = std::move(plain)](std::size_t /*thread*/, const ProgressCallback& progress) {
        run(plain, progress);
      });
  return true;
}

void WhyWorker::run(const PlainWhyJob& plain, const ProgressCallback& progress) {
  const std::optional<sim::Timeline> timeline = timeline_from(plain, progress);
  if (!timeline) return;
  explain::WhyJob job(
      *timeline, plain.question,
      {.finds_faulty_line = plain.finds_faulty_line,
       .tries_remedies = plain.tries_remedies,
       .scenario = plain.lines ? scenario::replays_of(*timeline, *plain.lines) : nullptr});
  while (!job.answer().is_complete) {
    if (!progress.lasts(0, 0)) return;
    job.advance(kStepsBetweenPercentages, progress);
    percent_done_ = job.percent_done();
  }
  job_ = std::move(job);
}

}  // namespace orrery::gui
