#include "trace/step_work.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <vector>

namespace orrery::trace {
namespace {

using RecordedKind = probes::ProbeEvent::Kind;

std::string_view name_without_class(const probes::RecordedCall& call) {
  const std::string_view name = call.name;
  return name.substr(name.rfind(':') + 1);
}

bool has_any_prefix(std::string_view name, std::initializer_list<std::string_view> prefixes) {
  return std::ranges::any_of(prefixes, [&](std::string_view one) { return name.starts_with(one); });
}

bool is_in_raft(const probes::RecordedCall& call) {
  return std::string_view(call.file).starts_with("core/cluster/raft/");
}

// A lane runs its phases from a `switch`, and the names of message handlers say what they are.
bool is_handler(const probes::RecordedCall& call, bool is_called_by_case) {
  constexpr auto kNames = std::to_array<std::string_view>({"World::act",
                                                           "Client::submit",
                                                           "begin_command",
                                                           "begin_watch",
                                                           "begin_program",
                                                           "begin_poll",
                                                           "cancel_by_name",
                                                           "pause_by_name",
                                                           "ask_for_progress",
                                                           "restart",
                                                           "step",
                                                           "campaign",
                                                           "pre_campaign",
                                                           "pass_on_read_index",
                                                           "pass_on_transfer",
                                                           "become_leader",
                                                           "apply_conf_change",
                                                           "apply_service",
                                                           "send_response",
                                                           "WatchStore::notify_one",
                                                           "WatchStore::send_one",
                                                           "WatchStore::retry_one",
                                                           "WatchStore::watch",
                                                           "WatchStore::cancel"});
  if (std::ranges::count(kNames, call.name) > 0) return true;
  if (is_in_raft(call) && std::string_view(call.name) == "propose") return true;
  return call.changes_first_argument &&
         (is_called_by_case ||
          has_any_prefix(name_without_class(call), {"on_", "receive", "run_", "tick_", "step_"}));
}

// The main function of a goroutine, such as raft_loop or write_call, has the work of its phases in its own cases.
bool is_main_function(std::string_view name, std::string_view caller) {
  if (caller == "run_lane") return name.ends_with("_loop") && name != "tick_loop";
  if (caller == "run_handler") return name.ends_with("_call");
  return name == "save_leader_snapshot" || name == "snapshots_between_jobs";
}

class WorkFinder {
 public:
  WorkFinder(const probes::Recording& recording, std::span<const GuardRecord> guards)
      : recording_(recording), guards_(guards), calls_(recording.calls.size()) {}

  WorkLine find() {
    for (std::uint32_t at = 0; at < recording_.events.size(); ++at) {
      const probes::ProbeEvent& event = recording_.events[at];
      if (event.call == probes::kNoCall) continue;
      if (event.kind == RecordedKind::Enter) enter(event.call, at);
      if (event.begins_line()) begin_line(event, at);
      if (event.kind == RecordedKind::Guard && event.detail < guards_.size())
        note(event.call, guards_[event.detail], at);
    }
    return {work_, calls_[work_].line};
  }

 private:
  struct CallState {
    bool is_folded = false;  // it is bookkeeping, or a call inside that
    bool is_at_case = false;
    bool is_main = false;
    bool is_in_phase = false;
    std::uint32_t line = 0;  // the event to show
    bool has_line = false;   // a guard or the start of a case has set `line`
    bool has_false = false;
    bool is_refused = false;  // by a safety rule
  };

  // A main function is shown in the case that ran, and not at its head.
  void begin_line(const probes::ProbeEvent& event, std::uint32_t at) {
    CallState& state = calls_[event.call];
    state.is_at_case = event.kind == RecordedKind::Case;
    if (!state.is_main || state.has_line || !state.is_at_case) return;
    state.line = at;
    state.has_line = true;
  }

