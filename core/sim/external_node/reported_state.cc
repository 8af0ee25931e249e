// Copies the state that an external node reports into the member's Raft state, where the views and invariants read
// it.
#include "sim/external_node/reported_state.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "sim/external_node/node.h"
#include "sim/external_node/reply_parser.h"

namespace orrery::external_node {

using server::Effects;
using server::Member;
using server::ProgramState;
using server::VolatileState;

namespace {

NodeId id_of(const Member& member, std::uint32_t no) {
  return no == 0 ? NodeId(0) : member.plan().peers[no - 1].id;
}

raft::Role role_of(const std::string& name, NodeId leader, const raft::ClusterConfig& cluster) {
  if (name == "candidate") return raft::Candidate{};
  if (name != "leader") return raft::Follower{leader};
  raft::Leader out;
  for (const NodeId id : cluster.members()) out.progress.add(id, {});
  return out;
}

std::string name_of(raft::RoleName role) {
  if (role == raft::RoleName::Leader) return "leader";
  return role == raft::RoleName::Candidate ? "candidate" : "follower";
}

// Returns the log without the entries from index `end` on.
raft::Storage cut(const raft::Storage& whole, Index end) {
  if (whole.last_index() < end) return whole;
  raft::Storage out;
  const Index before = whole.first_index() - 1;
  if (before > Index(0)) {
    (void)out.apply_snapshot(
        {.data = {}, .conf_state = {}, .index = before, .term = *whole.term(before)});
  }
  for (Index index = whole.first_index(); index < end; ++index) out.append({whole.at(index)});
  return out;
}

void drop_before(raft::Storage& log, Index first) {
  if (first <= log.first_index()) return;
  if (first <= log.last_index() + 1) {
    (void)log.compact(first - 1);
  } else {
    (void)log.apply_snapshot({.data = {}, .conf_state = {}, .index = first - 1, .term = Term(0)});
  }
}

// A log whose entry at the snapshot's index has another term is stale, and all of it goes (the paper's Figure 13).
void install_snapshot(raft::Storage& log, Index last, Term term) {
  if (last == Index(0) || last + 1 < log.first_index()) return;
  const bool is_known = last <= log.last_index();
  if (is_known && *log.term(last) == term) return;
  raft::Storage out;
  (void)out.apply_snapshot({.data = {}, .conf_state = {}, .index = last, .term = term});
  // If the snapshot was reported before without its term, the entries after it are already the new ones.
  const bool keeps_entries = last + 1 == log.first_index();
  for (Index at = last + 1; keeps_entries && at <= log.last_index(); ++at) out.append({log.at(at)});
  log = std::move(out);
}

raft::Storage changed_log(Effects& effects, const Member& member, const Shown& shown) {
  raft::Storage out = member.running().raft.log().storage();
  if (shown.snapshot_term) {
    const Index first = shown.first.value_or(0) > 0 ? Index(*shown.first) : out.first_index();
    install_snapshot(out, first - 1, Term(*shown.snapshot_term));
  }
  if (shown.first && Index(*shown.first) > out.last_index()) drop_before(out, Index(*shown.first));
  if (shown.log) {
    const Index from(shown.from);
    if (from > out.last_index() + 1) {
      effects.panic(
          text("n{} reports log entries from index {} on, which leaves a gap: the log that it "
               "reported before ends at index {}",
               member.no(), shown.from, out.last_index().value()));
    }
    if (shown.log->empty() || from < out.first_index()) out = cut(out, from);
    Index at = from;
    for (const auto& [term, value] : *shown.log) {
      out.append({{.type = raftpb::EntryType::Normal,
                   .term = Term(term),
                   .index = at,
                   .data = Blob(value)}});
      ++at;
    }
  }
  if (shown.first) drop_before(out, Index(*shown.first));
  return out;
}

void set_log(Member& member, raft::Storage storage) {
  VolatileState& memory = member.edit_running();
  const std::uint64_t shown = member.program()->commit;
  raft::Log log(std::move(storage), raft::kNoLimit);
  log.commit_to(std::min(Index(shown), log.last_index()));
  memory.raft.edit_state().log = std::move(log);
}

}  // namespace

void show_program(Effects& effects, Member& member, const Shown& shown) {
  VolatileState& memory = member.edit_running();
  raft::State& state = memory.raft.edit_state();
  if (shown.term) state.term = Term(*shown.term);
  if (shown.vote) state.vote = id_of(member, *shown.vote);
  if (shown.role || shown.leader) {
    const NodeId leader = shown.leader ? id_of(member, *shown.leader) : state.known_leader();
    state.role = role_of(shown.role.value_or(name_of(memory.raft.role())), leader, state.cluster);
  }
  if (shown.commit) member.edit_program().commit = *shown.commit;
  if (shown.log || shown.first || shown.snapshot_term) {
    set_log(member, changed_log(effects, member, shown));
  } else if (shown.commit) {
    set_log(member, memory.raft.log().storage());
  }
  memory.seen_role = memory.raft.role();
  memory.seen_leader = memory.raft.leader();
  show_applied(member);
}

// A node that reports no log, or an older commit index, has applied more than can be displayed.
void show_applied(Member& member) {
  const ProgramState& program = *member.program();
  VolatileState& memory = member.edit_running();
  const Index last = program.applied.empty() ? Index(0) : Index(program.applied.back().index);
  const Index applied = std::min(last, memory.raft.log().committed());
  if (applied <= memory.raft.log().applied()) return;
  memory.raft.edit_state().log.applied_to(applied, 0);
  memory.applied = applied;
}

Index applied_index(const Member& member) {
  const VolatileState& memory = member.running();
  return member.program() == nullptr ? memory.applied
                                     : std::max(memory.applied, memory.raft.log().applied());
}

}  // namespace orrery::external_node
