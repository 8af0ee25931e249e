#include "serve/api/debug_vars.h"

#include "base/text.h"
#include "serve/api/go_formatting.h"

namespace orrery::net {

namespace {

std::string progress_text(const raft::ProgressMap* all) {
  std::string out;
  if (all == nullptr) return out;
  for (const auto& [id, one] : *all) {
    out += text(R"({}"{:x}":{{"match":{},"next":{},"state":"{}"}})", out.empty() ? "" : ",",
                id.value(), one.match.value(), one.next.value(), to_text(one.state));
  }
  return out;
}

std::string raft_status(const server::VolatileState& memory) {
  const raft::Raft& raft = memory.raft;
  const NodeId heir = raft.is_leader() ? raft.state().leader().transferee : NodeId(0);
  return text(R"({{"id":"{:x}","term":{},"vote":"{:x}","commit":{},"lead":"{:x}","raftState":"{}",)"
              R"("applied":{},"progress":{{{}}},"leadtransferee":"{:x}"}})",
              raft.id().value(), raft.term().value(), raft.vote().value(),
              raft.log().committed().value(), raft.leader().value(), to_text(raft.role()),
              memory.applied.value(), progress_text(raft.progress()), heir.value());
}

}  // namespace

HttpResponse debug_vars_page(const sim::World& world, std::uint32_t member,
                             const ProcessFacts& process) {
  const server::Member& self = world.member(member);
  const std::string raft = self.up() ? raft_status(self.running()) : "null";
  return {.type = "application/json; charset=utf-8",
          .body = text("{{\n\"cmdline\": {},\n\"file_descriptor_limit\": {},\n"
                       "\"memstats\": {{\"Sys\":{}}},\n\"raft.status\": {}\n}}\n",
                       quoted_list(process.command_line, ","), process.max_fds,
                       process.resident_bytes, raft)};
}

}  // namespace orrery::net
