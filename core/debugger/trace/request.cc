#include "trace/request.h"

#include <algorithm>
#include <ranges>

#include "base/strings/split.h"
#include "base/text.h"
#include "server/calls/handler_lane.h"
#include "watch/watcher.h"

namespace orrery::trace {
namespace {

std::string_view awaited_text(AttemptProgress progress) {
  switch (progress) {
    case AttemptProgress::InFlight: return "network";
    case AttemptProgress::Handling: return "handler";
    case AttemptProgress::Proposing:
    case AttemptProgress::Forwarded: return "leader";
    case AttemptProgress::Replicating: return "quorum";
    case AttemptProgress::Applying:
    case AttemptProgress::CatchingUp: return "apply";
    case AttemptProgress::ReadIndex: return "ReadIndex";
    case AttemptProgress::Responded: return "response";
    case AttemptProgress::Delivered: return "retry";
    case AttemptProgress::Crashed: return "member is down";
  }
  return {};
}

std::string describe_watch_state(const RpcAttempt& attempt, std::size_t position) {
  if (attempt.find(TraceStage::Crashed, position) != nullptr) return "waiting: reconnect";
  const Milestone* placed = attempt.find_last(TraceStage::Placed, position);
  if (placed == nullptr) return "waiting: creation";
  return std::string(watch::to_text(static_cast<watch::Place>(placed->number)));
}

}  // namespace

const Milestone* RpcAttempt::find(TraceStage stage, std::size_t position, std::uint32_t on) const {
  for (const Milestone& one : milestones) {
    if (one.step > position) break;
    if (one.stage == stage && (on == 0 || one.member == on)) return &one;
  }
  return nullptr;
}

const Milestone* RpcAttempt::find_last(TraceStage stage, std::size_t position,
                                       std::uint32_t on) const {
  for (const Milestone& one : milestones | std::views::reverse) {
    if (one.step <= position && one.stage == stage && (on == 0 || one.member == on)) return &one;
  }
  return nullptr;
}

AttemptProgress RpcAttempt::progress_at(std::size_t position) const {
  using Phase = server::CallPhase;
  const auto passed = [&](TraceStage stage, std::uint32_t on) {
    return find(stage, position, on) != nullptr;
  };
  if (passed(TraceStage::Delivered, 0)) return AttemptProgress::Delivered;
  if (passed(TraceStage::Responded, member)) return AttemptProgress::Responded;
  if (!passed(TraceStage::Received, member)) return AttemptProgress::InFlight;
  if (passed(TraceStage::Crashed, member)) return AttemptProgress::Crashed;
  const Milestone* entered = find_last(TraceStage::Phase, position, member);
  const Phase phase = entered == nullptr ? Phase::Admit : static_cast<Phase>(entered->number);
  if (phase == Phase::Propose) return AttemptProgress::Proposing;
  if (phase == Phase::WaitRead) {
    return passed(TraceStage::ReadIndexKnown, member) ? AttemptProgress::CatchingUp
                                                      : AttemptProgress::ReadIndex;
  }
  if (phase != Phase::WaitApply) return AttemptProgress::Handling;
  if (passed(TraceStage::Committed, 0)) return AttemptProgress::Applying;
  return passed(TraceStage::Appended, 0) ? AttemptProgress::Replicating
                                         : AttemptProgress::Forwarded;
}

void TracedRequest::forget_after(std::size_t position) {
  const auto drop_later = [position](auto& records) {
    while (!records.empty() && records.back().step > position) records.pop_back();
  };
  drop_later(attempts);
  for (RpcAttempt& attempt : attempts) {
    drop_later(attempt.milestones);
    if (attempt.effect_step > position) attempt.effect_step = 0;
  }
  if (user_step > position) {
    user.clear();
    user_step = 0;
  }
  if (last_step <= position) return;
  last_step = 0;
  ended = {};
  outcome = RequestOutcome::Waiting;
  error.reset();
  result.clear();
  revision = 0;
}

std::string TracedRequest::result_at(std::size_t position) const {
  if (has_ended(position)) return result;
  const RpcAttempt* attempt = attempt_at(position);
  if (attempt == nullptr) return "waiting: login";
  if (is_watch) return describe_watch_state(*attempt, position);
  return orrery::text("waiting: {}", awaited_text(attempt->progress_at(position)));
}

const RpcAttempt* TracedRequest::attempt_at(std::size_t position) const {
  const RpcAttempt* latest = nullptr;
  for (const RpcAttempt& one : attempts) {
    if (one.step > position) break;
    const Milestone* delivered = one.find(TraceStage::Delivered, position);
    if (delivered != nullptr && delivered->step == last_step) return &one;
    latest = &one;
  }
  return latest;
}

Index TracedRequest::entry_at(std::size_t position) const {
  const RpcAttempt* attempt = attempt_at(position);
  if (attempt == nullptr) return {};
  const Milestone* entry = attempt->find(TraceStage::Applied, position);
  if (entry == nullptr) entry = attempt->find_last(TraceStage::Appended, position);
  return Index(entry == nullptr ? 0 : static_cast<std::uint64_t>(entry->number));
}

bool leaves_outcome_open(Errc code) {
  return code == Errc::Timeout || code == Errc::TimeoutLeaderFail ||
         code == Errc::TimeoutConnectionLost || code == Errc::Unavailable ||
         code == Errc::Stopped || code == Errc::Canceled;
}

std::string request_name(RequestNumber no) {
  return text("r{}", no);
}

RequestNumber request_number(std::string_view name) {
  return name.starts_with('r') ? whole_number<RequestNumber>(name.substr(1)).value_or(0) : 0;
}

}  // namespace orrery::trace
