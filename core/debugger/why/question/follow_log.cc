// Follows a log entry from its append to the disks that have it, and a member's log to the messages that it lacks.
#include <algorithm>

#include "narration/entry_durability.h"
#include "narration/key_and_entry_format.h"
#include "why/question/follow.h"

namespace orrery::explain {
namespace {

std::size_t last_crash_of(Slice& slice, std::uint32_t member, std::size_t until) {
  return trace::last_action(slice.run(), until, [&](const sim::Action& action) {
    return holds_alternative<sim::Crash>(action) && get<sim::Crash>(action).member == member;
  });
}

}  // namespace

SlicedFact* add_first_loss(Slice& slice, std::uint32_t from, std::uint32_t to,
                           Slice::Stretch stretch) {
  // A leader sends to each member ten times in an election timeout, so a loss that matters comes early.
  constexpr std::size_t kMaxSteps = 1'000;
  const auto is = [](const server::Address& end, std::uint32_t member) {
    return end.kind == server::Address::Kind::Member && (member == 0 || end.no == member);
  };
  const std::size_t last =
      slice.flow() == nullptr ? 0 : std::min(stretch.position, stretch.step + kMaxSteps);
  for (std::size_t step = std::max<std::size_t>(stretch.step, 1); step <= last; ++step) {
    const std::vector<flow::Loss> lost = slice.flow()->at(step).lost;
    for (const flow::Loss& one : lost) {
      if (!is(one.item.at, from) || !is(one.item.to, to)) continue;
      if (SlicedFact* fact = add_loss(slice, step, one)) return fact;
    }
  }
  return nullptr;
}

void follow_lag(Slice& slice, std::uint32_t member, std::size_t position, SlicedFact::Part part) {
  const sim::World& world = slice.world_at(position);
  const server::VolatileState& memory = world.member(member).running();
  const Index newer = sim::find_furthest(world)->applied;
  if (memory.applied >= newer) return;
  slice
      .add_state("behind", position, {member, furthest_member(world)},
                 {{"applied", memory.applied}, {"newer", newer}})
      .as(part);
  const Index needed = memory.raft.log().last_index() + 1;
  const std::uint32_t leader = sim::leader_number(world);
  if (needed <= newer && leader != 0) {
    const std::size_t appended = slice.since_on(
        leader, position,
        [&](const server::VolatileState& then) { return then.raft.log().last_index() >= needed; });
    if (SlicedFact* loss = add_first_loss(slice, leader, member, {appended, position}))
      loss->decides();
  }
  follow_blockers(slice, trace::apply_obstacle(world, member, newer).blockers, position);
}

bool follow_forgotten_commit(Slice& slice, std::uint32_t member, Index least) {
  const std::size_t crash = last_crash_of(slice, member, slice.position());
  const server::VolatileState* before =
      crash == 0 ? nullptr : sim::find_running(slice.world_at(crash - 1), member);
  const server::VolatileState* now = sim::find_running(slice.world(), member);
  if (before == nullptr || now == nullptr ||
      now->raft.log().committed() >= before->raft.log().committed() ||
      before->raft.log().committed() < least)
    return false;
  const std::size_t start = slice.since_after(
      crash, slice.position(), trace::of_member(member, [](const auto&) { return true; }));
  slice.add_narrated(crash, LinkRole::Trigger);
  slice
      .add("commit-forgotten", start, {member},
           {{"commit", slice.world_at(start).member(member).running().raft.log().committed()},
            {"before", before->raft.log().committed()}})
      .decides();
  return true;
}

void follow_second_application(Slice& slice, std::uint32_t member, std::size_t until) {
  const std::size_t crash = last_crash_of(slice, member, until);
  const server::VolatileState* old =
      crash == 0 ? nullptr : sim::find_running(slice.world_at(crash - 1), member);
  if (old == nullptr) return;
  const std::size_t length = slice.run().branches()[slice.run().branch()].length();
  const std::size_t step = slice.since_after(
      crash, length, trace::of_member(member, [&](const server::VolatileState& memory) {
        return memory.auth.revision() > old->auth.revision() ||
               memory.store.current_revision() > old->store.current_revision();
      }));
  const Index entry = write_of_step(slice, step).entry;
  if (entry == Index(0) || entry > old->applied) return;
  const server::VolatileState& was = slice.world_at(step - 1).member(member).running();
  const server::VolatileState& is = slice.world_at(step).member(member).running();
  if (is.auth.revision() > was.auth.revision()) {
    slice
        .add("auth-applied-again", step, {member},
             {{"entry", entry},
              {"before", was.auth.revision()},
              {"auth-revision", is.auth.revision()}})
        .decides();
  } else {
    slice
        .add("applied-again", step, {member},
             {{"entry", entry},
              {"before", was.store.current_revision()},
              {"revision", is.store.current_revision()}})
        .decides();
  }
}

std::size_t follow_append(Slice& slice, const raftpb::Entry& entry, std::size_t until) {
  const auto holder_in = [&](const sim::World& world) {
    for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
      if (world.member(no).up() &&
          world.member(no).running().raft.log().has({entry.term, entry.index}))
        return no;
    }
    return 0U;
  };
  const std::size_t step =
      slice.first_time(until, [&](const sim::World& world) { return holder_in(world) != 0; });
  if (step == 0) return 0;
  const LoggedWrite write = write_of_entry(slice, step, entry);
  const narration::Operand name =
      write.client != 0
          ? add_sending(slice, write)
          : narration::Operand("write",
                               '"' + narration::describe_entry(slice.world_at(until), entry) + '"');
  slice
      .add("appended", step, {holder_in(slice.world_at(step))},
           {name, {"entry", entry.index}, {"term", entry.term}})
      .remarks();
  return step;
}

