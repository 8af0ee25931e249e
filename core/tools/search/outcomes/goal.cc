#include "search/outcomes/goal.h"

#include <algorithm>
#include <array>

#include "base/text.h"
#include "narration/invariant_text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"

namespace orrery::outcomes {
namespace {

using GoalKind = Goal::Kind;
using GotKind = result::ClientResult::Kind;

constexpr std::array kSymptoms{
    GoalRow{GoalKind::FailedWrite, "failed-write", "A failed write that takes effect", "a write"},
    GoalRow{GoalKind::StaleRead, "stale-read", "A stale read", "a `get`"},
    GoalRow{GoalKind::MissedEvent, "missed-event", "A missed event", "a `watch`"},
    GoalRow{GoalKind::CanceledWatch, "canceled-watch", "A canceled watch", "a `watch`"},
    GoalRow{GoalKind::LostLease, "lost-lease", "A lost lease", "a lease or a `lock`"},
    GoalRow{GoalKind::TwoHolders, "two-holders", "Two lock holders", "two `lock` clients"},
    GoalRow{GoalKind::BrokenGuarantee, "broken-guarantee", "Any broken guarantee", ""},
};

// How many of the run's requests could show the symptom.
std::size_t requests_for(GoalKind kind, const Baseline& baseline) {
  std::size_t out = 0;
  for (const result::StartedWork& work : baseline.player().witness().started()) {
    const client::Client& client = *sim::find_client(baseline.player().world(), work.client);
    const client::Call* call = client.calls().find(work.call);
    const client::Program* program = work.name.empty() ? nullptr : client.find_program(work.name);
    const bool is_lock = program != nullptr && holds_alternative<client::LockHold>(program->work);
    const bool is_of_lease = call != nullptr && holds_alternative<rpc::LeaseRequest>(call->request);
    const bool is_read = call != nullptr && holds_alternative<rpc::RangeRequest>(call->request);
    const bool is_watch = work.kind == result::StartedWork::Kind::Watch;
    if ((kind == GoalKind::FailedWrite && call != nullptr && narration::is_write(call->request)) ||
        (kind == GoalKind::StaleRead && is_read) ||
        ((kind == GoalKind::MissedEvent || kind == GoalKind::CanceledWatch) && is_watch) ||
        (kind == GoalKind::LostLease && (is_of_lease || is_lock)) ||
        (kind == GoalKind::TwoHolders && is_lock)) {
      ++out;
    }
  }
  return out;
}

// A report's line has more around the message than the client got, or only a part of it.
bool is_same_error(const std::string& pasted, const std::string& error) {
  if (error.empty()) return false;
  const std::size_t wrapper = error.rfind("desc = ");
  const std::string message = wrapper == std::string::npos ? error : error.substr(wrapper + 7);
  const std::size_t at = pasted.find(message);
  // "request timed out" is another error than "request timed out, possibly due to ...".
  const bool goes_on = at != std::string::npos && pasted.substr(at + message.size(), 2) == ", ";
  return error.contains(pasted) || (at != std::string::npos && !goes_on);
}

}  // namespace

bool shows_goal(const Goal& goal, const scenario::UserLine& line, const result::ClientResult& got) {
  switch (goal.kind) {
    case GoalKind::FailedWrite:
      return got.kind == GotKind::Failed && got.effect == trace::WriteEffect::Taken;
    case GoalKind::StaleRead: return got.kind == GotKind::Stale;
    case GoalKind::MissedEvent: return got.kind == GotKind::MissedEvent;
    case GoalKind::CanceledWatch: return got.kind == GotKind::Canceled;
    case GoalKind::LostLease: return got.kind == GotKind::LeaseLost;
    case GoalKind::TwoHolders: return got.kind == GotKind::TwoHolders;
    case GoalKind::Error:
      return (goal.line.empty() || line.text == goal.line) &&
             is_same_error(goal.message, got.error) && (!goal.effect || goal.effect == got.effect);
    case GoalKind::BrokenGuarantee:
    case GoalKind::FailedCheck:
    case GoalKind::Condition: return false;
  }
  return false;
}

std::optional<std::size_t> first_failed_check(const FaultTrial& trial) {
  using Kind = scenario::UserLine::Kind;
  for (std::size_t i = 0; i < trial.results.size(); ++i) {
    const Kind kind = trial.lines[i].kind;
    if ((kind == Kind::Check || kind == Kind::Invariant) && trial.results[i].is_bad) return i;
  }
  return std::nullopt;
}

std::span<const GoalRow> symptom_rows() {
  return kSymptoms;
}

bool fits(const GoalRow& symptom, const Baseline& baseline) {
  return symptom.needs.empty() ||
         requests_for(symptom.kind, baseline) >= (symptom.kind == GoalKind::TwoHolders ? 2U : 1U);
}

std::string evidence_of(const Goal& goal, const FaultTrial& trial,
                        const scenario::UserLines& lines) {
  if (goal.kind == GoalKind::Condition) return trial.meets_condition ? goal.text + " holds" : "";
  const bool is_of_checks = goal.kind == GoalKind::FailedCheck;
  if (const auto failed = is_of_checks ? first_failed_check(trial) : std::nullopt)
    return text("`{}` fails", lines[*failed].text);
  if ((goal.kind == GoalKind::BrokenGuarantee || is_of_checks) && !trial.broken.empty()) {
    return text("{} is violated: {}",
                narration::invariant_text_and_name(trial.broken.front().invariant),
                trial.broken.front().sentence);
  }
  for (std::size_t i = 0; i < trial.results.size(); ++i) {
    if (shows_goal(goal, lines[i], trial.results[i].client))
      return text("`{}`: {}", lines[i].text, trial.results[i].text);
  }
  return {};
}

}  // namespace orrery::outcomes
