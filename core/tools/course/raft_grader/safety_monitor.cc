#include "course/raft_grader/safety_monitor.h"

#include <algorithm>
#include <utility>

#include "base/json_string.h"
#include "base/text.h"
#include "sim/external_node/reply_parser.h"

namespace orrery::course::raft_grader {

namespace {

// JSON text has its control characters escaped, so it needs no quoting.
std::string json_excerpt(const std::string& value) {
  constexpr std::size_t kLongest = 100;
  return value.size() <= kLongest ? value : valid_utf8(value.substr(0, kLongest)) + "...";
}

bool is_malformed_reply(const sim::World& world, const sim::Reply& reply) {
  return reply.trouble.empty() && !external_node::read_effects(reply.said, world.member_count());
}

// Whether the leader has not yet committed an entry of its own term.
bool counts_old_terms(const raft::Raft& raft) {
  const Index commit = raft.log().committed();
  const auto term = raft.log().term(commit);
  return raft.is_leader() && term && *term < raft.term();
}

// A follower whose leader has a different entry at this index should have replaced its own.
bool keeps_its_own(const sim::World& world, std::uint32_t no, Index index) {
  const raft::Raft& raft = world.member(no).running().raft;
  const std::uint32_t leader = world.number_of(raft.leader());
  if (leader == 0 || !world.member(leader).up()) return false;
  const Term theirs = world.member(leader).running().raft.log().term_or_zero(index);
  return theirs > Term(0) && theirs != raft.log().term_or_zero(index);
}

}  // namespace

bool SafetyMonitor::has_applied_different_values() const {
  const auto differ = [](const auto& a, const auto& b) { return a.second.value != b.second.value; };
  return std::ranges::adjacent_find(entries_, differ) != entries_.end();
}

const MemberHistory& SafetyMonitor::history(std::uint32_t no) const {
  static constexpr MemberHistory kNone;
  const auto found = histories_.find(no);
  return found == histories_.end() ? kNone : found->second;
}

void SafetyMonitor::note_disk_write(const server::Member& member) {
  constexpr std::uint64_t kSmallestEntry = 20;  // bytes; clearing a vote frees less
  std::uint64_t bytes = 0;
  for (const auto& [key, value] : member.program()->disk) bytes += key.size() + value.size();
  MemberHistory& history = histories_[member.no()];
  ++history.disk_writes;
  if (bytes + kSmallestEntry <= history.disk_bytes) ++history.compactions;
  history.disk_bytes = bytes;
}

std::optional<SafetyEvent> SafetyMonitor::look(const sim::World& world, const sim::Action& action) {
  ++step_;
  const auto* lane = get_if<sim::RunLane>(&action);
  if (lane != nullptr && lane->lane.kind == server::LaneKind::Disk) {
    note_disk_write(world.member(lane->member));
    first_fault_.note_step(world, lane->member, step_);
  }
  const auto* reply = get_if<sim::Reply>(&action);
  if (reply != nullptr) first_fault_.note_step(world, reply->member, step_);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    auto found = look_at(world, no);
    if (!found) continue;
    if (reply != nullptr && is_malformed_reply(world, *reply)) {
      found->what = SafetyEventKind::Malformed;
    }
    return found;
  }
  return std::nullopt;
}

std::optional<SafetyEvent> SafetyMonitor::look_at(const sim::World& world, std::uint32_t no) {
  const server::Member& member = world.member(no);
  Seen& seen = members_[no];
  if (member.status() == server::Status::Panicked) {
    const std::int64_t quota_bytes = world.config().settings.store.quota_bytes;
    const bool is_full = quota_bytes > 0 && std::cmp_greater(history(no).disk_bytes, quota_bytes);
    return SafetyEvent{.what = is_full ? SafetyEventKind::DiskFull : SafetyEventKind::Stopped,
                       .why = member.panic_text() + ".",
                       .step = step_};
  }
  if (!member.up()) return std::nullopt;
  if (seen.life != member.restarts()) seen = {.life = member.restarts()};
  note_vote(world, no);
  note_kept(*member.program(), no);
  auto found = lead(world, no);
  return found ? found : apply(world, no);
}

void SafetyMonitor::note_vote(const sim::World& world, std::uint32_t no) {
  const raft::Raft& raft = world.member(no).running().raft;
  const std::uint32_t whom = world.number_of(raft.state().vote);
  if (whom == 0) return;
  std::vector<Vote>& votes = votes_[{raft.term().value(), no}];
  const std::string name = text("n{}", whom);
  if (!votes.empty() && votes.back().whom == name) return;
  votes.push_back({.whom = name, .step = step_, .life = members_[no].life});
  members_[no].has_promised = true;
}