void add_uncounted_learner(Slice& slice, std::uint32_t leader, Index entry, std::size_t position) {
  const sim::World& world = slice.world_at(position);
  const raft::Raft& leads = world.member(leader).running().raft;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::VolatileState* memory = sim::find_running(world, no);
    if (memory == nullptr || !leads.cluster().is_learner(world.member(no).id()) ||
        !memory->raft.log().has({leads.log().term_or_zero(entry), entry}))
      continue;
    slice.add_state("learner-uncounted", position, {no}, {{"entry", entry}}).decides();
    return;
  }
}

void follow_replication(Slice& slice, std::uint32_t leader, raft::EntryId entry,
                        std::size_t position) {
  const sim::World& world = slice.world_at(position);
  const server::VolatileState& leads = world.member(leader).running();
  const std::size_t voters = leads.raft.cluster().voters.ids().size();
  const std::size_t disks = narration::disks_with(world, leads, entry);
  const bool has_quorum = disks >= raft::majority_of(voters);
  const bool is_committed = leads.raft.log().committed() >= entry.index;
  const bool is_old = entry.term != leads.raft.term();
  KindName kind = "entry-disks";
  if (is_committed && !has_quorum) kind = "entry-too-early";
  if (!is_committed && has_quorum && !is_old) kind = "entry-uncounted";
  slice
      .add_state(kind, position, {leader},
                 {{"entry", entry.index},
                  {"disks", disks},
                  {"confirmed", narration::confirmed_disks(world, leads, entry)},
                  {"voters", voters},
                  {"needed", raft::majority_of(voters)}})
      .as(!is_committed && has_quorum && is_old ? SlicedFact::Part::Remark
                                                : SlicedFact::Part::Reason);
  if (!is_committed && !has_quorum) add_uncounted_learner(slice, leader, entry.index, position);
  if (!is_old) return;
  slice
      .add_state("entry-old-term", position, {leader},
                 {{"entry", entry.index}, {"term", entry.term}, {"newer", leads.raft.term()}})
      .decides();
}

// A new leader appends an entry at once, so the logs show each term.
void follow_later_leaders(Slice& slice, raft::EntryId entry, Term last, std::size_t until) {
  for (Term term = entry.term + 1; term <= last; term = term + 1) {
    const auto has_term = [&](const server::VolatileState* memory) {
      return memory->raft.log().last_entry().term >= term;
    };
    const std::size_t step = slice.first_time(until, [&](const sim::World& world) {
      return std::ranges::any_of(sim::all_running(world), has_term);
    });
    const sim::World& then = slice.world_at(step);
    const auto running = sim::all_running(then);
    const auto leader = std::ranges::find_if(running, has_term);
    if (step == 0 || leader == running.end() || !(*leader)->raft.is_leader()) return;
    const raft::Raft& raft = (*leader)->raft;
    term = raft.term();
    const bool has_it = raft.log().has(entry);
    SlicedFact& fact =
        slice.add(has_it ? KindName("elected-with") : KindName("elected-without"), step,
                  {then.number_of(raft.id())}, {{"term", term}, {"entry", entry.index}});
    if (term == last) fact.decides();
    if (has_it) fact.remarks();
    const Term ending = raft.log().term_or_zero(Index(raft.log().last_index().value() - 1));
    if (term == last && ending > entry.term) {
      slice
          .add_state("log-ends-later", step, {then.number_of(raft.id())},
                     {{"newer", ending}, {"entry", entry.index}, {"term", entry.term}})
          .decides();
    }
  }
}

}  // namespace orrery::explain
