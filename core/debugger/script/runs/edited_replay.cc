#include "script/runs/edited_replay.h"

#include <algorithm>
#include <utility>

#include "base/json.h"
#include "base/json_string.h"
#include "base/strings/shell_quote.h"
#include "base/text.h"
#include "script/console/interpreter.h"
#include "script/console/show/program_tracer.h"
#include "script/runs/recovery_check.h"
#include "script/runs/schedule_follower.h"
#include "server/simulator/external_node_state.h"
#include "sim/external_node/determinism_check.h"
#include "sim/external_node/event_summary.h"
#include "sim/external_node/go_raft.h"
#include "sim/external_node/line_numbers.h"
#include "sim/invariants/external_node_invariants.h"
#include "sim/invariants/program_diagnostics.h"
#include "sim/invariants/reported_state_checks.h"

namespace orrery::script {

namespace {

// The new run goes on for this long after the recording's end, in case the edit has only postponed the violation.
constexpr Nanos kTimeAfterRecording{1'000'000'000};
// Beyond a multiple of the recording's length, this bounds a program that now floods the network.
constexpr std::size_t kSpareSteps = 20'000;

std::size_t steps_on_branch(const sim::Timeline& timeline) {
  return timeline.branches()[timeline.branch()].length();
}

// requires: the cursor is at the tip
std::optional<Finding> first_violation_on(const sim::Timeline& timeline) {
  ViolationLog log;
  const Sequence<Finding> findings = log.findings(timeline, timeline.position());
  if (!findings.empty()) return findings.front();
  Violations at_end = log.violations(timeline);
  if (at_end.empty()) at_end = invariants::order_of_answers(timeline.world());
  if (at_end.empty()) return std::nullopt;
  return Finding{.position = timeline.position(), .what = at_end.front()};
}

// No step violates progress, so only the comment that the fuzzer left tells of it.
std::optional<Finding> recorded_stall(const sim::Timeline& timeline) {
  const auto failure = invariants::recorded_failure(timeline);
  if (!failure || failure->invariant != "Progress") return std::nullopt;
  return Finding{.position = steps_on_branch(timeline), .what = *failure};
}

std::optional<Finding> first_failure_on(const sim::Timeline& timeline) {
  const auto violation = first_violation_on(timeline);
  return violation ? violation : recorded_stall(timeline);
}

std::optional<Finding> first_warning_on(const sim::Timeline& timeline) {
  if (!external_node::is_go_raft(timeline.config().program)) return std::nullopt;
  sim::World world(timeline.config());
  raft::ClusterRecord record;
  for (std::size_t step = 1; step <= steps_on_branch(timeline); ++step) {
    const sim::Action action = timeline.action_before(step);
    const invariants::PreviousState before(world, action);
    if (!world.perform(action)) break;
    for (const Violation& one : invariants::reported_state_violations(record, before, world)) {
      if (invariants::deserves_warning(one, world)) return Finding{.position = step, .what = one};
    }
  }
  return std::nullopt;
}

bool is_stall(const std::optional<Finding>& finding) {
  return finding && finding->what.invariant == "Progress";
}

// The position before the first reply that the program does not repeat exactly, or nothing.
Result<std::optional<std::size_t>> first_changed_reply(const sim::Timeline& recorded,
                                                       const sim::ExternalNodeInterface& programs) {
  sim::World world(recorded.config());
  for (std::size_t at = 0; at < steps_on_branch(recorded); ++at) {
    const sim::Action action = recorded.action_before(at + 1);
    if (const auto* reply = get_if<sim::Reply>(&action)) {
      const auto now = programs.ask(world, reply->member);
      if (!now) return fail(now.error());
      if (*now != *reply) return at;
    }
    if (const auto done = world.perform(action); !done) return fail(done.error());
  }
  return std::nullopt;
}

std::string unused_edit_name(const sim::Timeline& timeline) {
  for (std::size_t number = 1;; ++number) {
    std::string name = text("edit-{}", number);
    const auto has_name = [&](const sim::Branch& branch) { return branch.name == name; };
    if (std::ranges::none_of(timeline.branches(), has_name)) return name;
  }
}

Result<void> follow_recording(sim::Timeline recorded, sim::Timeline& edited,
                              const sim::ExternalNodeInterface& programs, EditedReplay& replay) {
  const std::size_t fork = edited.position();
  const std::size_t length = steps_on_branch(recorded);
  const bool has_stalled = is_stall(replay.old_violation);
  // A cluster that had stalled may take far more steps in the same time when it works.
  ScheduleFollower follower(edited, programs, 3 * length + (has_stalled ? 10 : 1) * kSpareSteps);
  if (auto processed = follower.process_program_replies(); !processed) return processed;
  // A cluster that now recovers behaves quite unlike the recording, which must not hold its timers back.
  const std::size_t end = has_stalled ? recovery_start(recorded) : length;
  sim::World world = recorded.world_at(fork);
  for (std::size_t at = fork; at < end && !follower.is_exhausted(); ++at) {
    const sim::Action action = recorded.action_before(at + 1);
    const sim::World before = world;
    if (auto done = world.perform(action); !done) return done;
    if (holds_alternative<sim::Reply>(action)) continue;
    const auto followed = follower.follow(before, action, world);
    if (!followed) return fail(followed.error());
    if (!*followed) ++replay.skipped_steps;
  }
  Result<void> done;
  if (replay.old_violation && !first_violation_on(edited)) {
    done = has_stalled ? check_recovery(recorded, edited, follower)
                       : follower.run_for(kTimeAfterRecording);
  }
  replay.is_cut_short = follower.is_exhausted();
  return done;
}

std::string event_phrase(const std::string& event) {
  const external_node::EventSummary summary = external_node::summarize_event(event);
  if (summary.on == "message") return text("gets {} from {}", summary.what, summary.source);
  if (summary.on == "timer") return text("handles its timer {}", summary.what);
  return summary.on == "ask" ? text("gets the request {}", summary.what) : "starts";
}

// The first effect of `reply` that `other` lacks, or an empty string. A `kind`, such as "send", restricts it.
std::string effect_only_in(const std::string& reply, const std::string& other,
                           std::string_view kind = {}) {
  const Json effects = parse_json(reply);
  const Json others = parse_json(other);
  if (!effects.is_array() || !others.is_array()) return {};
  for (const Json& effect : effects) {
    if (!kind.empty() && json_member(effect, kind) == nullptr) continue;
    const auto is_it = [&](const Json& one) { return one == effect; };
    // NOLINTNEXTLINE(modernize-use-ranges): Json's iterators do not model the concepts of ranges
    if (!std::any_of(others.begin(), others.end(), is_it)) return json_text(effect);
  }
  return {};
}

// Summaries are easier to read, but leave out fields and timers.
std::string reply_phrase(const sim::Reply& reply, const sim::Reply& other) {
  constexpr std::size_t kShown = 200;
  if (!reply.trouble.empty()) return reply.trouble;
  std::string effect = effect_only_in(reply.said, other.said, "send");
  if (effect.empty() || effect_only_in(other.said, reply.said, "send").empty()) {
    std::string summary = external_node::describe_answer(reply.said);
    if (!other.trouble.empty() || summary != external_node::describe_answer(other.said))
      return summary;
    effect = effect_only_in(reply.said, other.said);
  }
  if (effect.empty()) return "no such effect";
  return effect.size() <= kShown ? effect : valid_utf8(effect.substr(0, kShown)) + "...";
}

// The runs take the same steps until a reply has other effects.
void find_difference(const sim::Timeline& recorded, sim::Timeline& edited, EditedReplay& replay) {
  const std::size_t common = std::min(steps_on_branch(recorded), steps_on_branch(edited));
  for (std::size_t step = edited.branches()[edited.branch()].fork + 1; step <= common; ++step) {
    const sim::Action old_action = recorded.action_before(step);
    const sim::Action new_action = edited.action_before(step);
    const auto* before = get_if<sim::Reply>(&old_action);
    const auto* now = get_if<sim::Reply>(&new_action);
    // The grader steers by the program's timeouts, so it may act differently before any reply differs.
    if ((before == nullptr || now == nullptr) && old_action != new_action && replay.graded) return;
    if (before == nullptr || now == nullptr) continue;
    const bool is_same =
        before->trouble.empty() == now->trouble.empty() &&
        external_node::difference(external_node::without_line_numbers(before->said),
                                  external_node::without_line_numbers(now->said))
            .empty();
    if (is_same) continue;
    const sim::World world = edited.world_at(step - 1);
    replay.differing_step = step;
    replay.difference = text("n{} {}. Before: {}. Now: {}.", now->member,
                             event_phrase(world.member(now->member).program()->next_event()),
                             reply_phrase(*before, *now), reply_phrase(*now, *before));
    return;
  }
}

bool is_crash(const Finding& finding) {
  return finding.what.invariant == "NobodyPanics";
}

std::string violation_phrase(const Finding& finding) {
  if (is_crash(finding)) {
    return text("fails at step {}: {}", finding.position,
                invariants::failure_sentence(finding.what));
  }
  return text("violates {} at step {}: {}", finding.what.invariant, finding.position,
              finding.what.sentence);
}

// Reports progress with each reply of the programs, which is where a replay spends its time.
struct ReportingPrograms {
  sim::ExternalNodeInterface programs;
  ProgressCallback progress_callback;
  std::uint64_t expected_steps = 0;
  std::uint64_t steps = 0;
  std::optional<Error> error = {};  // the grader would take it for the program's failure

  Result<sim::Reply> answer(const sim::World& world, std::uint32_t member) {
    steps = std::max<std::uint64_t>(steps, world.steps());
    if (!error && !progress_callback.lasts(std::min(steps, expected_steps), expected_steps + 1))
      error = Error{Errc::Budget, "the replay was canceled"};
    if (error) return fail(*error);
    auto reply = programs.ask(world, member);
    if (!reply) error = reply.error();
    return reply;
  }

  sim::ExternalNodeInterface as_interface() {
    return {.answer = [this](const sim::World& world,
                             std::uint32_t member) { return answer(world, member); },
            .restart = programs.restart};
  }
};

Result<void> start_edit_branch(sim::Timeline& edited, std::size_t fork, EditedReplay& replay) {
  replay.new_branch = unused_edit_name(edited);
  return edited.jump(fork).and_then([&] { return edited.start_branch(replay.new_branch); });
}

// These two add a branch to `edited` unless the new run equals the recorded one.
Result<void> add_followed_branch(const sim::Timeline& recorded, sim::Timeline& edited,
                                 const sim::ExternalNodeInterface& programs, EditedReplay& replay) {
  const auto fork = first_changed_reply(recorded, programs);
  if (!fork) return fail(fork.error());
  if (!*fork) return {};
  return start_edit_branch(edited, **fork, replay).and_then([&] {
    return follow_recording(recorded, edited, programs, replay);
  });
}

Result<void> add_graded_branch(const sim::Timeline& graded, sim::Timeline& edited,
                               EditedReplay& replay) {
  const std::size_t length = steps_on_branch(graded);
  const std::size_t old_length = steps_on_branch(edited);
  std::size_t fork = 0;
  while (fork < std::min(length, old_length) &&
         graded.action_before(fork + 1) == edited.action_before(fork + 1)) {
    ++fork;
  }
  if (length == 0 || (fork == length && fork == old_length)) return {};
  fork = std::min(fork, length - 1);
  if (auto done = start_edit_branch(edited, fork, replay); !done) return done;
  const Sequence<sim::CommandMark>& lines = graded.branches()[graded.branch()].commands;
  auto line = lines.begin();
  for (std::size_t at = fork; at < length; ++at) {
    for (; line != lines.end() && line->at <= at; ++line) {
      if (line->at == at) edited.begin_command(line->line);
    }
    if (auto done = edited.perform(graded.action_before(at + 1)); !done) return done;
  }
  return {};
}

std::string graded_verdict(const RequirementResult& result) {
  const std::string name = text("lab {}'s requirement \"{}\"", result.lab, result.requirement);
  switch (result.kind) {
    case RequirementResult::Kind::Met:
      return text("With your edit, this run no longer fails {}.", name);
    case RequirementResult::Kind::Fails:
      return text("This run still fails {}. {}", name, result.reason);
    case RequirementResult::Kind::FailsInOtherScenario:
      return text(
          "This run passes now, but another scenario still fails {}. {} Grade the program "
          "again to open that run.",
          name, result.reason);
    case RequirementResult::Kind::NotReached: break;
  }
  return text(
      "There is no verdict on {}: the grader needed {}, which no longer happens in this "
      "run. Grade the program again.",
      name, result.reason);
}

}  // namespace

bool EditedReplay::fails() const {
  if (!graded) return new_violation.has_value();
  return !is_fixed() && graded->kind != RequirementResult::Kind::NotReached;
}

bool EditedReplay::is_fixed() const {
  if (graded) return graded->kind == RequirementResult::Kind::Met;
  return old_violation && !new_violation && !is_cut_short;
}

Result<EditedReplay> replay_edited(Interpreter& on, const ProgressCallback& progress_callback,
                                   RequirementCheck check) {
  if (on.timeline().config().program.empty()) {
    return fail(Errc::Unsupported,
                "this cluster runs Orrery's own Raft, so there is no program to replay; start one "
                "with cluster 3 --program \"python3 node.py\", or open a failure from the grader");
  }
  sim::Timeline recorded = on.timeline();
  if (const auto done = recorded.jump(steps_on_branch(recorded)); !done) return fail(done.error());
  EditedReplay replay;
  replay.old_branch = recorded.branches()[recorded.branch()].name;
  replay.old_violation = first_failure_on(recorded);
  const bool has_failed = replay.old_violation.has_value();
  if (!has_failed) replay.old_violation = first_warning_on(recorded);

  ReportingPrograms reporting{on.programs(), progress_callback, steps_on_branch(recorded)};
  const sim::ExternalNodeInterface programs = reporting.as_interface();
  on.programs().restart_for(recorded.world());
  if (check != nullptr) replay.graded = check(recorded, programs);
  if (reporting.error) return fail(*reporting.error);
  sim::Timeline edited = recorded;
  const auto added = replay.graded ? add_graded_branch(replay.graded->run, edited, replay)
                                   : add_followed_branch(recorded, edited, programs, replay);
  if (!added) return fail(added.error());
  if (replay.new_branch.empty()) {
    on.tracer().forget();
    replay.new_violation = replay.old_violation;
    return replay;
  }

  replay.new_violation = first_failure_on(edited);
  if (!has_failed && replay.old_violation && !replay.new_violation)
    replay.new_violation = first_warning_on(edited);
  find_difference(recorded, edited, replay);
  std::size_t shown = std::max(replay.differing_step, edited.branches()[edited.branch()].fork + 1);
  if (invariants::recorded_failure(edited)) shown = steps_on_branch(edited);
  if (replay.new_violation) shown = replay.new_violation->position;
  if (const auto done = edited.jump(shown); !done) return fail(done.error());
  on.tracer().retire(recorded.branches().size());
  on.extend(std::move(edited));
  return replay;
}

std::string verdict_of(const EditedReplay& replay) {
  if (replay.graded) return graded_verdict(*replay.graded);
  const auto& before = replay.old_violation;
  const auto& now = replay.new_violation;
  if (now && before && now->what.invariant == before->what.invariant) {
    return text("This run still {}", violation_phrase(*now));
  }
  if (now) return text("With your edit, this run {}", violation_phrase(*now));
  if (replay.is_cut_short) {
    return "There is no verdict: with your edit, the members send so many messages that the run "
           "was stopped.";
  }
  if (before) {
    return text("With your edit, this run no longer fails. Before, {} at step {}.",
                is_crash(*before) ? "a member stopped" : "it violated " + before->what.invariant,
                before->position);
  }
  return "There is no verdict, because the recorded run violates no invariant. If it missed a "
         "lab's requirement, grade the program again.";
}

std::string report_of(const EditedReplay& replay, const std::string& program) {
  std::string out = verdict_of(replay) + "\n";
  if (replay.new_branch.empty()) {
    if (replay.is_fixed()) return out;
    return out +
           "The program gives exactly the recorded replies. If you edited it, save the file, "
           "and compile it if its language needs that.\n";
  }
  if (replay.differing_step != 0) {
    out += text("First difference: step {}, where {}\n", replay.differing_step, replay.difference);
  } else if (!replay.graded) {
    out += "Only the program's output or line numbers differ; its replies are the same.\n";
  }
  out += text("The new run is branch {}, and the old one is branch {}.", replay.new_branch,
              replay.old_branch);
  if (replay.skipped_steps > 0) {
    out += text(" {} of the old run's steps no longer happen.", replay.skipped_steps);
  }
  out += "\n";
  if (!replay.is_fixed()) return out;
  if (replay.graded) {
    return out + text("Grade lab {} again, for its other requirements and its random schedules.\n",
                      replay.graded->lab);
  }
  return out + text(
                   "One passing run does not prove the fix. Try more seeds: orrery fuzz "
                   "{} --seeds 1..1000\n",
                   external_node::program_options(program, shell_word));
}

}  // namespace orrery::script