void SafetyMonitor::note_kept(const server::ProgramState& program, std::uint32_t no) {
  if (!members_[no].has_promised || is_saving(program)) return;
  members_[no].has_promised = false;
  for (auto& [whose, votes] : votes_) {
    if (whose.second == no && votes.back().life == members_[no].life) votes.back().is_kept = true;
  }
}

std::optional<SafetyEvent> SafetyMonitor::lead(const sim::World& world, std::uint32_t no) {
  const raft::Raft& raft = world.member(no).running().raft;
  if (!raft.is_leader()) return std::nullopt;
  const auto [first, is_new] = leaders_.try_emplace(raft.term().value(), no);
  if (is_new) first_fault_.note_election(world, no, step_);
  if (first->second == no) return std::nullopt;
  return two_leaders(raft.term().value(), first->second, no);
}

SafetyEvent SafetyMonitor::two_leaders(std::uint64_t term, std::uint32_t first,
                                       std::uint32_t second) const {
  SafetyEvent out{.what = SafetyEventKind::TwoLeaders,
                  .why = text("Expected one leader per term, but n{} and n{} both led term {}.",
                              first, second, term),
                  .step = step_};
  const auto votes_for = [&](std::uint32_t leader) {
    return std::ranges::count_if(votes_, [&](const auto& one) {
      const auto is_for = [&](const Vote& vote) { return vote.whom == text("n{}", leader); };
      return one.first.first == term && std::ranges::any_of(one.second, is_for);
    });
  };
  for (const std::uint32_t leader : {first, second}) {
    if (votes_for(leader) != 1) continue;
    out.why += text(" In that term, no other member voted for n{}.", leader);
    return out;
  }
  for (const auto& [whose, votes] : votes_) {
    if (whose.first != term || votes.size() < 2) continue;
    const Vote& before = votes.front();
    const Vote& after = votes[1];
    const bool has_slept = before.life != after.life;
    if (has_slept)
      out.what = before.is_kept ? SafetyEventKind::VoteForgotten : SafetyEventKind::VoteUnsaved;
    out.why +=
        text(" n{} voted for {} at step {}{}, and voted for {} at step {}.", whose.second,
             before.whom, before.step, has_slept ? ", then crashed" : "", after.whom, after.step);
    return out;
  }
  return out;
}

std::optional<SafetyEvent> SafetyMonitor::apply(const sim::World& world, std::uint32_t no) {
  const server::Member& member = world.member(no);
  const raft::Raft& raft = member.running().raft;
  const auto& applied = member.program()->applied;
  std::size_t& known = members_[no].applied;
  for (; known < applied.size(); ++known) {
    const server::ProgramApplied& entry = applied[known];
    MemberHistory& history = histories_[no];
    if (entry.index > history.last_applied + 1) ++history.snapshots_installed;
    history.last_applied = std::max(history.last_applied, entry.index);
    const auto [at, is_new] = entries_.try_emplace(
        entry.index, Entry{.value = entry.value,
                           .member = no,
                           .step = step_,
                           .is_old = counts_old_terms(raft),
                           .term = raft.log().term_or_zero(Index(entry.index))});
    if (is_new) first_fault_.note_commit(world, no, step_, Index(entry.index));
    if (at->second.value != entry.value) return two_entries(world, no, entry);
  }
  return std::nullopt;
}

SafetyEvent SafetyMonitor::two_entries(const sim::World& world, std::uint32_t no,
                                       const server::ProgramApplied& entry) const {
  const Entry& first = entries_.at(entry.index);
  SafetyEvent out{
      .what = SafetyEventKind::OtherEntry,
      .why = text("Expected n{} to apply {} at index {}, as n{} did at step {}, but it applied {}.",
                  no, json_excerpt(first.value), entry.index, first.member, first.step,
                  json_excerpt(entry.value)),
      .step = step_};
  const bool was_sound_before = first_fault_.step() == 0 || first_fault_.step() > first.step;
  if (first.is_old && was_sound_before) {
    out.what = SafetyEventKind::OldTermEntry;
    return out;
  }
  const raft::Raft& raft = world.member(no).running().raft;
  const Term term = raft.log().term_or_zero(Index(entry.index));
  const bool is_outdated =
      (term > Term(0) && first.term > term) || keeps_its_own(world, no, Index(entry.index));
  // A leader overwrites nothing. It should not have been elected with this entry.
  if (is_outdated && !raft.is_leader()) out.what = SafetyEventKind::KeptEntry;
  return out;
}

}  // namespace orrery::course::raft_grader
