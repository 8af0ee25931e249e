#include "why/why_job.h"

#include <algorithm>
#include <array>
#include <optional>
#include <ranges>
#include <utility>

#include "base/text.h"
#include "narration/invariant_text.h"
#include "narration/plain_names.h"
#include "replay/margin_search.h"
#include "replay/scenario_replays.h"
#include "sim/invariants/member_names.h"
#include "sim/world_lookups.h"
#include "why/answer_parts.h"
#include "why/counterfactual_of_replay.h"
#include "why/other_run.h"
#include "why/question/world_facts.h"
#include "why/remedy_search.h"
#include "why/violation_facts.h"

namespace orrery::explain {

enum class JobStage : std::uint8_t {
  Walk,
  Fix,
  Spread,
  Line,
  Faults,
  Stories,
  Commands,
  Remedies,
  Margins,
  Done
};

namespace {

struct JobStageRow {
  unsigned percent;   // at its beginning
  std::size_t steps;  // no further replay starts after so many
};

constexpr auto kJobStages = std::to_array<JobStageRow>({
    {0, 0},
    {10, 1'000'000},
    {20, 1'000'000},
    {25, 1'000'000},
    {40, 4'000'000},
    {60, 0},
    {70, 300'000},
    {80, 0},
    {99, 0},
    {100, 0},
});

const JobStageRow& stage_row(JobStage stage) {
  return kJobStages.at(static_cast<std::size_t>(stage));
}

bool is_about_violation(const WhyQuestion& question) {
  return holds_alternative<ViolationOutcome>(question.outcome);
}

// requires: is_about_violation(question)
FoundViolation violation_in(const WhyQuestion& question) {
  const auto& outcome = get<ViolationOutcome>(question.outcome);
  return {.step = question.position,
          .what = {invariant_in(question.topic), outcome.sentence, question.involved},
          .is_of_state = outcome.is_of_state};
}

// Why the causes cannot be tested, or nothing if they can.
std::optional<std::string> replay_obstacle(const sim::WorldConfig& config,
                                           const WhyOptions& options) {
  if (!config.program.empty() && options.programs.answer == nullptr) {
    return "The causes were not tested, because a replay has to run your program.";
  }
  if (!config.worlds.empty() || config.settings.members.others_outside) {
    return "The causes were not tested, because members of this run were separate processes.";
  }
  return std::nullopt;
}

// Whether a call, a watch or a program has simply done what it was asked to. requires: the question is about a result
bool is_unremarkable(const WhyQuestion& question) {
  const result::ClientResult& got = get<ResultOutcome>(question.outcome).result;
  const bool is_plain = holds_alternative<RequestTopic>(question.topic) ||
                        holds_alternative<WatchTopic>(question.topic) ||
                        got.work.kind == result::StartedWork::Kind::Program;
  return is_plain && got.kind == result::ClientResult::Kind::Ok && !got.is_read && !got.is_negative;
}

bool grants_lease(const sim::Action& action) {
  if (const auto* program = sim::submitted<client::BeginProgram>(action))
    return holds_alternative<client::LockHold>(program->work);
  const auto* call = sim::submitted<client::BeginCall>(action);
  return call != nullptr &&
         get_if<rpc::LeaseGrantRequest>(get_if<rpc::LeaseRequest>(&call->request)) != nullptr;
}

}  // namespace

TrialGoal goal_of(const WhyQuestion& question) {
  return {.question = question,
          .is_of_state = is_about_violation(question) && violation_in(question).is_of_state};
}

struct WhyJob::Work {
  Work(sim::Timeline run, WhyQuestion question, WhyOptions given)
      : timeline(std::move(run)),
        options(std::move(given)),
        answer(answer_without_tests(timeline, std::move(question))) {}

  void begin();
  void advance(std::size_t steps);
  std::size_t advance_stage(std::size_t steps);
  ResultOutcome* result_in_question() { return get_if<ResultOutcome>(&answer.question.outcome); }
  bool fails_control();
  void complete(ResultOutcome& outcome);
  std::size_t end_of_causes();
  void list_interventions();
  // Each stage is tried again whenever a trial has ended, and keeps its results once it leaves no trial pending.
  void try_stage();
  void find_fix();
  void follow_spread(const RunChange& helpful);
  void find_line(const RunChange& helpful);
  void move_first_violation(const FaultyExecution& faulty);
  void find_effect();
  void test_faults();
  void begin_stories();
  void test_commands();
  void enter(JobStage next);
  std::vector<std::size_t> suspects() const;
  void compare_clients(const ChangedReplay& fixed);

