#include "debugger/stepping/standing_line.h"

#include <array>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "debugger/source/source_lookup.h"
#include "server/calls/handler_lane.h"

namespace orrery::debugger {
namespace {

// In the order of server::LaneKind and of server::CallKind.
constexpr auto kLaneFunctions =
    std::to_array<std::string_view>({"tick_loop",          "raft_loop",
                                     "apply_loop",         "commit_loop",
                                     "compact_loop",       "sync_watchers_loop",
                                     "sync_victims_loop",  "read_loop",
                                     "lease_expiry_loop",  "token_loop",
                                     "compactor_loop",     "snapshot_loop",
                                     "snapshot_send_loop", "snapshot_receive_loop",
                                     "purge_loop",         "versions_loop",
                                     "corruption_loop",    "run_handler",
                                     "stream_recv_loop",   "stream_send_loop",
                                     "transport_loop"});
constexpr auto kCallFunctions = std::to_array<std::string_view>(
    {"write_call", "read_call", "renew_call", "login_call", "auth_call", "lease_query_call",
     "cluster_call", "maintenance_call"});

// "wal-sync" gives "::WalSync:", and "commit: write-meta" gives "::Commit:".
std::string case_label_of(std::string_view phase) {
  std::string out = "::";
  char before = '-';
  for (const char c : phase.substr(0, phase.find(':'))) {
    if (c != '-') out += before == '-' ? static_cast<char>(c - 'a' + 'A') : c;
    before = c;
  }
  return out + ":";
}

}  // namespace

SourcePlace standing_line(const sim::World& world, const flow::Goroutine& goroutine) {
  const server::VolatileState& memory = world.member(goroutine.at.no).running();
  std::string_view function = kLaneFunctions.at(static_cast<std::size_t>(goroutine.lane.kind));
  std::string phase = state_of(world, goroutine).phase;
  if (goroutine.lane.kind == server::LaneKind::Apply) phase = to_text(memory.apply.phase);
  if (goroutine.lane.kind == server::LaneKind::Handler) {
    const server::HandlerLane& handler = *memory.handlers.find(goroutine.lane.no);
    function = kCallFunctions.at(handler.kind.index());
    phase = to_text(phase_of(handler));
  }
  const Result<SourcePlace> heading = find_place(function);
  if (!heading) return {};
  const SourceFile& file = *heading->file;
  const std::string label = case_label_of(phase);
  for (unsigned line = heading->line; line <= file.function_at(heading->line)->last_line; ++line) {
    if (file.line(line).contains(label)) return {&file, line};
  }
  return *heading;
}

}  // namespace orrery::debugger
