// Collects the names that tab completion offers for a run: members, clients, branches, marks and so
#include "base/text.h"
#include "script/console/interpreter.h"
#include "script/console/show/describe.h"
#include "script/console/show/world_terms.h"

namespace orrery::script {

CompletionNames Interpreter::names() const {
  CompletionNames out;
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
    out.members.push_back(member_text(no));
  }
  out.clients.emplace_back("c1");
  for (const auto& [no, client] : world().clients()) {
    if (no != 1) out.clients.push_back(text("c{}", no));
    for (const auto& [stream, watch] : client->watches()) out.watches.push_back(watch.name);
    for (const auto& [poll, state] : client->polls()) out.watches.push_back(state.name);
  }
  for (const sim::Branch& branch : timeline().branches()) out.branches.push_back(branch.name);
  for (const TimelineMark& one : marks().all()) out.marks.push_back(one.name);
  for (const WatchedInvariant& one : invariants()) out.invariants.push_back(one.name);
  for (const Breakpoint& one : breakpoints()) out.invariants.push_back(std::to_string(one.number));
  for (std::size_t kind = 0; kind < server::kLaneKinds; ++kind) {
    out.lanes.emplace_back(server::to_text(static_cast<server::LaneKind>(kind)));
  }
  out.timers = {"tick", "commit", "sync-watchers", "sync-victims", "compact"};
  out.points = server::crash_point_names();
  out.aspects = member_aspects();
  for (const std::string& one : cluster_aspects()) out.aspects.push_back(one);
  out.aspects.emplace_back("server-log");
  if (!world().config().program.empty()) out.aspects.emplace_back("variables");
  out.types = {"MsgApp",     "MsgAppResp",   "MsgHeartbeat",     "MsgHeartbeatResp",
               "MsgPreVote", "MsgVoteResp",  "MsgPreVoteResp",   "MsgVote",
               "MsgProp",    "MsgReadIndex", "MsgReadIndexResp", "MsgSnap"};
  out.versions = {"v3.4.23", "v3.5.29", "v3.6.0"};
  return out;
}

}  // namespace orrery::script