  sim::Timeline timeline;
  WhyOptions options;
  WhyAnswer answer;
  JobStage stage = JobStage::Walk;
  std::size_t steps_in_stage = 0;
  std::optional<ReplaySource> source = {};
  std::unique_ptr<Trials> trials = {};
  std::unique_ptr<RemedySearch> remedies = {};
  std::optional<MarginSearch> margins = {};
  std::optional<RunChange> fix = {};
  std::optional<Counterfactual> with_fix = {};
  std::vector<Intervention> faults = {};
  std::vector<Intervention> commands = {};
  CauseFindings findings = {};
  OutcomeCheck check_with_fix = {};
  std::vector<StoryBuilder> other_runs = {};  // one for each story
};

void WhyJob::Work::begin() {
  const WhyQuestion& question = answer.question;
  const bool is_testable = !holds_alternative<NoOutcome>(question.outcome) && !answer.links.empty();
  const auto obstacle = replay_obstacle(timeline.config(), options);
  if (is_testable && obstacle) answer.notes.push_back(*obstacle);
  if (is_testable && !obstacle) return;
  answer.is_complete = true;
  stage = JobStage::Done;
}

void WhyJob::Work::advance(std::size_t steps) {
  if (!source) {
    const bool has_flaws = options.finds_faulty_line && !flaws_of(timeline).empty();
    // The harm of a flaw can come after the step in question.
    source.emplace(timeline, has_flaws ? branch_length(timeline) : end_of_question(answer.question),
                   is_about_violation(answer.question), result_in_question() != nullptr);
    trials = std::make_unique<Trials>(*source, options.programs);
    source->use_scenario(options.scenario.get());
  }
  while (steps > 0 && stage != JobStage::Done) {
    const std::size_t done = advance_stage(steps);
    steps -= std::min(done, steps);
    steps_in_stage += done;
    if (source->is_done() && !trials->is_pending()) try_stage();
  }
}

std::size_t WhyJob::Work::advance_stage(std::size_t steps) {
  if (!source->is_done()) return source->advance(steps);
  if (margins) return margins->advance(steps);
  if (const auto next = std::ranges::find(other_runs, false, &StoryBuilder::is_done);
      next != other_runs.end())
    return next->advance(steps);
  return remedies ? remedies->advance(steps) : trials->advance(steps);
}

void WhyJob::Work::try_stage() {
  switch (stage) {
    case JobStage::Walk:
      if (ResultOutcome* outcome = result_in_question()) complete(*outcome);
      trials->set_goal(goal_of(answer.question));
      if (fails_control()) return;
      break;
    case JobStage::Fix: find_fix(); break;
    case JobStage::Spread:
      if (fix) follow_spread(*fix);
      break;
    case JobStage::Line:
      if (fix) find_line(*fix);
      break;
    case JobStage::Faults: test_faults(); break;
    case JobStage::Stories:
      if (!std::ranges::all_of(other_runs, &StoryBuilder::is_done)) return;
      break;
    case JobStage::Commands: test_commands(); break;
    case JobStage::Remedies:
      if (remedies && !remedies->is_done()) return;
      break;
    case JobStage::Margins:
      if (!margins->is_done()) return;
      answer.margins = margins->margins();
      break;
    case JobStage::Done: return;
  }
  if (!trials->is_pending()) enter(static_cast<JobStage>(static_cast<int>(stage) + 1));
}

bool WhyJob::Work::fails_control() {
  if (is_same(trials->control()) || trials->is_pending()) return false;
  answer.notes.emplace_back(
      "The causes were not tested, because even a replay without a change does not show this "
      "outcome.");
  answer.is_complete = true;
  stage = JobStage::Done;
  return true;
}

void WhyJob::Work::enter(JobStage next) {
  stage = next;
  steps_in_stage = 0;
  // A step of a student's program is a round trip to another process.
  constexpr std::size_t kProgramStepCost = 200;
  trials->allow_steps(stage_row(stage).steps /
                      (timeline.config().program.empty() ? 1 : kProgramStepCost));
  if (stage == JobStage::Fix && is_about_violation(answer.question)) {
    findings.violations = {violation_in(answer.question)};
  }
  if (stage == JobStage::Faults) list_interventions();
  if (stage == JobStage::Stories && result_in_question() != nullptr &&
      timeline.config().program.empty())
    begin_stories();
  // The remedy for a faulty line is its fix, and a student's program has none of etcd's settings.
  if (stage == JobStage::Remedies && options.tries_remedies && !findings.faulty &&
      !is_about_violation(answer.question) && timeline.config().program.empty()) {
    std::vector<std::size_t> steps = suspects();
    for (const TestedTrigger& one : findings.faults.triggers) steps.push_back(one.what.step());
    remedies = std::make_unique<RemedySearch>(*source, answer.question, std::move(steps));
  }
  if (stage != JobStage::Margins) return;
  std::vector<Intervention> causes;
  // Less of a fault that only changes the outcome, or even shortens it, is nothing to survive.
  for (const ComparedFault& one : findings.comparison.faults) {
    if (one.is_decisive) causes.push_back(one.what);
  }
  margins.emplace(*source, trials->goal(), std::move(causes));
  add_findings(timeline, answer, findings);
  for (StoryBuilder& one : other_runs) answer.stories.push_back(one.story_for(timeline, answer));
  answer.with_fix = std::move(with_fix);
  if (remedies) answer.remedies = remedies->remedies();
  answer.replays = trials->count() + (remedies ? remedies->replays() : 0);
  if (options.scenario != nullptr)
    answer.notes.append_range(options.scenario->caveats(end_of_question(answer.question)));
  answer.is_complete = true;
}

void WhyJob::Work::complete(ResultOutcome& outcome) {
  find_result(outcome, *source);
  const WatchTopic* watch = watch_in(answer.question.topic);
  const sim::World then = source->world_at(outcome.until);
  const client::Watch* open =
      watch == nullptr ? nullptr : find_watch(then, watch->client, watch->watch);
  const bool is_pending = outcome.result.kind == result::ClientResult::Kind::Waiting ||
                          (open != nullptr && first_missing_event(then, *open));
  outcome.held_up_by.clear();
  for (const WhyLink& link : answer.question.found.links) {
    if (is_pending && link.role == LinkRole::Trigger) outcome.held_up_by.push_back(link.step);
  }
}

std::size_t WhyJob::Work::end_of_causes() {
  return result_in_question() != nullptr ? end_of_question(answer.question)
                                         : trials->goal().question.position;
}

void WhyJob::Work::list_interventions() {
  const std::vector<Intervention> all =
      interventions_of(timeline, end_of_causes(), options.scenario.get());
  const sim::World first = source->world_at(0);
  for (Intervention& one : with_series_merged(timeline, all, suspects())) {
    // A command's line has the IDs of the members and leases that the user named. A member that was replaced had its
    // ID only at the start.
    if (!one.is_fault) {
      one.name = narration::with_plain_names(
          narration::with_plain_names(std::move(one.name), source->at_end().world()), first);
    }
    (one.is_fault ? faults : commands).push_back(std::move(one));
  }
}

std::vector<std::size_t> WhyJob::Work::suspects() const {
  std::vector<std::size_t> out;
  for (const WhyLink& link : answer.question.found.links) {
    if (link.weight != FactWeight::Detail) out.push_back(link.step);
  }
  return out;
}

void WhyJob::Work::find_fix() {
  if (!options.finds_faulty_line) return;
  fix = find_helpful_fix(*trials, *source);
  if (fix || trials->is_pending() || findings.violations.empty() ||
      invariant_in(answer.question.topic) != "Progress")
    return;
  findings.faulty = find_coming_execution(timeline, answer.question.position);
  findings.with_fix = narration::invariant_kept("Progress");
}

void WhyJob::Work::compare_clients(const ChangedReplay& fixed) {
  if (fixed.has_failed()) return;
  auto harm = first_client_difference(source->at_end().world(), fixed.world());
  if (!harm || (harm->client == 0 && findings.harm)) return;
  // That another member leads is no harm.
  const bool has_leader = sim::leader_number(source->at_end().world()) != 0;
  if (harm->client == 0 && harm->member == 0 && has_leader) return;
  findings.harm_step = step_of(*harm, timeline, source->end());
  findings.harm = std::move(harm);
}

// An invariant about a member's internals can fail long before anyone is harmed, and without the fault that the harm
// needs. So the remaining tests are about the last invariant that the same flaw violates on the way to the harm.
void WhyJob::Work::follow_spread(const RunChange& helpful) {
  if (findings.violations.empty()) return;
  const ChangedReplay* fixed = trials->whole_replay(helpful);
  if (fixed == nullptr || fixed->has_failed()) return;
  compare_clients(*fixed);
  if (findings.violations.front().is_of_state) return;
  const std::size_t until = findings.harm ? findings.harm_step : source->end();
  const FoundViolation* last = nullptr;
  for (const FoundViolation& one : source->at_end().found()) {
    const bool is_later = one.step > answer.question.position && one.step <= until;
    if (!fixed->state().has_violated(one.what.invariant)) {
      if (is_later) last = &one;
    } else if (one.step > answer.question.position) {
      findings.other_violations.push_back(one);
    }
  }
  if (last == nullptr) return;
  findings.violations.push_back(*last);
  WhyQuestion later = answer.question;
  later.topic = ViolationTopic{last->what.invariant};
  later.position = last->step;
  trials->set_goal(goal_of(later));
}

void WhyJob::Work::find_line(const RunChange& helpful) {
  const RunChange latest = latest_helpful_fix(*trials, *source, helpful);
  const OutcomeCheck check = trials->result_of(latest);
  if (trials->is_pending() || !is_different(check)) return;
  const ChangedReplay* fixed = trials->whole_replay(latest);
  if (fixed == nullptr) return;
  findings.faulty = describe_execution(*source, latest);
  findings.with_fix = check.clause;
  check_with_fix = check;
  const bool is_violation = !findings.violations.empty();
  // The fix from the first execution on can change earlier responses, merely by their timing.
  if (findings.harm && findings.harm->call != 0 && findings.harm_step < latest.fixed_from)
    findings.harm.reset();
  if (is_violation) compare_clients(*fixed);
  if (findings.violations.size() > 1) move_first_violation(*findings.faulty);
  if (fixed->has_failed()) return;
  with_fix =
      counterfactual_of_fix(latest, *fixed, findings.harm ? findings.harm->there : check.clause);
  if (is_violation) find_effect();
}

void WhyJob::Work::find_effect() {
  const WhyLink& faulty = findings.faulty->link;
  // A step can both reject an entry and violate the invariant. A panic needs no second fact.
  const FoundViolation& last = findings.violations.back();
  findings.effect_step = first_lasting_difference(timeline, faulty, *with_fix,
                                                  last.step + (findings.ends_in_panic() ? 0 : 1));
  for (const FoundViolation& one : source->at_end().found()) {
    const auto is_it = [&](const FoundViolation& other) {
      return other.what.invariant == one.what.invariant;
    };
    if (one.step > faulty.step && one.step < last.step &&
        std::ranges::none_of(findings.violations, is_it) &&
        std::ranges::none_of(findings.other_violations, is_it))
      findings.on_the_way.push_back(one);
  }
}

// The violation that was asked about may come from an earlier, harmless execution, or from another member's. The chain
// then shows the one that follows from the damage.
void WhyJob::Work::move_first_violation(const FaultyExecution& faulty) {
  FoundViolation& first = findings.violations.front();
  if (first.step >= faulty.link.step) return;
  findings.first_violation = first;
  const std::vector<std::uint32_t>& members = faulty.link.about.members;
  const auto again = std::ranges::find_if(source->violations(), [&](const FoundViolation& one) {
    if (one.step < faulty.link.step || one.step > findings.violations.back().step ||
        one.what.invariant != first.what.invariant)
      return false;
    const auto named = invariants::members_of(one.what, source->at_end().world());
    return members.empty() || (!named.empty() && named.front() == members.front());
  });
  if (again == source->violations().end()) {
    findings.violations.erase(findings.violations.begin());
  } else {
    first = *again;
  }
}

void WhyJob::Work::test_faults() {
  findings.comparison = compare_faults(*trials, faults, options.scenario.get(), end_of_causes());
  findings.faults = as_triggers(findings.comparison);
}

void WhyJob::Work::begin_stories() {
  constexpr std::size_t kMaxStories = 3;
  const ResultOutcome& outcome = *result_in_question();
  const std::vector<ComparedFault> causes = findings.comparison.causes();
  if (findings.faulty && with_fix) other_runs.emplace_back(timeline, *with_fix, check_with_fix);
  if (!causes.empty() && causes.front().role == FaultRole::Substitute) {
    const ComparedFaults all = findings.comparison.substitutes();
    const BranchOfRun& run = trials->other_run(change_without(all));
    Counterfactual other;
    other.title = all.size() == 2 ? "Without both faults" : "Without these faults";
    other.fork = run.fork;
    other.actions = run.actions;
    other_runs.emplace_back(timeline, std::move(other), findings.comparison.without_substitutes);
  }
  for (const ComparedFault& one : causes | std::views::reverse) {
    if (one.role != FaultRole::Needed || other_runs.size() == kMaxStories) break;
    const RunChange change = change_without({one});
    Counterfactual other =
        counterfactual_without(one.what, trials->other_run(change), one.without.clause);
    if (outcome.until != branch_length(timeline))
      other.command = text("without {}", one.what.step());
    other_runs.emplace_back(timeline, std::move(other), one.without);
  }
}

void WhyJob::Work::test_commands() {
  constexpr std::size_t kMaxCommands = 40;
  if (const ResultOutcome* about = result_in_question();
      about != nullptr && !findings.faulty &&
      (!other_runs.empty() || is_unremarkable(answer.question)))
    return;
  std::vector<Intervention> tested = commands;
  if (!findings.violations.empty() && commands.size() <= kMaxCommands) {
    findings.commands = search_triggers(*trials, tested, suspects());
    return;
  }
  // In a correct cluster, the mechanics show which commands matter. Leaving out any other one only shifts revisions.
  if (!findings.faulty || commands.size() > kMaxCommands) {
    const std::vector<std::size_t> steps = suspects();
    std::erase_if(tested, [&](const Intervention& one) {
      return std::ranges::none_of(steps, [&](std::size_t step) { return one.has_step(step); });
    });
  }
  // Without a grant, the next lease takes its name or ID, so the replay would look at another lease.
  if (!answer.question.involved.leases.empty()) {
    std::erase_if(tested, [&](const Intervention& one) {
      return grants_lease(timeline.action_before(one.step()));
    });
  }
  findings.commands = test_each(*trials, tested);
}

WhyJob::WhyJob(const sim::Timeline& timeline, WhyQuestion question, const WhyOptions& options)
    : work_(std::make_unique<Work>(timeline, std::move(question), options)) {
  work_->begin();
}

WhyJob::WhyJob(WhyJob&& other) noexcept = default;
WhyJob& WhyJob::operator=(WhyJob&& other) noexcept = default;
WhyJob::~WhyJob() = default;

void WhyJob::advance(std::size_t steps, const ProgressCallback& progress_callback) {
  ScenarioReplays* scenario = work_->options.scenario.get();
  if (scenario != nullptr) scenario->set_progress(progress_callback);
  if (!is_done()) work_->advance(steps);
  if (scenario != nullptr) scenario->set_progress({});
}

bool WhyJob::is_done() const {
  return work_->stage == JobStage::Done;
}

unsigned WhyJob::percent_done() const {
  if (is_done()) return stage_row(JobStage::Done).percent;
  const unsigned begin = stage_row(work_->stage).percent;
  const unsigned end = stage_row(static_cast<JobStage>(static_cast<int>(work_->stage) + 1)).percent;
  // The number of replays is not known in advance. A stage is taken to be half done after four.
  const std::uint64_t done = work_->steps_in_stage;
  const std::uint64_t half = 4 * std::uint64_t{work_->answer.question.position} + 1;
  return begin + static_cast<unsigned>((end - begin) * done / (done + half));
}

const WhyAnswer& WhyJob::answer() const {
  return work_->answer;
}

WhyAnswer answer_why(const sim::Timeline& timeline, WhyQuestion question, const WhyOptions& options,
                     const ProgressCallback& progress_callback) {
  constexpr std::size_t kStepsPerSlice = 100;
  constexpr std::uint64_t kAll = 100;
  WhyJob job(timeline, std::move(question), options);
  while (!job.is_done() && progress_callback.lasts(job.percent_done(), kAll)) {
    job.advance(kStepsPerSlice, progress_callback);
  }
  return job.answer();
}

}  // namespace orrery::explain
