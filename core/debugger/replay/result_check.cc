#include "replay/result_check.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "narration/plain_names.h"
#include "replay/intervention.h"
#include "why/question/world_facts.h"

namespace orrery::explain {

void find_result(ResultOutcome& outcome, const ReplaySource& source) {
  const CheckedWorld state = source.state_at(outcome.until);
  for (result::StartedWork one : state.witness()->started()) {
    const std::size_t step = std::exchange(one.step, outcome.work.step);
    if (one == outcome.work) outcome.work.step = step;
  }
  outcome.result = result::result_of(outcome.work, state.world(), *state.witness());
}

std::string clause_of(const ResultOutcome& outcome, const result::ClientResult& result) {
  // "Holds the lock" says nothing about its lease unless the other result does.
  const bool keeps_lease = outcome.result.kind == result::ClientResult::Kind::LeaseLost &&
                           result.kind == result::ClientResult::Kind::Ok;
  if (keeps_lease && outcome.work.kind == result::StartedWork::Kind::Call)
    return "the lease lives on";
  const bool has_same_words = predicate_of(result) == predicate_of(outcome.result) &&
                              result.content != outcome.result.content;
  const bool is_prompt = compare(outcome.result, result) == result::ResultChange::Sooner &&
                         result.kind != result::ClientResult::Kind::Failed &&
                         result.latency < result::kNotableDelay;
  if (outcome.result.kind == result::ClientResult::Kind::Stale &&
      result.kind == result::ClientResult::Kind::Ok && result.content == outcome.result.content)
    return text("{} {}, which is then not stale", outcome.name, predicate_of(result));
  if (is_prompt) return text("{} {} without delay", outcome.name, predicate_of(result));
  return text("{} {}{}{}", outcome.name, predicate_of(result),
              keeps_lease ? " and keeps its lease" : "",
              has_same_words ? " with other contents" : "");
}

OutcomeCheck check_result(const ResultOutcome& outcome,
                          const std::optional<result::ClientResult>& other) {
  if (!other) return {};
  const bool is_same = compare(outcome.result, *other) == result::ResultChange::Same;
  return {.kind = is_same ? OutcomeCheck::Kind::Same : OutcomeCheck::Kind::Different,
          .clause = clause_of(outcome, *other),
          .result = *other};
}

std::string command_of(const result::StartedWork& work, const sim::World& world) {
  using Kind = result::StartedWork::Kind;
  if (work.kind == Kind::Call) {
    const std::string line = short_line(find_call(world, work.client, work.call)->line);
    return text("`{}`", narration::with_plain_names(line, world));
  }
  return text("{} `{}`", work.kind == Kind::Watch ? "watch" : "program", work.name);
}

bool may_be_on_its_way(const ResultOutcome& outcome, const RunChange& change) {
  const bool is_control =
      change.omitted.empty() && change.fixed.empty() && change.remedy.row == nullptr;
  if (is_control) return !outcome.held_up_by.empty();
  return std::ranges::find_first_of(change.omitted, outcome.held_up_by) != change.omitted.end();
}

std::optional<OutcomeCheck> ResultWait::advance(ChangedReplay& replay,
                                                const ResultOutcome& outcome) {
  constexpr Nanos kMoment = millis(100);
  constexpr Nanos kLongestCall = seconds(20);
  if (!began_ && (replay.next_step() <= outcome.until || replay.has_commands_to_run())) {
    replay.follow();
    return std::nullopt;
  }
  // Events must not overtake the rest of a line.
  if (began_ && replay.plays_lines() && !replay.has_caught_up()) {
    if (replay.world().now() < next_look_) {
      replay.follow();
      return std::nullopt;
    }
  } else if (began_ && replay.run_on(next_look_)) {
    return std::nullopt;
  }
  OutcomeCheck check = check_result(outcome, replay.result_of(outcome.work));
  // A remedy gets a moment too, because the run may end right after the request was sent.
  const bool is_remedied = replay.change().remedy.step != 0 &&
                           outcome.result.kind == result::ClientResult::Kind::Waiting;
  const bool looks_again = is_remedied || may_be_on_its_way(outcome, replay.change());
  if (!began_) first_check_ = check;
  const bool is_different = check.kind == OutcomeCheck::Kind::Different;
  if (!began_ && is_different && replay.plays_lines() && replay.is_at_end_of_line()) return check;
  if (!is_different && !looks_again && !began_) return check;
  const bool waits = check.result.kind == result::ClientResult::Kind::Waiting;
  if (began_ && (!waits || !is_different || next_look_ - *began_ >= kLongestCall.value()))
    return check;
  if (!began_) began_ = next_look_ = replay.world().now();
  next_look_ = next_look_ + kMoment.value();
  return std::nullopt;
}

}  // namespace orrery::explain