  void enter(std::uint32_t index, std::uint32_t event) {
    const probes::RecordedCall& call = recording_.calls[index];
    const CallState caller = call.caller == probes::kNoCall ? CallState() : calls_[call.caller];
    const std::string_view caller_name =
        call.caller == probes::kNoCall ? "" : recording_.calls[call.caller].name;
    const bool is_main = is_main_function(call.name, caller_name);
    // A frame's function is named run_frame, and calls a function for each phase.
    const bool is_phase = caller.is_at_case && caller_name == "run_frame";
    calls_[index] = {.is_folded = caller.is_folded || is_bookkeeping(call),
                     .is_main = is_main,
                     .is_in_phase = caller.is_in_phase || is_phase || is_main,
                     .line = event};
    // What a phase tells Raft, and what a handler does on its way, is only a part of its work.
    const bool is_part = (caller.is_in_phase && is_in_raft(call)) ||
                         (caller_name.starts_with("on_") && call.caller == work_ &&
                          !is_last_call_of_caller(index, event));
    const bool is_whole_case =
        caller.is_at_case && (!caller.is_main || is_on_last_line(call.caller, event));
    if (!calls_[index].is_folded && !is_part && is_handler(call, is_whole_case)) work_ = index;
  }

  // Whether the call begins no further line after this event.
  bool is_on_last_line(std::uint32_t call, std::uint32_t event) const {
    return std::none_of(
        recording_.events.begin() + event, recording_.events.end(),
        [&](const probes::ProbeEvent& next) { return next.call == call && next.begins_line(); });
  }

  // Whether the caller calls nothing after this call, apart from bookkeeping.
  bool is_last_call_of_caller(std::uint32_t index, std::uint32_t event) const {
    const std::uint32_t caller = recording_.calls[index].caller;
    for (++event; event < recording_.events.size(); ++event) {
      const probes::ProbeEvent& next = recording_.events[event];
      if (next.call == caller && next.kind == RecordedKind::Leave) break;
      if (next.kind != RecordedKind::Enter) continue;
      const probes::RecordedCall& call = recording_.calls[next.call];
      if (call.caller == caller && !is_bookkeeping(call)) return false;
    }
    return true;
  }

  void note(std::uint32_t index, const GuardRecord& guard, std::uint32_t event) {
    const probes::RecordedCall& call = recording_.calls[index];
    CallState& state = calls_[index];
    // The guard may be that of a function without probes.
    if (guard.file != call.file) return;
    // Of two rules that both refuse a vote, the narration names the first.
    if (!guard.ignored && !state.is_refused && (!state.has_false || !guard.held))
      state.line = event;
    state.is_refused = state.is_refused || (guard.rule && !guard.held && !guard.ignored);
    state.has_line = true;
    state.has_false = state.has_false || (!guard.held && !guard.ignored);
    // These rules of Raft decide more than their callers do.
    constexpr std::array<std::string_view, 3> kRules{"on_vote_request", "Log::maybe_append",
                                                     "maybe_commit"};
    const bool is_rule = guard.rule && std::ranges::count(kRules, call.name) > 0;
    if (is_rule && !state.is_folded && call.changes_first_argument) work_ = std::max(work_, index);
  }

  const probes::Recording& recording_;  // not state: lives for one call
  std::span<const GuardRecord> guards_;
  std::vector<CallState> calls_;
  std::uint32_t work_ = 0;
};

}  // namespace

bool is_bookkeeping(const probes::RecordedCall& call) {
  const std::string_view name = name_without_class(call);
  const std::string_view file = call.file;
  constexpr std::array<std::string_view, 4> kFileEnds{"switches.cc", "switches.h", "/failpoints.cc",
                                                      "/crash_points.cc"};
  constexpr auto kNames = std::to_array<std::string_view>(
      {"do_client_work", "see_streams", "is_read_tx_locked", "note", "say", "flush", "must",
       "take_touched", "run_waiting_phase_now", "update_stored_work", "settle_processes"});
  return std::ranges::count(kNames, name) > 0 ||
         has_any_prefix(name, {"note_", "touch", "trace_"}) ||
         std::ranges::any_of(kFileEnds, [&](std::string_view end) { return file.ends_with(end); });
}

std::optional<WorkLine> work_line(const probes::Recording& recording,
                                  std::span<const GuardRecord> guards) {
  if (recording.calls.empty()) return std::nullopt;
  return WorkFinder(recording, guards).find();
}

}  // namespace orrery::trace
