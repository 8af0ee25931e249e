#include "debugger/source/former_names.h"

#include <algorithm>
#include <array>

#include "base/strings/split.h"
#include "base/text.h"
#include "debugger/source/source_lookup.h"

namespace orrery::debugger {

namespace {

constexpr auto kFormerNames = std::to_array<FormerName>({
    {"core/cluster/server/lanes/handler/catch_up.cc", "calls/wait_applied.cc"},
    {"core/cluster/watch/watcher_id_set.h", "watcher_key_set.h"},
    {"core/cluster/raft/leader.h", "replication.h"},
    {"core/cluster/raft/vote_answer.h", "election.h"},
    {"core/cluster/server/lanes/apply/save_index.h", "consistent_index.h"},
    {"core/cluster/server/lanes/backend_commit_lane.h", "backend_commit.h"},
    {"core/cluster/server/lanes/handler/call_kind.h", "handler_lane.h"},
    {"core/cluster/server/lanes/handler/serve_read.h", "held_read.h"},
    {"core/cluster/watch/explain_match.h", "support/explain_match.h"},
    {"core/cluster/watch/fragment.h", "watch/stream.h"},
    {"core/cluster/watch/invariants.h", "watch/support/invariants.h"},
    // Other files that have moved are found by their names, but these share theirs.
    {"core/cluster/server/bugs.cc", "simulator/bugs.cc"},
    {"core/cluster/server/bugs.h", "simulator/bugs.h"},
    {"core/cluster/server/client_disconnect.cc", "calls/client_disconnect.cc"},
    {"core/cluster/server/dispatch.cc", "simulator/dispatch.cc"},
    {"core/cluster/server/lanes/watch/v2_watch.cc", "watches/v2_watch.cc"},
    {"core/cluster/server/lanes/watch/v2_watch.h", "watches/v2_watch.h"},
    {"core/cluster/server/membership.cc", "membership/membership.cc"},
    {"core/cluster/server/membership.h", "membership/membership.h"},
    {"are_enough", "are_enough_with_newcomer"},
    {"NameSet", "WatcherKeySet"},
    {"EventSharer::events_of", "EventsByWatcher::list_of"},
    {"find_merged", "Records::find"},
    {"for_each_watcher", "EventsByWatcher::sends"},
    {"name_at", "WatcherMap::key_at"},
    {"read_tx_is_free", "may_begin_read"},
    {"Store::read_row", "read_row"},
    {"take_batch_tx_inside_apply", "take_tx"},
    {"are_valid_urls", "parse_peer_urls"},
    {"normalized_urls", "parse_peer_urls"},
    {"is_url", "is_address_without_path"},
    {"send_no_leader", "send_stream_error"},
    {"checks_leadership", "is_leader_to_check"},
    {"run_raft", "raft_loop"},
    {"run_apply", "apply_loop"},
    {"run_node", "tick_loop"},
    {"run_commit", "commit_loop"},
    {"run_tokens", "token_loop"},
    {"run_compactor", "compactor_loop"},
    {"run_snapshot", "snapshot_loop"},
    {"run_snap_send", "snapshot_send_loop"},
    {"run_snap_receive", "snapshot_receive_loop"},
    {"run_purge", "purge_loop"},
    {"run_versions", "versions_loop"},
    {"run_corruption", "corruption_loop"},
    {"run_stream_recv", "stream_recv_loop"},
    {"run_stream_send", "stream_send_loop"},
    {"run_transport", "transport_loop"},
    {"shared_phase", "run_handler"},
    {"propose_unless_overloaded", "apply_keeps_up"},
    {"resume_handler", "resume_at_answer"},
    {"after_leadership_check", "renew_call"},
    {"serve_as_new_leader", "forward_renewal"},
    {"clear_checkpoint_then_refresh", "prepare_refresh"},
    {"has_own_response", "wake_handler"},
    {"identify_in_earlier_orrery", "check_call"},
    {"sync_snapshot_record", "snapshot_loop"},
    {"run_read", "read_loop"},
    {"run_sync", "sync_watchers_loop"},
    {"run_victims", "sync_victims_loop"},
    {"next_phase", "sync_victims_loop"},
    {"run_lease", "lease_expiry_loop"},
    {"admit_service", "run_handler"},
    {"serve_service", "run_handler"},
    {"answer_renewal", "answer_ttl"},
    {"await_read", "join_next_read_round"},
    {"bug_renews_without_waiting", "skips_apply_wait"},
    {"check_gap", "apply_keeps_up"},
    {"is_refusal_of_older_binary", "refuse_older_binary"},
    {"must_install", "is_snapshot_next"},
    // These are from Orrery 0.4.6.
    {"resume_at_answer", "cancel_handler"},
    {"resume_after_apply", "run_waiting_phase_now"},
    {"change_other", "make_one_change"},
    {"is_key_value_request", "make_one_change"},
    {"Client::begin", "begin_command"},
    {"Client::on", "on_watch_answer"},
    {"end_step", "settle_processes"},
    {"ping_timed_out", "on_ping_timeout"},
    {"look_at_all_endpoints", "Client::endpoints_changed"},
    {"only_logs_in", "after_login"},
    {"on_login_response", "after_login"},
    {"login_failed", "after_failure"},
    {"attempt_failed", "after_failure"},
    {"conclude", "unary_call"},
    {"deadline_passed", "on_deadline"},
    {"abandon", "abandon_call"},
    {"request_message", "message_of"},
    {"process_for", "conn_for"},
    {"misses_pings", "schedule_pings"},
    {"end_of_patience", "closing_time"},
    {"note_read", "on_message_read"},
    {"watch_logged_in", "take_watch_token"},
    {"retry_watch_login", "take_failed_watch_login"},
    {"refused_by_learner", "take_stream_refusal"},
    {"refusal_to_retry", "refused_token"},
    {"reopen_with_new_token", "take_stream_refusal"},
    {"resumes_after_progress", "revision_after_progress"},
    {"set_program_timer", "schedule_program"},
    {"waits_for_ready", "options_for"},
    {"blames_login_for_deadline", "is_failed_login"},
    {"await_outcome", "register_waiter"},
    {"begin_job", "turn_to_snapshot"},
    {"waits_for_no_space_alarm", "defer_answer_until_alarm"},
    {"record_write", "on_message_written"},
    {"record_reset", "on_reset_by_member"},
    // These named one function when fewer had probes.
    {"digest", "World::digest"},
    {"list", "Membership::list"},
#include "debugger/source/former_functions.inc"
});

constexpr auto kFormerPhases = std::to_array<FormerPhase>({
    {"raft_lane.cc", "take_ready", "raft_loop", "TakeReady"},
    {"raft_lane.cc", "leader_send", "raft_loop", "LeaderSend"},
    {"raft_lane.cc", "wal_write", "raft_loop", "WalWrite"},
    {"raft_lane.cc", "wal_sync", "raft_loop", "WalSync"},
    {"raft_lane.cc", "append", "raft_loop", "Append"},
    {"raft_lane.cc", "advance", "raft_loop", "Advance"},
    {"raft_lane.cc", "after_taking", "raft_loop", "TakeReady"},
    {"raft_lane.cc", "after_send", "raft_loop", "LeaderSend"},
    {"raft_lane.cc", "after_save", "raft_loop", "WalSync"},
    {"raft_lane.cc", "save_snap", "save_leader_snapshot", "SaveSnap"},
    {"raft_lane.cc", "sync_snap", "save_leader_snapshot", "SyncSnap"},
    {"raft_lane.cc", "record_snap", "save_leader_snapshot", "RecordSnap"},
    {"raft_lane.cc", "sync_record", "save_leader_snapshot", "SyncRecord"},
    {"raft_lane.cc", "after_record", "save_leader_snapshot", "SyncRecord"},
    {"raft_lane.cc", "sync_state", "save_leader_snapshot", "SyncState"},
    {"raft_lane.cc", "store_snap", "save_leader_snapshot", "StoreSnap"},
    {"raft_lane.cc", "release_older", "save_leader_snapshot", "Release"},
    {"apply_lane.cc", "begin", "apply_loop", "Begin"},
    {"apply_lane.cc", "take_tx", "apply_loop", "TakeTx"},
    {"apply_lane.cc", "change", "apply_loop", "Change"},
    {"apply_lane.cc", "notify", "apply_loop", "Notify"},
    {"apply_lane.cc", "send_watch", "apply_loop", "SendWatch"},
    {"apply_lane.cc", "end", "apply_loop", "End"},
    {"apply_lane.cc", "commit", "apply_loop", "Commit"},
    {"apply_lane.cc", "applied", "apply_loop", "Applied"},
    {"apply_lane.cc", "wake", "apply_loop", "Wake"},
    {"apply_snapshots.cc", "install", "snapshots_between_jobs", "Install"},
    {"apply_snapshots.cc", "decide", "snapshots_between_jobs", "Decide"},
    {"apply_snapshots.cc", "commit_first", "snapshots_between_jobs", "CommitFirst"},
    {"apply_snapshots.cc", "after_snapshot", "snapshots_between_jobs", "AwaitSnapshot"},
    {"apply_snapshots.cc", "commit_merge", "snapshots_between_jobs", "CommitMerge"},
    {"apply_snapshots.cc", "merge", "snapshots_between_jobs", "Merge"},
    {"read_lane.cc", "send_read_index", "read_loop", "SendReadIndex"},
    {"read_lane.cc", "ask", "read_loop", "SendReadIndex"},
    {"read_lane.cc", "wait_index", "read_loop", "WaitIndex"},
    {"sync_lane.cc", "choose", "sync_watchers_loop", "Choose"},
    {"sync_lane.cc", "scan", "sync_watchers_loop", "Scan"},
    {"sync_lane.cc", "send", "sync_watchers_loop", "Send"},
    {"lease_lane.cc", "find", "lease_expiry_loop", "Find"},
    {"lease_lane.cc", "revoke_one", "lease_expiry_loop", "Revoke"},
    {"handler_lane.cc", "propose", "write_call", "Propose"},
    {"handler_lane.cc", "timed_out", "write_call", "WaitApply"},
    {"handler_lane.cc", "is_serializable", "read_call", "Admit"},
    {"handler_lane.cc", "after_read", "read_call", "WaitRead"},
    {"handler_lane.cc", "serve", "read_call", "Serve"},
    {"serve_read.cc", "serve_read", "read_call", "Serve"},
    {"lease_renewal.cc", "admit_renewal", "renew_call", "Admit"},
    {"lease_renewal.cc", "renew", "renew_call", "Renew"},
    {"lease_renewal.cc", "refresh", "renew_call", "Refresh"},
    {"lease_calls.cc", "admit_lease", "lease_query_call", "Admit"},
    {"lease_calls.cc", "serve_lease", "lease_query_call", "Serve"},
    {"auth_calls.cc", "admit_auth", "auth_call", "Admit"},
    {"auth_calls.cc", "check_password", "login_call", "CheckPassword"},
    {"auth_calls.cc", "confirm_token", "login_call", "Confirm"},
    {"compact_lane.cc", "index_pass", "compact_loop", "IndexPass"},
    {"compact_lane.cc", "batch", "compact_loop", "Batch"},
    {"compact_lane.cc", "commit_rows", "compact_loop", "Commit"},
});

constexpr auto kFormerLines = std::to_array<FormerLines>({
#include "debugger/source/former_lines.inc"
});

// Any end of a path names a file, and a function needs no class.
bool is_named_by(std::string_view whole, std::string_view end) {
  if (!whole.ends_with(end) || whole == end) return whole == end;
  const char before = whole[whole.size() - end.size() - 1];
  return before == '/' || before == ':';
}

const FormerLines* find_former_lines(std::string_view file, unsigned line) {
  const FormerLines* found = nullptr;
  for (const FormerLines& one : kFormerLines) {
    if (!is_named_by(one.path, file)) continue;
    if (found == nullptr || (one.path == found->path && one.first_line <= line)) found = &one;
  }
  return found;
}

// Returns the name itself if it is not a former one.
std::string_view current_name(std::string_view name) {
  for (const FormerName& one : kFormerNames) {
    if (one.was == name) return one.is;
  }
  for (const FormerName& one : kFormerNames) {
    if (is_named_by(one.was, name)) return one.is;
  }
  return name;
}

// The first statement of the phase's case. A student's changed code may lack it.
std::optional<SourcePlace> place_of_case(const FormerPhase& former) {
  const Result<SourcePlace> start = find_place(former.function);
  const SourceFunction* function = start ? start->file->function_at(start->line) : nullptr;
  if (function == nullptr) return std::nullopt;
  const SourceFile& file = *start->file;
  const std::string label = text("Phase::{}:", former.phase);
  bool is_in_case = false;
  for (unsigned line = start->line; line <= function->last_line; ++line) {
    is_in_case = is_in_case || file.line(line).contains(label);
    if (is_in_case && (file.site_at(line) || !file.has_probes())) return SourcePlace{&file, line};
  }
  return std::nullopt;
}

// The condition with the same sentence, preferably in the function, or else the function.
Result<SourcePlace> place_of_former(const FormerLines& former) {
  const Result<SourcePlace> function = find_stored_place(former.function);
  if (!function || former.sentence.empty()) return function;
  std::optional<SourcePlace> found;
  for (const SourceSite& site : function->file->guards()) {
    if (function->file->condition_at(site).sentence != former.sentence) continue;
    if (!found || found->line < function->line) found = {function->file, site.first_line};
  }
  return found.value_or(*function);
}

}  // namespace

std::span<const FormerPhase> former_phases() {
  return kFormerPhases;
}

std::span<const FormerLines> former_lines() {
  return kFormerLines;
}

std::span<const FormerName> former_names() {
  return kFormerNames;
}

Result<SourcePlace> find_stored_place(std::string_view name) {
  Result<SourcePlace> today = find_place(name);
  if (today) return today;
  if (!name.contains('.')) {
    const auto phase = std::ranges::find(kFormerPhases, name, &FormerPhase::was);
    const auto start = phase == kFormerPhases.end() ? std::nullopt : place_of_case(*phase);
    if (start) return *start;
    // The new name may since have become a phase, or have been changed again.
    const std::string_view renamed = current_name(name);
    return renamed == name ? today : find_stored_place(renamed);
  }
  const std::string_view file = name.substr(0, name.find(':'));
  if (find_place(file)) return today;
  const std::string_view line = name.substr(file.size());  // with its colon
  const unsigned number = line.empty() ? 0 : leading_number<unsigned>(line.substr(1));
  if (const FormerLines* former = find_former_lines(file, number)) return place_of_former(*former);
  const std::string_view renamed = current_name(file);
  return find_place(
      text("{}{}", renamed == file ? file.substr(file.rfind('/') + 1) : renamed, line));
}

std::optional<SourcePlace> find_former_phase(std::string_view file, std::string_view function) {
  const std::string_view name = file.substr(file.rfind('/') + 1);
  for (const FormerPhase& one : kFormerPhases) {
    if (one.file == name && one.was == function) return place_of_case(one);
  }
  return std::nullopt;
}

}  // namespace orrery::debugger
