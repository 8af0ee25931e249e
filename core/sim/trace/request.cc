#include "sim/trace/request.h"

#include <algorithm>
#include <ranges>

#include "base/strings/split.h"
#include "base/text.h"
#include "server/lanes/handler_lane.h"
#include "watch/watcher.h"

namespace orrery::trace {
namespace {

std::string_view awaited_words(Progress progress) {
  switch (progress) {
    case Progress::InFlight: return "network";
    case Progress::Handling: return "handler";
    case Progress::Proposing:
    case Progress::Forwarded: return "leader";
    case Progress::Replicating: return "quorum";
    case Progress::Applying:
    case Progress::CatchingUp: return "apply";
    case Progress::ReadIndex: return "ReadIndex";
    case Progress::Responded: return "response";
    case Progress::Delivered: return "retry";
    case Progress::Crashed: return "member is down";
  }
  return {};
}

std::string watch_state_words(const Attempt& attempt, std::size_t position) {
  if (attempt.find(Stage::Crashed, position) != nullptr) return "waiting: reconnect";
  const Milestone* placed = attempt.find_last(Stage::Placed, position);
  if (placed == nullptr) return "waiting: creation";
  return std::string(watch::to_text(static_cast<watch::Place>(placed->number)));
}

}  // namespace

const Milestone* Attempt::find(Stage stage, std::size_t position, std::uint32_t on) const {
  for (const Milestone& one : milestones) {
    if (one.step > position) break;
    if (one.stage == stage && (on == 0 || one.member == on)) return &one;
  }
  return nullptr;
}

const Milestone* Attempt::find_last(Stage stage, std::size_t position, std::uint32_t on) const {
  for (const Milestone& one : milestones | std::views::reverse) {
    if (one.step <= position && one.stage == stage && (on == 0 || one.member == on)) return &one;
  }
  return nullptr;
}

Progress Attempt::progress_at(std::size_t position) const {
  using Phase = server::HandlerLane::Phase;
  const auto passed = [&](Stage stage, std::uint32_t on) {
    return find(stage, position, on) != nullptr;
  };
  if (passed(Stage::Delivered, 0)) return Progress::Delivered;
  if (passed(Stage::Responded, member)) return Progress::Responded;
  if (!passed(Stage::Received, member)) return Progress::InFlight;
  if (passed(Stage::Crashed, member)) return Progress::Crashed;
  const Milestone* entered = find_last(Stage::Phase, position, member);
  const Phase phase = entered == nullptr ? Phase::Admit : static_cast<Phase>(entered->number);
  if (phase == Phase::Propose) return Progress::Proposing;
  if (phase == Phase::WaitRead) {
    return passed(Stage::ReadIndexKnown, member) ? Progress::CatchingUp : Progress::ReadIndex;
  }
  if (phase != Phase::WaitApply) return Progress::Handling;
  if (passed(Stage::Committed, 0)) return Progress::Applying;
  return passed(Stage::Appended, 0) ? Progress::Replicating : Progress::Forwarded;
}

std::string Request::result_at(std::size_t position) const {
  if (has_ended(position)) return result;
  const Attempt* attempt = attempt_at(position);
  if (attempt == nullptr) return "waiting: login";
  if (is_watch) return watch_state_words(*attempt, position);
  return orrery::text("waiting: {}", awaited_words(attempt->progress_at(position)));
}

const Attempt* Request::attempt_at(std::size_t position) const {
  const Attempt* latest = nullptr;
  for (const Attempt& one : attempts) {
    if (one.step > position) break;
    const Milestone* delivered = one.find(Stage::Delivered, position);
    if (delivered != nullptr && delivered->step == last_step) return &one;
    latest = &one;
  }
  return latest;
}

Index Request::entry_at(std::size_t position) const {
  const Attempt* attempt = attempt_at(position);
  if (attempt == nullptr) return {};
  const Milestone* entry = attempt->find(Stage::Applied, position);
  if (entry == nullptr) entry = attempt->find_last(Stage::Appended, position);
  return Index(entry == nullptr ? 0 : static_cast<std::uint64_t>(entry->number));
}

std::string request_name(RequestNo no) {
  return text("r{}", no);
}

RequestNo request_number(std::string_view name) {
  return name.starts_with('r') ? whole_number<RequestNo>(name.substr(1)).value_or(0) : 0;
}

}  // namespace orrery::trace
