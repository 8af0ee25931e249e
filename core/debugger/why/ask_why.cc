// Decides whether a topic is a violation or a panic, which this library asks about itself.
#include <algorithm>
#include <optional>
#include <ranges>
#include <utility>

#include "base/invariant_catalog.h"
#include "base/strings/excerpt.h"
#include "base/text.h"
#include "narration/invariant_text.h"
#include "sim/invariants/member_names.h"
#include "why/flaw_search.h"
#include "why/function_failure.h"
#include "why/program_failure.h"
#include "why/violation_facts.h"
#include "why/why_job.h"

namespace orrery::explain {
namespace {

struct ViolationsSoFar {
  std::vector<FoundViolation> first_of_each = {};
  std::vector<std::string> at_the_end = {};  // the invariants that the last position violates
};

// As `show violations` at `end` has them. Without `with_state`, only those that a step caused.
// It is empty if the callback cancels it.
ViolationsSoFar violations_until(const sim::Timeline& timeline, std::size_t end, bool with_state,
                                 const ProgressCallback& progress_callback) {
  CheckedWorld walker(sim::Timeline(timeline).world_at(0), true);
  for (std::size_t step = 1; step <= end; ++step) {
    if (!progress_callback.lasts(step, end)) return {};
    walker.perform(timeline.action_before(step));
  }
  ViolationsSoFar out{.first_of_each = walker.found()};
  for (const Violation& one : walker.latest()) out.at_the_end.push_back(one.invariant);
  const bool has_function = timeline.config().function != nullptr;
  if ((has_function || !timeline.config().program.empty()) && end == branch_length(timeline)) {
    const auto failure =
        has_function ? function_failure_at_end(timeline) : program_failure_at_end(timeline);
    if (failure && !walker.has_violated(failure->what.invariant)) {
      out.at_the_end.push_back(failure->what.invariant);
      out.first_of_each.push_back(*failure);
    }
  }
  for (Violation& one : with_state ? walker.state_violations() : Violations{}) {
    out.at_the_end.push_back(one.invariant);
    if (walker.has_violated(one.invariant)) continue;
    out.first_of_each.push_back({.step = end, .what = std::move(one), .is_of_state = true});
  }
  return out;
}

std::optional<FoundViolation> named(const ViolationsSoFar& all, std::string_view invariant) {
  for (const FoundViolation& one : all.first_of_each) {
    if (invariant.empty() || one.what.invariant == invariant) return one;
  }
  return std::nullopt;
}

WhyQuestion question_of(sim::Timeline timeline, FoundViolation violation) {
  violation.what.about.members =
      invariants::members_of(violation.what, timeline.world_at(violation.step));
  WhyQuestion out = violation_subject(timeline, violation);
  if (timeline.config().function) return with_wrong_calls(timeline, violation, std::move(out));
  return timeline.config().program.empty() ? out
                                           : with_handlers(timeline, violation, std::move(out));
}

Result<WhyQuestion> ask_about_violation(const sim::Timeline& timeline, const std::string& name,
                                        const ProgressCallback& progress_callback) {
  if (!name.empty() && find_invariant(name) == nullptr) {
    return fail(
        Errc::NotFound,
        text("no invariant is named {}; docs/reference/invariants.md lists them", excerpt(name)));
  }
  auto found =
      named(violations_until(timeline, branch_length(timeline), true, progress_callback), name);
  if (!found && !timeline.at_tip()) {
    found = named(violations_until(timeline, timeline.position(), true, progress_callback), name);
  }
  if (found) return question_of(timeline, *found);
  if (!progress_callback.lasts(0, 0)) return question_canceled();
  return fail(Errc::NotFound, name.empty() ? "no invariant is violated in this run"
                                           : text("{} is not violated in this run",
                                                  narration::invariant_text(name)));
}

std::optional<FoundViolation> violation_of_step(const sim::Timeline& timeline, std::size_t step,
                                                const ProgressCallback& progress_callback) {
  if (step == 0 || step > branch_length(timeline)) return std::nullopt;
  // A violation of an idle cluster belongs to no step. `orrery play` reports it at the last one.
  const ViolationsSoFar all =
      violations_until(timeline, step, step == branch_length(timeline), progress_callback);
  return all.at_the_end.empty() ? std::nullopt : named(all, all.at_the_end.front());
}

// A timeline that continues a world lacks the steps that the checks need.
bool has_every_step(const sim::Timeline& timeline) {
  return sim::Timeline(timeline).world_at(0).steps() == 0;
}

struct RunOpening {
  WhyQuestion question;
  std::optional<WhyAnswer> answer = {};  // if choosing the question took it
};

Result<RunOpening> opening_of(const sim::Timeline& timeline, const WhyOptions& options,
                              const ProgressCallback& progress_callback) {
  auto question = ask_why(timeline, ViolationTopic{}, progress_callback);
  if (!question) return fail(question.error());
  RunOpening first{.question = *std::move(question)};
  std::vector<Flaw> others = flaws_of(timeline);
  if (others.size() < 2) return first;
  const ViolationsSoFar all =
      violations_until(timeline, branch_length(timeline), true, progress_callback);
  const auto is_of_other_flaw = [&](const FoundViolation& one) {
    return std::ranges::count(others, one.what.invariant, &Flaw::invariant) > 0;
  };
  if (std::ranges::none_of(all.first_of_each | std::views::drop(1), is_of_other_flaw)) return first;
  first.answer = answer_why(timeline, first.question, options, progress_callback);
  const std::string& bug = first.answer->bug;
  if (bug.empty()) return first;
  std::erase_if(others, [&](Flaw flaw) { return flaw.name() == bug; });
  for (const FoundViolation& one : all.first_of_each | std::views::drop(1) | std::views::reverse) {
    if (!is_of_other_flaw(one)) continue;
    RunOpening later{.question = question_of(timeline, one)};
    later.answer = answer_why(timeline, later.question, options, progress_callback);
    if (later.answer->bug.empty() || later.answer->bug == bug) continue;
    later.answer->notes.push_back(
        text("Another bug violates {} at step {}; `why {}` explains that.",
             narration::invariant_text(invariant_in(first.question.topic)), first.question.position,
             first.question.position));
    return later;
  }
  return first;
}

}  // namespace

Result<WhyQuestion> ask_why(const sim::Timeline& timeline, const WhyTopic& topic,
                            const ProgressCallback& progress_callback) {
  if (!has_every_step(timeline)) return question_about(timeline, topic, progress_callback);
  if (holds_alternative<ViolationTopic>(topic))
    return ask_about_violation(timeline, invariant_in(topic), progress_callback);
  if (const auto* step = get_if<StepTopic>(&topic)) {
    if (const auto found = violation_of_step(timeline, step->step, progress_callback)) {
      return question_of(timeline, *found);
    }
    if (!progress_callback.lasts(0, 0)) return question_canceled();
  }
  auto question = question_about(timeline, topic, progress_callback);
  if (question && timeline.config().function) mention_wrong_call(timeline, *question);
  if (!holds_alternative<PanicTopic>(topic) || !question) return question;
  // Only the run's first panic violates the invariant.
  auto first = ask_about_violation(timeline, std::string(kPanicInvariant), progress_callback);
  const std::vector<WhyLink>& links = question->found.links;
  return first && !links.empty() && first->position == links.back().step ? first : question;
}

WhyQuestion ask_about_known_violation(const sim::Timeline& timeline, std::size_t step,
                                      const Violation& what) {
  return question_of(timeline, {.step = step, .what = what});
}

Result<WhyQuestion> ask_about_run(const sim::Timeline& timeline, const WhyOptions& options,
                                  const ProgressCallback& progress_callback) {
  return opening_of(timeline, options, progress_callback).transform([](RunOpening opening) {
    return std::move(opening.question);
  });
}

Result<WhyAnswer> explain_run(const sim::Timeline& timeline, const WhyOptions& options,
                              const ProgressCallback& progress_callback) {
  auto opening = opening_of(timeline, options, progress_callback);
  if (!opening) return fail(opening.error());
  if (opening->answer) return *std::move(opening->answer);
  return answer_why(timeline, std::move(opening->question), options, progress_callback);
}

}  // namespace orrery::explain
